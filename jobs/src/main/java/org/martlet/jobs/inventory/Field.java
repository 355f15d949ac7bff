package org.martlet.jobs.inventory;

import java.util.Optional;
import java.util.stream.Stream;

/// The optional columns of reports, in Amazon's order. Listings know all of them except
/// replication, locks and encryption.
public enum Field {
  SIZE("Size"),
  LAST_MODIFIED("LastModifiedDate"),
  ETAG("ETag"),
  STORAGE_CLASS("StorageClass"),
  IS_MULTIPART("IsMultipartUploaded"),
  REPLICATION("ReplicationStatus"),
  ENCRYPTION("EncryptionStatus"),
  LOCKED_UNTIL("ObjectLockRetainUntilDate"),
  LOCK_MODE("ObjectLockMode"),
  LEGAL_HOLD("ObjectLockLegalHoldStatus"),
  TIER("IntelligentTieringAccessTier"),
  BUCKET_KEY("BucketKeyStatus"),
  OWNER("ObjectOwner");

  private final String text;

  Field(String text) {
    this.text = text;
  }

  /// The name in documents and reports.
  public String text() {
    return text;
  }

  /// Whether it is about the lock of an object.
  public boolean isOfLock() {
    return this == LOCKED_UNTIL || this == LOCK_MODE || this == LEGAL_HOLD;
  }

  /// Empty if there is no such column here.
  public static Optional<Field> of(String text) {
    return Stream.of(values()).filter(field -> field.text.equals(text)).findFirst();
  }
}
