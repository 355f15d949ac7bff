package org.martlet.jobs.inventory;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Dates;
import org.martlet.common.protocol.S3Row;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.hashes.WithheldHash;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.seal.Encryption;

/// The columns of an inventory's lists, in Amazon's order and form.
///
/// @param bucket that is listed
/// @param hasVersions whether there are columns about versions
/// @param optional the further columns, in their order
record Columns(ObjectPath bucket, boolean hasVersions, List<Field> optional) {
  private static final Pattern OF_PARTS = Pattern.compile("[0-9a-f]{32}-[0-9]+");

  static Columns of(ObjectPath bucket, Inventory inventory) {
    List<Field> optional =
        Arrays.stream(Field.values()).filter(inventory.fields()::contains).toList();
    return new Columns(bucket, inventory.hasVersions(), optional);
  }

  /// The names, as manifests have them.
  String schema() {
    Stream<String> first =
        hasVersions
            ? Stream.of("Bucket", "Key", "VersionId", "IsLatest", "IsDeleteMarker")
            : Stream.of("Bucket", "Key");
    return Stream.concat(first, optional.stream().map(Field::text))
        .collect(Collectors.joining(", "));
  }

  /// Whether a line needs the lock of its object.
  boolean haveLocks() {
    return optional.stream().anyMatch(Field::isOfLock);
  }

  /// Whether a line needs the encryption of its object.
  boolean haveEncryption() {
    return optional.contains(Field.ENCRYPTION) || optional.contains(Field.BUCKET_KEY);
  }

  /// What only the object itself tells.
  ///
  /// @param lock its attributes; empty if it cannot be locked
  /// @param encryption empty if the object has gone
  record Details(
      Optional<Headers> lock,
      Optional<Encryption> encryption,
      Optional<ReplicationStatus> replication) {
    static final Details PLAIN =
        new Details(Optional.empty(), Optional.of(Encryption.NONE), Optional.empty());
    static final Details GONE = new Details(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /// Adds a line of CSV. Keys are percent-encoded, so that they cannot break it.
  ///
  /// @throws KeyFailure if it needs the ETag, and the key manager is away
  void write(S3Row row, Details details, StringBuilder out) {
    add(String.valueOf(bucket.container()), out);
    String key = PercentCoding.encodePath(row.name());
    // Spreadsheets calculate a cell that begins with a minus.
    add(key.startsWith("-") ? "%2D" + key.substring(1) : key, out.append(','));
    if (hasVersions) {
      add(row.version(), out.append(','));
      add(Boolean.toString(row.isLatest()), out.append(','));
      add(Boolean.toString(row.isDeletion()), out.append(','));
    }
    for (Field field : optional) {
      boolean isKnown = !row.isDeletion() || field == Field.LAST_MODIFIED || field == Field.OWNER;
      add(isKnown ? value(field, row, details) : "", out.append(','));
    }
    out.append('\n');
  }

  private String value(Field field, S3Row row, Details details) {
    return switch (field) {
      case SIZE -> Long.toString(row.bytes());
      case LAST_MODIFIED -> S3Dates.format(row.modified());
      case ETAG -> etag(row).orElse("");
      case STORAGE_CLASS -> row.shownClass();
      case IS_MULTIPART ->
          etag(row).map(etag -> Boolean.toString(OF_PARTS.matcher(etag).matches())).orElse("");
      case ENCRYPTION -> details.encryption.map(Columns::status).orElse("");
      case BUCKET_KEY -> details.encryption.map(Columns::bucketKey).orElse("");
      case OWNER -> bucket.account();
      case LOCKED_UNTIL, LOCK_MODE, LEGAL_HOLD ->
          details.lock.map(of -> lock(field, of)).orElse("");
      case REPLICATION -> details.replication.map(ReplicationStatus::name).orElse("");
      case TIER -> "";
    };
  }

  /// Empty if this process will not get the key.
  private static Optional<String> etag(S3Row row) {
    String etag = row.etag().replace("\"", "");
    if (WithheldHash.isTemporary(etag)) {
      throw new KeyFailure(KeyFailure.Reason.UNAVAILABLE);
    }
    return WithheldHash.isWithheld(etag) ? Optional.empty() : Optional.of(etag);
  }

  private static String status(Encryption encryption) {
    return switch (encryption) {
      case Encryption.ServerKey server -> "SSE-S3";
      case Encryption.Kms kms -> "SSE-KMS";
      case Encryption.Customer customer -> "SSE-C";
      case Encryption.None none -> "NOT-SSE";
      case Encryption.ByDefault open -> throw new IllegalStateException("only writes have it");
    };
  }

  private static String bucketKey(Encryption encryption) {
    return encryption instanceof Encryption.Kms kms && kms.bucketKey() ? "ENABLED" : "DISABLED";
  }

  private static String lock(Field field, Headers attributes) {
    Optional<Retention> retention = ObjectLockConfiguration.retentionIn(attributes);
    return switch (field) {
      case LOCKED_UNTIL -> retention.map(lock -> S3Dates.format(lock.until())).orElse("");
      case LOCK_MODE -> retention.map(Retention::mode).orElse("");
      default -> ObjectLockConfiguration.holdIn(attributes).orElse(false) ? "ON" : "OFF";
    };
  }

  private static void add(String value, StringBuilder out) {
    out.append('"').append(value.replace("\"", "\"\"")).append('"');
  }
}
