package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.runtime.Waiting;

/// How many reads a disk gets at once, counted while all of them hang.
class ReadsAtOnceIT {
  private static final int CLIENTS = 40;

  @ParameterizedTest
  @CsvSource({"SSD, 2, 4", "SSD, 32, 16", "SSD, 256, 32", "HDD, 32, 4"})
  void itFollowsTheKindOfDiskAndTheProcessors(
      DiskKind kind, int processors, int reads, @TempDir Path root) throws Exception {
    try (ObjectNode node = new ObjectNode(root);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      node.stop();
      node.kind = kind;
      node.limits = RequestLimits.DEFAULT.forProcessors(processors);
      node.start();
      Headers headers = Headers.of("X-Timestamp", "1700000000.00000", "Content-Type", "a/b");
      assertThat(node.send("PUT", "/a/c/o", Body.of(new byte[4096]), headers).status())
          .isEqualTo(201);
      DiskInjection hung =
          node.faults
              .inject(DiskOperation.READ, path -> path.toString().contains("volumes"), Fault.HANG)
              .andAllAfter();
      List<Future<ObjectNode.Answer>> answers = new ArrayList<>();
      try {
        for (int i = 0; i < CLIENTS; i++) {
          answers.add(clients.submit(() -> node.send("GET", "/a/c/o")));
        }
        // A read still counts as waiting while its thread starts.
        Waiting.await("the expected reads to hang", () -> hung.matches() >= reads);
        Waiting.await(
            "all reads to hang or wait",
            () -> hung.matches() + node.server.devices().get("sda").lane().depth() >= CLIENTS);

        assertThat(hung.matches()).isEqualTo(reads);
      } finally {
        hung.stop();
      }
      for (Future<ObjectNode.Answer> answer : answers) {
        assertThat(answer.get().body()).hasSize(4096);
      }
    }
  }
}
