package org.martlet.objectserver.server.object;

import com.google.common.base.Ticker;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.protocol.ServerTime;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// A device's part in the removals of services: it stores a [RemovalIntent], checks the
/// [JudgedState] and the deadline of a removal, and tells clients' changes of an intent.
///
/// - Invariant: an intent looks at the state after its commit, and a client's change looks for an
///   intent after its own. So one of them sees the other. The requests about the intent of one
///   record take turns, so no removal passes a withdrawal.
/// - Bounds: an entry for each such request, and for each upload, while it runs.
/// - Source: `docs/adr/0070-services-remove-what-they-judged.md`.
/// - Threads: any; does not block.
public final class IntentHandler {
  private final Ticker ticker;
  private final long server;
  private final Map<Key, CompletableFuture<?>> turns = new ConcurrentHashMap<>();

  /// The clocks of the uploads that are under way.
  private final Multimap<Key, Timestamp> uploads = ArrayListMultimap.create();

  private record Key(String device, ObjectKey record) {
    static Key of(ChangeCall call) {
      return new Key(call.device().name(), call.key());
    }
  }

  /// What a request does apart from intents.
  interface Change extends Supplier<CompletableFuture<Response>> {}

  public IntentHandler(Ticker ticker, RandomGenerator random) {
    this.ticker = ticker;
    this.server = random.nextLong();
  }

  CompletableFuture<Response> around(ChangeCall call, Change change) {
    Optional<RemovalIntent> intent = RemovalIntent.in(call.object().headers());
    if (intent.isPresent()) {
      ChangeCall version = call.of(intent.get().version());
      Change step = () -> handle(version, intent.get(), change);
      Optional<RemovalIntent> replaced =
          RemovalIntent.in(call.object().headers(), BackendHeaders.REPLACED_INTENT);
      return inTurn(
          Key.of(version),
          replaced.isEmpty() || version.key().isOwn()
              ? step
              : () -> unlessWithdrawn(call.of(VersionId.NULL), replaced.get(), step));
    }
    return switch (call.change().command()) {
      case DeviceCommand.Put put ->
          put.transfer().hasTrailers() ? upload(call, change) : change.get();
      case DeviceCommand.Post post ->
          telling(call, change, () -> ofVersion(call.of(post.version())));
      case DeviceCommand.SetRegisters set ->
          Collections.disjoint(set.registers().keySet(), Register.OF_CLIENTS)
              ? change.get()
              : telling(call, change, () -> ofVersion(call.of(set.version())));
      case DeviceCommand.MakeCurrent choice ->
          telling(call, change, () -> toEnd(call.of(choice.version())));
      case DeviceCommand.DeleteVersion removal ->
          telling(call, change, () -> ofUncovered(call.of(removal.version())));
      default -> change.get();
    };
  }

  private static CompletableFuture<Response> answer(CompletableFuture<?> after, Change change) {
    return after.thenCompose(any -> change.get()).exceptionally(Answers::of);
  }

  private static CompletableFuture<Response> answer(Change change) {
    return answer(CompletableFuture.completedFuture(true), change);
  }

