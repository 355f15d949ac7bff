package org.martlet.proxyserver.admin;

import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;

/// Tells a SigV4 signature for the admin API from one for S3, where `api` may be a bucket.
public final class AdminSignature {
  public static final String SERVICE = "martlet";

  private static final String SCOPE = "/" + SERVICE + "/aws4_request";

  private AdminSignature() {}

  /// Whether a request claims to have one.
  public static boolean isIn(Request request) {
    return request.headers().getOr("Authorization", "").contains(SCOPE)
        || QueryString.parse(request.rawQuery()).getOr("X-Amz-Credential", "").endsWith(SCOPE);
  }
}
