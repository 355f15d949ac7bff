package org.martlet.proxyserver.s3;

import java.util.List;
import java.util.Locale;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.Failure;

/// What marks a request as one to the S3 API, for the dispatcher.
public final class S3Marks {
  private final List<String> domains;
  private final S3Api api;
  private final BucketNames names;

  /// @param domains see [S3Config]
  public S3Marks(List<String> domains, S3Api api, BucketNames names) {
    this.names = names;
    this.domains = domains;
    this.api = api;
  }

  /// Whether it has a bucket's name in its host.
  public boolean hasBucketInHost(Request request) {
    return Address.bucketOfHost(request, domains).isPresent();
  }

  /// Whether it can mean no other API, whatever its host and path: it is signed in Amazon's way,
  /// comes from one of Amazon's SDKs, or is a ListObjectsV2.
  public boolean isCertain(Request request) {
    return isSigned(request)
        || request.headers().contains("amz-sdk-invocation-id")
        || (request.rawPath().lastIndexOf('/') == 0
            && ("&" + request.rawQuery()).contains("&list-type=2"));
  }

  private static boolean isSigned(Request request) {
    String authorization = request.headers().getOr("Authorization", "");
    String query = "&" + request.rawQuery();
    return authorization.startsWith("AWS4-HMAC-SHA256 ")
        || authorization.startsWith("AWS ")
        || query.contains("&X-Amz-Credential=")
        || query.contains("&AWSAccessKeyId=");
  }

  /// Whether its host is one of the API's domains, or a bucket's host below one.
  public boolean isOfDomain(Request request) {
    return Address.isOfDomain(request, domains);
  }

  /// Whether it has a header of Amazon's. A CDN may have added it.
  public boolean hasAmazonHeader(Request request) {
    return request.headers().names().stream()
        .map(FieldName::lower)
        .anyMatch(name -> name.startsWith("amz-sdk-") || name.startsWith("x-amz-"));
  }

  /// Whether a browser asks if a page may send a request.
  public boolean isPreflight(Request request) {
    return S3Cors.isQuestion(request.method(), request.headers());
  }

  /// Whether a browser asks if a page may send a request that is signed in a header.
  public boolean isPreflightOfSigned(Request request) {
    String wanted = request.headers().getOr("Access-Control-Request-Headers", "");
    return isPreflight(request)
        && !request.rawPath().startsWith("/v1")
        && wanted.toLowerCase(Locale.ROOT).contains("x-amz-");
  }

  /// Whether it calls STS: it names no bucket, but an action in its query or in a form.
  public boolean isOfSts(Request request) {
    if (!request.rawPath().equals("/") || hasBucketInHost(request)) {
      return false;
    }
    String type = FieldName.lower(request.headers().getOr("Content-Type", ""));
    return QueryString.parse(request.rawQuery()).contains("Action")
        || (request.method().equals("POST")
            && type.startsWith("application/x-www-form-urlencoded"));
  }

  /// Whether it posts a form to `/<bucket>`.
  public boolean isFormForBucket(Request request) {
    return request.method().equals("POST")
        && request.rawPath().matches("/(?!v1)[^/]{3,}/?")
        && PostObject.isForm(request);
  }

  /// Whether an account has made a bucket of this name, or nobody can tell now. Blocks.
  public boolean mayHaveBucket(String name) {
    try {
      return !names.claimants(name).isEmpty();
    } catch (Failure unavailable) {
      return true;
    }
  }

  /// Whether it names a bucket that is open to others. Blocks.
  ///
  /// @param ifUnknown the result while nobody can tell
  public boolean namesOpenBucket(Request request, boolean ifUnknown) {
    try {
      return api.isOpen(request);
    } catch (Failure unavailable) {
      return ifUnknown;
    }
  }
}
