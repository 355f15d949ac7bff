package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What an operation can do, in the words of Amazon's policies, and who may do it without a policy.
///
/// - Source: Amazon's "Mapping of ACL permissions and access policy permissions".
public enum Action {
  ABORT_MULTIPART_UPLOAD("AbortMultipartUpload", On.OBJECT, Need.WRITE_ACL),
  BYPASS_GOVERNANCE_RETENTION("BypassGovernanceRetention", On.OBJECT, Need.OWNER),
  DELETE_OBJECT("DeleteObject", On.OBJECT, Need.WRITE_ACL),
  DELETE_OBJECT_TAGGING("DeleteObjectTagging", On.OBJECT, Need.ACCOUNT),
  DELETE_OBJECT_VERSION("DeleteObjectVersion", On.OBJECT, Need.ACCOUNT),
  DELETE_OBJECT_VERSION_TAGGING("DeleteObjectVersionTagging", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT("GetObject", On.OBJECT, Need.READ_ACL),
  GET_OBJECT_ACL("GetObjectAcl", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_ATTRIBUTES("GetObjectAttributes", On.OBJECT, Need.READ_ACL),
  GET_OBJECT_LEGAL_HOLD("GetObjectLegalHold", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_RETENTION("GetObjectRetention", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_TAGGING("GetObjectTagging", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_VERSION("GetObjectVersion", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_VERSION_ACL("GetObjectVersionAcl", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_VERSION_ATTRIBUTES("GetObjectVersionAttributes", On.OBJECT, Need.ACCOUNT),
  GET_OBJECT_VERSION_TAGGING("GetObjectVersionTagging", On.OBJECT, Need.ACCOUNT),
  LIST_MULTIPART_UPLOAD_PARTS("ListMultipartUploadParts", On.OBJECT, Need.WRITE_ACL),
  PUT_OBJECT("PutObject", On.OBJECT, Need.WRITE_ACL),
  PUT_OBJECT_ACL("PutObjectAcl", On.OBJECT, Need.OWNER),
  PUT_OBJECT_LEGAL_HOLD("PutObjectLegalHold", On.OBJECT, Need.OWNER),
  PUT_OBJECT_RETENTION("PutObjectRetention", On.OBJECT, Need.OWNER),
  PUT_OBJECT_TAGGING("PutObjectTagging", On.OBJECT, Need.ACCOUNT),
  PUT_OBJECT_VERSION_ACL("PutObjectVersionAcl", On.OBJECT, Need.OWNER),
  PUT_OBJECT_VERSION_TAGGING("PutObjectVersionTagging", On.OBJECT, Need.ACCOUNT),

  /// A write with another store's date, id and locks.
  REPLICATE_OBJECT("ReplicateObject", On.OBJECT, Need.RESELLER),
  RESTORE_OBJECT("RestoreObject", On.OBJECT, Need.ACCOUNT),
  CREATE_BUCKET("CreateBucket", On.BUCKET, Need.ACCOUNT),
  DELETE_BUCKET("DeleteBucket", On.BUCKET, Need.ACCOUNT),
  DELETE_BUCKET_POLICY("DeleteBucketPolicy", On.BUCKET, Need.OWNER_ALONE),
  DELETE_BUCKET_WEBSITE("DeleteBucketWebsite", On.BUCKET, Need.ACCOUNT),
  GET_ACCELERATE_CONFIGURATION("GetAccelerateConfiguration", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_ACL("GetBucketAcl", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_CORS("GetBucketCORS", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_LOCATION("GetBucketLocation", On.BUCKET, Need.READ_ACL),
  GET_BUCKET_LOGGING("GetBucketLogging", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_NOTIFICATION("GetBucketNotification", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_OBJECT_LOCK_CONFIGURATION("GetBucketObjectLockConfiguration", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_OWNERSHIP_CONTROLS("GetBucketOwnershipControls", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_POLICY("GetBucketPolicy", On.BUCKET, Need.OWNER_ALONE),
  GET_BUCKET_POLICY_STATUS("GetBucketPolicyStatus", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_PUBLIC_ACCESS_BLOCK("GetBucketPublicAccessBlock", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_REQUEST_PAYMENT("GetBucketRequestPayment", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_TAGGING("GetBucketTagging", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_VERSIONING("GetBucketVersioning", On.BUCKET, Need.ACCOUNT),
  GET_BUCKET_WEBSITE("GetBucketWebsite", On.BUCKET, Need.ACCOUNT),
  GET_ENCRYPTION_CONFIGURATION("GetEncryptionConfiguration", On.BUCKET, Need.ACCOUNT),
  GET_INVENTORY_CONFIGURATION("GetInventoryConfiguration", On.BUCKET, Need.ACCOUNT),
  GET_LIFECYCLE_CONFIGURATION("GetLifecycleConfiguration", On.BUCKET, Need.ACCOUNT),
  GET_REPLICATION_CONFIGURATION("GetReplicationConfiguration", On.BUCKET, Need.ACCOUNT),
  LIST_BUCKET("ListBucket", On.BUCKET, Need.READ_ACL),
  LIST_BUCKET_MULTIPART_UPLOADS("ListBucketMultipartUploads", On.BUCKET, Need.SIGNED_READER),
  LIST_BUCKET_VERSIONS("ListBucketVersions", On.BUCKET, Need.READ_ACL),
  PUT_ACCELERATE_CONFIGURATION("PutAccelerateConfiguration", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_ACL("PutBucketAcl", On.BUCKET, Need.OWNER),
  PUT_BUCKET_CORS("PutBucketCORS", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_LOGGING("PutBucketLogging", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_NOTIFICATION("PutBucketNotification", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_OBJECT_LOCK_CONFIGURATION("PutBucketObjectLockConfiguration", On.BUCKET, Need.OWNER),
  PUT_BUCKET_OWNERSHIP_CONTROLS("PutBucketOwnershipControls", On.BUCKET, Need.OWNER_ALONE),
  PUT_BUCKET_POLICY("PutBucketPolicy", On.BUCKET, Need.OWNER_ALONE),
  PUT_BUCKET_PUBLIC_ACCESS_BLOCK("PutBucketPublicAccessBlock", On.BUCKET, Need.OWNER_ALONE),
  PUT_BUCKET_REQUEST_PAYMENT("PutBucketRequestPayment", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_TAGGING("PutBucketTagging", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_VERSIONING("PutBucketVersioning", On.BUCKET, Need.ACCOUNT),
  PUT_BUCKET_WEBSITE("PutBucketWebsite", On.BUCKET, Need.ACCOUNT),
  PUT_ENCRYPTION_CONFIGURATION("PutEncryptionConfiguration", On.BUCKET, Need.ACCOUNT),
  PUT_INVENTORY_CONFIGURATION("PutInventoryConfiguration", On.BUCKET, Need.OWNER_ALONE),
  PUT_LIFECYCLE_CONFIGURATION("PutLifecycleConfiguration", On.BUCKET, Need.ACCOUNT),
  PUT_REPLICATION_CONFIGURATION("PutReplicationConfiguration", On.BUCKET, Need.ACCOUNT),
  LIST_ALL_MY_BUCKETS("ListAllMyBuckets", On.ACCOUNT, Need.ACCOUNT),

  /// A change of an account's metadata, ACL or keys.
  CHANGE_ACCOUNT("ChangeAccount", On.ACCOUNT, Need.OWNER_ALONE),

  /// The creation or deletion of an account, or a change of its quotas.
  MANAGE_ACCOUNT("ManageAccount", On.ACCOUNT, Need.OPERATOR),

  /// A change of a container that reaches beyond it, such as its quota or its archive.
  CONFIGURE_CONTAINER("ConfigureContainer", On.SWIFT, Need.ACCOUNT),

  /// A change of a container's storage policy in place, which rewrites all its objects.
  CHANGE_STORAGE_POLICY("ChangeStoragePolicy", On.SWIFT, Need.OWNER_ALONE),

  /// What Swift lets writers do with versions: make another one current.
  WRITE_VERSIONS("WriteVersions", On.SWIFT, Need.NAMED_WRITER),
  /// What Swift lets writers do with symlinks and manifests: name objects that they may not read.
  WRITE_LINKS("WriteLinks", On.SWIFT, Need.NAMED_WRITER),

  /// The question whether the sender owns an account, whatever policies say.
  GET_OWNERSHIP("GetOwnership", On.SWIFT, Need.OWNER_ALONE),
  /// The question whether the sender has rights to a whole account, whatever policies say.
  GET_ACCOUNT_RIGHTS("GetAccountRights", On.SWIFT, Need.ACCOUNT),
  /// The question which methods a resource has.
  GET_OPTIONS("GetOptions", On.SWIFT, Need.NOTHING);

  /// What an action is about. Policies can name those of buckets and of objects.
  public enum On {
    ACCOUNT,
    BUCKET,
    OBJECT,
    SWIFT
  }

  /// The least that allows an action if no policy does.
  public enum Need {
    NOTHING,

    /// A container's or an object's ACL for reading.
    READ_ACL,

    /// The same, for a sender with a key.
    SIGNED_READER,

    /// A container's ACL for writing.
    WRITE_ACL,

    /// The same, if it names the sender and does not only open the container to the public.
    NAMED_WRITER,

    /// A right to read the whole account, or to write it.
    ACCOUNT,

    /// To own the account.
    OWNER,

    /// The same, and no policy can allow it to others.
    OWNER_ALONE,

    /// To be a reseller admin, or an admin by the account's ACL.
    OPERATOR,
    /// To be a reseller admin or a replicator, which only the operators of the cluster can grant.
    RESELLER
  }

  private final String text;
  private final String lower;
  private final On on;
  private final Need need;
  private final boolean reads;

  Action(String name, On on, Need need) {
    this.text = "s3:" + name;
    this.lower = Actions.lower(text);
    this.on = on;
    this.need = need;
    this.reads = name.startsWith("Get") || name.startsWith("List");
  }

  /// The action that a policy means by a name. Amazon ignores case.
  public static Optional<Action> named(String text) {
    return Stream.of(values())
        .filter(action -> action.isInIdentityPolicies() && action.text.equalsIgnoreCase(text))
        .findFirst();
  }

  /// The actions that a pattern of an identity policy means.
  public static List<Action> meantBy(String pattern) {
    return Actions.meantBy(pattern);
  }

  /// The name in policies, e.g. `s3:GetObject`.
  public String text() {
    return text;
  }

  String lower() {
    return lower;
  }

  public On on() {
    return on;
  }

  public Need need() {
    return need;
  }

  /// Whether it is the write of another store. A policy allows that only by its full name.
  public boolean replicates() {
    return need == Need.RESELLER;
  }

  /// Whether it changes nothing.
  public boolean reads() {
    return reads;
  }

  /// Whether a bucket's policy can name it.
  public boolean isInPolicies() {
    return on == On.BUCKET || on == On.OBJECT;
  }

  /// Whether the policy of a user or a key can name it.
  public boolean isInIdentityPolicies() {
    return isInPolicies() || this == LIST_ALL_MY_BUCKETS;
  }

  /// Whether it is about the policy itself. Owners may always do these, so that no policy can lock
  /// them out.
  public boolean isOfPolicy() {
    return this == GET_BUCKET_POLICY || this == PUT_BUCKET_POLICY || this == DELETE_BUCKET_POLICY;
  }

  /// The same action on a version that a request names.
  public Action onVersion() {
    return switch (this) {
      case GET_OBJECT -> GET_OBJECT_VERSION;
      case GET_OBJECT_ACL -> GET_OBJECT_VERSION_ACL;
      case GET_OBJECT_ATTRIBUTES -> GET_OBJECT_VERSION_ATTRIBUTES;
      case GET_OBJECT_TAGGING -> GET_OBJECT_VERSION_TAGGING;
      case PUT_OBJECT_ACL -> PUT_OBJECT_VERSION_ACL;
      case PUT_OBJECT_TAGGING -> PUT_OBJECT_VERSION_TAGGING;
      case DELETE_OBJECT -> DELETE_OBJECT_VERSION;
      case DELETE_OBJECT_TAGGING -> DELETE_OBJECT_VERSION_TAGGING;
      default -> this;
    };
  }
}
