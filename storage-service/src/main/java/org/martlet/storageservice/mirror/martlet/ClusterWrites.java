package org.martlet.storageservice.mirror.martlet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.seal.Encryption;

/// The writes of one mirror to one name, on this cluster's devices.
record ClusterWrites(ReplicaStore store, Caller caller, ObjectPath path, Inflow inflow)
    implements NameWrites {
  /// The text of a manifest takes so many times its length while it is parsed.
  private static final int PARSED = 4;

  /// Stores a body that has come in one piece.
  void put(Offer offer, Admission admission, Body body, Runnable guard)
      throws InterruptedException {
    VersionContent.Payload payload = offer.content().payload();
    NewObject object =
        new NewObject(attributes(offer), Optional.of(payload.etag())).encrypted(encryption(offer));
    if (payload.form() == VersionContent.Form.WHOLE) {
      Admission.must(body.length() == payload.size(), "size");
      write(offer, object, body, guard);
      return;
    }
    Admission.must(
        payload.form() == VersionContent.Form.MANIFEST
            && body.length() >= 0
            && body.length() <= LocalVersions.MAX_MANIFEST,
        "manifest");
    try (SharedMemory.Part memory = store.layers().heap().part(Payer.writersOf(path.account()))) {
      if (!memory.take(PARSED * body.length())) {
        throw new Failure(
            Failure.Kind.RIVAL, "The destination has no memory for the manifest now.");
      }
      Manifest manifest =
          admission.manifest(new BlockingBody(body).readAll(LocalVersions.MAX_MANIFEST));
      LargeObjects.write(manifest, object, (stored, text) -> write(offer, stored, text, guard));
    } catch (HttpFault e) {
      throw new Failure(Failure.Plain.CLIENT_GONE);
    }
  }

  /// Those of a new replica.
  Headers attributes(Offer offer) {
    VersionState state = offer.state();
    // The PUT of `null` would keep an expiry that removes it.
    Headers all = offer.content().attributes(state.clock());
    Optional.ofNullable(all.get(Attributes.DELETE_AT))
        .filter(end -> state.version().isNull())
        .ifPresent(end -> all.remove(Attributes.DELETE_AT).set(Attributes.HIDE_AT, end));
    all.set(
        Attributes.REPLICA,
        new Replica(state.clock().ticks(), inflow.bucketId(), Timestamp.of(store.clock().instant()))
            .text());
    if (!state.foreignId().isEmpty()) {
      all.set(Attributes.FOREIGN_ID, state.foreignId());
    }
    if (!offer.terms().storageClass().isEmpty()) {
      store
          .layers()
          .classes()
          .admit(bucket(), offer.terms().storageClass())
          .ifPresent(name -> all.set(Attributes.STORAGE_CLASS, name));
    }
    return all;
  }

  /// What was encrypted there is encrypted here, with this cluster's keys.
  Encryption encryption(Offer offer) {
    boolean hasKmsDefault = BucketEncryption.of(settings()).mode() == BucketEncryption.Mode.KMS;
    Optional<String> key = Optional.of(offer.terms().kmsKey()).filter(id -> !id.isEmpty());
    return switch (offer.content().sealing()) {
      case NONE -> Encryption.BY_DEFAULT;
      case SERVER_KEY, CUSTOMER_KEY ->
          hasKmsDefault ? Encryption.BY_DEFAULT : Encryption.SERVER_KEY;
      case KMS ->
          hasKmsDefault && key.isEmpty()
              ? Encryption.BY_DEFAULT
              : new Encryption.Kms(key, Optional.empty(), false);
    };
  }

  /// Stores the record of a new replica, within the quotas.
  @CanIgnoreReturnValue
  Stored write(Offer offer, NewObject object, Body body, Runnable guard)
      throws InterruptedException {
    VersionState state = offer.state();
    reserveId(state);
    allow(offer.content().register(Register.ACL));
    Slot slot = slot(state.clock(), !state.version().isNull());
    var copying =
        new ObjectLayer(store.layers().objects()) {
          @Override
          public Stored write(Caller any, ObjectPath same, NewObject replica, Body bytes)
              throws InterruptedException {
            return foreign().put(caller, slot, replica, bytes);
          }
        };
    NewObject guarded =
        object.withLater(
            () -> {
              guard.run();
              return object.later().get();
            });
    return store.layers().quotas().apply(copying).write(new FollowUp(caller), path, guarded, body);
  }

  /// Makes sure that the ids of a new version lead to no other one, which could then not be read
  /// any more.
  private void reserveId(VersionState state) throws InterruptedException {
    holderOf(state.version().toString(), state.version(), "id");
    if (!state.foreignId().isEmpty()) {
      pin(state.foreignId(), state.version());
    }
  }

  @Override
  public void alias(VersionId there, VersionId here) throws InterruptedException {
    pin(there.toString(), here);
  }

  /// An id is taken only from a version that is gone.
  @CanIgnoreReturnValue
  private Optional<VersionId> holderOf(String id, VersionId version, String what)
      throws InterruptedException {
    Optional<VersionId> holder = new ClusterPast(store, caller, path).named(id);
    Admission.must(
        holder.stream().allMatch(version::equals)
            || !Sighting.exists(foreign().lookSettled(caller, path, holder)),
        what);
    return holder;
  }

  private void pin(String id, VersionId version) throws InterruptedException {
    Optional<VersionId> holder = holderOf(id, version, "old id");
    if (settings().header(ListingAttributes.MIRRORED_IDS) == null) {
      store
          .containers()
          .update(
              new FollowUp(caller), bucket(), Headers.of(ListingAttributes.MIRRORED_IDS, "True"));
    }
    Admission.must(
        store
            .pins()
            .setMirrored(path, settings(), id, holder.map(VersionId::moment), version.moment()),
        "old id");
  }

  @Override
  public void remember(Choice earlier) throws InterruptedException {
    store.choicesOf(path).add(String.valueOf(path.object()), earlier);
  }

  private void allow(Stamped acl) throws InterruptedException {
    if (PublicAcl.isOpen(acl.value())) {
      store.containers().allowOpenObjects(new FollowUp(caller), bucket(), acl.value());
    }
  }

  @Override
  public void mark(VersionState marker) throws InterruptedException {
    reserveId(marker);
    foreign()
        .mark(
            caller,
            slot(marker.clock(), !marker.version().isNull()),
            marker.version(),
            marker.foreignId());
  }

  @Override
  public void remove(VersionId version, Timestamp clock, boolean leavesMarker)
      throws InterruptedException {
    foreign().remove(caller, slot(clock, true), version, leavesMarker);
  }

  @Override
  public void choose(VersionId version, Timestamp clock) throws InterruptedException {
    foreign().choose(caller, slot(clock, true), version);
  }

  @Override
  public void post(VersionId version, VersionContent content) throws InterruptedException {
    foreign().post(caller, slot(content.modified(), true), version, content.fields());
  }

  @Override
  public void set(ObjectHead body, Register kind, Stamped value) throws InterruptedException {
    if (kind == Register.ACL) {
      allow(value);
    }
    foreign().setAsOf(caller, slot(value.clock(), true), body, kind, value.value());
  }

  @Override
  public void decide(VersionId version, Function<ObjectHead, Map<Register, String>> change)
      throws InterruptedException {
    foreign().decide(caller, slot(version.moment(), true), change);
  }

  @Override
  public void displace(ObjectHead body, Timestamp now) throws InterruptedException {
    foreign().note(caller, path, body, Register.DISPLACED, "True", now);
  }

  private Slot slot(Timestamp clock, boolean isVersion) {
    return new Slot(path, now -> Receiver.admitted(now, inflow.mirror()), clock, isVersion);
  }

  private ForeignWrites foreign() {
    return store.layers().foreign();
  }

  private ContainerInfo settings() {
    return store.containers().info(path);
  }

  ObjectPath bucket() {
    return UploadNames.bucketOf(path);
  }
}
