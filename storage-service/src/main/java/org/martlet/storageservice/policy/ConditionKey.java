package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// A value of requests that conditions can compare.
///
/// @param name in lower case, e.g. `aws:sourceip`; only the key of a tag is as it was written
/// @param type the type for comparisons
public record ConditionKey(String name, Type type) {
  /// The source of a copy: `bucket/key`.
  public static final String COPY_SOURCE = "s3:x-amz-copy-source";

  /// The keys of the tags that a request sets.
  public static final String TAG_KEYS = "s3:requestobjecttagkeys";

  /// The keys of the tags that a new bucket gets.
  public static final String BUCKET_TAG_KEYS = "aws:tagkeys";

  /// The optional columns of an inventory that a request sets.
  public static final String INVENTORY_FIELDS = "s3:inventoryaccessibleoptionalfields";

  /// The region of the proxy, never that of a signature: clients may sign for any.
  public static final String REGION = "aws:requestedregion";

  public static final String ENCRYPTION = "s3:x-amz-server-side-encryption";
  public static final String KMS_KEY_ID = ENCRYPTION + "-aws-kms-key-id";
  public static final String CUSTOMER_ALGORITHM = ENCRYPTION + "-customer-algorithm";
  public static final String STORAGE_CLASS = "s3:x-amz-storage-class";
  public static final String LOCATION = "s3:locationconstraint";
  public static final String LEGAL_HOLD = "s3:object-lock-legal-hold";
  public static final String LOCK_MODE = "s3:object-lock-mode";
  public static final String RETAIN_UNTIL = "s3:object-lock-retain-until-date";
  static final String RETENTION_DAYS = "s3:object-lock-remaining-retention-days";

  /// Values that the first check of a request does not know yet.
  private static final Set<String> LATE =
      Set.of(
          TAG_KEYS,
          BUCKET_TAG_KEYS,
          INVENTORY_FIELDS,
          LOCATION,
          LEGAL_HOLD,
          LOCK_MODE,
          RETAIN_UNTIL,
          RETENTION_DAYS);

  private static final Set<String> SETS =
      Set.of(TAG_KEYS, BUCKET_TAG_KEYS, INVENTORY_FIELDS, "aws:groups");

  private static final Pattern OF_PROVIDERS = Pattern.compile("(jwt|ldap):\\S+");
  private static final String HEADER = "s3:x-amz-";

  /// Those of the fields above that each part of an upload has for itself.
  private static final Set<String> OF_PARTS = Set.of(COPY_SOURCE, "s3:x-amz-content-sha256");

  private static final List<String> TEXTS =
      List.of(
          TAG_KEYS,
          BUCKET_TAG_KEYS,
          INVENTORY_FIELDS,
          REGION,
          LOCATION,
          LEGAL_HOLD,
          LOCK_MODE,
          "aws:groups",
          "aws:principalaccount",
          "aws:principaltype",
          "aws:resourceaccount",
          "aws:referer",
          "aws:useragent",
          "aws:userid",
          "aws:username",
          "s3:authtype",
          "s3:delimiter",
          "s3:if-match",
          "s3:if-none-match",
          "s3:prefix",
          "s3:resourceaccount",
          "s3:signatureversion",
          "s3:versionid",
          "s3:x-amz-acl",
          "s3:x-amz-content-sha256",
          COPY_SOURCE,
          "s3:x-amz-grant-full-control",
          "s3:x-amz-grant-read",
          "s3:x-amz-grant-read-acp",
          "s3:x-amz-grant-write",
          "s3:x-amz-grant-write-acp",
          "s3:x-amz-metadata-directive",
          "s3:x-amz-object-ownership",
          ENCRYPTION,
          CUSTOMER_ALGORITHM,
          STORAGE_CLASS,
          "s3:x-amz-website-redirect-location");

  private static final Set<String> OF_LISTINGS = Set.of("s3:prefix", "s3:delimiter", "s3:max-keys");
  private static final Set<Action> LISTING =
      Set.of(Action.LIST_BUCKET, Action.LIST_BUCKET_VERSIONS, Action.LIST_BUCKET_MULTIPART_UPLOADS);

