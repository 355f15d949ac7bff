package org.martlet.storageservice.mirror.martlet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.mirror.Inflows;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.policy.Action;
import tools.jackson.core.JacksonException;

/// Answers the messages of mirrors that send to this cluster. It trusts nothing that they say.
///
/// - Errors: what concerns one version is in the reply. A [Failure], or the caller's own exception,
///   means that the bucket takes nothing of this mirror now.
/// - Threads: any; blocks.
public record Receiver(ReplicaStore store, Inflows inflows) {
  /// @param body is closed in any case
  /// @return the reply
  public byte[] receive(Caller caller, ObjectPath bucket, byte[] json, Body body)
      throws InterruptedException {
    try (var lent = new LentBody(body)) {
      ContainerInfo settings =
          ObjectAccess.allowed(
              caller,
              List.of(Effect.of(Action.REPLICATE_OBJECT, bucket)),
              store.containers().known(bucket));
      Message message = parse(json);
      var admission =
          new Admission(
              message,
              bucket,
              settings,
              other -> mayReferTo(caller, message, ObjectPath.container(bucket.account(), other)),
              path -> mayRead(caller, path, settings),
              store.clock().instant());
      try {
        return Json.bytes(new Call(this, caller, admission, lent).answer());
      } catch (Failure failure) {
        return Json.bytes(receipt(failure));
      }
    }
  }

  private static Message parse(byte[] json) {
    try {
      return Json.read(Json.FOR_REQUESTS.reader(), json, Message.class);
    } catch (JacksonException e) {
      throw new Failure(Failure.Kind.INVALID, "The destination does not understand the message.");
    }
  }

  /// The tenants of a source may share one key, and one account here.
  private boolean mayReferTo(Caller caller, Message message, ObjectPath container) {
    return mayReplicate(caller, container)
        && (container.account().equals(message.account())
            || message
                .accountDigest()
                .equals(
                    store.containers().info(container).header(ListingAttributes.SOURCE_ACCOUNT)));
  }

  private boolean mayReplicate(Caller caller, ObjectPath path) {
    return caller.may(Effect.of(Action.REPLICATE_OBJECT, path), store.containers().info(path));
  }

  private static boolean mayRead(Caller caller, ObjectPath path, ContainerInfo bucket) {
    return Stream.of(Action.GET_OBJECT, Action.GET_OBJECT_VERSION)
        .allMatch(action -> caller.may(Effect.of(action, path), bucket));
  }

  static Receipt receipt(Failure failure) {
    String text =
        Optional.ofNullable(failure.text()).orElse("The destination says " + failure.kind() + ".");
    if (failure instanceof KeyFailure key && key.reason() != KeyFailure.Reason.UNAVAILABLE) {
      return new Receipt(Receipt.Kind.REFUSED, "At the destination: " + text);
    }
    if (failure instanceof EndedUploadFailure) {
      return new Receipt(Receipt.Kind.LATER, text);
    }
    return switch (failure.kind()) {
      case INVALID, DENIED, TOO_LARGE -> new Receipt(Receipt.Kind.REFUSED, text);
      case RIVAL,
          MISSING,
          CONDITION,
          OVER_QUOTA,
          WRONG_DIGEST,
          CLIENT_GONE,
          CLIENT_TOO_SLOW,
          UNAVAILABLE ->
          new Receipt(Receipt.Kind.LATER, text);
      case CONFLICT, GONE, FULL -> throw failure;
    };
  }

  /// The inflow of a mirror whose copies the bucket takes now.
  ///
  /// @throws Failure `CONFLICT`
  @CanIgnoreReturnValue
  static Inflow admitted(ContainerInfo bucket, String mirror) {
    Inflow inflow =
        inflow(bucket, mirror).orElseThrow(() -> new Failure(Failure.Kind.CONFLICT, Call.UNKNOWN));
    Optional<String> objection = objection(bucket);
    if (objection.isPresent()) {
      throw new Failure(Failure.Kind.CONFLICT, objection.get());
    }
    return inflow;
  }

