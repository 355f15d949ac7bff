package org.martlet.proxyserver.s3.operation;

import static org.martlet.proxyserver.s3.operation.S3Operation.Method.DELETE;
import static org.martlet.proxyserver.s3.operation.S3Operation.Method.GET;
import static org.martlet.proxyserver.s3.operation.S3Operation.Method.HEAD;
import static org.martlet.proxyserver.s3.operation.S3Operation.Method.POST;
import static org.martlet.proxyserver.s3.operation.S3Operation.Method.PUT;
import static org.martlet.proxyserver.s3.operation.S3Operation.Trait.CONTENT;
import static org.martlet.proxyserver.s3.operation.S3Operation.Trait.DOCUMENT;
import static org.martlet.proxyserver.s3.operation.Scope.BUCKET;
import static org.martlet.proxyserver.s3.operation.Scope.OBJECT;
import static org.martlet.proxyserver.s3.operation.Scope.SERVICE;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.remote.s3.PeerRequest;
import org.martlet.storageservice.policy.Action;

/// The operations of the S3 API, by Amazon's names.
///
/// - Source: Amazon's API reference, and "Required permissions for Amazon S3 API operations".
@SuppressWarnings("ImmutableEnumChecker") // The lists cannot be changed.
public enum S3Operation {
  LIST_BUCKETS(GET, SERVICE, "", Action.LIST_ALL_MY_BUCKETS),
  CREATE_BUCKET(PUT, BUCKET, "", Action.CREATE_BUCKET, DOCUMENT),
  HEAD_BUCKET(HEAD, BUCKET, "", Action.LIST_BUCKET),
  DELETE_BUCKET(DELETE, BUCKET, "", Action.DELETE_BUCKET),
  GET_BUCKET_LOCATION(GET, BUCKET, "location", Action.GET_BUCKET_LOCATION),
  LIST_OBJECTS(GET, BUCKET, "", Action.LIST_BUCKET),
  LIST_OBJECTS_V2(GET, BUCKET, "", Action.LIST_BUCKET),
  LIST_OBJECT_VERSIONS(GET, BUCKET, "versions", Action.LIST_BUCKET_VERSIONS),

  GET_OBJECT(GET, OBJECT, "", Action.GET_OBJECT, CONTENT),
  HEAD_OBJECT(HEAD, OBJECT, "", Action.GET_OBJECT, CONTENT),
  GET_OBJECT_ATTRIBUTES(GET, OBJECT, "attributes", Action.GET_OBJECT_ATTRIBUTES),
  PUT_OBJECT(PUT, OBJECT, "", Action.PUT_OBJECT, CONTENT),
  COPY_OBJECT(PUT, OBJECT, "", Action.PUT_OBJECT, CONTENT),
  DELETE_OBJECT(DELETE, OBJECT, "", Action.DELETE_OBJECT),
  DELETE_OBJECTS(POST, BUCKET, "delete", Action.DELETE_OBJECT, DOCUMENT),

  CREATE_MULTIPART_UPLOAD(POST, OBJECT, "uploads", Action.PUT_OBJECT, CONTENT),
  UPLOAD_PART(PUT, OBJECT, "uploadId", Action.PUT_OBJECT, CONTENT),
  UPLOAD_PART_COPY(PUT, OBJECT, "uploadId", Action.PUT_OBJECT, CONTENT),
  COMPLETE_MULTIPART_UPLOAD(POST, OBJECT, "uploadId", Action.PUT_OBJECT, CONTENT, DOCUMENT),
  ABORT_MULTIPART_UPLOAD(DELETE, OBJECT, "uploadId", Action.ABORT_MULTIPART_UPLOAD),
  LIST_PARTS(GET, OBJECT, "uploadId", Action.LIST_MULTIPART_UPLOAD_PARTS),
  LIST_MULTIPART_UPLOADS(GET, BUCKET, "uploads", Action.LIST_BUCKET_MULTIPART_UPLOADS),

