package org.martlet.console;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ClusterSecret;

/// Handles requests to the console's port: its pages, the API for them, and `api/` for requests
/// that only they need.
///
/// Objects of users are never pages here: the API needs a token in a header, which a link cannot
/// send, and browsers run no script from its answers. `get/` returns one object, or
/// a ZIP of several, to everybody with a ticket for it.
///
/// - Threads: any.
public final class Console implements HttpHandler {
  private static final Pattern TICKET = Pattern.compile("/get/([A-Za-z0-9_-]{1,5000})(/v1/[^?]+)");
  private static final Pattern SHOWN =
      Pattern.compile("(image/(?!svg)|audio/|video/|text/plain\\b|application/pdf(;|$)).*");

  /// The value that is stored with the object. The page sends it back when it changes other fields,
  /// because a POST replaces all of them.
  private static final String STORED_CACHE_CONTROL = "X-Martlet-Cache-Control";

  /// What the proxy answers and judges. Pages do not reach the route that lends an account's keys.
  private static final Pattern OF_THE_PROXY =
      Pattern.compile(
          "/(v1|s3)/.*|/info|/api/v1/(users|groups|password|keys|policies|policy-warnings|access|buckets|identity|audit|cluster|jobs|mirrors|usage)(/.*)?",
          Pattern.DOTALL);

  private static final String NOTHING_RUNS = "sandbox; default-src 'none'";

  /// Fields that belong to the console or to other pages, not to the API.
  private static final Set<String> NOT_FOR_THE_API = Set.of("cookie", "authorization", "origin");

  private final ConsoleSite site = new ConsoleSite();
  private final ConsoleSettings settings;
  private final HttpHandler api;
  private final Users users;
  private final Tickets tickets;
  private final HttpHandler actions;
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
    this.tickets = new Tickets(users, secret, clock);
    Actions made =
        new Actions(settings, users, new Sessions(users, secret, clock), tickets, api, clock);
    this.actions = BlockingHandlers.on(threads, server -> audit.answer(server, made));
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
    if (OF_THE_PROXY.matcher(path).matches()) {
      return toApi(server, path);
    }
    if (path.startsWith("/api/")) {
      return actions.handle(server);
    }
    Matcher ticket = TICKET.matcher(path);
    return ticket.matches()
        ? BlockingHandlers.on(
                threads,
                asked -> BlockingHandlers.await(byTicket(asked, ticket.group(1), ticket.group(2))))
            .handle(server)
        : done(site.answer(server.request(), path.substring(Math.min(1, path.length()))));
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
    if (!path.equals("/info") && !request.headers().contains("X-Auth-Token")) {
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
    return ask(server, new Request(request.method(), request.target(), headers, request.body()))
        .thenApply(Console::guarded);
  }

  private CompletableFuture<Response> byTicket(ServerRequest server, String ticket, String path) {
    Request request = server.request();
    boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
    QueryString query = QueryString.parse(request.rawQuery());
    boolean isZip = query.contains("zip");
    Optional<Supplier<String>> tokens;
    try {
      tokens = tickets.user(ticket, isZip ? path + Tickets.ZIP : path).map(this::tokens);
    } catch (Users.Unavailable e) {
      return done(Response.text(503, Users.Unavailable.FOR_USERS + "\n"));
    } catch (Users.Refusal e) {
      return done(audit.refuse(server, e.status, e.getMessage() + "\n"));
    }
    if (tokens.isEmpty() || !reads) {
      return done(audit.refuse(server, 403, "This link is over. Go back to the console.\n"));
    }
    if (isZip) {
      List<String> chosen = query.all("only");
      return BlockingHandlers.on(
              threads, asked -> zip(asked, () -> signed(request, tokens.get()), path, chosen))
          .handle(server)
          .thenApply(Console::guarded);
    }
    Headers headers = signed(request, tokens.get());
    for (String name : Set.of("Range", "If-Range", "If-None-Match", "If-Modified-Since")) {
      String value = request.headers().get(name);
      if (value != null) {
        headers.add(name, value);
      }
    }
    String version = query.get("version-id");
    String target = version == null ? path : path + "?version-id=" + PercentCoding.encode(version);
    boolean shown = query.contains("shown");
    return ask(server, new Request(request.method(), target, headers, Body.empty()))
        .thenApply(response -> named(guarded(response), path, shown));
  }

  /// Tokens for one download, which stay on the server. A ZIP may take longer than a session lasts.
  private Supplier<String> tokens(Users.User user) {
    if (user.pass().isEmpty()) {
      return () -> users.token(user, Users.TOKEN_LIFE);
    }
    String token = users.token(user, Tickets.LIFE);
    return () -> token;
  }

  /// The fields of a request to the API as a user.
  private static Headers signed(Request from, Supplier<String> tokens) {
    Headers headers =
        Headers.of("X-Auth-Token", tokens.get())
            .add("Host", from.headers().getOr("Host", "localhost"));
    ApiRequest.copyForwarded(from.headers(), headers);
    return headers;
  }

  /// @param folder its path, percent-encoded; its name is one part, and may be empty
  private Response zip(
      ServerRequest from, Supplier<Headers> headers, String folder, List<String> chosen) {
    int slash = folder.lastIndexOf('/');
    String container = folder.substring(0, slash);
    String name = PercentCoding.decodeLeniently(folder.substring(slash + 1));
    String last = chosen.size() == 1 ? chosen.getFirst() : name;
    String title =
        last.isEmpty()
            ? container.substring(container.lastIndexOf('/') + 1)
            : PercentCoding.encode(lastPart(last));
    return FolderZip.answer(
        new ZipFiles(api, from, headers, container, name, chosen), title, threads);
  }

  /// The last part of a name, with or without a slash at its end.
  private static String lastPart(String name) {
    String whole = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    return whole.substring(whole.lastIndexOf('/') + 1);
  }

  private CompletableFuture<Response> ask(ServerRequest server, Request request) {
    return api.handle(new ApiRequest(server, request));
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

  private static Response named(Response response, String path, boolean shown) {
    boolean inline = shown && SHOWN.matcher(response.headers().getOr("Content-Type", "")).matches();
    String name = PercentCoding.decodeLeniently(path);
    String last = name.substring(name.lastIndexOf('/') + 1);
    response
        .headers()
        .set(
            "Content-Disposition",
            inline ? "inline" : "attachment; filename*=UTF-8''" + PercentCoding.encode(last));
    return response;
  }

  private static CompletableFuture<Response> done(Response response) {
    return CompletableFuture.completedFuture(response);
  }
}
