package org.martlet.proxyserver.s3.query;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.AuditedErrors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.rights.Authorizer;

/// Reads a call, gives it to the service that has its action or its version, and writes the result
/// or the error.
///
/// - Threads: any; blocks.
public final class QueryEndpoint implements Filter.Next {
  /// Enough for the largest policy with each byte percent-encoded, and its tags.
  private static final int MAX_FORM = 96 << 10;

  private final List<QueryService> services;
  private final Signatures signatures;
  private final Authorizer authorizer;
  private final Runnable wrongKeys;

  /// @param services the first also gets the calls that mean none of them
  /// @param wrongKeys hears of each refused key or password
  public QueryEndpoint(
      List<QueryService> services,
      Signatures signatures,
      Authorizer authorizer,
      Runnable wrongKeys) {
    this.services = List.copyOf(services);
    this.signatures = signatures;
    this.authorizer = authorizer;
    this.wrongKeys = wrongKeys;
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    QueryService service = services.getFirst();
    try {
      byte[] body = body(request);
      QueryForm form = QueryForm.parse(request.received().rawQuery(), body);
      service = serviceOf(form);
      return answer(service, request, form, body);
    } catch (QueryException problem) {
      return error(service, request, problem);
    } catch (S3Exception problem) {
      AuditedErrors.note(problem, request);
      return error(service, request, QueryException.of(problem));
    } catch (ApiException problem) {
      request.failures().answered(problem.status(), problem);
      Response response = error(service, request, service.translate(problem));
      problem.headers().forEach(response.headers()::set);
      return response;
    } catch (ProviderUnavailable logged) {
      return error(
          service,
          request,
          new QueryException(503, "IDPCommunicationError", ProviderUnavailable.FOR_USERS));
    } catch (Failure failure) {
      request.failures().answered(503, failure);
      return error(
          service,
          request,
          new QueryException(
              503, "ServiceUnavailable", "Users cannot be looked up now: try again."));
    }
  }

  private static byte[] body(RequestContext request) throws IOException {
    if (!request.method().matches("GET|POST")) {
      throw QueryException.invalid("STS and IAM take GET and POST.");
    }
    try {
      return request.heldBody().readAll(MAX_FORM);
    } catch (HttpFault e) {
      if (e.kind() == HttpFault.Kind.TOO_LARGE) {
        throw QueryException.invalid("The form can have " + MAX_FORM + " bytes.");
      }
      throw e;
    }
  }

  private QueryService serviceOf(QueryForm form) {
    String version = form.optional("Version").orElse("");
    return Stream.concat(
            services.stream().filter(service -> service.has(form.action())),
            services.stream().filter(service -> service.version().equals(version)))
        .findFirst()
        .orElse(services.getFirst());
  }

  private Response answer(QueryService service, RequestContext request, QueryForm form, byte[] body)
      throws InterruptedException {
    XmlWriter result =
        document(service, form.action() + "Response").start(form.action() + "Result");
    service.answer(request, form, () -> signer(service, request, body), result);
    return response(200, result.end().start("ResponseMetadata"), request);
  }

  private Credential signer(QueryService service, RequestContext request, byte[] body) {
    Credential signer =
        service.administers()
            ? signatures.verifyAdminCall(service.name(), request.received(), body, request.start())
            : signatures
                .verifyCall(service.name(), request.received(), body, request.start())
                .orElseThrow(
                    () ->
                        new QueryException(
                            403,
                            "MissingAuthenticationToken",
                            "Sign this call with SigV4, for the service " + service.name() + "."));
    request.authenticated(signer.principal(), authorizer);
    request.audit().signedWith(signer.accessKeyId());
    return signer;
  }

  private Response error(QueryService service, RequestContext request, QueryException problem) {
    request.failures().answered(problem.status(), problem);
    request
        .audit()
        .because(problem.status() == 403 ? String.valueOf(problem.getMessage()) : problem.code());
    if (problem.status() == 403) {
      wrongKeys.run();
    }
    XmlWriter document =
        document(service, "ErrorResponse")
            .start("Error")
            .element(
                "Type", problem.status() >= 500 && problem.status() != 501 ? "Receiver" : "Sender")
            .element("Code", problem.code())
            .element("Message", String.valueOf(problem.getMessage()))
            .end();
    return response(problem.status(), document, request);
  }

  private static XmlWriter document(QueryService service, String root) {
    return XmlWriter.answer(
        root, "https://%s.amazonaws.com/doc/%s/".formatted(service.name(), service.version()));
  }

  private static Response response(int status, XmlWriter document, RequestContext request) {
    String id = request.transactionId();
    Headers headers =
        Headers.of(
            "Content-Type",
            "text/xml",
            "Cache-Control",
            "no-store",
            "x-amzn-RequestId",
            id,
            "x-amz-request-id",
            id);
    return new Response(status, headers, Body.of(document.element("RequestId", id).bytes()));
  }
}
