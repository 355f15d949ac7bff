package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;

/// The deletions of one request share their commits. How many meet depends on the scheduler, so the
/// best of some requests counts.
@Tag("store")
@Isolated
class BulkDeletionCostIT {
  private static final int NAMES = 1000;
  private static final int ROUNDS = 4;

  private World world;
  private OpenSite site;
  private int used;

  @BeforeEach
  void open(@TempDir Path root) throws IOException {
    assumeThat(Files.getFileStore(root).type()).as("syncs take time").isNotEqualTo("tmpfs");
    world = new World(Files.createDirectory(root.resolve("world")));
    site = new OpenSite(world, "disks=1x6 erasure=4+2");
    site.must(Call.s3("PUT", "/files"));
  }

  @AfterEach
  void close() throws IOException {
    if (world != null) {
      world.close();
    }
  }

  private long commits() {
    Machine machine = site.site.first();
    return machine.metric("martlet_object_commit_group_count")
        + machine.metric("martlet_listing_commit_group_count");
  }

  private long commitsFor(int inRequest, String line, Function<String, Call> request) {
    List<String> names = IntStream.range(used, used + NAMES).mapToObj(line::formatted).toList();
    used += NAMES;
    site.must(Call.s3("PUT", "/files/" + (used - 1)));
    long before = commits();
    for (List<String> some : Lists.partition(names, inRequest)) {
      Call call = request.apply(String.join("", some));
      assertThat(site.site.client().open(site.site.first(), call).finish().status()).isEqualTo(200);
    }
    long commits = commits() - before;
    System.out.printf("%d names, %d in a request: %d commits%n", NAMES, inRequest, commits);
    assertThat(site.must(Call.swift("GET", "/files")).text()).isEmpty();
    return commits;
  }

  /// @param line the format of a name in the request
  private void assertFewCommits(String line, Function<String, Call> request) {
    long bySixteen = Long.MAX_VALUE;
    long together = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      bySixteen = Math.min(bySixteen, commitsFor(16, line, request));
      together = Math.min(together, commitsFor(NAMES, line, request));
    }
    assertThat(together).isBetween(1L, bySixteen * 2 / 3);
  }

  @Test
  void deleteObjectsTakesFewCommits() {
    assertFewCommits(
        "<Object><Key>%d</Key></Object>",
        names -> Call.s3("POST", "/files?delete").document("<Delete>%s</Delete>", names));
  }

  @Test
  void aBulkDeleteTakesFewCommits() {
    assertFewCommits(
        "files/%d\n",
        names ->
            Call.swift("POST", "?bulk-delete")
                .document("%s", names)
                .with("Content-Type", "text/plain"));
  }
}