  private static final Set<String> OF_CLIENTS =
      Set.of(
          REGION,
          "aws:referer",
          "aws:securetransport",
          "aws:sourceip",
          "aws:useragent",
          "s3:authtype",
          "s3:signatureage",
          "s3:signatureversion",
          "s3:tlsversion",
          "s3:x-amz-content-sha256");

  /// The type of a value, for comparisons.
  enum Type {
    TEXT,
    ARN,
    NUMBER,
    MOMENT,
    BOOLEAN,
    ADDRESS,
    /// What a provider of identities says, of any type.
    CLAIM
  }

  /// @param written in upper or lower case
  static Optional<ConditionKey> of(String written) {
    String name = TagSource.normal(written);
    Type type =
        switch (name) {
          case "aws:sourceip" -> Type.ADDRESS;
          case "aws:securetransport",
              "aws:principalisawsservice",
              "aws:viaawsservice",
              "s3:objectcreationoperation" ->
              Type.BOOLEAN;
          case "aws:currenttime", "aws:epochtime", "aws:tokenissuetime", RETAIN_UNTIL ->
              Type.MOMENT;
          case "aws:principalarn", KMS_KEY_ID -> Type.ARN;
          case "s3:max-keys", "s3:signatureage", "s3:tlsversion", RETENTION_DAYS -> Type.NUMBER;
          default -> OF_PROVIDERS.matcher(name).matches() ? Type.CLAIM : Type.TEXT;
        };
    return type != Type.TEXT || TEXTS.contains(name) || TagSource.of(name).isPresent()
        ? Optional.of(new ConditionKey(name, type))
        : Optional.empty();
  }

  /// The header field with the value; empty if it is no header's.
  public static Optional<String> headerOf(String name) {
    return switch (name) {
      case "aws:referer" -> Optional.of("Referer");
      case "aws:useragent" -> Optional.of("User-Agent");
      case "s3:if-match" -> Optional.of("If-Match");
      case "s3:if-none-match" -> Optional.of("If-None-Match");
      default ->
          name.startsWith(HEADER) ? Optional.of(name.substring("s3:".length())) : Optional.empty();
    };
  }

  /// Whether the value describes how to store an upload. Clients send it only once, when the upload
  /// begins.
  boolean isOfUpload() {
    return (name.startsWith(HEADER) && !OF_PARTS.contains(name))
        || LATE.contains(name)
        || isFrom(TagSource.REQUEST)
        || isFrom(TagSource.NEW_BUCKET);
  }

  /// Whether a request can have several values. Those of other keys are spellings of one value.
  boolean isSet() {
    return type == Type.CLAIM || SETS.contains(name);
  }

  /// Whether the value names an account.
  boolean hasAccount() {
    return name.matches("aws:principal(account|arn)|(aws|s3):resourceaccount");
  }

  /// Whether every check of a request knows the value.
  boolean canBeVariable() {
    return !isOfUpload() && TagSource.of(name).isEmpty();
  }

  /// Whether the value tells how a client reached the proxy, and not what it does.
  boolean isOfClient() {
    return OF_CLIENTS.contains(name);
  }

  /// Whether the value is a parameter of a listing, for which empty and missing are the same.
  boolean isOfListing() {
    return OF_LISTINGS.contains(name);
  }

  /// Whether the value is that of a tag from there.
  boolean isFrom(TagSource source) {
    return TagSource.of(name).filter(source::equals).isPresent();
  }

  /// Whether conditions on this action cannot compare the value, even if the request has one.
  boolean isOfOthers(Action action) {
    if (name.equals("s3:versionid")) {
      // Without versioning, an action such as GetObject stands in for the one on versions.
      return !belongsTo(action.onVersion());
    }
    return TagSource.of(name).filter(source -> !source.belongsTo(action)).isPresent();
  }

  /// Whether requests for this action can have the value.
  boolean belongsTo(Action action) {
    if (OF_LISTINGS.contains(name)) {
      return LISTING.contains(action);
    }
    Optional<TagSource> tag = TagSource.of(name);
    if (tag.isPresent()) {
      return tag.get().belongsTo(action);
    }
    return switch (name) {
      case "s3:versionid" -> action.lower().contains("version");
      case BUCKET_TAG_KEYS -> TagSource.NEW_BUCKET.belongsTo(action);
      case INVENTORY_FIELDS -> action == Action.PUT_INVENTORY_CONFIGURATION;
      default -> true;
    };
  }
}
