package org.martlet.storageservice.mirror.martlet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;

/// A destination that keeps all versions: what it shows, and how they come back.
class WayBackTest {
  private final ManualClock clock = new ManualClock();
  private final MemorySite first = new MemorySite('a', clock);
  private final MemorySite second =
      new MemorySite('b', InstantSource.offset(clock, Duration.ofMillis(7)));

  @BeforeEach
  void mirror() {
    first.mirrorTo(second, Option.EXISTING, Option.MARKERS);
  }

  private void destroy(MemorySite site) {
    clock.advance(Duration.ofMinutes(1));
    site.name.versions().forEach(site::remove);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemovalUncoversTheSameVersionAtBothSites(boolean isMarker) throws Exception {
    VersionId stays = first.put();
    VersionId removed = isMarker ? first.delete() : first.put();
    first.walk();
    first.remove(removed);
    assertThat(first.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.DIFFERENT);
    first.send(removed);
    assertThat(second.name.shown()).contains(stays);
    assertThat(second.name.versions()).containsExactly(removed, stays);
    assertThat(first.compare(Optional.empty())).isEqualTo(Compared.EQUAL);
  }

  @Test
  void aLateCopyOfTheRemovedVersionIsNotShown() throws Exception {
    VersionId stays = first.put();
    VersionId removed = first.put();
    first.send(stays);
    Channel open = first.line;
    List<Message.Ask> late = new ArrayList<>();
    first.line = (ask, body) -> late.add(ask) ? Receipt.CHANGED : Receipt.SAME;
    first.send(removed);
    first.line = open;
    first.remove(removed);
    first.send(removed);
    second.receive(first, late.getFirst());
    assertThat(second.name.shown()).contains(stays);
  }

  @Test
  void anUploadThatBeganBeforeTheRemovalIsShown() throws Exception {
    first.put();
    VersionId removed = first.put();
    var slow = new VersionId(first.name.next(false));
    first.walk();
    first.remove(removed);
    first.send(removed);
    first.put(slow, slow.moment());
    first.send(slow);
    assertThat(second.name.shown()).contains(slow);
  }

  @Test
  void whatTheDestinationHasWrittenOrChosenStaysCurrent() throws Exception {
    first.put();
    VersionId removed = first.put();
    first.walk();
    VersionId own = second.put();
    clock.advance(Duration.ofMinutes(1));
    first.remove(removed);
    first.walk();
    assertThat(second.name.shown()).contains(own);
    second.name.makeCurrent(removed, second.name.next(false));
    first.walk();
    assertThat(second.name.shown()).contains(removed);
    assertThat(first.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.CHANGED_THERE);
  }

  @Test
  void aRestoreOfWhatTheOtherSiteHasRemovedStaysAndIsNamedByBoth() throws Exception {
    second.mirrorTo(first, Option.EXISTING, Option.MARKERS);
    VersionId older = first.put();
    first.walk();
    clock.advance(Duration.ofMinutes(1));
    VersionId removed = second.put();
    second.walk();
    clock.advance(Duration.ofMinutes(1));
    first.remove(removed);
    clock.advance(Duration.ofMinutes(1));
    second.restore(removed);

    first.walk();
    second.walk();

    assertThat(first.name.shown()).contains(older);
    assertThat(second.name.shown()).contains(removed);
    assertThat(first.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.CHANGED_THERE);
    assertThat(second.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.MISSING);
  }

  @Test
  void anUncoveredVersionThatTheDestinationHasRemovedIsListedUntilAResync() throws Exception {
    VersionId version = first.put();
    VersionId marker = first.delete();
    first.walk();
    second.remove(version);
    first.remove(marker);
    assertThat(first.send(marker)).isEqualTo(Sent.refused(Delivery.GONE_THERE));
    assertThat(first.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.MISSING);
    first.resync();
    assertThat(second.name.current().foreignId()).contains(version.toString());
    assertThat(first.walk()).isEmpty();
  }

  private void removeUnsent(VersionId version) {
    first.remove(version);
    clock.advance(Duration.ofDays(8));
    first.reclaim(Timestamp.of(clock.instant()));
  }

  @Test
  void aResyncUncoversWhatAForgottenMarkerHides() throws Exception {
    VersionId version = first.put();
    VersionId marker = first.delete();
    first.walk();
    removeUnsent(marker);
    first.resync();
    assertThat(second.name.shown()).contains(version);
    assertThat(second.name.versions()).containsExactly(marker, version);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResyncLeavesAMarkerThatIsNewOrMayBeOnItsWayHere(boolean isBothWays) throws Exception {
    first.put();
    first.walk();
    second.delete();
    if (isBothWays) {
      var back = new Inflow(first.mirror.targetId(), "c".repeat(16), first.mirror.begun());
      first.settings.set(back.name(), back.text());
      clock.advance(Duration.ofDays(8));
    }
    first.resync();
    assertThat(second.name.shown()).isEmpty();
  }

  /// The source cannot tell this from a loss, after which the replica is the only copy.
  @Test
  void aReplicaWhoseRemovalIsForgottenIsNamedAndStaysCurrent() throws Exception {
    VersionId stays = first.put();
    VersionId removed = first.put();
    first.walk();
    removeUnsent(removed);
    assertThat(first.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.DIFFERENT);
    first.resync();
    assertThat(first.refused).containsExactly(stays);
    assertThat(second.name.shown()).contains(removed);
    first.name.makeCurrent(stays, first.name.next(false));
    first.walk();
    assertThat(second.name.shown()).contains(stays);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void aWriteThatArrivesDuringTheQuestionIsNotHidden(int beforeRead) throws Exception {
    second.mirrorTo(first, Option.MARKERS);
    first.put();
    VersionId removed = first.put();
    first.walk();
    first.remove(removed);
    clock.advance(Duration.ofMinutes(1));
    VersionId written = second.put();
    int arrival = first.name.reads + beforeRead;
    first.name.meanwhile =
        () -> {
          if (first.name.reads == arrival) {
            first.name.meanwhile = () -> {};
            assertThatCode(() -> second.send(written)).doesNotThrowAnyException();
          }
        };
    Throwable unused = catchThrowable(() -> first.send(removed));
    first.name.meanwhile = () -> {};
    second.walk();
    first.walk();
    assertThat(List.of(first.name.shown(), second.name.shown())).containsOnly(Optional.of(written));
  }

  @Test
  void aVersionThatWasRefusedInAResyncComesBackByARetry() throws Exception {
    VersionId version = first.put();
    first.walk();
    destroy(second);
    Channel open = first.line;
    first.line = (ask, body) -> new Receipt(Receipt.Kind.REFUSED, "No right.");
    first.resync();
    first.line = open;
    assertThat(first.walk()).isEmpty();
    assertThat(second.name.ids()).containsExactly(version.toString());
  }

  @Test
  void aDestinationThatTakesNoVersionBackIsNotInSync() throws Exception {
    VersionId removed = first.put();
    VersionId changed = first.put();
    first.walk();
    second.remove(removed);
    second.set(changed, Register.TAGS, "k=v");
    Channel open = first.line;
    first.line =
        (ask, body) -> {
          String known = Json.text(first.message(ask)).replace(",\"revives\":true", "");
          return open.ask(Json.read(known.getBytes(UTF_8), Message.class).ask());
        };
    first.resync();
    assertThat(first.refused).containsExactly(removed);
    assertThat(first.walk()).containsExactly(removed);
    first.line = open;
    assertThat(first.walk()).isEmpty();
    assertThat(second.name.ids()).containsExactly(changed.toString(), removed.toString());
  }

  @Test
  void destroyedVersionsComeBackByAResyncAsOftenAsNeeded() throws Exception {
    first.put();
    first.delete();
    VersionId current = first.put();
    List<String> ids = first.name.ids();
    first.walk();
    second.mirrorTo(first, Option.EXISTING, Option.MARKERS);
    for (int round = 0; round < 20; round++) {
      MemorySite lost = round % 3 == 2 ? second : first;
      MemorySite other = lost == first ? second : first;
      destroy(lost);
      lost.walk();
      assertThat(other.compare(Optional.empty()).kind()).isEqualTo(Compared.Kind.MISSING);
      other.resync();
      assertThat(lost.walk()).isEmpty();
      assertThat(other.walk()).isEmpty();
      assertThat(List.of(first.name.ids(), second.name.ids())).containsOnly(ids);
      assertThat(lost.name.current().foreignId()).contains(current.toString());
    }
  }

  @Test
  void aNewMirrorBackSaysThatItsSourceHasLostAnObject() throws Exception {
    VersionId version = first.put();
    first.walk();
    destroy(first);
    second.mirrorTo(first, Option.EXISTING);
    assertThat(second.walk()).containsExactly(version);
    assertThat(first.name.versions()).isEmpty();
  }

  @Test
  void theTombstonesOfADeletedBucketKeepNothingOut() throws Exception {
    first.put(VersionId.NULL, Timestamp.of(clock.instant()));
    VersionId current = first.put();
    first.walk();
    destroy(second);
    second.life = second.name.next(false);
    first.mirror = first.mirror.withProgress(1, false, second.life);
    first.walk();
    assertThat(second.name.ids()).containsExactly(current.toString(), "former-null");
    second.mirrorTo(first, Option.EXISTING, Option.REPLICA_CHANGES);
    second.resync();
    assertThat(first.name.versions()).containsExactly(current, VersionId.NULL);
  }

  @Test
  void onlyTheLastRemovalOfAVersionThatHasComeBackTravels() throws Exception {
    VersionId version = first.put();
    first.walk();
    destroy(first);
    second.mirrorTo(first, Option.EXISTING);
    second.resync();
    first.mirrorTo(second, Option.EXISTING, Option.REMOVALS);
    second.consents = true;
    first.walk();
    assertThat(second.name.versions()).containsExactly(version);
    destroy(first);
    first.walk();
    assertThat(second.name.versions()).isEmpty();
  }

  @Test
  void aLostVersionIsOwedOnceAComparisonHasFoundThat() throws Exception {
    VersionId version = first.put();
    first.walk();
    second.name.records.clear();
    first.compare(Optional.of(version));
    assertThat(first.owes(version)).isTrue();
    first.resync();
    assertThat(first.owes(version)).isFalse();
  }

  @Test
  void choicesThatWereReplacedOnTheWayArriveToo() throws Exception {
    List<VersionId> versions = List.of(first.put(), first.put(), first.put());
    first.walk();
    for (VersionId chosen : versions.subList(0, 2)) {
      first.name.makeCurrent(chosen, first.name.next(false));
      first.name.remember(first.name.choices().getLast());
    }
    first.put();
    first.walk();
    assertThat(second.name.choices()).hasSize(2).isEqualTo(first.name.choices());
    assertThat(second.name.shown()).isEqualTo(first.name.shown());
  }
}