  GET_OBJECT_TAGGING(GET, OBJECT, "tagging", Action.GET_OBJECT_TAGGING),
  PUT_OBJECT_TAGGING(PUT, OBJECT, "tagging", Action.PUT_OBJECT_TAGGING, DOCUMENT),
  DELETE_OBJECT_TAGGING(DELETE, OBJECT, "tagging", Action.DELETE_OBJECT_TAGGING),
  GET_BUCKET_TAGGING(GET, BUCKET, "tagging", Action.GET_BUCKET_TAGGING),
  PUT_BUCKET_TAGGING(PUT, BUCKET, "tagging", Action.PUT_BUCKET_TAGGING, DOCUMENT),
  DELETE_BUCKET_TAGGING(DELETE, BUCKET, "tagging", Action.PUT_BUCKET_TAGGING),

  GET_OBJECT_ACL(GET, OBJECT, "acl", Action.GET_OBJECT_ACL),
  PUT_OBJECT_ACL(PUT, OBJECT, "acl", Action.PUT_OBJECT_ACL, DOCUMENT),
  GET_BUCKET_ACL(GET, BUCKET, "acl", Action.GET_BUCKET_ACL),
  PUT_BUCKET_ACL(PUT, BUCKET, "acl", Action.PUT_BUCKET_ACL, DOCUMENT),

  GET_OBJECT_LOCK_CONFIGURATION(
      GET, BUCKET, "object-lock", Action.GET_BUCKET_OBJECT_LOCK_CONFIGURATION),
  PUT_OBJECT_LOCK_CONFIGURATION(
      PUT, BUCKET, "object-lock", Action.PUT_BUCKET_OBJECT_LOCK_CONFIGURATION, DOCUMENT),
  GET_OBJECT_RETENTION(GET, OBJECT, "retention", Action.GET_OBJECT_RETENTION),
  PUT_OBJECT_RETENTION(PUT, OBJECT, "retention", Action.PUT_OBJECT_RETENTION, DOCUMENT),
  GET_OBJECT_LEGAL_HOLD(GET, OBJECT, "legal-hold", Action.GET_OBJECT_LEGAL_HOLD),
  PUT_OBJECT_LEGAL_HOLD(PUT, OBJECT, "legal-hold", Action.PUT_OBJECT_LEGAL_HOLD, DOCUMENT),

