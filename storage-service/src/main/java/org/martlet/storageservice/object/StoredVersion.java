package org.martlet.storageservice.object;

import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;

/// One version of an object, for work that rewrites it. It exists also after it has expired.
///
/// - Errors: a [Failure].
record StoredVersion(ObjectTarget target, VersionId version, TimestampSource timestamps) {
  /// @throws Failure `MISSING` if there is no such container
  static StoredVersion of(
      ObjectAccess access,
      ObjectPath path,
      VersionId version,
      String transactionId,
      TimestampSource timestamps) {
    ContainerInfo container = access.containerOf(path);
    if (!container.exists()) {
      throw new Failure(Failure.Plain.MISSING);
    }
    return new StoredVersion(
        new ObjectTarget(path, container.policy(), transactionId, true, Versioning.NEVER),
        version,
        timestamps);
  }

  ObjectHead head(BodyStore store) throws InterruptedException {
    Found found = read(store, Reading.head());
    found.discard();
    return found.head();
  }

  /// The head of whichever version of its name is current.
  ObjectHead currentHead(BodyStore store) throws InterruptedException {
    Found found = store.read(target, Reading.head(), timestamps.next(), registers -> {});
    found.discard();
    return found.head();
  }

  /// The caller closes its body.
  Found open(BodyStore store) throws InterruptedException {
    return read(store, Reading.content());
  }

  private Found read(BodyStore store, Reading how) throws InterruptedException {
    return store.read(target, how.withVersion(version), timestamps.next(), registers -> {});
  }

  /// What the next form takes over from a response.
  static Headers attributes(ObjectHead read) {
    return read.attributes()
        .copy()
        .removeIf(
            name -> !Attributes.kind(name).isStored() && !FieldName.same(name, "Content-Type"));
  }

  /// The body of a rewrite comes from devices, so no client is to blame if it breaks off.
  static Failure withoutClient(Failure failure) {
    return switch (failure.kind()) {
      case CLIENT_GONE, CLIENT_TOO_SLOW ->
          Failure.unavailable("the body broke off during its rewrite", failure);
      default -> failure;
    };
  }
}
