package org.martlet.proxyserver.s3;

import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.inventory.InventoryId;
import org.martlet.proxyserver.s3.listing.BucketsQuery;
import org.martlet.proxyserver.s3.listing.ObjectsQuery;
import org.martlet.proxyserver.s3.listing.VersionsQuery;
import org.martlet.proxyserver.s3.multipart.PartsQuery;
import org.martlet.proxyserver.s3.multipart.UploadQuery;
import org.martlet.proxyserver.s3.multipart.UploadsQuery;
import org.martlet.proxyserver.s3.operation.ArgumentCheck;
import org.martlet.proxyserver.s3.operation.Deferred;
import org.martlet.proxyserver.s3.operation.QueryArguments;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.version.VersionIds;

/// An operation with the arguments that a request gives it. Handlers and policies both read these,
/// so they cannot see different values.
///
/// @param versionId empty for the current version
/// @param uploadId present in all requests about one multipart upload
/// @param partNumber present in UploadPart, UploadPartCopy, and reads of one part
/// @param source present in CopyObject and UploadPartCopy
/// @param query the other parameters, of the type that the operation has for them
record S3Arguments(
    S3Operation operation,
    Optional<String> versionId,
    Optional<String> uploadId,
    OptionalInt partNumber,
    Optional<CopySourceHeader> source,
    ResponseOverrides overrides,
    Deferred<QueryArguments> query) {
  /// @param headers of the request; loses those that the operation ignores
  /// @throws S3Exception for an argument that is invalid, or that the operation does not take
  static S3Arguments parse(S3Operation operation, QueryString given, Headers headers) {
    ArgumentCheck check = new ArgumentCheck(operation);
    QueryString query = check.parameters(given, headers);
    check.headers(headers);
    Optional<String> version = Optional.ofNullable(query.get(VersionIds.PARAMETER));
    version.ifPresent(VersionIds::checkForm);
    return new S3Arguments(
        operation,
        version,
        Optional.ofNullable(query.get("uploadId")),
        partNumber(operation, query, headers),
        CopySourceHeader.in(headers),
        ResponseOverrides.parse(query),
        Deferred.parse(() -> typed(operation, query)));
  }

  private static QueryArguments typed(S3Operation operation, QueryString query) {
    return switch (operation) {
      case LIST_BUCKETS -> BucketsQuery.parse(query);
      case LIST_OBJECTS, LIST_OBJECTS_V2 -> ObjectsQuery.parse(query);
      case LIST_OBJECT_VERSIONS -> VersionsQuery.parse(query);
      case LIST_MULTIPART_UPLOADS -> UploadsQuery.parse(query);
      case LIST_PARTS -> PartsQuery.parse(query);
      case GET_BUCKET_INVENTORY_CONFIGURATION,
          PUT_BUCKET_INVENTORY_CONFIGURATION,
          DELETE_BUCKET_INVENTORY_CONFIGURATION ->
          InventoryId.parse(query);
      default -> QueryArguments.NONE;
    };
  }

  private static OptionalInt partNumber(S3Operation operation, QueryString query, Headers headers) {
    boolean isNeeded =
        operation == S3Operation.UPLOAD_PART || operation == S3Operation.UPLOAD_PART_COPY;
    if (!isNeeded && !query.contains("partNumber")) {
      return OptionalInt.empty();
    }
    if (headers.contains("Range")) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Cannot specify both Range header and partNumber query parameter");
    }
    return OptionalInt.of(UploadQuery.partNumber(query.getOr("partNumber", "")));
  }
}