  private CompletableFuture<Response> inTurn(Key key, Change change) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    CompletableFuture<?> before = turns.put(key, over);
    return (before == null ? answer(change) : answer(before, change))
        .whenComplete(
            (response, failure) -> {
              turns.remove(key, over);
              over.complete(true);
            })
        .thenApply(
            response -> {
              response.headers().set(BackendHeaders.SERVER_TIME, now().toString());
              return response;
            });
  }

  /// Takes the turn of the version `null`. Whoever has that waits for no other turn.
  private CompletableFuture<Response> unlessWithdrawn(
      ChangeCall own, RemovalIntent intent, Change step) {
    return inTurn(
        Key.of(own),
        () ->
            own.device()
                .lane()
                .callAsync(
                    () -> {
                      if (own.stored()
                          .filter(state -> isWithdrawn(own, state, intent))
                          .isPresent()) {
                        throw new Refused(412, "The version null has changed since it was judged");
                      }
                      return step.get();
                    }));
  }

  private ServerTime now() {
    return new ServerTime(server, ticker.read());
  }

  private CompletableFuture<Response> upload(ChangeCall call, Change change) {
    synchronized (uploads) {
      uploads.put(Key.of(call), call.timestamp());
    }
    return answer(change)
        .whenComplete(
            (response, failure) -> {
              synchronized (uploads) {
                uploads.remove(Key.of(call), call.timestamp());
              }
            });
  }

  private CompletableFuture<Response> handle(
      ChangeCall call, RemovalIntent intent, Change removal) {
    Optional<JudgedState> judged = JudgedState.in(call.object().headers());
    return call.device()
        .lane()
        .callAsync(
            () -> {
              if (judged.isEmpty()) {
                return withdraw(call, intent);
              }
              if (call.change().command() instanceof DeviceCommand.Claim) {
                return announce(call, intent, judged.get());
              }
              check(call, intent, judged.get());
              Headers fields = call.object().headers();
              if (fields.contains(BackendHeaders.DEADLINES)
                  && ServerTime.in(fields, BackendHeaders.DEADLINES).stream()
                      .noneMatch(now()::isBefore)) {
                throw new Refused(408, "The lease on the settings has ended");
              }
              return removal.get();
            });
  }

  /// A write with an earlier clock would lose against the removal. An upload that has begun keeps
  /// the removal out, and a promise keeps out what comes later.
  private CompletableFuture<Response> announce(
      ChangeCall call, RemovalIntent intent, JudgedState judged) throws StoreFault {
    ObjectState state = check(call, intent, judged);
    boolean hides = intent.kind() == RemovalIntent.Kind.HIDE;
    if (!hides
        && state.registers().isLocked(call.timestamp(), false)
        && state.registers().value(Registers.DECISION).isEmpty()) {
      throw new Refused(403, "The version is locked");
    }
    List<Mutation> writes = new ArrayList<>(List.of(note(call, intent)));
    if (hides || call.key().isOwn()) {
      synchronized (uploads) {
        if (uploads.get(Key.of(call.with(call.key().own()))).stream()
            .anyMatch(upload -> !upload.isAfter(call.timestamp()))) {
          throw new Refused(423, "An upload to the name is under way");
        }
      }
      writes.add(ClaimHandler.promise(call, call.timestamp()));
    }
    return CompletableFuture.allOf(
            writes.stream().map(write -> store(call, write)).toArray(CompletableFuture[]::new))
        .thenCompose(
            stored ->
                call.device()
                    .lane()
                    .resume(
                        () -> {
                          check(call, intent, judged);
                          return Response.empty(202);
                        }));
  }

  private static CompletableFuture<Response> withdraw(ChangeCall call, RemovalIntent intent)
      throws StoreFault {
    Optional<ObjectState> stored = call.stored();
    if (!intent.isCleared() && stored.isPresent()) {
      ObjectState state = stored.get();
      boolean isGone =
          state.isLive()
              ? !state.registers().value(Registers.DECISION).isEmpty()
              : state.data().timestamp().isAfter(intent.data());
      if (isGone
          || (intent.kind() == RemovalIntent.Kind.HIDE && !current(call).equals(call.key()))) {
        throw new Refused(412, "The version has been removed or hidden");
      }
    }
    return store(call, note(call, intent));
  }

  private static Mutation note(ChangeCall call, RemovalIntent intent) {
    return new Mutation.SetRegisters(
        call.key(),
        Map.of(Registers.INTENT, intent.kind().name()),
        intent.clock(),
        intent.data(),
        false,
        Precondition.NONE,
        DueTargets.NONE);
  }

  private static CompletableFuture<Response> store(ChangeCall call, Mutation write) {
    return call.device()
        .store()
        .submit(write, SpaceUse.CLEANUP)
        .thenApply(
            outcome -> {
              if (outcome instanceof MutationOutcome.Refusal refusal) {
                throw Answers.of(refusal);
              }
              return Response.empty(202);
            });
  }

  /// @throws Refused 412 if the device has another state, or the intent is withdrawn
  @CanIgnoreReturnValue
  private static ObjectState check(ChangeCall call, RemovalIntent intent, JudgedState judged)
      throws StoreFault {
    Optional<ObjectState> same =
        call.stored()
            .filter(state -> JudgedState.clocksOf(head(call, state)).equals(judged.clocks()))
            .filter(state -> !isWithdrawn(call, state, intent));
    if (same.isEmpty() || !isInPlace(call, judged) || !hasNewer(call, intent, judged.newer())) {
      throw new Refused(412, "The version has changed since it was judged");
    }
    return same.get();
  }

  private static boolean isWithdrawn(ChangeCall call, ObjectState state, RemovalIntent intent) {
    return intentOf(call.key(), state)
        .filter(last -> last.clock().isAfter(intent.clock()))
        .isPresent();
  }

  private static ObjectHead head(ChangeCall call, ObjectState state) {
    return ObjectHead.of(
        state.isLive()
            ? ReadHandler.headers(new ObjectRecord(call.key(), call.path(), state))
            : Answers.clocks(call.key(), state.clocks()));
  }

  private static boolean isInPlace(ChangeCall call, JudgedState judged) throws StoreFault {
    if (judged.current().isEmpty()) {
      return true;
    }
    ObjectKey front = call.of(judged.current()).key();
    return current(call).equals(call.key()) == front.equals(call.key())
        && call.device()
            .store()
            .lookup(front)
            .map(IndexedObject::clocks)
            .filter(clocks -> clocks.isLive() || clocks.isMarker())
            .isPresent()
        && ReadHandler.madeCurrent(call.object()).orElse(Timestamp.ZERO).equals(judged.chosen());
  }

  private static boolean hasNewer(ChangeCall call, RemovalIntent intent, int wanted)
      throws StoreFault {
    if (wanted <= 0) {
      return true;
    }
    DeviceStore store = call.device().store();
    ObjectKey current = current(call);
    Predicate<ObjectClocks> isNewer =
        other -> other.isLive() && other.data().isAfter(intent.data());
    RecordRange since = RecordRange.versionsSince(current.hash(), intent.data());
    List<IndexedObject> newer =
        new ArrayList<>(
            store.scan(current.policy(), since, wanted + 1, isNewer, () -> false).objects());
    store.lookup(current.own()).filter(own -> isNewer.test(own.clocks())).ifPresent(newer::add);
    return newer.stream().filter(other -> !other.key().equals(current)).count() >= wanted;
  }

  private static ObjectKey current(ChangeCall call) throws StoreFault {
    return call.device().store().current(call.key().own());
  }

  /// A refusal tells it, too: a change that is sent again finds itself.
  private static CompletableFuture<Response> telling(
      ChangeCall call, Change change, DeviceLane.Call<Optional<RemovalIntent>> search) {
    return answer(change)
        .thenCompose(
            response ->
                response.status() >= 500
                    ? CompletableFuture.completedFuture(response)
                    : call.device()
                        .lane()
                        .resume(search)
                        .thenApply(
                            found -> {
                              found.ifPresent(intent -> intent.write(response.headers()));
                              return response;
                            }));
  }

  /// A marker may have overtaken a change of the current version. Its intent may then be cleared.
  private static Optional<RemovalIntent> ofVersion(ChangeCall call) throws StoreFault {
    Optional<Timestamp> known =
        BackendFields.timestamp(call.object().headers(), BackendHeaders.INTENTS_AFTER);
    if (known.isPresent()) {
      return last(call)
          .filter(
              intent ->
                  intent.kind() == RemovalIntent.Kind.HIDE
                      ? intent.clock().isAfter(known.get())
                      : !intent.isCleared());
    }
    return current(call).equals(call.key()) ? open(call) : toEnd(call);
  }

  private static Optional<RemovalIntent> ofUncovered(ChangeCall removal) throws StoreFault {
    ObjectKey current = current(removal);
    return current.equals(removal.key()) ? Optional.empty() : toEnd(removal.with(current));
  }

  private static Optional<RemovalIntent> toEnd(ChangeCall call) throws StoreFault {
    return open(call).filter(intent -> intent.kind() == RemovalIntent.Kind.END);
  }

  private static Optional<RemovalIntent> open(ChangeCall call) throws StoreFault {
    return last(call).filter(intent -> !intent.isCleared());
  }

  private static Optional<RemovalIntent> last(ChangeCall call) throws StoreFault {
    return call.stored().flatMap(state -> intentOf(call.key(), state));
  }

  /// The last intent of a record, even if it is cleared.
  static Optional<RemovalIntent> intentOf(ObjectKey key, ObjectState state) {
    return Optional.ofNullable(state.registers().byKind().get(Registers.INTENT))
        .map(
            stored ->
                new RemovalIntent(
                    VersionKeys.version(key),
                    state.data().timestamp(),
                    stored.clock(),
                    stored.value().equals(RemovalIntent.Kind.HIDE.name())
                        ? RemovalIntent.Kind.HIDE
                        : RemovalIntent.Kind.END));
  }
}
