package org.martlet.proxyserver.s3.multipart;

import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.operation.QueryArguments;
import org.martlet.proxyserver.s3.operation.S3Limits;

/// The parameters of ListParts.
///
/// @param max the most parts of a page
/// @param after only parts with a greater number
public record PartsQuery(int max, int after) implements QueryArguments {
  /// @throws S3Exception for a parameter that is not valid
  public static PartsQuery parse(QueryString query) {
    return new PartsQuery(
        UploadQuery.limit(query, "max-parts"),
        Math.min(UploadQuery.number(query, "part-number-marker", 0), S3Limits.PARTS));
  }
}
