package org.martlet.proxyserver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HealthPage;
import org.martlet.proxyserver.admin.AdminSignature;
import org.martlet.proxyserver.auth.operator.ClusterSignature;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.Healthcheck;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.minio.MinioAdminApi;
import org.martlet.proxyserver.s3.S3Marks;
import org.martlet.proxyserver.swift.rules.DomainRemap;

/// Decides which API gets a request: S3, Swift, the JSON API below `/api/v1`, or the health check.
///
/// 1. The S3 API gets what is certainly meant for it, whatever the path: no path hides a bucket or
///    a key from a client of S3.
/// 2. It gets all but the health check at its own port and domains.
/// 3. The other APIs get the paths that they serve, so that no bucket can answer in their place.
/// 4. Any other path that can begin with a bucket's name belongs to the S3 API. But a request that
///    looks like one for Swift gets Swift's error, unless that bucket is open to others.
///
/// STS shares the addresses of the S3 API, and gets the calls at `/`. [MinioAdminApi] shares them,
/// too.
///
/// - Threads: any; blocks.
final class Dispatcher implements Filter.Next {
  /// The handler of each API, with its filters.
  record Apis(
      Filter.Next s3,
      Filter.Next sts,
      Filter.Next minio,
      Filter.Next swift,
      Filter.Next json,
      Filter.Next health,
      ConsoleLink console) {}

  /// The APIs that a port serves.
  enum Port {
    SHARED,
    ONLY_S3
  }

  /// Single pages of the other APIs. Paths below them can be a bucket's.
  private static final List<String> PAGES = List.of("/info", "/crossdomain.xml", Healthcheck.PATH);

  /// Paths of the admin API that no bucket answers, even to anonymous requests. The list is closed:
  /// a further entry would hide objects of a public bucket named `api`.
  private static final List<String> JSON_PARTS =
      Stream.of(
              "access",
              "account-keys",
              "audit",
              "buckets",
              "encrypt-stored",
              "encryption",
              "groups",
              "identity",
              "keys",
              "moves",
              "password",
              "policies",
              "policy-warnings",
              "storage-check",
              "users")
          .map(part -> JsonApi.ROOT + "/" + part + "/")
          .toList();

  private static final List<String> PROBES = List.of(Healthcheck.PATH, "/ready");

  private static final List<String> SWIFT_CREDENTIALS =
      List.of("X-Auth-Token", "X-Storage-Token", "X-Auth-User", "X-Storage-User");

  /// The beginning of a path that is long enough for a bucket's name.
  private static final Pattern BUCKET = Pattern.compile("/[^/]{3}");

  /// Answers at the port of the S3 API while that API is turned off.
  private static final Filter.Next NOTHING = request -> ErrorResponses.of(404);

  private final Apis apis;
  private final S3Marks marks;
  private final Port port;
  private final boolean hasS3;

  private final DomainRemap remap;
  private final String authPrefix;

  /// Beginnings of paths that the other APIs serve.
  private final List<String> reserved;

  Dispatcher(ProxyServerConfig config, Port port, Apis apis, S3Marks marks) {
    this.apis = apis;
    this.marks = marks;
    this.port = port;
    this.hasS3 = config.s3().enabled();
    this.remap = new DomainRemap(config.rules().domainRemap());
    this.authPrefix = config.tempAuth().authPrefix();
    List<String> paths = new ArrayList<>(List.of("/v1/", "/v1.0/"));
    Stream.of("v1/", "v1.0/", "auth/").forEach(login -> paths.add(authPrefix + login));
    paths.addAll(JSON_PARTS);
    if (config.rules().endpoints().enabled()) {
      paths.add(config.rules().endpoints().path());
    }
    this.reserved = List.copyOf(paths);
  }

  /// Whether the S3 API gets a request even if the process has a page at its path, such as
  /// `/ready`. Does not block.
  CompletableFuture<Boolean> takesFromPages(Request request, Executor blocking) {
    return hasS3 && mayBeProbe(request)
        ? CompletableFuture.supplyAsync(() -> isCertainlyS3(request), blocking)
        : CompletableFuture.completedFuture(hasS3 && isCertainlyS3(request));
  }

