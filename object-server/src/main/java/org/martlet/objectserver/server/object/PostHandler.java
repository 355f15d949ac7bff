package org.martlet.objectserver.server.object;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.state.ContentType;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;

/// Changes an object without a new body: replaces its metadata, or sets registers.
final class PostHandler {
  private final ListingUpdates listings;

  PostHandler(ListingUpdates listings) {
    this.listings = listings;
  }

  CompletableFuture<Response> setRegisters(ChangeCall call, SetRegisters wanted) {
    Mutation set =
        new Mutation.SetRegisters(
            call.key(),
            RegisterKinds.of(wanted.registers()),
            call.timestamp(),
            wanted.data(),
            wanted.bypass(),
            Precondition.NONE,
            DueTargets.NONE);
    return call.device()
        .lane()
        .callAsync(() -> submit(call, set))
        .thenCompose(outcome -> registersAnswer(call, wanted.data(), outcome));
  }

  private CompletableFuture<Response> registersAnswer(
      ChangeCall call, Timestamp body, MutationOutcome outcome) {
    if (outcome instanceof MutationOutcome.PreconditionFailed other) {
      // Only a later body makes the change needless. With an earlier one, the device has missed it.
      throw other
          .current()
          .map(ObjectClocks::data)
          .filter(data -> data.isAfter(body))
          .map(Answers::conflict)
          .orElseGet(() -> Answers.notFound(Optional.empty()));
    }
    return answer(call, DueTargets.NONE, outcome);
  }

  CompletableFuture<Response> post(ChangeCall call, Post post) {
    Timestamp timestamp = call.timestamp();
    Metadata metadata = new Metadata(timestamp, ObjectHeaders.ofPost(post.attributes()));
    Precondition shown =
        call.change().opensExpired()
            ? Precondition.NONE
            : current ->
                current.isEmpty()
                    || !Expiry.hasPassed(current.get().record().state(), call.expiryTime());
    AtomicBoolean unseals = new AtomicBoolean();
    Precondition condition =
        current -> {
          boolean isShown = shown.holds(current);
          unseals.set(isShown && current.isPresent() && unseals(call, post, current.get()));
          return isShown && !unseals.get();
        };
    DueTargets due = listings.due(call);
    Mutation.Post mutation =
        new Mutation.Post(call.key(), metadata, contentType(post, timestamp), condition, due);
    return call.device()
        .lane()
        .callAsync(() -> submit(call, mutation))
        .thenCompose(
            outcome -> {
              if (unseals.get()) {
                throw new Refused(501, "The object is encrypted, and takes only sealed metadata");
              }
              return answer(call, due, outcome);
            });
  }

  /// @throws Refused 503 if the attributes are lost
  private static CompletableFuture<MutationOutcome> submit(ChangeCall call, Mutation change)
      throws StoreFault {
    Optional<ObjectState> lost =
        call.device().store().losses().count() == 0
            ? Optional.empty()
            : call.stored().filter(LossRecords::lacksAttributes);
    if (lost.isPresent()) {
      throw Answers.lost(lost.get(), new Headers());
    }
    return call.submit(Guard.NONE, change);
  }

  /// Whether clear metadata would replace that of an encrypted object, which its sender has not
  /// seen as encrypted. A move between policies, which updates no listing, copies what is stored.
  private static boolean unseals(ChangeCall call, Post post, StoredObject object) {
    return object.record().state().data().headers().get(Attributes.CRYPTO) != null
        && !post.attributes().contains(Attributes.CRYPTO_META)
        && call.change().updatesListing();
  }

  private static Optional<ContentType> contentType(Post post, Timestamp timestamp) {
    return Optional.ofNullable(post.attributes().get("Content-Type"))
        .map(type -> new ContentType(post.contentTypeAt().orElse(timestamp), type));
  }

  private CompletableFuture<Response> answer(
      ChangeCall call, DueTargets due, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored ->
          listings.sent(call, stored, due, accepted(stored.now().state()));
      case MutationOutcome.Superseded superseded ->
          throw Answers.conflict(superseded.current().newest());
      case MutationOutcome.PreconditionFailed expired -> throw Answers.notFound(expired.current());
      case MutationOutcome.NotFound missing -> throw Answers.notFound(missing.current());
      case MutationOutcome.Refusal refusal -> throw Answers.of(refusal);
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a POST forgot an object");
      case MutationOutcome.BodyNeeded needed ->
          throw new IllegalStateException("a POST asked for a body");
    };
  }

  private static Response accepted(ObjectState state) {
    Headers headers =
        Headers.of(
            BackendHeaders.CONTENT_TYPE,
            state.contentType().value(),
            BackendHeaders.STORED_TIMESTAMP,
            state.clocks().newest().internal());
    ObjectHeaders.write(state.data().headers(), headers);
    return Response.empty(202, headers);
  }
}
