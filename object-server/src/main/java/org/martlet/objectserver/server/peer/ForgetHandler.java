package org.martlet.objectserver.server.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Refused;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.ForgetItem.Outcome;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;

/// `POST /<device>/replication/forget`: removes objects that were given away, and tombstones past
/// their time.
///
/// Whatever a peer says, the device drops nothing for which it is a primary by its own ring, and
/// purges only tombstones. The exceptions are a coded record whose body is gone, and a loss record.
public final class ForgetHandler {
  private enum Reason {
    DROPPED,
    PURGED,
    LAPSED,
    BODY_GONE,
    OUTVOTED,
    IF_BODY_GONE
  }

  private final Primaries primaries;
  private final WholeBody bodies;
  private final LateRecords late;
  private final Supplier<Timestamp> lapsedBefore;

  /// @param lapsedBefore by the clock of this server: older tombstones may be forgotten
  public ForgetHandler(
      Primaries primaries, WholeBody bodies, LateRecords late, Supplier<Timestamp> lapsedBefore) {
    this.lapsedBefore = lapsedBefore;
    this.primaries = primaries;
    this.bodies = bodies;
    this.late = late;
  }

  CompletableFuture<Response> forget(Device device, int policy, ReplicationQuery query, Body body) {
    Reason reason = reason(query);
    return bodies.read(
        device,
        body,
        ForgetItem.MAX_BYTES,
        bytes -> {
          List<ForgetItem> items = ForgetItem.decode(bytes);
          if (reason != Reason.IF_BODY_GONE) {
            return device.lane().callAsync(() -> forget(device, policy, reason, items, Set.of()));
          }
          List<ObjectKey> keys =
              items.stream().map(item -> ObjectKey.whole(policy, item.name())).toList();
          return device
              .lane()
              .callAsync(() -> late.orphansAmong(device, keys))
              .thenCompose(
                  orphans ->
                      device
                          .lane()
                          .callAsync(() -> forget(device, policy, reason, items, orphans)));
        });
  }

  private static Reason reason(ReplicationQuery query) {
    return switch (query.required("reason")) {
      case "dropped" -> Reason.DROPPED;
      case "purged" -> Reason.PURGED;
      case "lapsed" -> Reason.LAPSED;
      case "body-gone" -> Reason.BODY_GONE;
      case "outvoted" -> Reason.OUTVOTED;
      case "if-body-gone" -> Reason.IF_BODY_GONE;
      default ->
          throw new Refused(
              400,
              "The reason must be dropped, purged, lapsed, body-gone, outvoted or if-body-gone");
    };
  }

  private CompletableFuture<Response> forget(
      Device device, int policy, Reason reason, List<ForgetItem> items, Set<ObjectKey> orphans) {
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (ForgetItem item : items) {
      try {
        outcomes.add(
            reason == Reason.LAPSED
                ? purgeForPeer(device, policy, item)
                : forget(device, policy, reason, item, orphans));
      } catch (StoreFault e) {
        outcomes.add(CompletableFuture.completedFuture(Outcome.TRY_LATER));
      }
    }
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
        .thenApply(
            all ->
                PeerAnswers.of(
                    ForgetItem.encodeOutcomes(
                        outcomes.stream().map(CompletableFuture::join).toList())));
  }

  private CompletableFuture<Outcome> forget(
      Device device, int policy, Reason reason, ForgetItem item, Set<ObjectKey> orphans)
      throws StoreFault {
    ObjectKey key = ObjectKey.whole(policy, item.name());
    Optional<DataVersion> orphan =
        reason == Reason.BODY_GONE || reason == Reason.OUTVOTED
            ? device.store().read(key).map(found -> found.record().state().data())
            : Optional.empty();
    boolean isToStay =
        switch (reason) {
          case DROPPED -> primaries.isPrimary(policy, item.hash(), device);
          case PURGED, LAPSED -> isToStay(device, key);
          case BODY_GONE, OUTVOTED ->
              orphan.filter(data -> !data.isCoded() && data.loss().isEmpty()).isPresent();
          case IF_BODY_GONE ->
              !orphans.contains(key) || primaries.isPrimary(policy, item.hash(), device);
        };
    if (isToStay) {
      return CompletableFuture.completedFuture(Outcome.CHANGED);
    }
    Optional<StoredObject> choice =
        reason == Reason.PURGED ? spentChoice(device, key) : Optional.empty();
    if (choice.isPresent()) {
      return end(device, choice.get())
          .thenCompose(
              outcome ->
                  outcome instanceof MutationOutcome.Stored
                      ? device.lane().callAsync(() -> forget(device, policy, reason, item, orphans))
                      : CompletableFuture.completedFuture(Outcome.TRY_LATER));
    }
    Mutation.Forget.Reason logged =
        reason == Reason.PURGED ? Mutation.Forget.Reason.PURGED : Mutation.Forget.Reason.DROPPED;
    return device
        .store()
        .submit(new Mutation.Forget(key, logged, item.sequence()))
        .thenCompose(
            outcome -> {
              if (reason == Reason.OUTVOTED || orphan.filter(Forms::isRewritten).isPresent()) {
                // It was also a replica of its object: no vote until the earlier record is back.
                device.gaps().add(key);
              }
              return outcome(device, key, item, outcome);
            });
  }