  GET_BUCKET_VERSIONING(GET, BUCKET, "versioning", Action.GET_BUCKET_VERSIONING),
  PUT_BUCKET_VERSIONING(PUT, BUCKET, "versioning", Action.PUT_BUCKET_VERSIONING, DOCUMENT),
  GET_BUCKET_POLICY(GET, BUCKET, "policy", Action.GET_BUCKET_POLICY),
  PUT_BUCKET_POLICY(PUT, BUCKET, "policy", Action.PUT_BUCKET_POLICY, DOCUMENT),
  DELETE_BUCKET_POLICY(DELETE, BUCKET, "policy", Action.DELETE_BUCKET_POLICY),
  GET_BUCKET_POLICY_STATUS(GET, BUCKET, "policyStatus", Action.GET_BUCKET_POLICY_STATUS),
  GET_PUBLIC_ACCESS_BLOCK(GET, BUCKET, "publicAccessBlock", Action.GET_BUCKET_PUBLIC_ACCESS_BLOCK),
  PUT_PUBLIC_ACCESS_BLOCK(
      PUT, BUCKET, "publicAccessBlock", Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK, DOCUMENT),
  DELETE_PUBLIC_ACCESS_BLOCK(
      DELETE, BUCKET, "publicAccessBlock", Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK),
  GET_BUCKET_OWNERSHIP_CONTROLS(
      GET, BUCKET, "ownershipControls", Action.GET_BUCKET_OWNERSHIP_CONTROLS),
  PUT_BUCKET_OWNERSHIP_CONTROLS(
      PUT, BUCKET, "ownershipControls", Action.PUT_BUCKET_OWNERSHIP_CONTROLS, DOCUMENT),
  DELETE_BUCKET_OWNERSHIP_CONTROLS(
      DELETE, BUCKET, "ownershipControls", Action.PUT_BUCKET_OWNERSHIP_CONTROLS),
  GET_BUCKET_CORS(GET, BUCKET, "cors", Action.GET_BUCKET_CORS),
  PUT_BUCKET_CORS(PUT, BUCKET, "cors", Action.PUT_BUCKET_CORS, DOCUMENT),
  DELETE_BUCKET_CORS(DELETE, BUCKET, "cors", Action.PUT_BUCKET_CORS),
  GET_BUCKET_WEBSITE(GET, BUCKET, "website", Action.GET_BUCKET_WEBSITE),
  PUT_BUCKET_WEBSITE(PUT, BUCKET, "website", Action.PUT_BUCKET_WEBSITE, DOCUMENT),
  DELETE_BUCKET_WEBSITE(DELETE, BUCKET, "website", Action.DELETE_BUCKET_WEBSITE),
  GET_BUCKET_ENCRYPTION(GET, BUCKET, "encryption", Action.GET_ENCRYPTION_CONFIGURATION),
  PUT_BUCKET_ENCRYPTION(PUT, BUCKET, "encryption", Action.PUT_ENCRYPTION_CONFIGURATION, DOCUMENT),
  DELETE_BUCKET_ENCRYPTION(DELETE, BUCKET, "encryption", Action.PUT_ENCRYPTION_CONFIGURATION),
  GET_BUCKET_LIFECYCLE_CONFIGURATION(GET, BUCKET, "lifecycle", Action.GET_LIFECYCLE_CONFIGURATION),
  PUT_BUCKET_LIFECYCLE_CONFIGURATION(
      PUT, BUCKET, "lifecycle", Action.PUT_LIFECYCLE_CONFIGURATION, DOCUMENT),
  DELETE_BUCKET_LIFECYCLE(DELETE, BUCKET, "lifecycle", Action.PUT_LIFECYCLE_CONFIGURATION),
  LIST_BUCKET_INVENTORY_CONFIGURATIONS(
      GET, BUCKET, "inventory", Action.GET_INVENTORY_CONFIGURATION),
  GET_BUCKET_INVENTORY_CONFIGURATION(GET, BUCKET, "inventory", Action.GET_INVENTORY_CONFIGURATION),
  PUT_BUCKET_INVENTORY_CONFIGURATION(
      PUT, BUCKET, "inventory", Action.PUT_INVENTORY_CONFIGURATION, DOCUMENT),
  DELETE_BUCKET_INVENTORY_CONFIGURATION(
      DELETE, BUCKET, "inventory", Action.PUT_INVENTORY_CONFIGURATION),
  GET_BUCKET_NOTIFICATION_CONFIGURATION(
      GET, BUCKET, "notification", Action.GET_BUCKET_NOTIFICATION),
  PUT_BUCKET_NOTIFICATION_CONFIGURATION(
      PUT, BUCKET, "notification", Action.PUT_BUCKET_NOTIFICATION, DOCUMENT),

  GET_BUCKET_ACCELERATE_CONFIGURATION(
      GET, BUCKET, "accelerate", Action.GET_ACCELERATE_CONFIGURATION),
  GET_BUCKET_LOGGING(GET, BUCKET, "logging", Action.GET_BUCKET_LOGGING),
  PUT_BUCKET_LOGGING(PUT, BUCKET, "logging", Action.PUT_BUCKET_LOGGING, DOCUMENT),
  GET_BUCKET_REQUEST_PAYMENT(GET, BUCKET, "requestPayment", Action.GET_BUCKET_REQUEST_PAYMENT),
  PUT_BUCKET_REQUEST_PAYMENT(
      PUT, BUCKET, "requestPayment", Action.PUT_BUCKET_REQUEST_PAYMENT, DOCUMENT),
  GET_BUCKET_REPLICATION(GET, BUCKET, "replication", Action.GET_REPLICATION_CONFIGURATION),
  PUT_BUCKET_REPLICATION(
      PUT, BUCKET, "replication", Action.PUT_REPLICATION_CONFIGURATION, DOCUMENT),
  DELETE_BUCKET_REPLICATION(DELETE, BUCKET, "replication", Action.PUT_REPLICATION_CONFIGURATION),
  /// Martlet's own, see [PeerRequest].
  REPLICATE_OBJECT(POST, BUCKET, PeerRequest.SUBRESOURCE, Action.REPLICATE_OBJECT);

