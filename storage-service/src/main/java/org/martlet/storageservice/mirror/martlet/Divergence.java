package org.martlet.storageservice.mirror.martlet;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.mirror.VersionState;

/// Why clients of the destination get another object than those of the source.
///
/// A destination keeps what the source has removed. So that it still shows the same, the source
/// sends a choice that no client has made: a *stand-in*.
///
/// - Source: `docs/adr/0077-the-way-back.md`.
///
/// @param standIn the clock of a choice that ends the difference
record Divergence(Kind kind, Timestamp standIn) {
  /// No clock of a client has so great an offset.
  private static final long STAND_IN = 1L << 48 | 1;

  static final String ORPHANED =
      "The destination shows a later version that has come from here, and is removed or lost here. Copy it back, remove it there, or write the object again.";

  enum Kind {
    NONE,
    /// Somebody has written, deleted or chosen there since.
    OWN,
    /// It shows what is removed or no longer current at the source.
    STALE,
    /// It shows a replica of which the source has no trace. That may be the only copy of a lost
    /// version, so no stand-in may leave it to lifecycle rules.
    ORPHAN,
    /// It shows an older version or nothing, since it lacks the current one.
    BEHIND
  }

  /// @param here read after the destination has answered
  /// @param subject a record that the source has had, even if its tombstone is gone
  /// @param uncovers whether a delete marker of unknown origin counts as removed here
  static Divergence of(Sighting here, Shown there, Optional<VersionId> subject, boolean uncovers)
      throws InterruptedException {
    ObjectHead current = here.current();
    Timestamp since = Timestamp.max(VersionState.placeOf(current), current.madeCurrent());
    Timestamp next = Timestamp.max(since, there.since()).nextTick();
    if (!current.isLive() && !there.isLive()) {
      return of(Kind.NONE, next);
    }
    Identity shown = there.current().orElse(null);
    if (shown == null) {
      return of(Kind.BEHIND, next);
    }
    Identity.Twin twin = here.find(shown);
    boolean isOtherNull =
        twin.version().isNull()
            && twin.exists()
            && twin.head().data().ticks() != shown.place().ticks();
    if (twin.version().equals(current.version())) {
      return of(Kind.NONE, next);
    }
    // It has arrived here since the current version was read.
    if (twin.exists() && VersionState.placeOf(twin.head()).isAfter(since)) {
      throw Delivery.changed();
    }
    if (isLostHere(here, twin, shown.place())) {
      return of(Kind.ORPHAN, next);
    }
    // The ticks also match the substitute for a delete marker.
    boolean isOurs =
        (twin.head().isKnown() && !isOtherNull)
            || subject.filter(own -> own.moment().ticks() == shown.place().ticks()).isPresent()
            || (uncovers && !there.isLive() && mayBeForgotten(shown, here.lookedAt()));
    Timestamp removal = twin.exists() ? Timestamp.ZERO : twin.head().data();
    boolean isChosenThere =
        there.chosenAt().isAfter(shown.place())
            && there.chosenAt().offset() != STAND_IN
            && there.chosenAt().ticks() > Timestamp.max(since, removal).ticks();
    if (!there.since().isAfter(VersionState.placeOf(current)) && there.lacksOffered()) {
      return of(Kind.BEHIND, next);
    }
    if (!isChosenThere && (isOurs || !there.since().isAfter(since))) {
      return of(Kind.STALE, Timestamp.max(next, removal));
    }
    String id = here.bucket().header(ListingAttributes.BUCKET_ID);
    boolean isOrphan = !isChosenThere && there.from().filter(from -> from.equals(id)).isPresent();
    return of(isOrphan ? Kind.ORPHAN : Kind.OWN, next);
  }

  /// A removal takes the row out of the listing. So a listed write without its record is lost.
  private static boolean isLostHere(Sighting here, Identity.Twin twin, Timestamp written)
      throws InterruptedException {
    Predicate<ObjectHead> knowsWrite =
        head ->
            head.isKnown() && (!twin.version().isNull() || head.data().ticks() >= written.ticks());
    if (knowsWrite.test(twin.head()) || !here.records().isListed(twin.version(), written)) {
      return false;
    }
    if (knowsWrite.test(here.records().look(Optional.of(twin.version())))) {
      throw Delivery.changed();
    }
    return true;
  }

  /// Every tombstone lasts for a day.
  private static boolean mayBeForgotten(Identity marker, Timestamp now) {
    return marker.place().toInstant().plus(Duration.ofDays(1)).isBefore(now.toInstant());
  }

  private static Divergence of(Kind kind, Timestamp clock) {
    return new Divergence(kind, standIn(clock));
  }

  static Timestamp standIn(Timestamp clock) {
    return new Timestamp(clock.ticks(), STAND_IN);
  }
}
