package org.martlet.launcher.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.restore.RestoreBucketCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.runtime.Waiting;

/// An operator's commands on two clusters. The source's queue takes only a few entries.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorCommandsIT {

  private static final String REMOVALS =
      Site.ALL + "<DeleteReplication><Status>Enabled</Status></DeleteReplication>";

  private Site here;
  private Site there;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    here =
        new Site(
            root.resolve("here"),
            home ->
                home.edit(ConfigRole.OBJECT_SERVER, toml -> toml.set("store", "mirror_queue", 5)));
    there = new Site(root.resolve("there"));
    here.addRemote("far", there.url(), there.key);
  }

  @AfterAll
  void stop() {
    here.close();
    there.close();
  }

  private void create(String bucket) {
    here.versioned(bucket);
    there.versioned(bucket);
  }

  private String mirror(int exitCode, String line) {
    return here.run(exitCode, new MirrorCommand(), line);
  }

  @Test
  void existingVersionsArriveOnlyIfTheRuleAsksForThem() {
    create("old");
    String first = here.put("/old/a", "one");
    here.put("/old/a", "two");
    here.put("/old/gone", "x");
    here.s3("DELETE", "/old/gone", "");
    here.replicate("old", "far", Site.ALL);
    mirror(0, "status old --wait");
    assertThat(there.get("/old?versions").body()).doesNotContain("<Key>");
    mirror(0, "verify old");

    here.replicate("old", "far", Site.EXISTING);
    assertThat(mirror(0, "status main/old --wait")).contains("far:old", "in sync");
    assertThat(there.get("/old/a").body()).isEqualTo("two");
    assertThat(there.get("/old/a?versionId=" + first).body()).isEqualTo("one");
    assertThat(there.get("/old/gone").statusCode()).isEqualTo(404);
    assertThat(there.run(0, new MirrorCommand(), "status")).contains("main/old");

    there.s3("DELETE", "/old/a?versionId=" + first, "");
    assertThat(mirror(0, "verify old --to far"))
        .contains("a, version " + first, "4 compared, 0 missing or different, 1 changed");
    mirror(0, "resync old --yes");
    mirror(0, "status old --wait");
    assertThat(there.get("/old/a?versionId=" + first).body()).isEqualTo("one");
  }

  @Test
  void whatAFullQueueHasDroppedInAnOutageArrivesByItself() throws Exception {
    create("gap");
    there.run(0, new MirrorCommand(), "accept-removals gap");
    here.replicate("gap", "far", REMOVALS);
    String removed = here.put("/gap/removed", "x");
    here.put("/gap/tagged", "x");
    mirror(0, "status gap --wait");

    there.api.setKeyDisabled(there.key.id(), true, true);
    try {
      IntStream.range(0, 12).forEach(i -> here.put("/gap/" + i, "body"));
      here.s3("DELETE", "/gap/removed?versionId=" + removed, "");
      here.s3(
          "PUT",
          "/gap/tagged?tagging",
          "<Tagging><TagSet><Tag><Key>k</Key><Value>late</Value></Tag></TagSet></Tagging>");
      assertThat(mirror(1, "status gap --wait")).contains("stuck", "At the destination");
      assertThat(mirror(1, "verify gap"))
          .contains("the comparison waits")
          .doesNotContain("0 missing");
      assertThat(here.run(1, new StatusCommand(), ""))
          .contains("main/gap to far:gap is stuck", "5 (20 B)");
    } finally {
      there.api.setKeyDisabled(there.key.id(), false, true);
    }

    Waiting.await("both sides", () -> mirror(0, "status gap").contains("in sync"));
    assertThat(there.get("/gap/11").body()).isEqualTo("body");
    assertThat(there.get("/gap/removed").statusCode()).isEqualTo(404);
    assertThat(there.get("/gap/tagged?tagging").body()).contains("late");
    mirror(0, "verify gap");
  }

  @Test
  void aRefusedRemovalIsListedUntilItIsAccepted() {
    create("kept");
    here.replicate("kept", "far", REMOVALS);
    String version = here.put("/kept/a", "x");
    mirror(0, "status kept --wait");
    here.s3("DELETE", "/kept/a?versionId=" + version, "");
    assertThat(mirror(1, "status kept --wait")).contains("incomplete", "accept-removals");
    there.run(0, new MirrorCommand(), "accept-removals kept");
    mirror(0, "retry kept");
    mirror(0, "status kept --wait");
    assertThat(there.get("/kept/a").statusCode()).isEqualTo(404);
  }

  @Test
  void aBrokenMirrorSendsNothingUntilAResync() {
    create("cut");
    assertThat(mirror(1, "verify cut")).contains("is not replicated");
    assertThat(mirror(1, "status none")).contains("has no bucket none");
    here.replicate("cut", "far", Site.ALL);
    mirror(0, "break cut --yes");
    here.put("/cut/a", "x");
    assertThat(mirror(1, "retry cut")).contains("is broken");
    assertThat(mirror(0, "resync cut --dry-run")).contains("a, version", ": missing");
    mirror(1, "verify cut");
    assertThat(mirror(0, "status cut")).contains("Missing or different at the last");
    mirror(0, "resync cut --yes");
    mirror(0, "status cut --wait");
    assertThat(there.get("/cut/a").body()).isEqualTo("x");
  }

  @Test
  void aBacklogIsPausedAndLimitedAndArrivesWhole() throws Exception {
    create("slow");
    here.replicate("slow", "far", Site.ALL);
    assertThat(mirror(0, "status slow --wait"))
        .containsPattern("in sync +0 +0 s")
        .contains("behind");
    String job =
        Pattern.compile("mirror/\\S+/slow/\\w+/send")
            .matcher(jobs(""))
            .results()
            .findAny()
            .orElseThrow()
            .group();
    assertThat(here.run(0, new MirrorCommand(), "status")).doesNotContain("complete until");
    jobs("PAUSE " + job);
    IntStream.range(0, 4).forEach(i -> here.put("/slow/" + i, "body"));
    Waiting.await("an old backlog", () -> mirror(1, "status slow --wait").contains("at least 2 s"));
    assertThat(there.get("/slow").body()).doesNotContain("<Key>");

    jobs("RATE " + job + " --objects-per-second 1");
    jobs("RESUME " + job);
    Waiting.await("the first object", () -> there.get("/slow").body().contains("<Key>"));
    assertThat(mirror(0, "status slow")).contains("sending");
    mirror(0, "status slow --wait");
    mirror(0, "verify slow");
  }

  private String jobs(String line) {
    return here.run(0, new JobsCommand(), line);
  }

  @Test
  void whatChangesWhileARuleIsDisabledIsNamedAndArrivesLater() {
    create("off");
    there.run(0, new MirrorCommand(), "accept-removals off");
    here.put("/off/before", "x");
    here.replicate("off", "far", REMOVALS);
    here.put("/off/hidden", "x");
    String removed = here.put("/off/removed", "x");
    mirror(0, "status off --wait");
    here.s3(
        "PUT",
        "/off?replication",
        Site.configuration("far", "off", REMOVALS).replaceFirst("Enabled", "Disabled"));
    here.put("/off/new", "x");
    here.s3("DELETE", "/off/hidden", "");
    here.s3("DELETE", "/off/removed?versionId=" + removed, "");
    assertThat(mirror(1, "status off --wait")).contains("paused", "disabled");
    assertThat(mirror(1, "verify off"))
        .contains("new, version", "hidden, version", "removed, version");

    here.replicate("off", "far", REMOVALS);
    mirror(0, "verify off");
    mirror(0, "status off --wait");
    assertThat(there.get("/off").body()).contains("<Key>new<").containsOnlyOnce("<Key>");
  }

  @Test
  void aRestoreAndItsUndoArrive() {
    create("back");
    here.replicate("back", "far", Site.ALL);
    here.put("/back/changed", "good");
    here.put("/back/deleted", "good");
    Instant good = Instant.now();
    here.put("/back/changed", "bad");
    here.s3("DELETE", "/back/deleted", "");
    here.put("/back/added", "bad");
    assertThat(shownThere()).containsExactly("bad", "none", "bad");

    here.run(0, new RestoreBucketCommand(), "back --account main --yes --to " + good);
    assertThat(shownThere()).containsExactly("good", "good", "none");
    here.run(0, new RestoreBucketCommand(), "back --account main --yes --undo");
    assertThat(shownThere()).containsExactly("bad", "none", "bad");
    mirror(0, "verify back");
  }

  private List<String> shownThere() {
    mirror(0, "status back --wait");
    return Stream.of("changed", "deleted", "added")
        .map(name -> there.get("/back/" + name))
        .map(found -> found.statusCode() == 404 ? "none" : found.body())
        .toList();
  }
}
