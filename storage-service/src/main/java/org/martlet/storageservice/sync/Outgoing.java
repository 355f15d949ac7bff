package org.martlet.storageservice.sync;

import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.sync.SyncedContainer;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Symlink;

/// One state of a name, in the form in which container sync sends it. Links and manifests stay
/// what they are, but an object from a multipart upload is its content.
///
/// @param head what a majority has shown; it may be sealed, or a tombstone
record Outgoing(
    Caller caller, ObjectPath path, ObjectHead head, ForeignWrites records, Objects objects) {

  /// The clock of the last PUT, POST or DELETE. A POST travels as a PUT, so a tombstone must be as
  /// late as that.
  Timestamp clock() {
    return head.stored();
  }

  boolean isOfParts() {
    return Attributes.isMadeOfParts(head.attributes());
  }

  boolean isManifest() {
    return head.attributes().contains(Attributes.SLO_FLAG) && !isOfParts();
  }

  /// @throws Failure `RIVAL` if the object has changed since
  Found read(Reading how) throws InterruptedException {
    Reading exact = how.withVersion(VersionId.NULL);
    Found found =
        isOfParts() ? objects.read(caller, path, exact) : records.read(caller, path, exact);
    if (!found.isContent()
        || !found.head().data().equals(head.data())
        || !found.head().metadata().equals(head.metadata())) {
      found.discard();
      throw new Failure(Failure.Kind.RIVAL, "The object has changed while it was sent.");
    }
    return found;
  }

  void note(Mirror mirror, Delivery delivery, String etag) throws InterruptedException {
    records.note(
        caller,
        path,
        head,
        mirror.register(),
        delivery.note(head, etag).text(mirror),
        SentNote.clockFor(mirror, head));
  }

  static long size(Found whole) {
    return ContainerInfo.number(whole.attributes(), "Content-Length");
  }

  /// The headers of a PUT of any of its bytes.
  static Headers ofBytes(Found found) {
    Headers sent = Headers.of("Content-Type", "application/octet-stream");
    return found.isEncrypted() ? sent.set(SyncedContainer.ENCRYPTED, "true") : sent;
  }

  /// Whether this attribute is one that a POST sets, and a client sees.
  static boolean travels(String name) {
    return FieldName.same(name, "Content-Type")
        || (Attributes.kind(name).isReplacedByPost() && !Attributes.isHidden(name));
  }

  /// The headers of a PUT of the object.
  Headers headers(Found whole) {
    Headers sent = ofBytes(whole);
    whole
        .attributes()
        .forEach(
            (name, value) -> {
              if (travels(name) && !value.isEmpty()) {
                sent.set(name, value);
              }
            });
    if (SyncedWrites.isRevived(head)) {
      sent.set(SyncedContainer.BODY_TIMESTAMP, Timestamp.ZERO.normal());
    } else if (clock().ticks() > head.data().ticks()) {
      sent.set(SyncedContainer.BODY_TIMESTAMP, head.data().normal());
    }
    Symlink.of(whole.attributes()).ifPresent(link -> link.showIn(sent));
    if (isManifest()) {
      sent.set(Attributes.SLO_FLAG, "True");
    }
    return isOfParts() ? sent : sent.set("ETag", whole.head().etag());
  }
}
