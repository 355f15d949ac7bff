package org.martlet.background.segments;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledger.Name;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;

/// A cluster as the removal of parts sees it. Its actors run one at a time, in an order that the
/// seed decides. Before and after each request, time passes and an actor may die. A request may
/// fail, and take effect all the same, also much later.
final class PartsWorld implements Ledgers, PartStore {
  static final Duration GRACE = Duration.ofMinutes(1);
  static final ObjectPath PARTS = ObjectPath.container(".uploads_a", "c~parts-0");
  static final int DEVICES = 3;

  /// Ends an actor without running its further steps.
  static final class Crash extends Error {
    private static final long serialVersionUID = 1;
  }

  interface Actor {
    void run() throws Exception;
  }

  record Key(Name name, VersionId version) {}

  /// @param mark null for a tombstone, or an object of another kind
  /// @param parts null unless it is a manifest
  record State(Timestamp at, boolean isLive, LedgerMark mark, List<String> parts) {}

  /// A download, which renews its hold from a third of the grace on.
  record Read(String upload, List<String> parts, Instant begun) {}

  private record Turn(Semaphore go) {}

  final Random random;
  final Map<Key, State> records = new LinkedHashMap<>();
  final NavigableMap<String, Part> parts = new TreeMap<>();
  final Map<String, Ledger> ledgers = new HashMap<>();
  final List<Read> reads = new ArrayList<>();
  final List<NavigableMap<Long, PartNote>> notes = new ArrayList<>();
  Instant now = Instant.ofEpochSecond(1_800_000_000);
  final TimestampSource timestamps = new TimestampSource(() -> now);

  /// One step in so many has a fault; 0 for none.
  int faultEvery;

  /// Changes of ledgers that a minority has. A look may show them, and a change may build on them.
  private final Map<String, Ledger> halfDone = new HashMap<>();

  private final List<Runnable> delayed = new ArrayList<>();
  private final List<Turn> waiting = new ArrayList<>();
  private final Semaphore back = new Semaphore(0);
  private Throwable failure;
  private long sequence;

  PartsWorld(long seed) {
    this.random = new Random(seed);
    for (int i = 0; i < DEVICES; i++) {
      notes.add(new TreeMap<>());
    }
  }

  void start(Actor actor) {
    Turn first = new Turn(new Semaphore(0));
    waiting.add(first);
    Thread.startVirtualThread(
        () -> {
          first.go.acquireUninterruptibly();
          try {
            actor.run();
          } catch (Crash | Refusal | ReplicaFault expected) {
            // Its client gets no answer, or an error.
          } catch (Throwable unexpected) {
            failure = unexpected;
          }
          back.release();
        });
  }

  /// Runs all actors to their end. Those that came first are often left waiting for minutes.
  void run() {
    while (!waiting.isEmpty()) {
      boolean isFair = random.nextInt(8) == 0;
      int next = isFair ? random.nextInt(waiting.size()) : waiting.size() - 1;
      waiting.remove(next).go.release();
      back.acquireUninterruptibly();
      if (failure != null) {
        throw new AssertionError(failure);
      }
      if (!delayed.isEmpty() && random.nextInt(60) == 0) {
        delayed.remove(random.nextInt(delayed.size())).run();
      }
      now = now.plusMillis(random.nextInt(2_000));
      checkInvariants();
    }
    delayed.forEach(Runnable::run);
    delayed.clear();
    checkInvariants();
  }

  private void checkInvariants() {
    records.forEach(
        (key, state) -> {
          if (state.parts != null && !parts.keySet().containsAll(state.parts)) {
            throw new AssertionError("a manifest has lost a part: " + key + " " + state);
          }
        });
    for (Read read : reads) {
      if (!parts.keySet().containsAll(read.parts)) {
        throw new AssertionError("a running read has lost a part: " + read);
      }
    }
  }

  /// Lets others run.
  void step() {
    letOthersRun();
    if (isFaulty()) {
      throw new Crash();
    }
  }

  /// Now and then, stands still for minutes, as a paused proxy does.
  void mayStall() {
    for (int turns = random.nextInt(3) == 0 ? 200 : 0; turns > 0; turns--) {
      letOthersRun();
    }
  }

  private void letOthersRun() {
    Turn turn = new Turn(new Semaphore(0));
    waiting.add(turn);
    back.release();
    turn.go.acquireUninterruptibly();
  }

  boolean isFaulty() {
    return faultEvery > 0 && random.nextInt(faultEvery) == 0;
  }

  /// Sends a record to its devices.
  ///
  /// @return false if the sender cannot tell whether they have it
  boolean send(Key key, State state) {
    step();
    boolean isSure = !isFaulty();
    if (isSure || random.nextBoolean()) {
      merge(key, state);
    } else if (random.nextBoolean()) {
      delayed.add(() -> merge(key, state));
    }
    step();
    return isSure;
  }

