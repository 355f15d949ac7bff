package org.martlet.storageservice.mirror.martlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;

/// Each way in which replication could lose data, or bring it back.
class MirrorRacesTest {
  private final ManualClock clock = new ManualClock();
  private final MemorySite source = new MemorySite('a', clock);
  private final MemorySite target =
      new MemorySite('b', InstantSource.offset(clock, Duration.ofMillis(7)));

  @BeforeEach
  void mirror() {
    source.mirrorTo(target, Option.EXISTING, Option.MARKERS, Option.REMOVALS);
    target.consents = true;
  }

  private void forgetTombstones() throws Exception {
    clock.advance(Duration.ofDays(20));
    source.walk();
    source.reclaim(source.mirror.completeUntil());
    target.reclaim(source.mirror.completeUntil());
  }

  @Test
  void onlyAResyncBringsBackWhatTheDestinationHasRemoved() throws Exception {
    VersionId version = source.put();
    VersionId marker = source.delete();
    source.walk();
    target.remove(version);
    target.remove(marker);
    forgetTombstones();
    source.set(version, Register.TAGS, "k=v");
    source.send(marker);
    source.walk();
    assertThat(target.name.records).isEmpty();
    assertThat(source.compare(Optional.of(version)).kind()).isEqualTo(Compared.Kind.MISSING);
    source.mirror = source.mirror.withProgress(1, false, Timestamp.ZERO);
    source.walk();
    assertThat(target.name.versions()).containsExactly(marker, version);
  }

  @Test
  void aSlowCopyDoesNotLandAfterItsTombstoneIsGone() throws Exception {
    VersionId version = source.put();
    source.send(version);
    source.remove(version);
    forgetTombstones();
    target.receive(source, source.asked.getFirst());
    assertThat(target.name.records).isEmpty();
  }

  /// The signatures of requests let the clocks of two sites be 15 minutes apart.
  @ParameterizedTest
  @ValueSource(ints = {0, 6, 15, 59})
  void aSlowCopyDoesNotOutlastTheHoldOfADestinationThatIsBehind(int minutes) throws Exception {
    var behind = new MemorySite('c', InstantSource.offset(clock, Duration.ofMinutes(-minutes)));
    source.mirrorTo(behind, Option.EXISTING);
    VersionId version = source.put();
    behind.put(version, version.moment());
    behind.remove(version);
    clock.advance(Duration.ofDays(20));
    source.walk();
    clock.advance(Duration.ofDays(1));
    behind.reclaim(source.mirror.completeUntil());
    assertThat(behind.name.records).isEmpty();

    behind.receive(source, source.asked.getFirst());

    assertThat(behind.name.records).isEmpty();
  }

  @Test
  void aCopyMayTakeAlmost23Hours() throws Exception {
    VersionId version = source.put();
    source.line =
        (ask, body) -> {
          clock.advance(Duration.ofHours(23).minusMinutes(1));
          return target.receive(source, ask);
        };
    source.send(version);
    assertThat(target.name.versions()).containsExactly(version);
  }

  @Test
  void aCopyThatTakesLongerStaysOwedAndIsSentAgain() throws Exception {
    VersionId version = source.put();
    Channel quick = source.line;
    source.line =
        (ask, body) -> {
          clock.advance(Duration.ofHours(23).plusMinutes(1));
          return quick.exchange(ask, body);
        };
    assertThatThrownBy(() -> source.send(version)).hasMessageContaining("over 23 hours");
    assertThat(target.name.records).isEmpty();
    assertThat(source.owes(version)).isTrue();

    source.line = quick;
    source.walk();
    assertThat(target.name.versions()).containsExactly(version);
  }

  @Test
  void aMarkerGoesOnlyAfterTheRemovedVersionsBehindIt() throws Exception {
    VersionId stays = source.put();
    List<VersionId> removed = List.of(source.put(), source.put(), source.delete());
    source.walk();
    removed.forEach(source::remove);
    target.name.meanwhile =
        () -> assertThat(target.name.shown().filter(removed::contains)).isEmpty();
    source.send(removed.getLast());
    assertThat(target.name.versions()).containsExactly(stays);
  }

  @Test
  void aVersionStaysHiddenIfRulesHaveRemovedItsLoneMarker() throws Exception {
    VersionId version = source.put();
    VersionId marker = source.delete();
    source.send(marker);
    target.remove(marker);
    source.send(version);
    assertThat(target.name.versions()).contains(version);
    assertThat(target.name.shown()).isEmpty();
    source.remove(marker);
    source.send(marker);
    assertThat(target.name.versions()).containsExactly(version);
  }

  /// The target gets a substitute for a marker that is older than its own last walk.
  private VersionId markerThatTheTargetReplaces(Option... back) throws Exception {
    target.mirrorTo(source, back);
    source.consents = true;
    clock.advance(Duration.ofHours(1));
    VersionId version = source.put();
    VersionId marker = source.delete();
    clock.advance(Duration.ofDays(5));
    target.walk();
    source.send(marker);
    target.remove(marker);
    source.send(version);
    return marker;
  }

  @Test
  void aSubstituteGoesBackAfterALongOutage() throws Exception {
    markerThatTheTargetReplaces(Option.MARKERS, Option.REMOVALS);
    target.walk();
    assertThat(source.name.shown()).isEmpty();
    assertThat(source.name.versions()).isEqualTo(target.name.versions());
  }

