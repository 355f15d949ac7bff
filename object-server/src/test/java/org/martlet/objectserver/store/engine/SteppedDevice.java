package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// A device with small volumes that is driven by letters, one operation each, and that knows at any
/// moment what it may hold if the power goes. The same letters make the same disk calls every time.
///
/// | letter | operation |
/// |---|---|
/// | `P` | put object A inline (an overwrite where it is there) |
/// | `L` | put object A as a blob |
/// | `O` | post to A |
/// | `D` | delete A, also where it is not there |
/// | `F` | forget A: drop the object, or purge the tombstone |
/// | `X` | damage A, and read it |
/// | `W` | put A and B inline, in one group |
/// | `Q` | put object B inline, with listing updates due |
/// | `R` | roll: put one more filler, so large that the next operation makes a new volume |
/// | `G` | garbage: overwrite the newest filler with a small body |
/// | `K` | compact |
/// | `C` | checkpoint: make the index durable |
/// | `S` | lose the power with all that was not synced, and start again |
/// | `T` | lose the power in the middle of a put of object C, of which one sector is lost |
/// | `V` | put a version of A inline |
/// | `B` | put a version of A as a blob |
/// | `M` | delete A where versions are kept: a delete marker |
/// | `U` | remove the newest version of A for good |
/// | `H` | make the version before the newest current |
/// | `N` | put A, and have its end noted |
/// | `A` | take the oldest note or event |
/// | `J` | put A, and leave an event |
/// | `I` | delete A, and leave an event where it was there |
/// | `Y` | set tags of A |
/// | `Z` | put a fragment of A, then the coded record that names it |
/// | `z` | put a fragment of A as a blob, which no record names |
/// | `f` | drop the oldest fragment |
/// | `x` | damage the oldest fragment, and read it |
/// | `E` | a put of C whose sync fails (EIO) and drops what was written; restart the process |
final class SteppedDevice implements AutoCloseable {
  static final String LETTERS = "PLODFXWQRGKCSTE";

  /// Those of versions, registers, events and fragments.
  static final String NEW_LETTERS = "VBMUHNAYZJI";

  static final ObjectKey A = Samples.key(2);
  private static final ObjectKey C = Samples.key(4);
  private static final int FILLERS = 10;
  private static final ObjectKey NOBODY = Samples.key(99);

  private volatile Reference known = new Reference();

  /// What an operation under way may have made of that, the last being all of it.
  private volatile List<Reference> next = List.of();

  private volatile CompletableFuture<?> answer = new CompletableFuture<>();
  private final Runnable beforeCall;
  private Machine machine;
  private LogDeviceStore store;
  private int ticks = 100;
  private int fillers;

  /// @param beforeCall is run before each disk call, the first opening's included
  SteppedDevice(Runnable beforeCall) throws IOException {
    this.beforeCall = beforeCall;
    this.machine = Machine.fresh();
    machine.initialise();
  }

  /// Opens the device; to be called once, before the first step.
  SteppedDevice open() throws IOException {
    machine.power.beforeEachCall(beforeCall);
    store = machine.open(config());
    return this;
  }

  static DeviceStoreConfig config() {
    DeviceStoreConfig usual = Machine.config();
    return new DeviceStoreConfig(
        usual.root(),
        new ByteSize(2100),
        new ByteSize(3000),
        usual.space(),
        usual.queue(),
        usual.background(),
        usual.leafBits());
  }

  Machine machine() {
    return machine;
  }

  /// What the device may hold after a power loss now: what was acknowledged, and, while an
  /// operation is under way, also what it makes of that.
  List<Reference> allowed() {
    List<Reference> after = next;
    if (after.isEmpty()) {
      return List.of(known);
    }
    if (answer.isDone()) {
      return List.of(after.getLast());
    }
    List<Reference> all = new ArrayList<>(after);
    all.add(known);
    return all;
  }

  /// Whether a step would do anything now.
  boolean isUseful(char letter) {
    Optional<Reference.Held> a = known.get(A);
    return switch (letter) {
      case 'O' -> a.isPresent() && a.get().record().state().isLive();
      case 'F' -> a.isPresent();
      case 'X' -> a.isPresent() && a.get().record().state().data().loss().isEmpty();
      case 'G' -> fillers > 0;
      case 'f', 'x' -> known.all().keySet().stream().anyMatch(ObjectKey::isFragment);
      case 'U' -> !versions().isEmpty();
      case 'H' -> versions().size() > 1;
      case 'A' -> known.all().keySet().stream().anyMatch(key -> key.facet().isQueued());
      case 'Y' -> a.isPresent() && a.get().record().state().isLive();
      default -> true;
    };
  }