  private boolean isCertainlyS3(Request request) {
    return mayBeProbe(request)
        ? marks.namesOpenBucket(request, false)
        : marks.isCertain(request) || marks.hasBucketInHost(request);
  }

  /// Load balancers may know a proxy by a name that looks like a bucket's: `proxy1.s3.example.com`.
  private boolean mayBeProbe(Request request) {
    return (PROBES.contains(request.rawPath()) || HealthPage.OF_MINIO.contains(request.target()))
        && !marks.isCertain(request)
        && marks.hasBucketInHost(request);
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    return apiOf(request.received(), request.audit()).handle(request);
  }

  private Filter.Next apiOf(Request request, RequestAudit audit) {
    if (hasS3 && isS3(request)) {
      audit.cameBy(AuditEntry.Api.S3);
      if (MinioAdminApi.takes(request, () -> marks.mayHaveBucket("minio"))
          && !marks.hasBucketInHost(request)) {
        return apis.minio;
      }
      return marks.isOfSts(request) ? apis.sts : apis.s3;
    }
    if (request.rawPath().equals(Healthcheck.PATH)) {
      return apis.health;
    }
    if (port == Port.ONLY_S3) {
      return NOTHING;
    }
    if (JSON_PARTS.stream().anyMatch((request.rawPath() + "/")::startsWith)
        || (isBelowJsonRoot(request.rawPath()) && !remap.takes(request.headers()))) {
      audit.cameBy(AuditEntry.Api.JSON);
      return apis.json;
    }
    Optional<Response> toConsole =
        apis.console.redirect(request).filter(any -> !remap.takes(request.headers()));
    return toConsole.isPresent() ? any -> toConsole.get() : apis.swift;
  }

  private static boolean isBelowJsonRoot(String path) {
    return (path + "/").startsWith(JsonApi.ROOT + "/");
  }

  private boolean isS3(Request request) {
    if (isBelowJsonRoot(request.rawPath()) && AdminSignature.isIn(request)) {
      return port == Port.ONLY_S3 || marks.isOfDomain(request);
    }
    // Swift's paths are longer than /<bucket>, unless the host replaces their beginning.
    boolean hasPaths = port == Port.ONLY_S3 || !remap.takes(request.headers());
    if (isCertainlyS3(request)
        || marks.isPreflightOfSigned(request)
        || (hasPaths && (marks.isFormForBucket(request) || marks.isOfSts(request)))) {
      return true;
    }
    if (port == Port.ONLY_S3 || marks.isOfDomain(request)) {
      return !request.rawPath().equals(Healthcheck.PATH);
    }
    // As Swift's API reads it: else a bucket named v1.0 would get what is sent to %761.0.
    String path = PercentCoding.decodeLeniently(request.rawPath());
    if (!hasPaths || isReserved(request, path)) {
      return false;
    }
    return marks.hasAmazonHeader(request)
        || marks.isPreflight(request)
        || !looksLikeSwift(request, path)
        || marks.namesOpenBucket(request, true);
  }

  private boolean isReserved(Request request, String path) {
    return PAGES.contains(path)
        || reserved.stream().anyMatch((path + "/")::startsWith)
        || (isBelowJsonRoot(path)
            && (hasSwiftCredentials(request)
                || request.headers().contains(ClusterSignature.HEADER)))
        || (hasSwiftCredentials(request) && (path + "/").startsWith(authPrefix));
  }

  private static boolean looksLikeSwift(Request request, String path) {
    return hasSwiftCredentials(request)
        || isBelowJsonRoot(path)
        || !BUCKET.matcher(path).lookingAt()
        || PAGES.stream().anyMatch(page -> (path + "/").startsWith(page + "/"));
  }

  private static boolean hasSwiftCredentials(Request request) {
    return SWIFT_CREDENTIALS.stream().anyMatch(request.headers()::contains);
  }
}
