package org.martlet.storageservice.copy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.copy.LocalName.Held;

/// Finds the clocks of one name's copies: in the source's order, below everything that clients have
/// written, and for each version the same one in every attempt.
///
/// - Source: `docs/adr/0062-copies-keep-their-clocks.md`.
/// - Threads: one; blocks.
final class Placing {
  /// A source's date may be so far ahead. A later one counts as the present.
  private static final Duration AHEAD = Duration.ofMinutes(1);

  private final LocalName local;
  private final SourceClocks clocks;
  private final InstantSource time;

  /// Clients' writes have at least this tick, unless `ceiling` knows them.
  private long barrier;

  /// The earliest tick of a client's version or choice.
  private long ceiling = Long.MAX_VALUE;

  Placing(LocalName local, SourceClocks clocks, InstantSource time) {
    this.local = local;
    this.clocks = clocks;
    this.time = time;
  }

  /// @param clock zero if it has none
  /// @param held what is in its record now
  record Placed(ListedVersion version, Timestamp clock, Held held) {
    VersionId id() {
      return SourceClocks.isNull(version) ? VersionId.NULL : new VersionId(clock);
    }

    boolean isPresent() {
      return version.deleteMarker()
          ? held.kind() == Held.Kind.MARKER
          : held.origin().equals(SourceClocks.origin(version));
    }
  }

  /// Where a version is, or was. It changes nothing.
  Placed find(ListedVersion version) throws InterruptedException {
    if (SourceClocks.isNull(version)) {
      Held held = local.look(VersionId.NULL);
      return new Placed(
          version, ForeignClock.is(held.clock()) ? held.clock() : Timestamp.ZERO, held);
    }
    if (!needsPin(version)) {
      Placed natural = at(version, clocks.natural(version));
      if (natural.isPresent() || natural.held().isOfClient()) {
        return natural;
      }
    }
    Optional<Timestamp> pin = local.pinned(SourceClocks.id(version));
    return pin.isPresent()
        ? at(version, pin.get())
        : new Placed(version, Timestamp.ZERO, Held.NOTHING);
  }

  /// The same, but gives a clock to a version that is to be copied.
  ///
  /// @param older the clock of the next older version; or zero
  Placed place(ListedVersion version, Timestamp older) throws InterruptedException {
    Placed found = find(version);
    if (SourceClocks.isNull(version)) {
      return placeNull(found, older);
    }
    if (!found.clock().equals(Timestamp.ZERO)) {
      return found;
    }
    Timestamp clock = choose(version, older);
    if (needsPin(version) || !clock.equals(clocks.natural(version))) {
      clock = local.pin(SourceClocks.id(version), clock);
    }
    return new Placed(version, clock, Held.NOTHING);
  }

  private Placed placeNull(Placed found, Timestamp older) throws InterruptedException {
    if (found.held().isOfClient() || (found.isPresent() && found.clock().isAfter(older))) {
      return found;
    }
    Timestamp clock = chooseForNull(found.version(), Timestamp.max(older, found.held().clock()));
    return new Placed(
        found.version(), clock, barrier > 0 ? local.look(VersionId.NULL) : found.held());
  }

  /// A date that was moved back is pinned. Else the next attempt could move it less far, and so
  /// above the pins of newer versions.
  private Timestamp chooseForNull(ListedVersion version, Timestamp older)
      throws InterruptedException {
    Timestamp natural = clocks.natural(version);
    Timestamp clock = choose(version, older);
    if (!clocks.isLate(natural)) {
      return clock;
    }
    String id = ListedVersion.NULL + "-" + SourceClocks.origin(version);
    Timestamp first =
        natural.isAfter(clock) ? local.pin(id, clock) : local.pinned(id).orElse(clock);
    return ForeignClock.above(first, older);
  }

  /// A read shows no attributes of a delete marker, so only its pin tells it from another one.
  private boolean needsPin(ListedVersion version) {
    return version.deleteMarker() || clocks.isLate(clocks.natural(version));
  }

  private Placed at(ListedVersion version, Timestamp clock) throws InterruptedException {
    return new Placed(version, clock, local.look(new VersionId(clock)));
  }

  private Timestamp choose(ListedVersion version, Timestamp older) throws InterruptedException {
    return ForeignClock.above(
        belowClients(ForeignClock.above(clocks.natural(version), older)), older);
  }

  /// Whether the clock of a version does not depend on that of the next older one.
  boolean areApart(ListedVersion newer, ListedVersion older) throws InterruptedException {
    return belowClients(clocks.natural(newer)).ticks() > clocks.natural(older).ticks();
  }

  private Timestamp belowClients(Timestamp wanted) throws InterruptedException {
    if (!clocks.isLate(wanted)) {
      return wanted;
    }
    Instant now = time.instant();
    Timestamp clock =
        wanted.toInstant().isAfter(now.plus(AHEAD))
            ? ForeignClock.movedTo(wanted, Timestamp.of(now).ticks())
            : wanted;
    if (clock.ticks() >= barrier) {
      barrier = local.barrier(clock).ticks();
      findCeiling();
    }
    return clock.ticks() < ceiling ? clock : ForeignClock.movedTo(clock, ceiling - 1);
  }

  private void findCeiling() throws InterruptedException {
    Held current = local.current();
    boolean isChosen = current.isChosenByClient();
    if (isChosen) {
      lower(current.chosenAt());
    }
    if (isChosen || current.isVersionOfClient()) {
      Stream.of(current, local.look(VersionId.NULL))
          .filter(Held::isVersionOfClient)
          .forEach(held -> lower(held.clock()));
      local.oldestOfClients().ifPresent(this::lower);
    }
  }

  private void lower(Timestamp ofClient) {
    ceiling = Math.min(ceiling, ofClient.ticks());
  }
}
