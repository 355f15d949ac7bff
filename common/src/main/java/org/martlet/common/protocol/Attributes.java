package org.martlet.common.protocol;

import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;

/// The names of the attributes that are stored with an object, and what happens to each: whether a
/// POST keeps it, a copy takes it ([#kind]), and clients see it ([#isHidden]). The names are part
/// of the disk format. Those of accounts and containers are in [ListingAttributes].
public final class Attributes {
  /// The beginning of the names of system metadata.
  public static final String SYSTEM = "X-Object-Sysmeta-";

  private static final String TRANSIENT = "X-Object-Transient-Sysmeta-";
  private static final String USER = "X-Object-Meta-";
  private static final String SLO = SYSTEM + "Slo-";
  private static final String S3 = SYSTEM + "S3-";

  /// When the object expires: seconds since the epoch.
  public static final String DELETE_AT = "X-Delete-At";

  /// The same for an expiry that only hides the object, and keeps its version. Earlier releases
  /// store it like other metadata, and do not act on it.
  public static final String HIDE_AT = TRANSIENT + "Hide-At";

  /// The container and prefix of the segments of a dynamic large object.
  public static final String DLO_MANIFEST = "X-Object-Manifest";

  /// Marks the manifest of a static large object.
  public static final String SLO_FLAG = "X-Static-Large-Object";

  /// The ETag of a static large object as a whole.
  public static final String SLO_ETAG = SLO + "Etag";

  /// Its size as a whole.
  public static final String SLO_SIZE = SLO + "Size";

  /// The encryption that all its segments have. Without it, the parts of an upload have that of
  /// their manifest, and other segments may be clear.
  public static final String SLO_ENCRYPTION = SLO + "Encryption";

  /// The storage class that all its segments had when it was stored, unless that is `STANDARD`.
  public static final String SLO_CLASS = SLO + "Class";

  /// The beginning of the names of what listings show in place of the object's own values.
  public static final String LISTED = SYSTEM + "Container-Update-Override-";

  /// The content type that listings show.
  public static final String LISTED_TYPE = LISTED + "Content-Type";

  /// The ETag for the row of a static large object or a symlink, with parameters that describe it.
  public static final String LISTED_ETAG = LISTED + "Etag";

  /// The bytes that an object from a multipart upload adds to the usage of its container: those of
  /// its parts. The segments of other large objects count where they are.
  public static final String LISTED_SIZE = LISTED + "Size";

  /// The beginning of the names that describe a multipart upload or one of its parts.
  public static final String UPLOAD = SYSTEM + "Upload-";

  /// The multipart upload that made the object.
  public static final String UPLOAD_ID = UPLOAD + "Id";

  /// Leads to the ledger of that upload: see [LedgerMark].
  public static final String UPLOAD_LEDGER = UPLOAD + "Ledger";

  /// The [#DELETE_AT] of the future object, in the record of an open multipart upload.
  public static final String UPLOAD_DELETE_AT = UPLOAD + "Delete-At";

  /// The fingerprint of the parts that the manifest of such an object names.
  public static final String UPLOAD_PARTS = UPLOAD + "Parts";

  /// The condition with which a multipart upload was created.
  public static final String UPLOAD_CONDITION = S3 + "Upload-Condition";

  /// The checksum of an object or of a part, as the S3 API stores it.
  public static final String CHECKSUM = S3 + "Checksum";

  /// The container and name of a symlink's target.
  public static final String SYMLINK_TARGET = SYSTEM + "Symlink-Target";

  /// The account of the target, if it is another one.
  public static final String SYMLINK_ACCOUNT = SYMLINK_TARGET + "-Account";

  /// The ETag and the size of a static symlink's target.
  public static final String SYMLINK_ETAG = SYMLINK_TARGET + "-Etag";

  public static final String SYMLINK_BYTES = SYMLINK_TARGET + "-Bytes";

  /// The retention and the legal hold for which a new object asks. Only the record of an open
  /// multipart upload stores them; an object gets registers instead.
  public static final String ASKED_RETENTION = SYSTEM + "Lock-Retention";

  public static final String ASKED_LEGAL_HOLD = SYSTEM + "Lock-Hold";

  /// The storage class for which a new object asks, under its name in Swift's API. It is not
  /// stored.
  public static final String ASKED_CLASS = "X-Object-Storage-Class";

  /// Makes a device queue a note when the body is replaced or deleted.
  public static final String QUEUE_IF_REPLACED = SYSTEM + "Queue-If-Replaced";

  /// Marks an encrypted object, and tells how to get its key. It comes with the head of a PUT.
  public static final String CRYPTO = SYSTEM + "Crypto";

  /// The sealed ETag of an encrypted object, with the other fingerprints of its content.
  public static final String CRYPTO_DATA = CRYPTO + "-Data";

