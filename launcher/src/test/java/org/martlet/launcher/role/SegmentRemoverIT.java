package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.ListingAttributes;

@Tag("repair")
class SegmentRemoverIT extends ScanCase {
  private static final List<String> ALL = List.of("a", "b", "c");

  private SegmentRemover remover;

  @BeforeEach
  void fill() {
    want("True");
    ALL.forEach(name -> put("segments/" + name));
    link("a");
    ahead = Duration.ofDays(2);
    remover = on("d0", path("segments"));
  }

  private void want(String value) {
    set(path("segments"), ListingAttributes.REMOVE_SEGMENTS, value);
  }

  private void link(String to) {
    put("films/film", "X-Object-Manifest", "segments/" + to);
  }

  private SegmentRemover on(String device, ObjectPath... containers) {
    var holds = new PartHolds(scanned.cluster(), Duration.ofMinutes(1), Delays.system());
    return remover(device, PartScans.over(scanned, holds, clock), containers);
  }

  private List<String> there() {
    return ALL.stream().filter(name -> isThere(path("segments/" + name))).toList();
  }

  @Test
  void segmentsStayForAWeekThroughRestartsAndLeaveNoNote() throws Exception {
    keep = ErasureTimes.DEFAULT.keepUnreferenced();
    for (int i = 0; i < 14; i++) {
      passes(on("d0", path("segments")), 1);
    }
    assertThat(there()).isEqualTo(ALL);
    link("b");
    passes(on("d0", path("segments")), 1);
    assertThat(there()).containsExactly("a", "b");
    passes(on("d0"), 1);
    assertThat(root.resolve("devices/d0/unreferenced"))
        .isDirectoryNotContaining("glob:**/" + account + "*");
  }

  @Test
  void withoutRoomADayIsEnough() {
    keep = ErasureTimes.DEFAULT.keepUnreferenced();
    remover = on("d0", path("segments"));
    report("online", "low_space", "low_space");
    passes(remover, 2);
    assertThat(there()).isEqualTo(ALL);
    passes(remover, 1);
    assertThat(there()).containsExactly("a");
    assertThat(remover.status().done()).isEqualTo(2);
  }

  @Test
  void aScanThatIsPausedRemovesNothing() {
    passes(remover, 2);
    onceBefore(
        ".*/films/film",
        () -> {
          remover.gate().close();
          remover.gate().open();
        });
    passes(remover, 1);
    assertThat(there()).isEqualTo(ALL);
    passes(remover, 1);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void whatWasReferredToInBetweenWaitsAnew() {
    passes(remover, 1);
    link("b");
    passes(remover, 1);
    link("a");
    passes(remover, 1);
    assertThat(there()).containsExactly("a", "b");
    passes(remover, 2);
    assertThat(there()).containsExactly("a");
  }

  @Test
  void aContainerWithoutTheOptionIsLeftAloneAndSoIsOneThatKeepsVersions() {
    passes(remover, 2);
    want("False");
    passes(remover, 1);
    want("True");
    passes(remover, 1);
    set(path("segments"), ListingAttributes.ARCHIVE, "old");
    passes(remover, 4);
    assertThat(there()).isEqualTo(ALL);
    assertThat(remover.status().left()).isEqualTo(1);
  }

  @Test
  void onlyTheFirstPrimaryActsAndOnlyWhenAllAnswer() {
    passes(on("d1", path("segments")), 4);
    passes(remover, 2);
    respond(".* /d2/.*", 503);
    remover.pass();
    assertThat(remover.status().errors()).isEqualTo(1);
    assertThat(there()).isEqualTo(ALL);
    wire = request -> Optional.empty();
    passes(remover, 1);
    assertThat(there()).containsExactly("a");
  }

  private SegmentRemover withAnotherContainer() {
    send("PUT", path("more"), "");
    set(path("more"), ListingAttributes.REMOVE_SEGMENTS, "True");
    put("more/a");
    return on("d0", path("segments"), path("more"));
  }

  @Test
  void aPassReadsAnAccountOnceForAllItsContainers() {
    passes(withAnotherContainer(), 1);
    assertThat(readings()).as("manifests, then others").isEqualTo(2);
  }

  @Test
  void whatIsTooMuchForOneReadingIsReadInTurns() {
    SegmentRemover both = withAnotherContainer();
    Headers large =
        Headers.of(
            ListingAttributes.REMOVE_SEGMENTS, "True", "X-Container-Object-Count", "5000000");
    wire =
        request ->
            Optional.of(Response.empty(204, large.copy()))
                .filter(any -> request.matches("HEAD .*/(more|segments)"));
    passes(both, 1);
    assertThat(readings()).isEqualTo(4);
    passes(both, 2);
    assertThat(both.status().done()).isEqualTo(3);
  }

  @Test
  void anOwnerWhoChangesTheirMindDuringAPassKeepsWhatThereIs() {
    SegmentRemover both = withAnotherContainer();
    passes(both, 2);
    onceBefore(".*/films/film", () -> want("False"));
    passes(both, 1);
    assertThat(there()).isEqualTo(ALL);
    assertThat(both.status().done()).isEqualTo(1);
  }
}