  /// The methods of HTTP that operations have.
  public enum Method {
    GET,
    HEAD,
    PUT,
    POST,
    DELETE
  }

  enum Trait {
    /// The request's body is XML or JSON, and is read as a whole.
    DOCUMENT,
    /// It reads or writes the content of an object.
    CONTENT
  }

  private final String text;
  private final Method method;
  private final Scope scope;
  private final String subresource;
  private final Action action;
  private final List<Trait> traits;

  S3Operation(Method method, Scope scope, String subresource, Action action, Trait... traits) {
    this.text =
        Stream.of(name().split("_"))
            .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    this.method = method;
    this.scope = scope;
    this.subresource = subresource;
    this.action = action;
    this.traits = List.of(traits);
  }

  /// Finds the operation that a request asks for; empty if there is none, see [#missing].
  ///
  /// @throws S3Exception if the query has an unknown sub-resource, or two
  public static Optional<S3Operation> of(
      String method, Scope scope, QueryString query, Headers headers) {
    String subresource = Subresource.of(method, scope, query, headers);
    return Stream.of(values())
        .filter(one -> one.scope == scope && one.subresource.equals(subresource))
        .filter(one -> one.method.name().equals(method) && one.isMeant(query, headers))
        .findFirst();
  }

  /// Tells apart the operations that have the same method, scope and sub-resource.
  private boolean isMeant(QueryString query, Headers headers) {
    return switch (this) {
      case PUT_OBJECT, UPLOAD_PART -> !headers.contains("x-amz-copy-source");
      case COPY_OBJECT, UPLOAD_PART_COPY -> headers.contains("x-amz-copy-source");
      case LIST_OBJECTS -> !"2".equals(query.get("list-type"));
      case LIST_OBJECTS_V2 -> "2".equals(query.get("list-type"));
      case LIST_BUCKET_INVENTORY_CONFIGURATIONS -> !query.contains("id");
      case GET_BUCKET_INVENTORY_CONFIGURATION -> query.contains("id");
      default -> true;
    };
  }

  /// The error for a request that asks for none of the operations.
  public static S3Exception missing(String method, Scope scope, QueryString query) {
    String subresource = Subresource.of(method, scope, query, new Headers());
    if (!subresource.isEmpty()) {
      String target = scope.name().toLowerCase(Locale.ROOT) + "?" + subresource;
      return new S3Exception(
          ErrorCode.NOT_IMPLEMENTED, "\"" + method + " " + target + "\" is not possible here.");
    }
    S3Exception problem = new S3Exception(ErrorCode.METHOD_NOT_ALLOWED).with("Method", method);
    problem.headers().set("Allow", scope == SERVICE ? "GET" : "GET, HEAD, PUT, DELETE");
    return problem;
  }

  /// The operation that has this name at Amazon.
  static Optional<S3Operation> named(String text) {
    return Stream.of(values()).filter(one -> one.text.equals(text)).findFirst();
  }