  /// Does one operation, and returns when all that it does on the disk is done.
  void step(char letter) throws IOException {
    ticks += 10;
    switch (letter) {
      case 'P' -> submit(Samples.put(2, ticks, Samples.body(ticks, 300)));
      case 'L' -> putBlob();
      case 'O' -> submit(postOfManySectors());
      case 'D' -> submit(Samples.delete(2, ticks));
      case 'F' -> submit(forget());
      case 'X' -> quarantine(A);
      case 'W' -> putTwo();
      case 'Q' -> submit(Samples.put(3, ticks, Samples.body(ticks, 100), DueTargets.of(0, 2)));
      case 'R' -> submit(Samples.put(FILLERS + fillers++, ticks, Samples.body(ticks, 2000)));
      case 'G' -> submit(Samples.put(FILLERS + fillers - 1, ticks, Samples.body(ticks, 10)));
      case 'K' -> store.compact();
      case 'C' -> store.checkpoint();
      case 'S' -> restart(machine.asAfter(CrashChoice.keepNothing()));
      case 'T' -> tearPut();
      case 'E' -> failPut();
      default -> stepOfVersions(letter);
    }
    Checks.settle(store);
  }

  private void stepOfVersions(char letter) throws IOException {
    List<ObjectKey> versions = versions();
    switch (letter) {
      case 'V' -> submit(Samples.putVersion(2, ticks, Samples.body(ticks, 300)));
      case 'B' -> {
        byte[] body = Samples.body(ticks, 2200);
        NewBody blob = Samples.blobIn(store.newBlob(), body);
        submit(
            new Mutation.Put(
                Samples.version(2, ticks, body), blob, Precondition.NONE, DueTargets.NONE));
      }
      case 'M' -> submit(Samples.marker(2, ticks));
      case 'U' -> submit(Samples.removal(2, versions.getFirst().moment().ticks(), ticks));
      case 'H' -> submit(Samples.choice(2, versions.get(1).moment().ticks(), ticks));
      case 'N' -> submit(Samples.putWatched(2, ticks, Samples.body(ticks, 50)));
      case 'J' -> {
        Mutation put = Samples.put(2, ticks, Samples.body(ticks, 50));
        submit(Samples.withEvent(2, ticks, put));
      }
      case 'I' -> submit(Samples.withEvent(2, ticks, Samples.delete(2, ticks)));
      case 'A' -> drop(key -> key.facet().isQueued());
      case 'Y' -> {
        Timestamp data = known.get(A).orElseThrow().record().state().data().timestamp();
        submit(Samples.tags(A, data, ticks));
      }
      case 'Z', 'z' -> {
        byte[] bytes = Samples.body(ticks, letter == 'Z' ? 200 : 2200);
        CodedBody body = Samples.coded(2, ticks, bytes);
        submit(Samples.putFragment(store, 2, body, 1, bytes));
        if (letter == 'Z') {
          submit(Samples.putCoded(2, ticks, body));
        }
      }
      case 'f' -> drop(ObjectKey::isFragment);
      case 'x' -> quarantine(oldest(ObjectKey::isFragment).key());
      default -> throw new IllegalArgumentException("no operation: " + letter);
    }
  }

  private IndexedObject oldest(Predicate<ObjectKey> wanted) throws StoreFault {
    return Everything.of(store).stream()
        .filter(one -> wanted.test(one.key()))
        .min(Comparator.comparingLong(IndexedObject::sequence))
        .orElseThrow();
  }

  private void drop(Predicate<ObjectKey> wanted) throws StoreFault {
    IndexedObject oldest = oldest(wanted);
    submit(new Mutation.Forget(oldest.key(), Mutation.Forget.Reason.DROPPED, oldest.sequence()));
  }