  /// The sealed metadata of an encrypted object.
  public static final String CRYPTO_META = TRANSIENT + "Crypto-Meta";

  /// Marks a record whose body lies in fragments, and describes that body.
  public static final String CODED = SYSTEM + "Coded";

  /// The storage class of an object, unless it is `STANDARD`.
  public static final String STORAGE_CLASS = SYSTEM + "Storage-Class";

  /// The MD5 of a rewritten body that is not encrypted. Devices set it, and show it only as `ETag`.
  public static final String CONTENT_ETAG = SYSTEM + "Content-Etag";

  /// The id that an imported version had at its source. Like the next attribute, it means nothing
  /// without a [ForeignClock], so copies and renames may take it along.
  public static final String FOREIGN_ID = SYSTEM + "Foreign-Id";

  /// The MD5 of the date, size and ETag with which the source listed an imported version `null`.
  public static final String FOREIGN_ETAG = SYSTEM + "Foreign-Etag";

  /// Marks a version that a mirror has brought: see [org.martlet.common.mirror.Replica].
  public static final String REPLICA = SYSTEM + "Replica";

  /// What a POST and a copy do with an attribute.
  public enum Kind {
    /// A POST replaces it. A copy takes it, unless the client replaces the metadata.
    METADATA,
    /// A POST replaces it. A copy gets the content of the segments instead.
    OF_DLO,
    /// A POST keeps it. A copy takes it.
    DATA,
    /// A POST keeps it. It describes the whole stored body, so only a copy of that takes it.
    OF_WHOLE,
    /// A POST keeps it. A copy gets the content of the segments instead.
    OF_SLO,
    /// Not stored, or stored in another form.
    NONE;

    public boolean isStored() {
      return this != NONE;
    }

    public boolean isReplacedByPost() {
      return this == METADATA || this == OF_DLO;
    }

    public boolean isKeptByPost() {
      return isStored() && !isReplacedByPost();
    }
  }

  private Attributes() {}

  /// @param name of any header, in any case
  public static Kind kind(String name) {
    if (isBelow(name, SYSTEM)) {
      return kindOfSystem(name);
    }
    if (isBelow(name, USER) || isBelow(name, TRANSIENT)) {
      return Kind.METADATA;
    }
    return switch (FieldName.lower(name)) {
      case "x-static-large-object" -> Kind.OF_SLO;
      case "x-object-manifest" -> Kind.OF_DLO;
      case "x-delete-at",
          "content-encoding",
          "content-disposition",
          "cache-control",
          "content-language",
          "expires",
          "x-robots-tag" ->
          Kind.METADATA;
      default -> Kind.NONE;
    };
  }

  private static Kind kindOfSystem(String name) {
    if (FieldName.startsWith(name, SLO)) {
      return Kind.OF_SLO;
    }
    boolean isOfWhole =
        FieldName.startsWith(name, LISTED)
            || FieldName.startsWith(name, S3)
            || FieldName.startsWith(name, UPLOAD)
            || FieldName.same(name, QUEUE_IF_REPLACED);
    return isOfWhole ? Kind.OF_WHOLE : Kind.DATA;
  }

  /// Whether encryption hides an attribute: clients' metadata, and fingerprints of the content.
  /// Devices and background services need the others.
  public static boolean isSecret(String name) {
    return switch (kind(name)) {
      case METADATA -> !FieldName.same(name, DELETE_AT) && !FieldName.same(name, HIDE_AT);
      case DATA, OF_WHOLE, OF_SLO ->
          FieldName.startsWith(name, S3) || FieldName.lower(name).endsWith("-etag");
      case OF_DLO, NONE -> false;
    };
  }

  /// The storage class that an object shows.
  public static String storageClass(Headers attributes) {
    return attributes.getOr(STORAGE_CLASS, StoragePolicy.STANDARD);
  }

  /// Whether an object is a symlink or a dynamic large object, whose size follows from others.
  public static boolean isIndirect(Headers attributes) {
    return attributes.contains(SYMLINK_TARGET)
        || (!attributes.getOr(DLO_MANIFEST, "").isEmpty() && !attributes.contains(SLO_FLAG));
  }

  /// Whether an object was uploaded in parts.
  public static boolean isMadeOfParts(Headers attributes) {
    return attributes.contains(UPLOAD_ID);
  }

  /// Whether clients may neither see nor send a header of this name.
  public static boolean isHidden(String name) {
    return FieldName.startsWith(name, SYSTEM) || FieldName.startsWith(name, TRANSIENT);
  }

  private static boolean isBelow(String name, String prefix) {
    return name.length() > prefix.length() && FieldName.startsWith(name, prefix);
  }
}
