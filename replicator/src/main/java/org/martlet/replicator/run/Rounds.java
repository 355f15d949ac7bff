package org.martlet.replicator.run;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Lets the routine passes of a node begin together, once in each interval, so that they share one
/// [Look]. Then a node at rest sends one request to each server in an interval, however many
/// devices and rings the two have.
///
/// - Source: docs/adr/0049-idle-passes-share-a-look.md.
/// - Threads: any; nothing waits for a server.
public final class Rounds {
  /// The passes of a round begin within a second. One that comes later gets a new look.
  private static final Duration FRESH = Duration.ofSeconds(3);

  /// One space on one local device.
  ///
  /// @param isThis recognizes the device in any ring
  /// @param isUp whether it makes sense to ask a device of the ring
  /// @param hasLeft whether its work has ended
  public record Member(
      Space space,
      String device,
      Supplier<Ring> ring,
      Predicate<RingDevice> isThis,
      Predicate<RingDevice> isUp,
      BooleanSupplier hasLeft) {}

  private final Duration interval;
  private final long roundsPerNote;
  private final RootServers servers;
  private final Executor executor;
  private final InstantSource clock;
  private final Instant start;
  private final List<Member> members = new ArrayList<>();
  private long joined;
  private @Nullable LookPlan plan;
  private @Nullable Look last;
  private Instant lookedAt;

  /// @param notePause the longest time between two notes of a device that it is in touch
  /// @param executor runs the requests to the servers, all at once
  public Rounds(
      Duration interval,
      Duration notePause,
      RootServers servers,
      Executor executor,
      InstantSource clock) {
    this.interval = interval;
    this.roundsPerNote = Math.max(1, notePause.dividedBy(interval));
    this.servers = servers;
    this.executor = executor;
    this.clock = clock;
    this.start = clock.instant();
    this.lookedAt = start;
  }

  /// Whether a round has begun since a moment, or the clock went back.
  public boolean haveTurnedSince(Instant moment) {
    Instant now = clock.instant();
    return now.isBefore(moment) || round(now) != round(moment);
  }

  private long round(Instant moment) {
    return Math.floorDiv(
        Duration.between(start, moment).toMillis(), Math.max(1, interval.toMillis()));
  }

  /// Makes looks cover a member, until it has left.
  public synchronized Routine join(Member member) {
    members.removeIf(other -> other.hasLeft().getAsBoolean());
    members.add(member);
    return new Seat(member, joined++);
  }

  private Look look() {
    Look look;
    synchronized (this) {
      Instant now = clock.instant();
      if (last != null && !haveTurnedSince(lookedAt) && now.isBefore(lookedAt.plus(FRESH))) {
        return last;
      }
      members.removeIf(member -> member.hasLeft().getAsBoolean());
      if (plan == null || !plan.isStillFor(members)) {
        plan = LookPlan.of(members, servers::own);
      }
      look = new Look(plan, servers, executor);
      last = look;
      lookedAt = now;
    }
    look.begin();
    return look;
  }

  private final class Seat implements Routine {
    private final Member member;

    /// Members write their notes in different rounds.
    private final long offset;

    private Instant notedAt = clock.instant();

    Seat(Member member, long offset) {
      this.member = member;
      this.offset = offset;
    }

    @Override
    public KnownRoots look(Ring ring) {
      return Rounds.this.look().of(member, ring);
    }

    @Override
    public boolean owesNote() {
      return turn(clock.instant()) != turn(notedAt);
    }

    private long turn(Instant moment) {
      return Math.floorDiv(round(moment) + offset, roundsPerNote);
    }

    @Override
    public void noted() {
      notedAt = clock.instant();
    }
  }
}