  private static Optional<Inflow> inflow(ContainerInfo bucket, String mirror) {
    return bucket.mirrors().inflows().stream()
        .filter(known -> known.mirror().equals(mirror))
        .findAny();
  }

  private static Optional<String> objection(ContainerInfo bucket) {
    if (ContainerVersioning.of(bucket) != Versioning.ON) {
      return Optional.of("Destination bucket must have versioning enabled.");
    }
    return BucketImport.isOpenIn(bucket)
        ? Optional.of("The destination bucket is being imported. Finish that first.")
        : Optional.empty();
  }

  /// One message.
  private record Call(Receiver receiver, Caller caller, Admission admission, LentBody body) {
    static final String UNKNOWN =
        "The destination does not know this mirror: its bucket was made again, or its operator has ended the mirror. 'martlet mirror resync' begins anew.";

    /// So many of the longest names and ids fit into a reply.
    private static final int PAGE = 128;

    Receipt answer() throws InterruptedException {
      return switch (admission.message().ask()) {
        case Message.Open open -> open(open);
        case Message.Hold hold -> {
          receiver.inflows.hold(
              new FollowUp(caller), admission.bucket(), own(), hold.since(), hold.upstream());
          yield Receipt.SAME;
        }
        case Message.Release release -> release();
        case Message.Apply apply -> apply(apply);
        case Message.Compare compare -> compare(compare);
        case Message.Versions versions -> versions(versions);
        case Message.Begin begin ->
            Receipt.of(parts(begin.offer()).begin(admission.of(begin.offer())));
        case Message.PutPart part -> {
          parts(part.upload()).put(part, body.take());
          yield Receipt.CHANGED;
        }
        case Message.Complete complete -> complete(complete);
        case Message.Repair repair -> repair(repair);
        case Message.Abort abort -> {
          parts(abort.upload()).abort(abort.upload().id());
          yield Receipt.CHANGED;
        }
      };
    }

    private Receipt open(Message.Open open) throws InterruptedException {
      ContainerInfo settings = admission.settings();
      String mirror = admission.message().mirror();
      Optional<String> objection = objection(settings);
      if (objection.isPresent()) {
        return new Receipt(Receipt.Kind.REFUSED, objection.get());
      }
      if (!Inflow.isId(open.bucketId()) || !Inflow.isId(mirror)) {
        return new Receipt(Receipt.Kind.REFUSED, "An id has 16 hexadecimal digits.");
      }
      if (open.locks() && ObjectLockConfiguration.of(settings).isEmpty()) {
        return new Receipt(
            Receipt.Kind.REFUSED,
            "The source bucket has Object Lock, so the destination bucket needs it, too.");
      }
      String id = receiver.inflows.idOf(new FollowUp(caller), admission.bucket());
      if (id.equals(open.bucketId())) {
        return new Receipt(
            Receipt.Kind.REFUSED, "Destination bucket cannot be the same as the source bucket.");
      }
      if (!open.expected().isEmpty()
          && (!open.expected().equals(id) || inflow(settings, mirror).isEmpty())) {
        return new Receipt(Receipt.Kind.REFUSED, UNKNOWN);
      }
      receiver.inflows.open(
          new FollowUp(caller),
          admission.bucket(),
          new Inflow(open.bucketId(), mirror, open.begun()));
      if (!admission.message().account().equals(admission.bucket().account())) {
        receiver
            .store
            .containers()
            .update(
                new FollowUp(caller),
                admission.bucket(),
                Headers.of(ListingAttributes.SOURCE_ACCOUNT, admission.message().accountDigest()));
      }
      return Receipt.of(id);
    }

    private Receipt release() throws InterruptedException {
      Optional<Inflow> known = inflow(admission.settings(), admission.message().mirror());
      if (known.isPresent()) {
        receiver.inflows.end(new FollowUp(caller), admission.bucket(), known.get());
      }
      return Receipt.SAME;
    }

    private Receipt apply(Message.Apply apply) throws InterruptedException {
      ClusterWrites writes = writes(apply.offer().name());
      Appraisal appraisal = appraisal(apply.offer());
      Reception.Payload payload =
          guard -> writes.put(appraisal.offer(), admission, body.take(), guard);
      Receipt receipt =
          new Reception(appraisal, writes)
              .apply(apply.withBody() ? Optional.of(payload) : Optional.empty());
      return replica(appraisal).afterApplying(receipt);
    }

