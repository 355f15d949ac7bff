package org.martlet.common.protocol;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;

/// The names of the system metadata of containers and accounts. Each stays until a request replaces
/// or clears it, and clients neither see nor send any. The names are part of the disk format.
public final class ListingAttributes {
  /// The beginning of every name of a container.
  public static final String CONTAINER = "X-Container-Sysmeta-";

  /// The beginning of every name of an account.
  public static final String ACCOUNT = "X-Account-Sysmeta-";

  /// Whether versioning is enabled or suspended.
  public static final String VERSIONING = CONTAINER + "Versions-Enabled";

  /// The container that archives earlier versions (`X-Versions-Location`, `X-History-Location`).
  public static final String ARCHIVE = CONTAINER + "Versions-Location";

  /// Which of these two headers set it.
  public static final String ARCHIVE_MODE = CONTAINER + "Versions-Mode";

  /// The index of the storage policy to which a container was changed in place. Its records stay in
  /// the policy with which it was created.
  public static final String BODY_POLICY = CONTAINER + "Body-Policy";

  /// Set on one of the cluster's own containers whose other settings may be lost.
  public static final String SETTINGS_LOST = CONTAINER + "Settings-Lost";

  public static final String OBJECT_LOCK = CONTAINER + "Object-Lock";
  public static final String LIFECYCLE = CONTAINER + "Lifecycle";

  /// When a restore paused the lifecycle rules. It is cleared with each change of them.
  public static final String LIFECYCLE_PAUSED = LIFECYCLE + "-Paused";

  public static final String EVENT_RULES = CONTAINER + "Event-Rules";

  /// The state and the source of a bucket's import.
  public static final String IMPORT = CONTAINER + "Import";

  /// The beginning of a bucket's first import.
  public static final String FIRST_IMPORT = IMPORT + "-First";

  /// The beginning of an import that has been stopped for its age.
  public static final String IMPORT_STOPPED = IMPORT + "-Stopped";

  /// The beginning of the names of a bucket's mirrors.
  public static final String MIRROR = CONTAINER + "Mirror-";

  /// The mirrors that send to a bucket: the beginning of their names.
  public static final String INFLOW = CONTAINER + "Inflow-";

  /// The same for how far each of them has got.
  public static final String RECEIVED = CONTAINER + "Received-";

  /// The name by which the other ends of its mirrors know a bucket.
  public static final String BUCKET_ID = CONTAINER + "Bucket-Id";

  /// Set if the mirrors that send to a bucket may remove its versions, and weaken their locks.
  public static final String ACCEPTS_REMOVALS = CONTAINER + "Accepts-Removals";

  /// The account of the last source whose mirror has opened a bucket, as a digest.
  public static final String SOURCE_ACCOUNT = CONTAINER + "Source-Account";

  /// Set once a mirror has brought a version with the id of another store.
  public static final String MIRRORED_IDS = CONTAINER + "Mirrored-Ids";

  /// The value of `BucketKeyEnabled`, then the blocked encryption types, separated by spaces.
  public static final String ENCRYPTION = CONTAINER + "Encryption";

  /// The mode of a bucket's default encryption, then the id of its KMS key, if it names one.
  public static final String DEFAULT_ENCRYPTION = CONTAINER + "Default-Encryption";

  public static final String CORS = CONTAINER + "Cors";
  public static final String PUBLIC_ACCESS_BLOCK = CONTAINER + "Public-Access-Block";

  /// The beginning of the names of a bucket policy's pieces.
  public static final String POLICY = CONTAINER + "Policy-";

  /// The beginning of the names of a bucket's tags.
  public static final String TAGS = CONTAINER + "Tags-";

  /// The beginning of the names of inventories.
  public static final String INVENTORY = CONTAINER + "Inventory-";

  /// The beginning of the names of claims to a bucket's name.
  public static final String CLAIM = CONTAINER + "Claim-";

  /// The beginning of the names that tell to whom claimed buckets are open.
  public static final String AUDIENCES = CONTAINER + "Audiences-";

  /// Records that some objects may be open to others, whatever the container's ACL is.
  public static final String OPEN_OBJECTS = CONTAINER + "Open-Objects";

  /// Set while a bucket reads through to a source whose objects can have ACLs.
  public static final String OPEN_AT_SOURCE = OPEN_OBJECTS + "-At-Source";

  /// Whether ACLs count, as set through the S3 API: one of Amazon's three words.
  public static final String OWNERSHIP = CONTAINER + "Ownership";

  /// The object that a website shows for every error; set through the S3 API.
  public static final String ERROR_PAGE = CONTAINER + "Web-Error-Page";

  /// The mark of a deletion that has begun, and the beginning of the name of its verdict.
  public static final String CLOSING = CONTAINER + "Closing";

  /// Whether segments that no manifest names are removed.
  public static final String REMOVE_SEGMENTS = CONTAINER + "Remove-Unreferenced-Segments";

  /// Whether parts of multipart uploads that no manifest names are removed.
  public static final String REMOVE_PARTS = CONTAINER + "Remove-Unreferenced-Parts";

  /// Whether Swift's API shows the ETags of a container's objects in quotes.
  public static final String QUOTED_ETAGS = CONTAINER + "Rfc-Compliant-Etags";

  /// The same for all containers of an account.
  public static final String ACCOUNT_QUOTED_ETAGS = ACCOUNT + "Rfc-Compliant-Etags";

  /// The ACL of an account (`X-Account-Access-Control`).
  public static final String ACCOUNT_ACL = ACCOUNT + "Core-Access-Control";

  /// Set once an account has had identity policies.
  public static final String IDENTITY_POLICIES = ACCOUNT + "Identity-Policies";

  /// The beginning of the names of an account's quotas.
  public static final String ACCOUNT_QUOTA = ACCOUNT + "Quota-";

  /// The secret that both containers of a container sync have. With it, a container receives.
  public static final String SYNC_KEY = "X-Container-Sync-Key";

  private ListingAttributes() {}

  /// Whether a header has system metadata of a container or an account.
  public static boolean isHidden(String name) {
    return FieldName.startsWith(name, CONTAINER) || FieldName.startsWith(name, ACCOUNT);
  }

  /// The [#IMPORT] of these settings, or empty. A stopped one has that state here, though it is
  /// stored as ended.
  public static String importIn(Function<String, @Nullable String> settings) {
    String record = Objects.requireNonNullElse(settings.apply(IMPORT), "");
    String[] words = record.split(" ", -1);
    boolean isStopped = words.length > 4 && words[4].equals(settings.apply(IMPORT_STOPPED));
    return isStopped ? "STOPPED" + record.substring(words[0].length()) : record;
  }

  /// Whether an import with this record has yet to end. An unknown state counts as open.
  public static boolean isOpenImport(String record) {
    return !record.isEmpty() && !record.startsWith("ENDED ");
  }

  /// Whether a container with this setting sends or receives copies.
  public static boolean meansCopies(String name, String value) {
    boolean isMirror = name.length() == MIRROR.length() + 1 && FieldName.startsWith(name, MIRROR);
    return name.equalsIgnoreCase(IMPORT)
        ? isOpenImport(value)
        : !value.isEmpty() && (isMirror || FieldName.startsWith(name, INFLOW));
  }
}