  @Test
  void theRemovalOfAMarkerDoesNotOvertakeItsSubstitute() throws Exception {
    target.send(markerThatTheTargetReplaces(Option.MARKERS, Option.REMOVALS));
    assertThat(source.name.shown()).isEmpty();
    assertThat(source.name.versions()).isEqualTo(target.name.versions());
  }

  @Test
  void aMarkerStaysWhileItsSubstituteIsRefused() throws Exception {
    VersionId marker = markerThatTheTargetReplaces(Option.MARKERS, Option.REMOVALS);
    Channel open = target.line;
    target.line =
        (ask, body) ->
            ask instanceof Message.Apply apply && apply.offer().state().exists()
                ? new Receipt(Receipt.Kind.REFUSED, "No right.")
                : open.ask(ask, body);
    Sent sent = target.send(marker);
    assertThat(source.name.shown()).isEmpty();
    assertThat(sent)
        .isEqualTo(
            Sent.refused(
                "The delete marker stays at the destination, which refuses the source's current one. No right."));
    target.line = open;
    target.walk();
    assertThat(source.name.versions()).isEqualTo(target.name.versions());
  }

  /// The digits are the order in which the version, the removal and the substitute go on.
  @ParameterizedTest
  @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
  void aThirdSiteNeverShowsWhatASubstituteHides(String order) throws Exception {
    var third = new MemorySite('c', clock);
    third.consents = true;
    target.mirrorTo(third, Option.EXISTING, Option.MARKERS, Option.REMOVALS);
    clock.advance(Duration.ofHours(1));
    VersionId version = source.put();
    VersionId marker = source.delete();
    source.send(marker);
    clock.advance(Duration.ofDays(5));
    target.walk();
    assertThat(third.name.versions()).containsExactly(marker);
    target.remove(marker);
    source.send(version);
    VersionId substitute = target.name.versions().getFirst();
    for (int digit : order.chars().toArray()) {
      target.send(List.of(version, marker, substitute).get(digit - '0'));
      assertThat(third.name.shown()).isEmpty();
    }
    assertThat(third.name.versions()).containsExactly(substitute, version);
    clock.advance(Duration.ofHours(1));
    source.remove(marker);
    source.send(marker);
    target.walk();
    assertThat(third.name.versions()).containsExactly(version);
  }

  @Test
  void withoutRemovalsTheSourceKeepsItsMarkerAndNeedsNoSubstitute() throws Exception {
    VersionId marker = markerThatTheTargetReplaces(Option.MARKERS);
    target.walk();
    assertThat(source.name.versions()).hasSize(2).startsWith(marker);
    assertThat(target.compare(Optional.of(target.name.versions().getFirst())).kind())
        .isEqualTo(Compared.Kind.LEFT_OUT);
  }

  @Test
  void aVersionAboveASubstituteGetsItsOwnMarker() throws Exception {
    VersionId first = source.put();
    VersionId marker = source.delete();
    source.send(marker);
    target.remove(marker);
    clock.advance(Duration.ofMinutes(1));
    source.send(first);
    VersionId later = new VersionId(marker.moment().nextTick());
    source.put(later, later.moment());
    source.delete();
    source.send(later);
    assertThat(target.name.shown()).isEmpty();
  }

  @Test
  void anExtendedRetentionIsAChange() throws Exception {
    source.locks = true;
    VersionId version = source.put();
    source.retain(version, 1);
    source.send(version);
    source.retain(version, 9);
    assertThat(source.owes(version)).isTrue();
    source.send(version);
    clock.advance(Duration.ofDays(5));
    assertThat(target.name.isLocked(version)).isTrue();
  }

  @Test
  void aLateReleaseDoesNotEndALaterHold() throws Exception {
    source.locks = true;
    VersionId version = source.put();
    for (String hold : List.of("ON", "", "ON")) {
      source.set(version, Register.LEGAL_HOLD, hold);
      source.send(version);
    }
    target.receive(source, source.asked.get(1));
    assertThat(target.name.isLocked(version)).isTrue();
  }

  @Test
  void twoVersionsNullOfOneTickBothStayAndAreReported() throws Exception {
    target.mirrorTo(source, Option.EXISTING, Option.REMOVALS);
    for (MemorySite site : List.of(source, target)) {
      site.put(VersionId.NULL, Timestamp.of(clock.instant()));
    }
    for (MemorySite site : List.of(source, target)) {
      assertThat(site.walk()).containsExactly(VersionId.NULL);
      assertThat(site.compare(Optional.of(VersionId.NULL)).kind())
          .isEqualTo(Compared.Kind.DIFFERENT);
    }
  }

  @Test
  void whatLifecycleRulesDoTravelsOnlyWithRemovals() throws Exception {
    source.mirrorTo(target, Option.MARKERS);
    VersionId version = source.put();
    clock.advance(Duration.ofDays(5));
    source.hide(Days.removal(version.moment(), Days.of(clock.instant())));
    source.walk();
    assertThat(target.name.versions()).containsExactly(version);
    source.mirrorTo(target, Option.EXISTING, Option.MARKERS, Option.REMOVALS);
    source.walk();
    assertThat(target.name.shown()).isEmpty();
  }

  @Test
  void aNewVersionCostsTheSameBesideManyOthersAndIsNotSentBack() throws Exception {
    target.mirrorTo(source, Option.REPLICA_CHANGES);
    IntStream.range(0, 1000).forEach(any -> source.put());
    VersionId version = source.put();
    source.send(version);
    assertThat(List.of(source.name.reads, source.asked.size(), target.name.reads))
        .containsExactly(1, 1, 2);
    target.send(version);
    assertThat(target.asked).isEmpty();
  }
}
