package org.martlet.proxyserver.s3.operation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.FieldName;

/// The query parameters and headers that change what a request means. Each operation takes some of
/// them: [S3Operation#takes].
///
/// - Source: the requests of all operations in Amazon's API reference.
@SuppressWarnings("ImmutableEnumChecker") // The lists cannot be changed.
enum Argument {
  VERSION_ID(In.QUERY, "versionId"),
  PART_NUMBER(In.QUERY, "partNumber"),
  ID(In.QUERY, "id"),
  OVERRIDES(
      In.QUERY,
      "response-cache-control",
      "response-content-disposition",
      "response-content-encoding",
      "response-content-language",
      "response-content-type",
      "response-expires"),
  PREFIX(In.QUERY, "prefix"),
  KEY_FORMAT(In.QUERY, "delimiter", "encoding-type"),
  MAX_KEYS(In.QUERY, "max-keys"),
  LIST_TYPE(In.QUERY, "list-type", "fetch-owner"),
  BUCKET_PAGE(In.QUERY, "max-buckets", "bucket-region"),
  PART_PAGE(In.QUERY, "max-parts", "part-number-marker"),
  MAX_UPLOADS(In.QUERY, "max-uploads"),
  MARKER(In.QUERY, "marker"),
  START_AFTER(In.QUERY, "start-after"),
  CONTINUATION_TOKEN(In.QUERY, "continuation-token"),
  KEY_MARKER(In.QUERY, "key-marker"),
  VERSION_ID_MARKER(In.QUERY, "version-id-marker"),
  UPLOAD_ID_MARKER(In.QUERY, "upload-id-marker"),

  RANGE(In.HEADER, "range", "if-range"),
  CONTENT_RANGE(In.HEADER, "content-range"),
  IF_MATCH(In.HEADER, "if-match"),
  IF_NONE_MATCH(In.HEADER, "if-none-match"),
  IF_MODIFIED_SINCE(In.HEADER, "if-modified-since"),
  IF_UNMODIFIED_SINCE(In.HEADER, "if-unmodified-since"),
  COPY_SOURCE(In.HEADER, "x-amz-copy-source", "x-amz-copy-source-if-*"),
  COPY_SOURCE_RANGE(In.HEADER, "x-amz-copy-source-range"),
  DIRECTIVES(In.HEADER, "x-amz-metadata-directive", "x-amz-tagging-directive"),
  METADATA(In.HEADER, "x-amz-meta-*", "x-amz-storage-class"),
  ACL(In.HEADER, "x-amz-acl", "x-amz-grant-*"),
  TAGS(In.HEADER, "x-amz-tagging"),
  LOCK(
      In.HEADER,
      "x-amz-object-lock-legal-hold",
      "x-amz-object-lock-mode",
      "x-amz-object-lock-retain-until-date"),
  /// Swift's.
  EXPIRY(In.HEADER, "x-delete-at", "x-delete-after"),
  BYPASS(In.HEADER, "x-amz-bypass-governance-retention"),
  ENCRYPTION(
      In.HEADER,
      "x-amz-server-side-encryption",
      "x-amz-server-side-encryption-aws-kms-key-id",
      "x-amz-server-side-encryption-bucket-key-enabled",
      "x-amz-server-side-encryption-context"),
  CUSTOMER_KEY(
      In.HEADER,
      "x-amz-server-side-encryption-customer-algorithm",
      "x-amz-server-side-encryption-customer-key",
      "x-amz-server-side-encryption-customer-key-md5"),
  COPY_SOURCE_KEY(
      In.HEADER,
      "x-amz-copy-source-server-side-encryption-customer-algorithm",
      "x-amz-copy-source-server-side-encryption-customer-key",
      "x-amz-copy-source-server-side-encryption-customer-key-md5"),
  NEW_BUCKET(In.HEADER, "x-amz-bucket-object-lock-enabled", "x-amz-object-ownership"),
  /// Amazon has these, but no operation here takes them.
  UNSUPPORTED(
      In.HEADER,
      "x-amz-bucket-namespace",
      "x-amz-copy-source-server-side-encryption-*",
      "x-amz-if-match-*",
      "x-amz-object-lock-*",
      "x-amz-rename-source*",
      "x-amz-server-side-encryption*",
      "x-amz-website-redirect-location",
      "x-amz-write-offset-bytes",
      // Swift's: without them, the request would destroy what it means to keep.
      "x-copy-from",
      "x-if-delete-at");