    private Receipt repair(Message.Repair repair) throws InterruptedException {
      own();
      replica(appraisal(repair.offer())).store(repair.piece(), body.take());
      return Receipt.CHANGED;
    }

    private ReplicaContent replica(Appraisal appraisal) {
      return new ReplicaContent(
          receiver.store.layers().repair(),
          caller,
          admission.path(appraisal.offer().name()),
          appraisal);
    }

    /// It needs no inflow, so a broken mirror can be compared.
    private Receipt compare(Message.Compare compare) throws InterruptedException {
      Appraisal appraisal = appraisal(compare.offer());
      Receipt receipt = appraisal.compare(compare.current());
      if (!compare.current()) {
        receipt = replica(appraisal).afterComparing(receipt);
      }
      boolean losesGrants =
          compare
              .offer()
              .state()
              .content()
              .filter(
                  sent ->
                      sent.likeness()
                          .against(appraisal.offer().content().likeness())
                          .has(Aspect.ACL))
              .isPresent();
      return losesGrants && receipt.equals(Receipt.SAME)
          ? new Receipt(Receipt.Kind.SAME, "The destination does not take all of its grants.")
          : receipt;
    }

    private Receipt versions(Message.Versions after) throws InterruptedException {
      ListingPart part = ListingPart.first(PAGE).after(after.afterName());
      if (!caller.may(
          Effect.listing(Action.LIST_BUCKET_VERSIONS, admission.bucket(), part),
          admission.settings())) {
        return new Receipt(Receipt.Kind.REFUSED, "The key lacks s3:ListBucketVersions.");
      }
      List<Receipt.Listed> page = new ArrayList<>();
      receiver
          .store
          .containers()
          .versionRows(
              new FollowUp(caller),
              admission.bucket(),
              part,
              after.afterName().isEmpty() ? "" : new VersionId(after.afterMoment()).toString())
          .read(
              row ->
                  page.add(
                      new Receipt.Listed(
                          row.name(),
                          new Identity(
                              VersionId.parse(row.version()).moment(),
                              Timestamp.ZERO,
                              row.foreignId()))));
      return new Receipt(Receipt.Kind.SAME, "", Optional.empty(), page);
    }

    private Receipt complete(Message.Complete complete) throws InterruptedException {
      ReceivedParts parts = parts(complete.offer());
      Appraisal appraisal = appraisal(complete.offer());
      Offer offer = appraisal.offer();
      Receipt receipt =
          new Reception(appraisal, writes(offer.name()))
              .apply(
                  Optional.of(
                      guard -> parts.complete(offer, complete.upload(), complete.md5s(), guard)));
      parts.abortLeftovers();
      return receipt;
    }

    private Appraisal appraisal(Offer sent) throws InterruptedException {
      ReplicaStore store = receiver.store;
      Offer offer = admission.of(sent);
      ObjectPath path = allowed(offer.name());
      return Appraisal.of(
          new LocalVersions(store.layers().foreign(), store.containers(), caller, path),
          new ClusterPast(store, caller, path),
          offer,
          Inflows.acceptsRemovals(admission.settings()),
          admission.settings().life(),
          store.clock());
    }

    private ReceivedParts parts(Offer offer) {
      return new ReceivedParts(writes(offer.name()), offer.state().moment());
    }

    private ReceivedParts parts(Message.Upload upload) {
      return new ReceivedParts(writes(upload.name()), upload.moment());
    }

    private ClusterWrites writes(String name) {
      return new ClusterWrites(receiver.store, caller, allowed(name), own());
    }

    private ObjectPath allowed(String name) {
      ObjectPath path = admission.path(name);
      if (!receiver.mayReplicate(caller, path)) {
        throw new Failure(Failure.Kind.DENIED, "The key may not replicate this name.");
      }
      return path;
    }

    private Inflow own() {
      return admitted(admission.settings(), admission.message().mirror());
    }
  }
}
