package org.martlet.console;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ClusterSecret;
import org.martlet.console.Sessions.SignIn;

/// Handles requests to the console's port: its pages, the API for them, and `api/` for requests
/// that only they need.
///
/// Objects of users are never pages here: the API needs a token in a header, which a link cannot
/// send, and browsers run no script from its answers, nor from [Downloads].
///
/// - Threads: any.
public final class Console implements HttpHandler {
  /// The value that is stored with the object. The page sends it back when it changes other fields,
  /// because a POST replaces all of them.
  private static final String STORED_CACHE_CONTROL = "X-Martlet-Cache-Control";

  /// What the proxy answers and judges. Pages do not reach the route that lends an account's keys.
  private static final Pattern OF_THE_PROXY =
      Pattern.compile(
          "/(v1|s3)/.*|/info|/api/v1/(users|groups|password|keys|policies|policy-warnings|access|buckets|identity|audit|cluster|jobs|mirrors|usage)(/.*)?",
          Pattern.DOTALL);

  private static final Pattern STATE_OF_CLUSTER = Pattern.compile("/api/v1/(cluster/[a-z-]+|jobs)");

  private static final String TOKEN = "X-Auth-Token";
  private static final String NOTHING_RUNS = "sandbox; default-src 'none'";

  /// Fields that belong to the console or to other pages, not to the API.
  private static final Set<String> NOT_FOR_THE_API = Set.of("cookie", "authorization", "origin");

  private final ConsoleSite site = new ConsoleSite();
  private final ConsoleSettings settings;
  private final HttpHandler api;
  private final Users users;
  private final Sessions sessions;
  private final Actions actions;
  private final Downloads downloads;
  private final Executor threads;
  private final ConsoleAudit audit;

  /// What the process lends to the console.
  ///
  /// @param threads for work that blocks
  public record Environment(InstantSource clock, Executor threads, AuditLog audit) {}

  /// @param api the handler of the proxy's APIs
  public Console(
      ConsoleSettings settings,
      HttpHandler api,
      Users users,
      ClusterSecret secret,
      Environment process) {
    InstantSource clock = process.clock();
    this.audit = new ConsoleAudit(process.audit());
    this.settings = settings;
    this.threads = process.threads();
    this.api = api;
    this.users = users;
    this.sessions = new Sessions(users, secret, clock);
    Tickets tickets = new Tickets(users, secret, clock);
    this.actions = new Actions(settings, users, sessions, tickets, api, clock);
    this.downloads = new Downloads(api, users, tickets, audit, threads);
  }

  @Override
  public CompletableFuture<Response> handle(ServerRequest received) {
    if (!isLetIn(received)) {
      return done(
          audit.refuse(
              received, 403, "Connect through the proxy that speaks HTTPS for the console.\n"));
    }
    ServerRequest server = ApiRequest.through(settings.trustedProxies(), received);
    String path = server.request().rawPath();
    if (path.startsWith(Downloads.PATH)) {
      return withUsers(server, asked -> guarded(downloads.answer(asked)));
    }
    if (!path.startsWith("/api/") && !OF_THE_PROXY.matcher(path).matches()) {
      return done(site.answer(server.request(), path.substring(Math.min(1, path.length()))));
    }
    String token = server.request().headers().getOr(TOKEN, "");
    return Sessions.isPageToken(token) && !Actions.isAboutSessions(path)
        ? withUsers(server, asked -> inSession(asked, token))
        : route(server, Optional.empty());
  }

  /// Runs a handler that looks up users, and so may block or be refused.
  private CompletableFuture<Response> withUsers(
      ServerRequest server, BlockingHandlers.Blocking handler) {
    return BlockingHandlers.on(
            threads,
            asked -> {
              try {
                return handler.handle(asked);
              } catch (Users.Unavailable e) {
                return Response.text(503, Users.Unavailable.FOR_USERS + "\n");
              } catch (Users.Refusal e) {
                return audit.refuse(asked, e.status, e.getMessage() + "\n");
              }
            })
        .handle(server);
  }

  /// Answers a page's request as if it had a token of the API.
  private Response inSession(ServerRequest server, String pageToken) throws HttpFault {
    Request request = server.request();
    boolean looksAtCluster =
        request.method().equals("GET") && STATE_OF_CLUSTER.matcher(request.rawPath()).matches();
    Optional<SignIn> session =
        looksAtCluster ? sessions.ofPageTokenInOutage(pageToken) : sessions.ofPageToken(pageToken);
    if (session.isEmpty()) {
      return audit.refuse(server, 401, "The session has ended. Sign in again.\n");
    }
    Users.User user = session.get().user();
    String token =
        user.pass()
            .map(pass -> pass.token().reveal())
            .orElseGet(() -> users.token(user, Users.TOKEN_LIFE));
    Headers headers = request.headers().copy().set(TOKEN, token);
    Request signed = new Request(request.method(), request.target(), headers, request.body());
    return BlockingHandlers.await(route(new ApiRequest(server, signed), session));
  }

  private CompletableFuture<Response> route(ServerRequest server, Optional<SignIn> session) {
    String path = server.request().rawPath();
    return OF_THE_PROXY.matcher(path).matches()
        ? toApi(server, path)
        : BlockingHandlers.on(threads, asked -> audit.answer(asked, actions, session))
            .handle(server);
  }

  private boolean isLetIn(ServerRequest server) {
    InetAddress from = server.remoteAddress().getAddress();
    return settings.trustedProxies().isEmpty()
        || from == null
        || from.isLoopbackAddress()
        || settings.trustedProxies().isTrusted(from);
  }

  private CompletableFuture<Response> toApi(ServerRequest server, String path) {
    Request request = server.request();
    if (!path.equals("/info") && !request.headers().contains(TOKEN)) {
      return done(audit.refuse(server, 401, "Here a request needs an X-Auth-Token.\n"));
    }
    Headers headers = new Headers();
    request
        .headers()
        .forEach(
            (name, value) -> {
              if (!NOT_FOR_THE_API.contains(name.toLowerCase(Locale.ROOT))) {
                headers.add(name, value);
              }
            });
    Request passed = new Request(request.method(), request.target(), headers, request.body());
    return api.handle(new ApiRequest(server, passed)).thenApply(Console::guarded);
  }

  /// Makes sure that browsers run nothing from this answer, and that keys of temporary URLs stay on
  /// the server.
  private static Response guarded(Response response) {
    Headers headers = response.headers();
    String stored = headers.get("Cache-Control");
    if (stored != null) {
      headers.set(STORED_CACHE_CONTROL, stored);
    }
    headers
        .set("Content-Security-Policy", NOTHING_RUNS)
        .set("X-Content-Type-Options", "nosniff")
        .set("Cache-Control", "private, no-cache")
        .remove("X-Container-Meta-Temp-URL-Key")
        .remove("X-Container-Meta-Temp-URL-Key-2")
        .remove("X-Container-Sync-Key")
        .remove("X-Account-Meta-Temp-URL-Key")
        .remove("X-Account-Meta-Temp-URL-Key-2");
    return response;
  }

  private static CompletableFuture<Response> done(Response response) {
    return CompletableFuture.completedFuture(response);
  }
}
