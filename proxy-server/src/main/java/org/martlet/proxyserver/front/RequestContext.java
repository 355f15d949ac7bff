package org.martlet.proxyserver.front;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.UrlForm;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Comparisons;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit.KeyScope;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.Verdict;

/// A client's request on its way through filters, router and controller, with the facts that they
/// add.
///
/// - Invariant: [#headers] never contains fields that only servers may send to each other: the
///   gatekeeper removes them. [#path] is set once the router has run.
/// - Threads: confined to the request's own (virtual) thread, but for the body.
public final class RequestContext {
  /// Fields with a single value that may contain commas, or that some clients and proxies send
  /// twice. Only the first one counts.
  private static final Set<String> SINGLE =
      Set.of(
          "content-type",
          "expires",
          "if-modified-since",
          "if-range",
          "if-unmodified-since",
          "range",
          "referer",
          "user-agent",
          "x-auth-key",
          "x-auth-token",
          "x-auth-user",
          "x-service-token",
          "x-storage-pass",
          "x-storage-token",
          "x-storage-user");

  private Request original;
  private final String clientPath;
  private final InetSocketAddress client;
  private final String transactionId;
  private final Instant start;
  private final Headers headers;
  private final ClientBody arriving;
  private ClientBody outermost;
  private @Nullable SharedMemory bodyPool;
  private Body body;
  private final QueryParameters query;

  private @Nullable ObjectPath path;
  private @Nullable VersionId version;
  private @Nullable Principal principal;

  /// Denies everything until an authentication filter has set another one.
  private Authorizer authorizer = (who, effect, container, facts) -> Verdict.Rule.NOTHING.verdict();

  private @Nullable KeyScope grant;
  private boolean secure;
  private String tlsVersion = "";
  private TrustedProxies proxies = TrustedProxies.NONE;
  private Headers forwarded;
  private Comparisons comparisons = new Comparisons();
  private boolean posted;
  private BooleanSupplier cutOff = () -> false;

  private @Nullable Integer policy;
  private UrlForm.@Nullable Resource resource;
  private RequestAudit audit;
  private FailureLog failures;

  /// @param client the address that the connection came from
  /// @param start when the request was received
  public RequestContext(
      Request original, InetSocketAddress client, String transactionId, Instant start) {
    this(original, client, transactionId, start, AuditLog.NONE, () -> "");
  }

  RequestContext(
      Request original,
      InetSocketAddress client,
      String transactionId,
      Instant start,
      AuditLog log,
      Supplier<String> devices) {
    this.failures = new FailureLog(original, transactionId, devices);
    this.original = original;
    this.clientPath = original.rawPath();
    this.client = client;
    this.transactionId = transactionId;
    this.start = start;
    this.headers = original.headers().joined(SINGLE);
    this.forwarded = original.headers();
    this.arriving = new ClientBody(original.body());
    this.outermost = arriving;
    this.body = arriving;
    this.query = QueryParameters.parse(original.rawQuery());
    this.audit = new RequestAudit(this, log);
  }

  /// A further request that the proxy makes for this one: with the same client, rights and
  /// transaction.
  ///
  /// @param target percent-encoded, as in a request line
  public RequestContext inner(String method, String target, Headers given, Body content) {
    RequestContext request =
        new RequestContext(
            new Request(method, target, given, content), client, transactionId, start);
    request.authenticated(principal, authorizer);
    request.audit = audit;
    request.failures = failures;
    request.outermost = outermost;
    request.bodyPool = bodyPool;
    request.grant = grant;
    request.secure = secure;
    request.tlsVersion = tlsVersion;
    request.proxies = proxies;
    request.forwarded = forwarded;
    request.comparisons = comparisons;
    request.posted = posted || method().equals("POST");
    return request;
  }

  /// Where an error is reported when it becomes a response. [#inner] requests share it.
  public FailureLog failures() {
    return failures;
  }

  /// What the audit log will say. An [#inner] request adds to the entry of the client's own.
  public RequestAudit audit() {
    return audit;
  }

  /// Gives an [#inner] request an entry of its own, which the caller ends.
  public RequestAudit auditApart() {
    audit =
        audit.part(PercentCoding.decodeLeniently(rawPath().substring(rawPath().indexOf('/', 1))));
    return audit;
  }

  /// The request as received, which is what a signature covers. Only the body is this object's.
  public Request received() {
    return new Request(original.method(), original.target(), original.headers(), body);
  }

  /// Sets who knows whether the server has cut the request off.
  void cutOffIf(BooleanSupplier condition) {
    cutOff = condition;
  }

  /// Whether the server has closed the connection because it stops.
  boolean wasCutOff() {
    return cutOff.getAsBoolean();
  }

  /// Records that the client speaks TLS to this server.
  void cameOverTls(String version) {
    secure = true;
    tlsVersion = version;
  }

