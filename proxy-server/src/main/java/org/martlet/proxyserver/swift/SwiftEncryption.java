package org.martlet.proxyserver.swift;

import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.seal.Encryption;

/// Chooses the encryption of new objects. Clients of Swift's API cannot ask for one, so what they
/// commonly do must not store a protected file in the clear.
///
/// - Threads: any; blocks.
public final class SwiftEncryption {
  /// `swift` and rclone keep the content of large files in a container of this name.
  private static final String SEGMENTS = "_segments";

  private final ObjectAccess access;

  public SwiftEncryption(ObjectAccess access) {
    this.access = access;
  }

  /// An upload gets its container's default. Without one, `NAME_segments` has that of `NAME`.
  public NewObject ofUpload(ObjectPath to, NewObject wanted) {
    String name = String.valueOf(to.container());
    if (!name.endsWith(SEGMENTS) || name.equals(SEGMENTS) || hasDefault(to)) {
      return wanted;
    }
    ObjectPath files =
        ObjectPath.container(to.account(), name.substring(0, name.length() - SEGMENTS.length()));
    return hasDefault(files) ? wanted.inScopeOf(files) : wanted;
  }

  /// The copy of an encrypted object is encrypted. Onto itself, it stays as it is. Else the
  /// destination's default comes first.
  NewObject ofCopy(ObjectCopy from, ObjectPath to, NewObject wanted) throws InterruptedException {
    Found source = from.source();
    NewObject copy = ofUpload(to, wanted);
    boolean hasDefault = copy.bucket().isPresent() || hasDefault(to);
    if (!source.isEncrypted() || (hasDefault && !source.path().equals(to))) {
      return !hasDefault && from.needsEncryption() ? copy.encrypted(Encryption.SERVER_KEY) : copy;
    }
    // The id of a KMS key has a meaning only in its account.
    boolean staysInAccount = source.path().account().equals(to.account());
    return copy.encrypted(staysInAccount ? source.encryption() : Encryption.SERVER_KEY);
  }

  /// The same for an object of another cluster, which knows none of the keys here.
  NewObject ofSync(boolean wasEncrypted, ObjectPath to, NewObject wanted) {
    NewObject copy = ofUpload(to, wanted);
    return !wasEncrypted || copy.bucket().isPresent() || hasDefault(to)
        ? copy
        : copy.encrypted(Encryption.SERVER_KEY);
  }

  private boolean hasDefault(ObjectPath path) {
    return BucketEncryption.of(access.containerOf(path)).mode() != BucketEncryption.Mode.NONE;
  }
}
