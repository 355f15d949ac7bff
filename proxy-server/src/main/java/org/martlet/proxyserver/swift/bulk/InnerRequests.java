package org.martlet.proxyserver.swift.bulk;

import java.io.IOException;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.LoggedTransaction;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Payer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends further requests for a client's request, and returns their status.
///
/// @param client the client's request, whose rights they have
/// @param next the handler that answers them
/// @param account percent-encoded with its version, e.g. `/v1/AUTH_test`
record InnerRequests(RequestContext client, Filter.Next next, String account) {
  private static final Logger LOG = LoggerFactory.getLogger(InnerRequests.class);

  Payer payer() {
    return Payer.of(client.user(), account);
  }

  /// @param path percent-encoded, below the account
  /// @return the answer's status
  int send(String method, String path, Headers headers, Body body) throws InterruptedException {
    RequestContext request = client.inner(method, account + "/" + path, headers, body);
    RequestAudit audit = request.auditApart();
    int status = 503;
    try {
      status = send(request);
      return status;
    } finally {
      audit.ended(status);
    }
  }

  private int send(RequestContext request) throws InterruptedException {
    try {
      Response response = next.handle(request);
      response.body().close();
      return response.status();
    } catch (ApiException e) {
      request.audit().because(e);
      request.failures().answeredInPart(e.status(), e);
      return e.status();
    } catch (HttpFault e) {
      // The client's body broke off, or its archive did.
      return 499;
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "{} {} failed (txn: {})",
          request.method(),
          LoggedTarget.of(request.target()),
          new LoggedTransaction(request.transactionId()),
          e);
      request.failures().answeredInPart(500, e);
      return 500;
    }
  }
}
