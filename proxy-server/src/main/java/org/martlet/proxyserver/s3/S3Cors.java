package org.martlet.proxyserver.s3;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.CorsConfig;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.CorsRule;
import org.martlet.storageservice.container.Failure;

/// CORS for the S3 API: tells browsers which web pages may use a bucket from another origin. This
/// protects no data: signatures and rights do.
///
/// A preflight request has no signature, and a refused signature proves no account. Then the rules
/// of every bucket that the name can mean count. The response to the request itself has the fields
/// of its own bucket only.
final class S3Cors {
  private static final String ASKED = "Access-Control-Request-";

  /// Pages of the operator's origins may read these, as in Swift's API. An upload in parts needs
  /// the ETags.
  private static final List<String> EXPOSED =
      List.of("ETag", "x-amz-version-id", "x-amz-request-id");

  private final Containers containers;
  private final BucketAccounts accounts;
  private final Signatures signatures;
  private final List<String> domains;
  private final CorsConfig config;

  /// @param domains see [S3Config]
  S3Cors(
      Containers containers,
      BucketAccounts accounts,
      Signatures signatures,
      List<String> domains,
      CorsConfig config) {
    this.containers = containers;
    this.accounts = accounts;
    this.signatures = signatures;
    this.domains = domains;
    this.config = config;
  }

  /// Whether a browser asks for permission (a preflight request) before it sends a page's request.
  static boolean isQuestion(String method, Headers headers) {
    return method.equals("OPTIONS")
        && headers.contains("Origin")
        && headers.contains(ASKED + "Method");
  }

  /// @throws S3Exception `BadRequest` if a preflight request does not say what it asks
  private static void checkQuestion(Headers headers) {
    if (!headers.contains("Origin")) {
      throw new S3Exception(
          ErrorCode.BAD_REQUEST, "Insufficient information. Origin request header needed.");
    }
    String method = headers.get(ASKED + "Method");
    if (method == null || !CorsRule.METHODS.contains(method)) {
      throw new S3Exception(ErrorCode.BAD_REQUEST, "Invalid " + ASKED + "Method: " + method);
    }
  }

  /// Answers a preflight request.
  Response answer(RequestContext request) {
    checkQuestion(request.headers());
    String method = request.headers().getOr(ASKED + "Method", "");
    List<String> wanted =
        CorsRule.words(request.headers().get(ASKED + "Headers")).stream()
            .map(FieldName::lower)
            .toList();
    CorsRule rule =
        rule(request, method, wanted)
            .orElseThrow(
                () ->
                    new S3Exception(
                        ErrorCode.ACCESS_FORBIDDEN,
                        "CORSResponse: the bucket's CORS rules do not allow this request."));
    Headers headers = new Headers();
    show(request, rule, headers);
    if (!wanted.isEmpty()) {
      headers.set("Access-Control-Allow-Headers", String.join(", ", wanted));
    }
    if (!rule.maxAge().isEmpty()) {
      headers.set("Access-Control-Max-Age", rule.maxAge());
    }
    return Response.empty(200, headers);
  }

  /// Adds the header fields that let a web page read the answer, if a page sent the request.
  void show(RequestContext request, Headers answer) {
    if (!request.headers().contains("Origin") || request.method().equals("OPTIONS")) {
      return;
    }
    try {
      rule(request, request.method(), List.of()).ifPresent(rule -> show(request, rule, answer));
    } catch (Failure | S3Exception unknown) {
      // The bucket cannot be looked up now, or the address names none. The response stays valid.
    }
  }

  /// Of each bucket, the first rule that fits counts. Among these, one that names the origin wins:
  /// `*` allows no credentials, so another account could break a bucket's pages with it.
  private Optional<CorsRule> rule(RequestContext request, String method, List<String> wanted) {
    String origin = request.headers().getOr("Origin", "");
    return buckets(request).stream()
        .flatMap(
            bucket ->
                CorsRule.of(containers.info(bucket)).stream()
                    .filter(rule -> rule.allows(origin, method, wanted))
                    .limit(1))
        .min(Comparator.comparing(S3Cors::isForAny))
        .or(() -> ofOperator(request, origin).filter(rule -> rule.allows(origin, method, wanted)));
  }

  /// The rule that `cors_allow_origin` gives every bucket, also one that is yet to be created.
  private Optional<CorsRule> ofOperator(RequestContext request, String origin) {
    return Stream.of(origin, "*")
        .filter(config.allowOrigin()::contains)
        .findFirst()
        .filter(any -> Address.of(request.received(), domains).bucket().isPresent())
        .map(
            allowed ->
                new CorsRule("", List.of(allowed), CorsRule.METHODS, List.of("*"), EXPOSED, ""));
  }

  private static boolean isForAny(CorsRule rule) {
    return rule.origins().contains("*");
  }

  /// The buckets whose rules count for a request.
  private List<ObjectPath> buckets(RequestContext request) {
    Optional<ObjectPath> routed = request.routed();
    if (routed.isPresent()) {
      return List.of(S3Request.bucketOf(routed.get()));
    }
    return Address.of(request.received(), domains)
        .bucket()
        .map(name -> accounts.candidates(signatures.accountNamedIn(request.received()), name))
        .orElse(List.of());
  }

  private void show(RequestContext request, CorsRule rule, Headers answer) {
    boolean isAny = isForAny(rule);
    answer.set("Access-Control-Allow-Origin", isAny ? "*" : request.headers().getOr("Origin", ""));
    answer.set("Access-Control-Allow-Methods", String.join(", ", rule.methods()));
    answer.set("Vary", "Origin, " + ASKED + "Headers, " + ASKED + "Method");
    if (!isAny) {
      answer.set("Access-Control-Allow-Credentials", "true");
    }
    List<String> exposed =
        Stream.concat(rule.exposed().stream(), config.exposeHeaders().stream()).distinct().toList();
    if (!exposed.isEmpty()) {
      answer.set("Access-Control-Expose-Headers", String.join(", ", exposed));
    }
  }
}
