package org.martlet.storageservice.copy;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;

/// One name at a source and here. The real [HistoryCopy] and [Placing] run against a model of what
/// a majority of devices does. Before each of their steps, clients, the source, rivals and late
/// messages may act, or the copy is killed.
final class SimulatedImport implements LocalName {
  private static final Instant START = Instant.ofEpochSecond(1_800_000_000);
  private static final Timestamp FLOOR = Timestamp.of(START);
  private static final SourceClocks CLOCKS =
      new SourceClocks(
          new BucketImport(BucketImport.State.COPYING, "old", "", "b", FLOOR, FLOOR, false),
          Source.Api.S3);

  /// What a run can do without.
  enum Rule {
    FLOOR,
    BARRIER,
    BELOW_OLDEST,
    PINS,
    CHANGED_VERSIONS_STAY,
    TOMBSTONE_HIDES,
    HORIZON,
    LAST_LOOK,
    LIFECYCLE_RESTS
  }

  /// @param from null if a client wrote it
  private record Entry(Held.Kind kind, Timestamp clock, ListedVersion from, boolean isTagged) {}

  final Set<String> violations = new TreeSet<>();
  private final Random random;
  private final Set<Rule> rules;
  private final Duration sourceSkew;
  private final List<ListedVersion> source = new ArrayList<>();
  private final Map<VersionId, Entry> records = new LinkedHashMap<>();
  private final Map<String, Timestamp> pins = new HashMap<>();
  private final Set<String> removed = new HashSet<>();
  private final List<Runnable> uploads = new ArrayList<>();
  private final List<Runnable> lateCopies = new ArrayList<>();
  private Timestamp promised = Timestamp.ZERO;
  private Instant now = START.minusSeconds(4);
  private boolean isVersioned;
  private boolean isDeleted;
  private boolean isCalm;
  private boolean hasEnded;
  private int copying;
  private int serial;

