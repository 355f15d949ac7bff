package org.martlet.replicator.sweep;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.device.Probation;
import org.martlet.common.device.Probations;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.LastScan;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All fragments that a device has in one policy. The walk finds the garbage that has no note, and
/// drops only the device's own fragments. The absence of a record is all that it knows, so it keeps
/// them for `keep_unreferenced` while the device has room.
///
/// A lap that leaves some pages open is followed by laps over just these. Then the walk rests, the
/// longer the more fragments there are, and also through a restart.
final class Walk implements Source {
  /// With more open pages than this, the next lap is a whole one.
  private static final int MAX_OPEN = 1000;

  /// How much of a long lap's findings a restart can lose.
  private static final Duration STORE_EVERY = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(Walk.class);

  private final DeviceFragments device;
  private final ScanNotes notes;
  private final Probations probations;
  private final int policy;
  private final SweepPace pace;
  private final InstantSource clock;
  private final List<HashRange> ranges = new ArrayList<>();
  private int range;
  private Optional<FragmentName> position = Optional.empty();

  /// The pages that this lap has left open, and those that it has yet to read again.
  private final Set<Bookmark> open = new LinkedHashSet<>();

  private final Deque<Bookmark> again = new ArrayDeque<>();

  /// The fragments of the last whole lap, and its end.
  private long fragments;

  private Instant wholeLapEnded = Instant.MIN;
  private Instant stored;
  private boolean hasReadNote;
  private boolean onlyRests;
  private Duration rest;

  /// @param start random, so that a device that is often restarted still gets everywhere
  Walk(
      DeviceFragments device,
      ScanNotes notes,
      Probations probations,
      int policy,
      SweepPace pace,
      InstantSource clock,
      ObjectHash start) {
    this.device = device;
    this.notes = notes;
    this.probations = probations;
    this.stored = clock.instant();
    this.policy = policy;
    this.pace = pace;
    this.clock = clock;
    this.rest = pace.earlyWalk();
    ranges.add(new HashRange(start, ObjectHash.MAX));
    start.previous().ifPresent(last -> ranges.add(new HashRange(ObjectHash.MIN, last)));
  }

  @Override
  public Page next() throws ReplicaFault {
    onlyRests = !hasReadNote && goesOnResting();
    if (onlyRests) {
      return new Page(List.of(), List::of, true);
    }
    if (Duration.between(stored, clock.instant()).abs().compareTo(STORE_EVERY) > 0) {
      store();
    }
    if (!again.isEmpty()) {
      List<Suspect> suspects = again.getFirst().read();
      return new Page(suspects, again.removeFirst(), again.isEmpty());
    }
    HashRange within = ranges.get(range);
    Optional<FragmentName> after = position;
    List<ListedFragment> listed = device.list(policy, within, after, PAGE);
    fragments = (range == 0 && after.isEmpty() ? 0 : fragments) + listed.size();
    boolean endsRange = listed.size() < PAGE;
    position = endsRange ? Optional.empty() : Optional.of(listed.getLast().name());
    range = endsRange ? (range + 1) % ranges.size() : range;
    boolean endsLap = endsRange && range == 0;
    wholeLapEnded = endsLap ? clock.instant() : wholeLapEnded;
    return new Page(
        suspects(listed), () -> suspects(device.list(policy, within, after, PAGE)), endsLap);
  }

  /// Whether a rest from before the start lasts. A small device walks again, for the remains of a
  /// crash.
  private boolean goesOnResting() throws ReplicaFault {
    LastScan last = notes.last(policy);
    hasReadNote = true;
    Duration passed = Duration.between(Instant.ofEpochMilli(last.ended()), clock.instant());
    Duration left = pace.restFor(last.fragments()).minus(passed);
    if (passed.isNegative() || !left.isPositive()) {
      return false;
    }
    rest = left;
    return true;
  }

  @Override
  public void leftOpen(Bookmark page) {
    if (open.size() <= MAX_OPEN) {
      open.add(page);
    }
  }

  @Override
  public void lapEnded() {
    if (onlyRests) {
      return;
    }
    Duration full = Comparators.max(pace.times().sweepInterval(), pace.restFor(fragments));
    rest = open.isEmpty() ? full : pace.earlyWalk();
    if (open.isEmpty()) {
      probation().endRound(WitnessedClock.latest(clock));
      note();
    } else if (open.size() <= MAX_OPEN && clock.instant().isBefore(wholeLapEnded.plus(full))) {
      again.addAll(open);
    }
    open.clear();
    store();
  }

  private Probation probation() {
    return probations.of(Integer.toString(policy));
  }

  private void store() {
    stored = clock.instant();
    probation().store(WitnessedClock.latest(clock));
  }

  @Override
  public void named(List<Suspect> suspects) {
    forget(suspects);
  }

  private void forget(List<Suspect> suspects) {
    Probation probation = probation();
    if (!probation.isEmpty()) {
      suspects.forEach(each -> probation.forget(each.name().toString()));
    }
  }

  @Override
  public Set<Suspect> spared(List<Suspect> absent) throws ReplicaFault {
    Duration keep = pace.times().keepUnreferenced();
    if (absent.isEmpty() || keep.isZero() || !notes.hasRoom()) {
      return Set.of();
    }
    Probation probation = probation();
    Instant limit = WitnessedClock.proven(clock).minus(keep);
    absent.forEach(each -> probation.suspect(each.name().toString()));
    return absent.stream()
        .filter(each -> !probation.waitsSince(each.name().toString(), limit))
        .collect(Collectors.toSet());
  }

  private void note() {
    try {
      if (pace.restFor(fragments).compareTo(pace.earlyWalk()) > 0) {
        notes.ended(policy);
      }
    } catch (ReplicaFault e) {
      LOG.debug("a restart will end the rest of the scan of policy {}", policy, e);
    }
  }

  private List<Suspect> suspects(List<ListedFragment> listed) {
    return listed.stream().map(each -> Suspect.of(policy, each)).distinct().toList();
  }

  @Override
  public Duration rest() {
    return rest;
  }

  @Override
  public int remove(List<Suspect> garbage, BooleanSupplier isValid) throws ReplicaFault {
    List<DropResult> results =
        device.dropGarbage(policy, garbage.stream().map(Suspect::name).toList());
    List<Suspect> gone =
        IntStream.range(0, results.size())
            .filter(i -> results.get(i) == DropResult.GONE)
            .mapToObj(garbage::get)
            .toList();
    forget(gone);
    return gone.size();
  }
}