  /// The choice of a name that has nothing left, if a tombstone proves that no version is still on
  /// its way: it is not older than the choice, or has replaced the chosen version.
  private Optional<StoredObject> spentChoice(Device device, ObjectKey tombstone) throws StoreFault {
    DeviceStore store = device.store();
    ObjectKey own = tombstone.own();
    Optional<StoredObject> choice =
        store
            .read(own.with(Facet.CHOICE, Timestamp.ZERO))
            .filter(found -> found.record().state().isLive());
    if (choice.isEmpty()
        || tombstone.facet() == Facet.CLAIM
        || store.hasVersions(own)
        || isToStay(device, own)
        || !primaries.isPrimary(own.policy(), own.hash(), device)) {
      return Optional.empty();
    }
    DataVersion made = choice.get().record().state().data();
    Timestamp moment = tombstone.moment();
    boolean wasChosen =
        !tombstone.isOwn() && made.etag().equals(new Etag(moment.ticks(), moment.offset()));
    return store
        .lookup(tombstone)
        .filter(ended -> wasChosen || !made.timestamp().isAfter(ended.clocks().data()))
        .flatMap(ended -> choice);
  }

  /// A tombstone with the choice's own clock outranks just what the choice did. It reaches the
  /// replicas that would bring a forgotten choice back, and then lapses like any other.
  private static CompletableFuture<MutationOutcome> end(Device device, StoredObject choice) {
    ObjectRecord record = choice.record();
    return device
        .store()
        .submit(
            Mutation.Delete.of(
                record.key(),
                record.path(),
                record.state().data().timestamp(),
                Precondition.NONE,
                DueTargets.NONE),
            SpaceUse.CLEANUP);
  }

  /// A peer has found a tombstone on all primaries. That counts here if it is the same tombstone,
  /// these are the primaries of the own ring, and its time is over by the own clock.
  private CompletableFuture<Outcome> purgeForPeer(Device device, int policy, ForgetItem item)
      throws StoreFault {
    IndexedObject here = device.store().lookup(ObjectKey.whole(policy, item.name())).orElse(null);
    if (here == null) {
      return CompletableFuture.completedFuture(Outcome.GONE);
    }
    List<DeviceId> all = primaries.rings().primaries(policy, item.hash());
    if (!primaries.isPrimary(policy, item.hash(), device)
        || !item.equals(ForgetItem.lapsed(item.name(), PeerClocks.of(here.clocks()), all))
        || !lapsedBefore.get().isAfter(here.clocks().newest())) {
      return CompletableFuture.completedFuture(Outcome.CHANGED);
    }
    return forget(
        device, policy, Reason.PURGED, new ForgetItem(item.name(), here.sequence()), Set.of());
  }

  /// If the object changes between this check and the removal, it gets another sequence.
  private static boolean isToStay(Device device, ObjectKey key) throws StoreFault {
    return device
        .store()
        .lookup(key)
        .map(found -> found.clocks().isLive() || found.clocks().isMarker())
        .orElse(false);
  }

  private static CompletableFuture<Outcome> outcome(
      Device device, ObjectKey key, ForgetItem item, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Forgotten forgotten ->
          CompletableFuture.completedFuture(Outcome.FORGOTTEN);
      case MutationOutcome.NotFound missing -> CompletableFuture.completedFuture(Outcome.GONE);
      case MutationOutcome.Refusal refusal -> CompletableFuture.completedFuture(Outcome.TRY_LATER);
      case MutationOutcome.PreconditionFailed failed ->
          device.lane().resume(() -> whyKept(device, key, item));
      case MutationOutcome.Stored stored ->
          throw new IllegalStateException("something was stored to be forgotten");
      case MutationOutcome.Superseded superseded ->
          throw new IllegalStateException("forgetting has no clock");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("forgetting needs no body");
    };
  }

  private static Outcome whyKept(Device device, ObjectKey key, ForgetItem item) throws StoreFault {
    Optional<IndexedObject> there = device.store().lookup(key);
    boolean isDue =
        there.isPresent() && there.get().sequence() == item.sequence() && there.get().isDue();
    return isDue ? Outcome.LISTING_DUE : Outcome.CHANGED;
  }
}
