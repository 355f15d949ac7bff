package org.martlet.replicator.fragment;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Acts on the hints of one device about one body ring, without waiting for a pass. A hint that
/// cannot be settled is tried again after longer and longer pauses, and when a device is back.
///
/// - Bound: the newest [#ROOM] hints, each for some minutes; a pass finds all others.
/// - Threads: one; repairs run on the node's workers.
final class Hints {
  private static final int ROOM = 10_000;
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LAST_PAUSE = Duration.ofMinutes(2);

  private record Attempt(Instant at, Duration pause) {}

  private final Passes passes;
  private final Site site;
  private final LinkedHashMap<FragmentHint, Attempt> waiting = new LinkedHashMap<>();
  private long seenRecoveries;

  Hints(Passes passes) {
    this.passes = passes;
    this.site = passes.site();
  }

  /// Adds those of the hints that concern this ring.
  void add(List<FragmentHint> hints) {
    for (FragmentHint hint : hints) {
      if (hint.policy() == site.policy()) {
        waiting.putIfAbsent(hint, new Attempt(site.now(), Duration.ZERO));
      }
      if (waiting.size() > ROOM) {
        waiting.pollFirstEntry();
      }
    }
  }

  boolean anyWait() {
    return !waiting.isEmpty();
  }

  void tryDue() throws LocalFault {
    List<FragmentHint> due = takeDue();
    if (due.isEmpty()) {
      return;
    }
    Ring ring = site.bodies().rings().current();
    Peers peers = new Peers(site, ring);
    Mender mender = new Mender(site, peers, passes.isNew(ring));
    Handover handover = new Handover(site, peers);
    Set<FragmentHint> settled = ConcurrentHashMap.newKeySet();
    try {
      site.node()
          .workers()
          .repairs()
          .each(
              due,
              hint -> {
                if (settle(hint, mender, handover)) {
                  settled.add(hint);
                }
              });
    } finally {
      settled.forEach(waiting::remove);
    }
  }

  private List<FragmentHint> takeDue() {
    long recoveries = site.health().recoveredSince(seenRecoveries).mark();
    boolean oneIsBack = recoveries != seenRecoveries;
    seenRecoveries = recoveries;
    List<FragmentHint> due = new ArrayList<>();
    for (Map.Entry<FragmentHint, Attempt> entry : waiting.entrySet()) {
      Attempt last = entry.getValue();
      if (oneIsBack || site.hasPassed(last.pause(), last.at())) {
        due.add(entry.getKey());
        entry.setValue(
            new Attempt(site.now(), Comparators.max(FIRST_PAUSE, last.pause().multipliedBy(2))));
      }
    }
    waiting.values().removeIf(next -> next.pause().compareTo(LAST_PAUSE) > 0);
    return due;
  }

  /// @return whether nothing remains to be done
  private boolean settle(FragmentHint hint, Mender mender, Handover handover) throws LocalFault {
    Peers peers = mender.peers();
    FragmentName name = hint.name();
    Homes homes = peers.homes(name.body());
    boolean belongsHere = peers.belongsHere(homes, name.index());
    if (hint.reason() == FragmentHint.Reason.HANDOFF) {
      return belongsHere || handover.give(name);
    }
    if (belongsHere && !peers.lookHere(name.body()).indexes().contains(name.index())) {
      Spread spread = peers.find(name.body(), peers.near(name.body().hash()));
      return switch (mender.mend(name.body(), peers.ownPlace(homes).orElseThrow(), spread)) {
        case MENDED, NEEDLESS -> true;
        case PENDING, POSTPONED, FAILED -> false;
      };
    }
    boolean told = true;
    for (RingDevice home : homes.of(name.index())) {
      told &= peers.isLocal(home) || forward(peers, name, home);
    }
    return told;
  }

  /// Tells only a device that will act on the hint itself, so that none goes round in circles.
  private boolean forward(Peers peers, FragmentName name, RingDevice home) throws LocalFault {
    FragmentsHere there = peers.look(home, name.body()).orElse(null);
    if (there == null || !there.home().equals(OptionalInt.of(name.index()))) {
      return false;
    }
    return there.indexes().contains(name.index())
        || peers
            .ask(
                home,
                device -> {
                  device.hintMissed(site.policy(), List.of(name));
                  return true;
                })
            .isPresent();
  }
}
