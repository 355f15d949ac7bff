package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.CorsConfig;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CorsRule;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// CORS for Swift's API: tells browsers which web pages may use a container from another origin.
///
/// This protects no data: tokens and ACLs do.
public final class SwiftCors {
  private static final String RULE = "X-Container-Meta-Access-Control-";
  private static final String ASKED = "Access-Control-Request-";
  private static final String VARY = "Vary";

  /// Header fields that scripts may read in every answer.
  private static final List<String> EXPOSED =
      List.of(
          "cache-control",
          "content-language",
          "content-type",
          "expires",
          "last-modified",
          "pragma",
          "etag",
          "x-timestamp",
          "x-trans-id",
          "x-openstack-request-id");

  private final InfoCache containers;
  private final CorsConfig config;

  public SwiftCors(InfoCache containers, CorsConfig config) {
    this.containers = containers;
    this.config = config;
  }

  /// Whether a browser needs a container's rules for this request. Accounts have none.
  static boolean isAsked(RequestContext request) {
    return !origin(request).isEmpty() && request.path().container() != null;
  }

  private static String origin(RequestContext request) {
    return request.headers().getOr("Origin", "");
  }

  /// A container's rules for other origins.
  ///
  /// @param any whether the container allows all origins with a single `*`
  record Rules(
      Set<String> origins, boolean any, @Nullable String maxAge, List<String> exposedHeaders) {
    boolean allow(String origin) {
      return origins.contains(origin) || origins.contains("*");
    }
  }

  /// The rules for a request that is about to run. If they cannot be read, nothing is allowed.
  Rules rules(RequestContext request) {
    ObjectPath path = request.path();
    ContainerInfo info;
    try {
      info = containers.containerInfo(path.account(), String.valueOf(path.container()));
    } catch (Failure e) {
      info = ContainerInfo.missing();
    }
    String allowed = info.header(RULE + "Allow-Origin");
    Set<String> origins = new LinkedHashSet<>(config.allowOrigin());
    origins.addAll(CorsRule.words(allowed));
    List<String> exposed = new ArrayList<>(config.exposeHeaders());
    exposed.addAll(CorsRule.words(info.header(RULE + "Expose-Headers")));
    boolean any = allowed != null && allowed.strip().equals("*");
    @Nullable String maxAge = info.header(RULE + "Max-Age");
    Optional<CorsRule> written = written(request, info);
    if (written.isPresent()) {
      origins.add(origin(request));
      exposed.addAll(written.get().exposed());
      maxAge =
          maxAge == null && !written.get().maxAge().isEmpty() ? written.get().maxAge() : maxAge;
    }
    return new Rules(origins, any, maxAge, exposed);
  }

  /// The rule, set through the S3 API, that allows a page's request.
  private static Optional<CorsRule> written(RequestContext request, ContainerInfo info) {
    boolean asks = request.method().equals("OPTIONS");
    String method = asks ? request.headers().getOr(ASKED + "Method", "") : request.method();
    List<String> wanted =
        asks
            ? CorsRule.words(request.headers().get(ASKED + "Headers")).stream()
                .map(FieldName::lower)
                .toList()
            : List.of();
    return CorsRule.written(info).stream()
        .filter(rule -> rule.allows(origin(request), method, wanted))
        .findFirst();
  }

  /// Answers a preflight request: a browser asks for permission before it sends a page's request.
  ///
  /// @param methods the methods that pages may use
  /// @param allow all methods, in the form of `Allow`
  Response preflight(RequestContext request, Set<String> methods, String allow) {
    Rules rules = rules(request);
    String method = request.headers().getOr(ASKED + "Method", "");
    if (!rules.allow(origin(request)) || !methods.contains(method)) {
      Response refusal = ErrorResponses.of(401);
      refusal.headers().set("Allow", String.join(", ", new TreeSet<>(methods)));
      return refusal;
    }
    Headers headers = Headers.of("Allow", allow, "Access-Control-Allow-Methods", allow);
    allowOrigin(request, rules, headers);
    if (rules.maxAge != null) {
      headers.set("Access-Control-Max-Age", rules.maxAge);
    }
    List<String> wanted =
        CorsRule.words(request.headers().get(ASKED + "Headers")).stream().distinct().toList();
    if (!wanted.isEmpty()) {
      headers.set("Access-Control-Allow-Headers", String.join(", ", wanted));
      vary(headers, ASKED + "Headers");
    }
    return Response.empty(200, headers);
  }

  /// A filter that lets pages read why a request was refused before it reached its controller. As
  /// in Swift, they cannot read a denial.
  public Response showRefusals(RequestContext request, Filter.Next next)
      throws IOException, InterruptedException {
    try {
      return next.handle(request);
    } catch (ApiException refusal) {
      if (origin(request).isEmpty() || (refusal.status() != 400 && refusal.status() != 501)) {
        throw refusal;
      }
      request.route(Router.parse(request.rawPath()));
      Response response = ErrorResponses.of(refusal);
      return isAsked(request) ? shown(request, rules(request), response) : response;
    }
  }

  /// Adds the header fields that let the page read an answer.
  Response shown(RequestContext request, Rules rules, Response response) {
    if (config.strict() && !rules.allow(origin(request))) {
      return response;
    }
    Headers headers = response.headers();
    Set<String> exposed = new TreeSet<>(EXPOSED);
    rules.exposedHeaders.forEach(name -> exposed.add(FieldName.lower(name)));
    headers.names().stream()
        .map(FieldName::lower)
        .filter(name -> name.startsWith("x-container-meta-") || name.startsWith("x-object-meta-"))
        .forEach(exposed::add);
    headers.set("Access-Control-Expose-Headers", String.join(", ", exposed));
    allowOrigin(request, rules, headers);
    return response;
  }

  private static void allowOrigin(RequestContext request, Rules rules, Headers headers) {
    headers.set("Access-Control-Allow-Origin", rules.any ? "*" : origin(request));
    if (!rules.any) {
      vary(headers, "Origin");
    }
  }

  private static void vary(Headers headers, String name) {
    String before = headers.getOr(VARY, "");
    headers.set(VARY, before.isEmpty() ? name : before + ", " + name);
  }
}