  /// Empty without TLS, and behind a trusted proxy, whose own version says nothing about the
  /// client.
  Optional<String> tlsVersion() {
    return tlsVersion.isEmpty() || proxies.isTrusted(client.getAddress())
        ? Optional.empty()
        : Optional.of(tlsVersion);
  }

  /// Sets the proxies whose reports about the client's address are trusted.
  void cameThrough(TrustedProxies trusted) {
    proxies = trusted;
  }

  /// The client's address from the connection or a trusted proxy, never from the client itself.
  public Optional<InetAddress> source() {
    return Optional.ofNullable(proxies.origin(client, secure, forwarded).address());
  }

  /// Whether the client speaks TLS, to this server or to a trusted proxy.
  public boolean isSecure() {
    return proxies.origin(client, secure, forwarded).isSecure();
  }

  /// `https` or `http`, as the client uses it. A proxy in front that handles TLS reports that in
  /// `X-Forwarded-Proto`.
  public String scheme() {
    String forwarded = original.headers().getOr("X-Forwarded-Proto", "");
    return secure || forwarded.strip().toLowerCase(Locale.ROOT).startsWith("https")
        ? "https"
        : "http";
  }

  public String method() {
    return original.method();
  }

  /// Whether the proxy made this request from a form or a list that the client sent.
  public boolean isPosted() {
    return posted;
  }

  /// The sender's name; empty if it is unknown.
  public String user() {
    return signedIn().map(Principal::id).orElse("");
  }

  /// Path and query exactly as received.
  public String target() {
    return original.target();
  }

  /// The path as the client knows it. It differs from [#rawPath] if the host's name replaces its
  /// beginning.
  public String clientPath() {
    return clientPath;
  }

  /// Changes the path of the request; the query stays.
  public void moveTo(String rawPath) {
    String query = original.rawQuery();
    String target = query.isEmpty() ? rawPath : rawPath + "?" + query;
    original = new Request(original.method(), target, original.headers(), original.body());
  }

  /// The path, still percent-encoded.
  public String rawPath() {
    return original.rawPath();
  }

  public QueryParameters query() {
    return query;
  }

  /// The client's headers, with repeated fields joined by commas. This is a copy that filters may
  /// change.
  public Headers headers() {
    return headers;
  }

  /// The client's body. If the client waits for `100 Continue`, the first read makes it send.
  public Body body() {
    return body;
  }

  /// Makes the filter that lends memory for [#heldBody] until the request has its response.
  public static Filter holdingBodiesIn(SharedMemory pool) {
    return (request, next) -> {
      request.bodyPool = pool;
      try {
        return next.handle(request);
      } finally {
        request.releaseBody();
      }
    };
  }

  /// The body for a reader that keeps it in memory, perhaps before the sender is known. It breaks
  /// off with `EXHAUSTED` if the share of the user, or else of the client's address, is used up.
  public BlockingBody heldBody() {
    if (bodyPool != null) {
      String address = source().map(InetAddress::getHostAddress).orElse("");
      outermost.chargeTo(bodyPool.part(Payer.of(user(), address)));
    }
    return new BlockingBody(body);
  }

  /// Returns the memory of [#heldBody]. The rest of the body is free, and must not be kept.
  public void releaseBody() {
    outermost.release();
  }

  /// Puts something between the client's body and those who read it from now on.
  public void wrapBody(UnaryOperator<Body> wrapper) {
    body = wrapper.apply(body);
  }

  public InetSocketAddress client() {
    return client;
  }

  public String transactionId() {
    return transactionId;
  }

  /// When the request was received.
  public Instant start() {
    return start;
  }

  /// Account, container and object, decoded.
  public ObjectPath path() {
    if (path == null) {
      throw new IllegalStateException("the request is not routed yet");
    }
    return path;
  }

  /// The account, container and object that the router found in the URL.
  public Optional<ObjectPath> routed() {
    return Optional.ofNullable(path);
  }

  public void route(ObjectPath to) {
    this.path = to;
  }

  /// The version of the object that a request of Swift's API means; empty for the current one.
  public Optional<VersionId> version() {
    return Optional.ofNullable(version);
  }

  public void select(VersionId wanted) {
    this.version = wanted;
  }

  /// The sender, if a valid token or signature names one.
  public Optional<Principal> principal() {
    return Optional.ofNullable(principal);
  }

  /// The same if the sender is a user. Anybody can hold a TempURL.
  public Optional<Principal> signedIn() {
    return isGranted() ? Optional.empty() : principal();
  }

  /// Sets the result of the authentication filter.
  public void authenticated(@Nullable Principal who, Authorizer by) {
    this.principal = who;
    this.authorizer = by;
    if (who != null) {
      audit.sentBy(who);
    }
  }

  /// Records that a TempURL key has signed the request. A token then counts for nothing.
  public void grant(KeyScope scope) {
    grant = scope;
  }

