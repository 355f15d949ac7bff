package org.martlet.storageservice.mirror.martlet;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.VersionState;

/// One history of two sites: clients and lifecycle rules at both, skewed clocks, lost queues,
/// outages beyond the reclaim age, and messages that are lost, late or repeated. Others act between
/// any two requests of a copy.
final class SimulatedSites {
  private static final int STEPS = 80;

  private final Set<String> violations = new TreeSet<>();
  private final Random random;
  private final ManualClock clock = new ManualClock();
  private final MemorySite home;
  private final MemorySite far;
  private final List<MemorySite> senders;
  private final boolean removals;
  private final boolean hasHorizon;
  private final List<Attempt> late = new ArrayList<>();

  /// The versions that clients have written, and no client has removed.
  private final Set<VersionId> kept = new HashSet<>();

  /// All versions and delete markers that clients have written.
  private final Set<VersionId> written = new HashSet<>();

  private boolean isCut;
  private boolean isCalm;
  private int depth;

  private interface Attempt {
    void run() throws SourceFault, InterruptedException;
  }

  SimulatedSites(long seed, boolean hasHorizon) {
    this.hasHorizon = hasHorizon;
    random = new Random(new SplittableRandom(seed).nextLong());
    home = new MemorySite('a', clock);
    far =
        new MemorySite(
            'b', InstantSource.offset(clock, Duration.ofMillis(random.nextInt(-400_000, 400_000))));
    removals = random.nextBoolean();
    home.consents = far.consents = removals;
    home.locks = far.locks = random.nextBoolean();
    senders = random.nextBoolean() ? List.of(home, far) : List.of(home);
    for (MemorySite site : senders) {
      site.mirrorTo(
          other(site),
          Option.MARKERS,
          Option.REPLICA_CHANGES,
          removals ? Option.REMOVALS : Option.EXISTING);
      site.line = faulty(site.line);
    }
    clock.advance(Duration.ofHours(1));
    home.name.meanwhile = far.name.meanwhile = this::disturb;
  }

  private MemorySite other(MemorySite site) {
    return site == home ? far : home;
  }

  private boolean chance(int oneIn) {
    return !isCalm && random.nextInt(oneIn) == 0;
  }

