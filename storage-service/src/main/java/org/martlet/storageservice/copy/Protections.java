package org.martlet.storageservice.copy;

import java.time.Instant;
import java.util.Optional;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.Seals;

/// The encryption and the locks of a version. Its copy keeps them, or is refused.
record Protections(ClusterName local, SourceVersion version) {
  private SourceVersion.S3 s3() {
    return version.details() instanceof SourceVersion.S3 s3 ? s3 : SourceVersion.S3.PLAIN;
  }

  /// That of the copy. The source's KMS keys mean nothing here, so the bucket's or the account's
  /// takes their place.
  Encryption encryption() {
    BucketEncryption.Mode ofBucket = BucketEncryption.of(local.container()).mode();
    if (s3().encryption().isEmpty() || ofBucket == BucketEncryption.Mode.KMS) {
      return Encryption.BY_DEFAULT;
    }
    if (s3().encryption().orElseThrow().startsWith(BucketEncryption.AWS_KMS)) {
      return new Encryption.Kms(Optional.empty(), Optional.empty(), false);
    }
    return ofBucket == BucketEncryption.Mode.DISKS ? Encryption.BY_DEFAULT : Encryption.SERVER_KEY;
  }

  static Failure noKey() {
    return new Failure(
        Failure.Kind.INVALID,
        "It is encrypted at the source, and this cluster has no master key. Set one in [encryption], and copy it again.");
  }

  /// Whether the source encrypts it, and the copy is in the clear.
  boolean lacksEncryption(VersionId copy) throws InterruptedException {
    boolean doDisksCount =
        BucketEncryption.of(local.container()).mode() == BucketEncryption.Mode.DISKS
            && encryption() instanceof Encryption.ByDefault;
    return s3().encryption().isPresent()
        && !doDisksCount
        && !Seals.areIn(local.record(copy).attributes());
  }

  /// Whether it has locks that cannot come along, and protect no data: they have ended, or it is
  /// the empty object of a folder, which MinIO stores as `null` also under Object Lock.
  boolean losesLocks() {
    Instant now = local.cluster().clock().instant();
    boolean isLocked =
        s3().legalHold() || s3().retention().filter(kept -> kept.until().isAfter(now)).isPresent();
    return !(local.of().lockable() && !version.id().equals(ListedVersion.NULL))
        && (isLocked
            ? version.size() == 0 && version.name().endsWith("/")
            : s3().retention().isPresent());
  }

  /// @throws SourceFault `UNREADABLE` if it has a kind of lock that does not exist here
  void mustHaveKnownLocks() throws SourceFault {
    if (local.of().lockable()) {
      local.source().mustShowLocks(version);
    }
    if (!s3().otherLocks().isEmpty()) {
      throw new SourceFault(
          SourceFault.Kind.UNREADABLE,
          "It has a lock that Martlet cannot keep: %s. Release the hold there, which leaves a fixed retention, and copy it again."
              .formatted(String.join(", ", s3().otherLocks())));
    }
  }
}