  /// The versions of A that are not removed, newest first.
  private List<ObjectKey> versions() {
    return known.all().entrySet().stream()
        .filter(held -> held.getKey().facet() == Facet.VERSION)
        .filter(held -> held.getKey().variant() == ObjectKey.WHOLE)
        .filter(
            held -> {
              DataVersion data = held.getValue().record().state().data();
              return !data.deleted() || data.isMarker();
            })
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private void submit(Mutation mutation) {
    Reference after = known.copy();
    Class<? extends MutationOutcome> expected = after.apply(mutation);
    CompletableFuture<MutationOutcome> submitted = new CompletableFuture<>();
    answer = submitted;
    next = known.steps(after);
    MutationOutcome outcome =
        store.submit(mutation).whenComplete((done, failure) -> submitted.complete(done)).join();
    assertThat(outcome).isInstanceOf(expected);
    known = after;
    next = List.of();
  }

  /// What is submitted on the committer's own thread waits until it takes the next group.
  private void putTwo() {
    Mutation first = Samples.put(2, ticks, Samples.body(ticks, 300));
    Mutation second = Samples.put(3, ticks, Samples.body(ticks + 1, 700));
    Reference afterFirst = known.copy();
    afterFirst.apply(first);
    Reference after = afterFirst.copy();
    after.apply(second);
    CompletableFuture<Void> both = new CompletableFuture<>();
    answer = both;
    next = List.of(afterFirst, after);
    store
        .clear(List.of(new DueMark(NOBODY, 0, 1)))
        .thenCompose(none -> store.submit(first).thenAcceptBoth(store.submit(second), (a, b) -> {}))
        .whenComplete((done, failure) -> both.complete(done))
        .join();
    known = after;
    next = List.of();
  }

  private void putBlob() throws StoreFault {
    byte[] body = Samples.body(ticks, 2200);
    NewBody blob = Samples.blobIn(store.newBlob(), body);
    submit(
        new Mutation.Put(Samples.record(2, ticks, body), blob, Precondition.NONE, DueTargets.NONE));
  }

  /// An envelope that can be torn in its middle, with header and checksum whole.
  private Mutation postOfManySectors() {
    String value = String.valueOf(ticks % 10).repeat(1200);
    return new Mutation.Post(
        A,
        new Metadata(Samples.at(ticks), Samples.headers("X-Object-Meta-A", value)),
        Optional.empty(),
        Precondition.NONE,
        DueTargets.NONE);
  }

  private Mutation forget() throws StoreFault {
    IndexedObject a = store.lookup(A).orElseThrow();
    Mutation.Forget.Reason reason =
        a.clocks().isLive() ? Mutation.Forget.Reason.DROPPED : Mutation.Forget.Reason.PURGED;
    return new Mutation.Forget(A, reason, a.sequence());
  }

  private void quarantine(ObjectKey key) throws IOException {
    Reference after = known.copy();
    ObjectRecord record = known.get(key).orElseThrow().record();
    boolean hasBody = record.state().isLive();
    after.set(
        key,
        hasBody && !key.isFragment()
            ? Optional.of(
                new Reference.Held(record.withState(LossRecords.withoutBody(record.state())), 0))
            : Optional.empty());
    answer = new CompletableFuture<>();
    next = List.of(after);
    if (hasBody) {
      // A rebuild restores a body whose bytes were only misread.
      damageBody(key);
    } else {
      machine.faults.inject(DiskOperation.READ, Fault.WRONG_BYTES);
    }
    assertThatThrownBy(() -> body(store, key)).isInstanceOf(StoreFault.Damaged.class);
    known = after;
    next = List.of();
  }

  static byte[] body(LogDeviceStore store, ObjectKey key) throws IOException {
    try (OpenObject object = store.open(key).orElseThrow()) {
      return Samples.bodyOf(object, 1 << 16);
    }
  }

  private void damageBody(ObjectKey key) throws IOException {
    byte[] body = body(store, key);
    for (var file : machine.disk.contents().entrySet()) {
      int at = Bytes.indexOf(file.getValue(), body);
      if (at >= 0) {
        machine.flip(file.getKey(), at);
      }
    }
  }

  private void restart(Machine again) throws IOException {
    close();
    machine = again;
    open();
  }

  /// A put that is not answered well before the device is opened again: it may be there or not, and
  /// is so for good from then on.
  private void putInDoubt(UnaryOperator<Machine> whatIsLeft) throws IOException {
    Mutation put = Samples.put(4, ticks, Samples.body(ticks, 1500));
    Reference after = known.copy();
    after.apply(put);
    answer = new CompletableFuture<>();
    next = List.of(after);
    CompletableFuture<MutationOutcome> outcome = store.submit(put);
    assertThat(outcome.join()).isInstanceOf(MutationOutcome.Unavailable.class);
    restart(whatIsLeft.apply(machine));
    known = CrashInvariants.found(store).equals(after.all()) ? after : known;
    next = List.of();
  }

  private void tearPut() throws IOException {
    int[] asked = {0};
    CrashChoice allButOneSector =
        new CrashChoice() {
          @Override
          public int below(int bound) {
            return asked[0]++ == 2 ? 0 : bound - 1;
          }

          @Override
          public boolean junk() {
            return false;
          }
        };
    PowerSwitch power = machine.power;
    power.cutAt(power.calls() + 2);
    putInDoubt(broken -> broken.asAfter(allButOneSector));
  }

  private void failPut() throws IOException {
    machine.disk.failForces(path -> path.toString().endsWith(".vol"));
    putInDoubt(
        same -> {
          same.disk.failForces(path -> false);
          return same;
        });
  }

  @Override
  public void close() {
    machine.power.beforeEachCall(() -> {});
    Machine.abandon(store);
  }
}