  private void merge(Key key, State state) {
    State old = records.get(key);
    if (old != null && !state.at.isAfter(old.at)) {
      // A device that has the later record first never stores this one, and writes no note.
      return;
    }
    records.put(key, state);
    if (old != null && old.mark != null) {
      for (NavigableMap<Long, PartNote> queue : notes) {
        sequence++;
        queue.put(sequence, new PartNote("" + sequence, key.name, Optional.of(old.mark)));
      }
    }
  }

  DeviceQueue<PartNote> notesOf(int device) {
    return new DeviceQueue<>() {
      @Override
      public Page<PartNote> waiting(long after, int limit) throws ReplicaFault {
        request();
        var rest = notes.get(device).tailMap(after, false);
        return new Page<>(
            List.copyOf(rest.values()), rest.isEmpty() ? after : rest.lastKey(), true);
      }

      @Override
      public void take(List<String> ids) throws ReplicaFault {
        request();
        ids.forEach(id -> notes.get(device).remove(Long.valueOf(id)));
      }
    };
  }

  private void request() throws ReplicaFault {
    step();
    if (isFaulty()) {
      throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "no majority");
    }
  }

  @Override
  public boolean isAvailable(LedgerMark mark) {
    return true;
  }

  @Override
  public boolean create(LedgerMark mark, Name upload) {
    step();
    ledgers.put(mark.upload(), Ledger.of(upload));
    return true;
  }

  @Override
  public Ledger look(LedgerMark mark) {
    step();
    return found(mark.upload());
  }

  private Ledger found(String upload) {
    Ledger chosen = ledgers.getOrDefault(upload, Ledger.Final.UNKNOWN);
    return random.nextBoolean() ? halfDone.getOrDefault(upload, chosen) : chosen;
  }

  @Override
  public Ledger change(LedgerMark mark, UnaryOperator<Ledger> change) throws Refusal {
    while (true) {
      step();
      Ledger next = change.apply(found(mark.upload()));
      if (isFaulty()) {
        halfDone.put(mark.upload(), next);
      } else {
        halfDone.remove(mark.upload());
        ledgers.put(mark.upload(), next);
        step();
        if (!isFaulty()) {
          return next;
        }
      }
      if (random.nextBoolean()) {
        throw new Refusal(Refusal.Reason.UNAVAILABLE);
      }
    }
  }

  @Override
  public Shown show(Name name, VersionId version) throws ReplicaFault {
    request();
    State state = records.get(new Key(name, version));
    return state == null
        ? new Shown(Timestamp.ZERO, false, Optional.empty())
        : new Shown(
            state.at,
            state.isLive,
            Optional.ofNullable(state.parts).map(all -> UploadNames.uploadOfPart(all.getFirst())));
  }

  @Override
  public List<Ledger.Written> manifests(Name name, String upload) throws ReplicaFault {
    request();
    return records.entrySet().stream()
        .filter(it -> it.getKey().name.equals(name) && it.getValue().parts != null)
        .filter(it -> it.getValue().parts.getFirst().startsWith(upload))
        .map(it -> new Ledger.Written(it.getValue().at, !it.getKey().version.isNull()))
        .toList();
  }

  @Override
  public List<Part> list(LedgerMark mark, String after) throws ReplicaFault {
    request();
    return parts.tailMap(after, false).values().stream()
        .filter(part -> part.name().startsWith(mark.upload()))
        .limit(3)
        .toList();
  }

  @Override
  public Set<String> named(Name manifest, Ledger.Written written) throws ReplicaFault {
    request();
    State state = records.get(new Key(manifest, written.version()));
    return state == null || state.parts == null ? Set.of() : Set.copyOf(state.parts);
  }

  @Override
  public PartHolds.State holds(String upload) {
    step();
    if (isFaulty()) {
      return PartHolds.State.UNKNOWN;
    }
    Instant renewed = now.minus(GRACE.dividedBy(3));
    return reads.stream().anyMatch(it -> it.upload.equals(upload) && it.begun.isBefore(renewed))
        ? PartHolds.State.HELD
        : PartHolds.State.FREE;
  }

  @Override
  public void remove(LedgerMark mark, List<Part> some) throws ReplicaFault {
    for (Part part : some) {
      request();
      assertThat(records.get(recordOf(mark)).isLive).as("the upload is open").isFalse();
      parts.remove(part.name());
    }
  }

  static Key recordOf(LedgerMark mark) {
    ObjectPath path =
        ObjectPath.object(
            PARTS.account(), "c~uploads", "o0" + UploadNames.END_OF_KEY + mark.upload());
    return new Key(new Name(path, 0), VersionId.NULL);
  }

  @Override
  public void overrule(String upload) throws Refusal {
    change(new LedgerMark(upload, 0, PARTS), Ledger::overruled);
  }

  @Override
  public void addPlaceholder(LedgerMark mark) {
    throw new AssertionError("every upload has parts until its ledger is closed");
  }
}
