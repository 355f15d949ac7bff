package org.martlet.proxyserver;

import java.io.IOException;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.admin.AdminSignature;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.AuditedErrors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.storageservice.rights.Authorizer;

/// Finds the sender of a request to the admin API by its SigV4 signature, and leaves requests
/// without one to the usual authentication. Only a key that is marked to administer gets through.
///
/// - Threads: any; blocks.
///
/// @param wrongKeys hears of each refused signature
record SignedByKey(Signatures signatures, Filter usual, Authorizer authorizer, Runnable wrongKeys)
    implements Filter {
  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!AdminSignature.isIn(request.received())) {
      return usual.handle(request, next);
    }
    byte[] body = JsonApi.bytes(request);
    Credential signer = signer(request, body);
    request.wrapBody(read -> Body.of(body));
    // Nobody has checked a token beside the signature.
    request.headers().remove("X-Auth-Token").remove("X-Storage-Token");
    Administration.admit(request, signer, authorizer);
    return next.handle(request);
  }

  private Credential signer(RequestContext request, byte[] body) {
    try {
      return signatures.verifyAdminCall(
          AdminSignature.SERVICE, request.received(), body, request.start());
    } catch (S3Exception problem) {
      AuditedErrors.note(problem, request);
      if (problem.code().status() >= 500) {
        throw new ApiException(problem.code().status(), problem.text());
      }
      wrongKeys.run();
      throw new ApiException(ApiCode.INVALID_SIGNATURE, problem.text());
    }
  }
}