  SimulatedImport(long seed, Set<Rule> rules) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.rules = rules;
    this.sourceSkew = Duration.ofSeconds(List.of(0, 0, -5, 5, 3600).get(random.nextInt(5)));
    this.isVersioned = random.nextBoolean();
  }

  SimulatedImport run() {
    for (; now.isBefore(START); now = now.plusMillis(random.nextInt(1500))) {
      writeAtSource();
    }
    for (int i = 0; i < 40; i++) {
      act();
    }
    isCalm = true;
    uploads.forEach(Runnable::run);
    copy();
    checkWhole();
    check(copy().stored() == 0, "a run without news stores something");
    hasEnded = true;
    reclaim();
    lateCopies.forEach(Runnable::run);
    return this;
  }

  private void act() {
    now = now.plusMillis(1 + random.nextInt(400));
    switch (random.nextInt(16)) {
      case 0, 1, 2 -> writeAtSource();
      case 3, 4, 5 -> {
        if (copying < 2) {
          copy();
        }
      }
      case 6 -> beginUpload();
      case 7, 8 -> any(uploads).filter(uploads::remove).ifPresent(Runnable::run);
      case 9 -> any(lateCopies).ifPresent(Runnable::run);
      case 10 -> any(live()).filter(id -> isVersioned).ifPresent(this::remove);
      case 11 -> any(live()).ifPresent(this::tag);
      case 12 -> removeAtSource();
      case 13 -> isVersioned |= uploads.isEmpty() && random.nextInt(3) == 0;
      default -> runServices();
    }
  }

  private void writeAtSource() {
    String id = isVersioned ? "v" + serial : ListedVersion.NULL;
    source.removeIf(version -> SourceClocks.id(version).equals(id));
    source.addFirst(
        new ListedVersion(
            "o",
            Optional.of(id),
            false,
            isVersioned && random.nextInt(4) == 0,
            now.plus(sourceSkew).truncatedTo(ChronoUnit.SECONDS),
            "etag" + serial++,
            1,
            ""));
  }

  /// Only between copies: ADR 62 names that limit.
  private void removeAtSource() {
    if (copying == 0 && source.size() > 1) {
      lateCopies.forEach(Runnable::run);
      source.removeLast();
    }
  }

  private void runServices() {
    if (!rules.contains(Rule.HORIZON)) {
      reclaim();
    }
    List<VersionId> live = live();
    if (!rules.contains(Rule.LIFECYCLE_RESTS)
        && live.size() == 1
        && records.get(live.getFirst()).kind == Held.Kind.MARKER) {
      records.put(live.getFirst(), new Entry(Held.Kind.TOMBSTONE, stamp(), null, false));
    }
  }

  private void reclaim() {
    records.values().removeIf(entry -> entry.kind == Held.Kind.TOMBSTONE);
  }

  /// The clock that some proxy gives to a write.
  private Timestamp stamp() {
    Timestamp latest =
        records.values().stream()
            .map(Entry::clock)
            .reduce(
                Timestamp.max(promised, rules.contains(Rule.FLOOR) ? FLOOR : Timestamp.ZERO),
                Timestamp::max);
    Timestamp own = Timestamp.of(now.plusSeconds(random.nextInt(21) - 10));
    return new Timestamp(
        Timestamp.max(own, latest.nextTick()).ticks(), LockableVersion.offset(serial++, false));
  }

  private void beginUpload() {
    Held.Kind deletion = isVersioned ? Held.Kind.MARKER : Held.Kind.TOMBSTONE;
    Entry entry = new Entry(random.nextBoolean() ? Held.Kind.BODY : deletion, stamp(), null, false);
    VersionId id = isVersioned ? new VersionId(entry.clock) : VersionId.NULL;
    uploads.add(
        () -> {
          if (!promised.isAfter(entry.clock)) {
            merge(id, entry);
            check(records.get(id).from == null, "a client's write loses to a copy");
            isDeleted = top().map(top -> top.kind != Held.Kind.BODY).orElse(true);
            checkSafe();
          }
        });
  }

  private void remove(VersionId id) {
    Entry old = records.put(id, new Entry(Held.Kind.TOMBSTONE, stamp(), null, false));
    removed.add(old.from == null ? id.toString() : SourceClocks.id(old.from));
    isDeleted = false;
  }

  private void tag(VersionId id) {
    Entry old = records.get(id);
    records.put(id, new Entry(old.kind, old.clock, old.from, old.kind == Held.Kind.BODY));
  }

  private Copied copy() {
    copying++;
    try {
      var history =
          new HistoryCopy(this, new Placing(this, CLOCKS, () -> now), 1 + random.nextInt(6));
      for (ListedVersion version : List.copyOf(source)) {
        history.add(version);
      }
      return history.finish();
    } catch (SourceFault | Failure | InterruptedException e) {
      check(!isCalm, "a copy fails without a fault: " + e);
      return Copied.NOTHING;
    } finally {
      copying--;
    }
  }

  private void step() {
    while (!isCalm && random.nextInt(12) == 0) {
      act();
    }
    if (!isCalm && random.nextInt(40) == 0) {
      throw Failure.unavailable("a fault of the test");
    }
  }

  private void merge(VersionId id, Entry entry) {
    records.merge(id, entry, (old, next) -> next.clock.isAfter(old.clock) ? next : old);
  }

  /// Oldest first.
  private List<VersionId> live() {
    return records.keySet().stream()
        .filter(id -> records.get(id).kind != Held.Kind.TOMBSTONE)
        .sorted(Comparator.comparing(id -> records.get(id).clock))
        .toList();
  }

  private Optional<Entry> top() {
    return live().reversed().stream().findFirst().map(records::get);
  }

  private List<ListedVersion> copies() {
    return live().stream().map(id -> records.get(id).from).filter(from -> from != null).toList();
  }

  private <T> Optional<T> any(List<T> all) {
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }

  private void check(boolean holds, String otherwise) {
    if (!holds) {
      violations.add(otherwise);
    }
  }

  private void checkSafe() {
    List<String> ids = copies().stream().map(SourceClocks::id).toList();
    check(Set.copyOf(ids).size() == ids.size(), "a version is here twice");
    check(Collections.disjoint(ids, removed), "a removed version is back");
    check(
        !isDeleted || top().filter(top -> top.kind == Held.Kind.BODY).isEmpty(),
        "a deleted name is back");
    // A lone tombstone may become a marker after later copies were placed.
    check(
        live().stream()
            .map(records::get)
            .dropWhile(entry -> entry.from != null || entry.kind == Held.Kind.MARKER)
            .allMatch(entry -> entry.from == null),
        "a copy is above a client's version");
  }

  private void checkWhole() {
    boolean isNullKept = look(VersionId.NULL).isOfClient();
    List<ListedVersion> wanted =
        source.reversed().stream()
            .filter(
                version ->
                    !removed.contains(SourceClocks.id(version))
                        && !(isNullKept && SourceClocks.isNull(version)))
            .toList();
    check(copies().containsAll(wanted), "a version is missing");
    check(
        copies().stream().filter(wanted::contains).toList().equals(wanted),
        "the order is not the source's");
  }

  private Held held(Entry entry) {
    if (entry == null) {
      return Held.NOTHING;
    }
    String origin =
        entry.from != null && entry.kind == Held.Kind.BODY ? SourceClocks.origin(entry.from) : "";
    return new Held(
        entry.kind,
        entry.clock,
        entry.isTagged && rules.contains(Rule.CHANGED_VERSIONS_STAY),
        origin,
        Timestamp.ZERO);
  }

  @Override
  public Held current() {
    step();
    return held(top().orElse(records.get(VersionId.NULL)));
  }

  @Override
  public Held look(VersionId version) {
    step();
    return held(records.get(version));
  }

  @Override
  public Optional<Timestamp> oldestOfClients() {
    step();
    return live().stream()
        .filter(
            id -> !id.isNull() && records.get(id).from == null && rules.contains(Rule.BELOW_OLDEST))
        .map(VersionId::moment)
        .findFirst();
  }

  @Override
  public Timestamp barrier(Timestamp above) {
    step();
    Timestamp claim = Timestamp.max(stamp(), above.nextTick());
    promised = rules.contains(Rule.BARRIER) ? claim : promised;
    return claim;
  }

  @Override
  public Optional<Timestamp> pinned(String id) {
    step();
    return Optional.ofNullable(pins.get(id));
  }

  @Override
  public Timestamp pin(String id, Timestamp clock) {
    step();
    return rules.contains(Rule.PINS) ? pins.computeIfAbsent(id, first -> clock) : clock;
  }

  @Override
  public Copied store(ListedVersion version, Timestamp clock, boolean replaces) throws SourceFault {
    step();
    if (!source.contains(version)) {
      throw new SourceFault(SourceFault.Kind.CHANGED, "replaced");
    }
    VersionId id = SourceClocks.isNull(version) ? VersionId.NULL : new VersionId(clock);
    Runnable arrival =
        () ->
            arrive(
                id,
                new Entry(
                    version.deleteMarker() ? Held.Kind.MARKER : Held.Kind.BODY,
                    clock,
                    version,
                    false));
    if (!isCalm && random.nextInt(3) == 0) {
      lateCopies.add(arrival);
    }
    step();
    arrival.run();
    return Copied.one(1, Set.of());
  }

  private void arrive(VersionId id, Entry copy) {
    Entry old = records.get(id);
    if (rules.contains(Rule.LAST_LOOK) && (hasEnded || held(old).isTouched())) {
      return;
    }
    merge(id, copy);
    check(
        old == null || old.equals(records.get(id)) || (old.from != null && !old.isTagged),
        "a copy replaces what a client wrote");
    checkSafe();
  }

  @Override
  public void hide(Timestamp clock) {
    step();
    if (rules.contains(Rule.TOMBSTONE_HIDES)) {
      merge(VersionId.NULL, new Entry(Held.Kind.MARKER, clock, null, false));
    }
  }

  @Override
  public void choose(VersionId version, Timestamp clock) {
    throw new AssertionError("S3 has no choices");
  }
}