  private enum In {
    QUERY,
    HEADER
  }

  /// Finds the arguments of one place by their names.
  private record Index(Map<String, Argument> byName, Map<String, Argument> byBeginning) {
    static Index of(In place) {
      Index index = new Index(new HashMap<>(), new LinkedHashMap<>());
      for (Argument argument : values()) {
        if (argument.place == place) {
          argument.names.forEach(name -> index.add(name, argument));
        }
      }
      return index;
    }

    private void add(String name, Argument argument) {
      (name.endsWith("*") ? byBeginning : byName).put(name.replace("*", ""), argument);
    }

    /// A whole name counts before a beginning.
    Optional<Argument> find(String name) {
      Argument named = byName.get(name);
      if (named != null) {
        return Optional.of(named);
      }
      for (Map.Entry<String, Argument> each : byBeginning.entrySet()) {
        if (name.startsWith(each.getKey())) {
          return Optional.of(each.getValue());
        }
      }
      return Optional.empty();
    }
  }

  private static final Index PARAMETERS = Index.of(In.QUERY);
  private static final Index HEADERS = Index.of(In.HEADER);

  private final In place;
  private final List<String> names;

  /// @param names a `*` at the end stands for any rest
  Argument(In place, String... names) {
    this.place = place;
    this.names = List.of(names);
  }

  static Optional<Argument> ofParameter(String name) {
    return PARAMETERS.find(name);
  }

  static Optional<Argument> ofHeader(String name) {
    return HEADERS.find(FieldName.lower(name));
  }

  /// Whether an operation that does not take this argument still does what the client means.
  boolean isHarmlessFor(S3Operation operation) {
    boolean storesNothing = operation.isRead() || operation.deletes();
    return switch (this) {
      case VERSION_ID, PART_NUMBER -> false;
      case IF_MATCH, IF_UNMODIFIED_SINCE -> operation.isRead() && operation.scope() != Scope.OBJECT;
      case UNSUPPORTED -> operation.isRead();
      // Any other PUT would store its own body in place of the source.
      case COPY_SOURCE, COPY_SOURCE_RANGE -> operation.method() != S3Operation.Method.PUT;
      case DIRECTIVES, METADATA, ACL, BYPASS, OVERRIDES, CUSTOMER_KEY -> true;
      // An upload with it has lost its source, or would be stored without the key.
      case COPY_SOURCE_KEY ->
          operation != S3Operation.PUT_OBJECT && operation != S3Operation.UPLOAD_PART;
      // With the marker of another kind of listing, a client would get the first page for ever.
      case MARKER,
          START_AFTER,
          CONTINUATION_TOKEN,
          KEY_MARKER,
          VERSION_ID_MARKER,
          UPLOAD_ID_MARKER ->
          operation.scope() == Scope.OBJECT || (operation.isRead() && !operation.takes(KEY_FORMAT));
      // Some clients repeat the headers of CreateMultipartUpload in each request of the upload.
      case CONTENT_RANGE -> operation.isRead() || operation.continuesUpload();
      // Amazon refuses these in reads of objects.
      case ENCRYPTION -> !operation.takes(RANGE) && operation != S3Operation.GET_OBJECT_ATTRIBUTES;
      // The change of a bucket would reach further than the client means.
      case ID, PREFIX, KEY_FORMAT, MAX_KEYS, LIST_TYPE, BUCKET_PAGE, PART_PAGE, MAX_UPLOADS ->
          operation.isRead() || operation.scope() == Scope.OBJECT;
      // Some clients send it with all requests. Where it changes an object, one may mean it.
      case EXPIRY ->
          operation.scope() != Scope.OBJECT
              || operation.method() != S3Operation.Method.PUT
              || operation.continuesUpload();
      // At the completion, a client may believe that these take effect.
      case TAGS, LOCK -> storesNothing || operation.takes(PART_NUMBER);
      case NEW_BUCKET -> storesNothing || operation.scope() == Scope.OBJECT;
      case RANGE, IF_NONE_MATCH, IF_MODIFIED_SINCE -> operation.isRead();
    };
  }

  /// Whether it asks for a feature that does not exist, and is not only in the wrong request.
  /// Amazon answers `NotImplemented` to a condition that an operation lacks.
  boolean isMissingFeature() {
    return switch (this) {
      case IF_MATCH, IF_NONE_MATCH, IF_MODIFIED_SINCE, IF_UNMODIFIED_SINCE, UNSUPPORTED -> true;
      default -> false;
    };
  }
}
