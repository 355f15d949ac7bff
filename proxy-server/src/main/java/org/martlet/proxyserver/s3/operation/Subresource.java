package org.martlet.proxyserver.s3.operation;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Finds the parameter of a query that selects the operation, such as `uploads` or `acl`.
///
/// An unknown one must never select the plain operation: a request to set an object's retention
/// would replace the object with XML. Only reads of objects ignore unknown parameters without a
/// value, since web pages add them to get past caches. From one of Amazon's SDKs, such a parameter
/// is an operation that is newer than this server.
final class Subresource {
  /// Amazon has these, but no operation here does.
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "abac",
          "analytics",
          "annotation",
          "intelligent-tiering",
          "metadataAnnotationTable",
          "metadataConfiguration",
          "metadataInventoryTable",
          "metadataJournalTable",
          "metadataTable",
          "metrics",
          "renameObject",
          "restore",
          "select",
          "torrent");

  private static final Set<String> KNOWN =
      Stream.concat(
              UNSUPPORTED.stream(), Stream.of(S3Operation.values()).map(S3Operation::subresource))
          .filter(name -> !name.isEmpty())
          .collect(Collectors.toUnmodifiableSet());

  /// Parameters that are no [Argument] and select nothing.
  private static final Set<String> OTHERS =
      Set.of("AWSAccessKeyId", "Expires", "Signature", ArgumentCheck.OPERATION);

  private Subresource() {}

  /// @return empty if there is none
  /// @throws S3Exception `NotImplemented` for an unknown one; `InvalidArgument` for two
  static String of(String method, Scope scope, QueryString query, Headers headers) {
    boolean mayBeOfPage =
        scope == Scope.OBJECT
            && (method.equals("GET") || method.equals("HEAD"))
            && !headers.contains("amz-sdk-invocation-id");
    Set<String> found = new TreeSet<>();
    for (String name : query.names()) {
      // Elsewhere, clients may always have used the name of Martlet's own one as a mark.
      boolean isMark =
          name.equals(S3Operation.REPLICATE_OBJECT.subresource())
              && !(method.equals("POST") && query.getOr(name, "").isEmpty());
      if (scope == Scope.BUCKET && name.startsWith("replication-")) {
        // These of MinIO have values, so they would pass for marks, and list or create the bucket.
        throw new S3Exception(
            ErrorCode.NOT_IMPLEMENTED,
            "MinIO's \""
                + name
                + "\" is not possible here. Operators use 'martlet mirror status', 'verify' and 'resync'.");
      } else if (KNOWN.contains(name) && !isMark) {
        found.add(name);
      } else if (!mayBeOfPage && !isParameter(name) && query.getOr(name, "").isEmpty()) {
        throw new S3Exception(
            ErrorCode.NOT_IMPLEMENTED, "There is no sub-resource \"" + name + "\" here.");
      }
    }
    if (found.size() > 1) {
      throw S3Errors.invalidArgument(
          "ResourceType",
          found.iterator().next(),
          "The query names more than one sub-resource: " + found);
    }
    return found.isEmpty() ? "" : found.iterator().next();
  }

  private static boolean isParameter(String name) {
    return Argument.ofParameter(name).isPresent()
        || OTHERS.contains(name)
        || FieldName.lower(name).startsWith("x-amz-");
  }
}