  /// What the TempURL key that has signed the request opens.
  public Optional<KeyScope> grant() {
    return Optional.ofNullable(grant);
  }

  /// Whether a signature with a TempURL key stands in for a token.
  public boolean isGranted() {
    return grant != null;
  }

  /// The header fields of the client's own request, also in an [#inner] one.
  Headers clientHeaders() {
    return forwarded;
  }

  /// The circumstances of the request, for a policy's conditions.
  public PolicyRequest.Facts facts() {
    return new RequestFacts(this);
  }

  /// Whether the sender may have an effect.
  public Verdict verdict(Effect effect, ContainerInfo container, PolicyRequest.Facts facts) {
    return authorizer.decide(principal(), effect, container, facts);
  }

  private Verdict verdict(Action action, String account) {
    return verdict(
        Effect.of(action, ObjectPath.account(account)), ContainerInfo.missing(), facts());
  }

  /// Whether the sender has a right that depends on no container.
  public boolean may(Action action, String account) {
    return verdict(action, account).isAllowed();
  }

  /// Checks a right that depends on no container.
  ///
  /// @throws ApiException 401 without a valid token, 403 with one
  public void authorize(Action action, String account) {
    Verdict verdict = verdict(action, account);
    audit.judged(Effect.of(action, ObjectPath.account(account)), verdict, headers);
    if (!verdict.isAllowed()) {
      throw denial(account);
    }
  }

  /// Whether the sender may create and delete an account, and not only own it.
  public boolean managesAccount(String account) {
    return verdict(Action.MANAGE_ACCOUNT, account).rule() == Verdict.Rule.OWNER;
  }

  /// The exception for a missing right: 401 without a valid token, 403 with one.
  public ApiException denial(String account) {
    if (signedIn().isPresent()) {
      return new ApiException(403);
    }
    return unauthorized(account);
  }

  /// The answer 401, with a challenge for the realm.
  ///
  /// @param realm an account, or another word if there is none
  public static ApiException unauthorized(String realm) {
    return new ApiException(
        401,
        null,
        Headers.of("Www-Authenticate", "Swift realm=\"" + PercentCoding.encodePath(realm) + "\""));
  }

  /// Whether the sender has the right to read all of an account, apart from policies.
  public boolean mayRead(String account) {
    return verdict(Action.GET_ACCOUNT_RIGHTS, account).isAllowed();
  }

  /// The identity policies that bind the sender: its own, and those of its credential.
  public List<IdentityPolicy> identityPolicies() {
    return principal == null ? List.of() : authorizer.attached(principal).and(principal.limit());
  }

  /// The sender as the ACLs and policies of an account see it, with that account's own groups.
  public Optional<Principal> principalIn(String account) {
    return principal().map(who -> authorizer.attached(who).seenIn(account, who));
  }

  /// The sender of a request that manages users, keys or policies. Under a `Deny`, it owns nothing.
  ///
  /// @throws ApiException 401 without a valid token, 403 for a limited credential
  public Principal manager(String realm) {
    Principal who = principal().orElseThrow(() -> unauthorized(realm));
    if (who.isLimited()) {
      throw new ApiException(403, "A limited credential cannot manage " + realm + ".");
    }
    try {
      return authorizer.attached(who).restricts() ? who.owningNothing() : who;
    } catch (Failure unknown) {
      throw new ApiException(503, "Your policies cannot be looked up now: try again.")
          .because(unknown);
    }
  }

  /// Whether the sender is known to own an account. Policies may still deny it any action.
  public boolean owns(String account) {
    return isKnownTo(Action.GET_OWNERSHIP, account);
  }

  /// Whether it owns an account without a limit or a `Deny`, and so may see and set TempURL keys.
  public boolean controls(String account) {
    return isKnownTo(Action.CHANGE_ACCOUNT, account);
  }

  private boolean isKnownTo(Action action, String account) {
    try {
      return may(action, account);
    } catch (Failure unknown) {
      return false;
    }
  }

  /// The index of the storage policy that the request used, for the access log.
  public Optional<Integer> policy() {
    return Optional.ofNullable(policy);
  }

  public void concerns(int policyIndex) {
    this.policy = policyIndex;
  }

  /// What the request is about, for the metrics; empty if its path tells, as in Swift's API.
  Optional<UrlForm.Resource> resource() {
    return Optional.ofNullable(resource);
  }

  public void addresses(UrlForm.Resource named) {
    this.resource = named;
  }

  /// The work of bucket policies for the client's request and all its further requests.
  public Comparisons comparisons() {
    return comparisons;
  }

  /// Bytes of the body received so far.
  public long bytesReceived() {
    return arriving.received();
  }

  /// Why the client's body broke off, if it did.
  public Optional<HttpFault.Kind> clientFault() {
    return arriving.fault();
  }
}