  private Channel faulty(Channel line) {
    return (ask, body) -> {
      if (chance(4)) {
        late.add(() -> line.exchange(ask, body));
      }
      if (isCut || chance(8)) {
        throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "The message is lost.");
      }
      Receipt receipt = line.exchange(ask, body);
      if (chance(8)) {
        throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "The reply is lost.");
      }
      return receipt;
    };
  }

  private void disturb() {
    if (chance(60)) {
      throw Failure.unavailable("a fault of the test");
    }
    if (depth == 0 && chance(12)) {
      depth++;
      step();
      step();
      depth--;
    }
  }

  Set<String> run() throws SourceFault, InterruptedException {
    for (int i = 0; i < STEPS; i++) {
      step();
    }
    isCalm = true;
    isCut = false;
    clock.advance(Duration.ofHours(1));
    late.forEach(SimulatedSites::attempt);
    for (int round = 0; round < 4; round++) {
      walk();
    }
    int writes = home.name.writes + far.name.writes;
    Set<VersionId> refused = walk();
    check(writes == home.name.writes + far.name.writes, "an idle mirror writes");
    for (MemorySite site : senders) {
      checkAtRest(site, other(site), refused);
    }
    return violations;
  }

  private Set<VersionId> walk() throws SourceFault, InterruptedException {
    Set<VersionId> refused = new HashSet<>();
    for (MemorySite site : senders) {
      clock.advance(Duration.ofHours(1));
      refused.addAll(site.walk());
    }
    return refused;
  }

  private void step() {
    clock.advance(Duration.ofMillis(random.nextInt(1, 30_000)));
    MemorySite site = any(senders);
    switch (random.nextInt(20)) {
      case 0, 1 -> {
        VersionId version = site.put();
        kept.add(version);
        written.add(version);
      }
      case 2 -> written.add(site.delete());
      case 3, 4, 5, 6, 7 -> change(site);
      case 8 -> applyRules(any(List.of(home, far)));
      case 9 -> attempt(site::walk);
      case 10 -> site.name.queue.clear();
      case 11 -> isCut = chance(3);
      case 12 -> age();
      case 13, 14 -> {
        if (!late.isEmpty()) {
          attempt(any(late));
        }
      }
      default -> drain(site);
    }
  }

  private void change(MemorySite site) {
    if (site.name.versions().isEmpty()) {
      return;
    }
    VersionId version = any(site.name.versions());
    boolean isFree = !site.name.isLocked(version);
    boolean decides = site == home && site.locks;
    int kind = site.name.head(version).isLive() ? random.nextInt(6) : 0;
    if (kind == 0 && isFree) {
      site.remove(version);
      kept.remove(version);
    } else if (kind == 1 && isFree) {
      site.post(version, "X-Object-Meta-N", "" + random.nextInt(9));
    } else if (kind == 2) {
      site.restore(version);
    } else if (kind == 3 && decides) {
      site.set(version, Register.LEGAL_HOLD, any(List.of("ON", "")));
    } else if (kind == 4 && decides) {
      site.retain(version, random.nextInt(200));
    } else {
      site.set(version, Register.TAGS, any(List.of("", "k=1", "k=2")));
    }
  }

  /// Removes the oldest version if it is noncurrent, or a delete marker that hides nothing.
  private void applyRules(MemorySite site) {
    site.name.versions().reversed().stream()
        .limit(1)
        .filter(
            oldest ->
                !site.name.shown().equals(Optional.of(oldest))
                    && !site.name.isLocked(oldest)
                    && !site.owes(oldest))
        .forEach(site::remove);
  }

  private void drain(MemorySite site) {
    if (!site.name.queue.isEmpty()) {
      Optional<VersionId> entry = site.name.queue.remove(random.nextInt(site.name.queue.size()));
      if (!attempt(() -> site.send(entry, true))) {
        site.name.queue.add(entry);
      }
    }
  }

  /// No request to a device takes days.
  private void age() {
    if (depth == 0) {
      clock.advance(Duration.ofDays(random.nextInt(30)));
      senders.forEach(site -> attempt(site::walk));
      Timestamp horizon =
          hasHorizon
              ? senders.stream()
                  .map(site -> site.mirror.completeUntil())
                  .min(Comparator.naturalOrder())
                  .orElseThrow()
              : Timestamp.of(clock.instant());
      // A hold ends a day after its successor has come.
      clock.advance(Duration.ofDays(1));
      home.reclaim(horizon);
      far.reclaim(horizon);
    }
  }

  private void checkAtRest(MemorySite from, MemorySite to, Set<VersionId> refused)
      throws SourceFault, InterruptedException {
    List<VersionId> there = to.name.versions();
    check(to.name.resurrected.isEmpty(), "a removed version is back");
    check(
        kept.stream()
            .allMatch(version -> there.contains(version) || to.name.removed.containsKey(version)),
        "a version is missing");
    // A lock or a hidden version can keep a record for longer than its tombstone lasts.
    check(
        !removals
            || there.stream()
                .filter(from.name.removed::containsKey)
                .allMatch(from.refused::contains),
        "a removal has not arrived");
    for (VersionId version : from.name.versions()) {
      // Only a site that gets the removal of a marker needs its substitute.
      boolean isDue = removals || written.contains(version);
      check(
          !isDue || there.contains(version) || to.name.removed.containsKey(version),
          "a record is missing");
      check(refused.contains(version) || !from.owes(version), "a version stays pending");
      if (there.contains(version) && from.name.head(version).isLive()) {
        checkVersion(from, version, to.name.head(version), refused.contains(version));
      }
    }
    // The destination keeps what the source has removed, and may have removed more.
    Optional<VersionId> current = Optional.of(from.name.current().version());
    boolean canFollow =
        there.containsAll(from.name.versions())
            && !from.name.versions().isEmpty()
            && written.containsAll(there)
            && !to.isChoiceRefused
            && !isRestoredSinceRemoval(from, to);
    if (there.equals(from.name.versions()) || canFollow) {
      check(from.name.shown().equals(to.name.shown()), "another version is current");
      check(from.compare(Optional.empty()).equals(Compared.EQUAL), "verify finds another one");
    } else if (from.name.shown().isPresent() && !from.name.shown().equals(to.name.shown())) {
      check(
          !from.compare(Optional.empty()).equals(Compared.EQUAL)
              || !from.compare(current).equals(Compared.EQUAL),
          "verify misses another current version");
    }
  }

  /// A restore by a client of the destination outranks an earlier removal at the source.
  private static boolean isRestoredSinceRemoval(MemorySite from, MemorySite to) {
    ObjectHead current = to.name.current();
    Timestamp removal = from.name.removed.get(current.version());
    return removal != null
        && current.madeCurrent().equals(to.restoredAt)
        && to.restoredAt.isAfter(Timestamp.max(removal, VersionState.placeOf(current)));
  }

  private void checkVersion(MemorySite from, VersionId version, ObjectHead there, boolean isRefused)
      throws SourceFault, InterruptedException {
    ObjectHead here = from.name.head(version);
    check(
        here.etag().equals(there.etag())
            && here.register(Register.TAGS).equals(there.register(Register.TAGS)),
        "a version differs");
    check(
        isRefused
            || here.attributes()
                .getOr("X-Object-Meta-N", "")
                .equals(there.attributes().getOr("X-Object-Meta-N", "")),
        "metadata differs");
    for (Register lock : List.of(Register.RETENTION, Register.LEGAL_HOLD)) {
      int order = there.register(lock).compareTo(here.register(lock));
      check(removals ? order == 0 : from == far || order >= 0, "a lock differs");
    }
    Compared.Kind compared = from.compare(Optional.of(version)).kind();
    check(
        isRefused
            || compared == Compared.Kind.EQUAL
            || (from.locks && !removals && compared == Compared.Kind.CHANGED_THERE),
        "verify finds a difference");
  }

  private void check(boolean holds, String otherwise) {
    if (!holds) {
      violations.add(otherwise);
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static boolean attempt(Attempt attempt) {
    try {
      attempt.run();
      return true;
    } catch (SourceFault | Failure again) {
      return false;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