  /// Whether the operation does what this argument asks for.
  boolean takes(Argument argument) {
    boolean readsObject = this == GET_OBJECT || this == HEAD_OBJECT;
    boolean makesObject = isIn(PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD);
    boolean storesObject = makesObject || this == COMPLETE_MULTIPART_UPLOAD;
    boolean storesPart = this == UPLOAD_PART || this == UPLOAD_PART_COPY;
    boolean listsObjects = this == LIST_OBJECTS || this == LIST_OBJECTS_V2;
    boolean listsKeys = listsObjects || isIn(LIST_OBJECT_VERSIONS, LIST_MULTIPART_UPLOADS);
    return switch (argument) {
      case VERSION_ID -> scope == OBJECT && !makesObject && !subresource.equals("uploadId");
      case PART_NUMBER -> readsObject || storesPart;
      case ID -> subresource.equals("inventory");
      case OVERRIDES, RANGE, IF_MODIFIED_SINCE, IF_UNMODIFIED_SINCE -> readsObject;
      case PREFIX -> listsKeys || this == LIST_BUCKETS;
      case KEY_FORMAT -> listsKeys;
      case MAX_KEYS -> listsObjects || this == LIST_OBJECT_VERSIONS;
      case LIST_TYPE -> listsObjects;
      case BUCKET_PAGE -> this == LIST_BUCKETS;
      case PART_PAGE -> this == LIST_PARTS;
      case MAX_UPLOADS, UPLOAD_ID_MARKER -> this == LIST_MULTIPART_UPLOADS;
      case MARKER -> this == LIST_OBJECTS;
      case START_AFTER -> this == LIST_OBJECTS_V2;
      case CONTINUATION_TOKEN -> isIn(LIST_OBJECTS_V2, LIST_BUCKETS);
      case KEY_MARKER -> isIn(LIST_OBJECT_VERSIONS, LIST_MULTIPART_UPLOADS);
      case VERSION_ID_MARKER -> this == LIST_OBJECT_VERSIONS;
      case IF_MATCH -> readsObject || storesObject || this == DELETE_OBJECT;
      case IF_NONE_MATCH -> readsObject || storesObject;
      case EXPIRY -> storesObject;
      case COPY_SOURCE, COPY_SOURCE_KEY -> isIn(COPY_OBJECT, UPLOAD_PART_COPY);
      case COPY_SOURCE_RANGE -> this == UPLOAD_PART_COPY;
      case DIRECTIVES -> this == COPY_OBJECT;
      case METADATA, TAGS, LOCK -> makesObject;
      case ACL -> makesObject || isIn(CREATE_BUCKET, PUT_BUCKET_ACL, PUT_OBJECT_ACL);
      case BYPASS -> isIn(DELETE_OBJECT, DELETE_OBJECTS, PUT_OBJECT_RETENTION);
      case ENCRYPTION -> makesObject || storesPart;
      case CUSTOMER_KEY -> isOnContent() || isIn(GET_OBJECT_ATTRIBUTES, LIST_PARTS);
      case NEW_BUCKET -> this == CREATE_BUCKET;
      case CONTENT_RANGE, UNSUPPORTED -> false;
    };
  }

  private boolean isIn(S3Operation... operations) {
    return List.of(operations).contains(this);
  }

  /// Whether the operation changes nothing.
  public boolean isRead() {
    return method == GET || method == HEAD;
  }

  boolean deletes() {
    return method == DELETE || this == DELETE_OBJECTS;
  }

  /// Whether the operation adds to a multipart upload, or completes it.
  public boolean continuesUpload() {
    return isIn(UPLOAD_PART, UPLOAD_PART_COPY, COMPLETE_MULTIPART_UPLOAD);
  }

  public Method method() {
    return method;
  }

  public Scope scope() {
    return scope;
  }

  /// The parameter that selects the operation, such as `acl`; empty for a plain one.
  public String subresource() {
    return subresource;
  }

  /// The action of bucket policies that allows the operation.
  public Action action() {
    return action;
  }

  /// Whether [#action] is checked before the operation begins. Operations on objects and listings
  /// leave that to the service, which judges each effect with the values that it uses.
  public boolean isJudgedFirst() {
    return switch (this) {
      case LIST_BUCKETS,
          LIST_OBJECTS,
          LIST_OBJECTS_V2,
          LIST_OBJECT_VERSIONS,
          LIST_MULTIPART_UPLOADS,
          DELETE_OBJECTS ->
          false;
      default -> scope != OBJECT;
    };
  }

  /// Whether the request's body is XML or JSON, which is read as a whole.
  public boolean hasDocument() {
    return traits.contains(DOCUMENT);
  }

  /// Whether the operation reads or writes the content of an object.
  public boolean isOnContent() {
    return traits.contains(CONTENT);
  }

  /// Amazon's name, such as `PutObject`.
  public String text() {
    return text;
  }
}
