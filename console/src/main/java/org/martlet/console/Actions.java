package org.martlet.console;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.console.Sessions.SignIn;
import org.martlet.identity.ProviderUnavailable;

/// The requests under `api/`: JSON in and out.
///
/// - Threads: any; blocks.
final class Actions {
  /// Only the console's own scripts can send this header: scripts of other origins would have to
  /// ask for permission first, and are refused.
  static final String MARK = "X-Martlet-Console";

  private static final int MOST = 16 << 10;

  /// Names have up to 1,024 bytes, and JSON may need six for one.
  private static final int MOST_OF_NAMES = Expiries.MOST * (6 << 10) + MOST;

  private static final long LONGEST_LINK = 10L * 365 * 86_400;
  private static final Pattern CONTAINER = Pattern.compile("/v1/[^/?#]+/[^/?#]+");
  private static final Pattern OBJECT = Pattern.compile("(/v1/[^/?#]+/[^/?#]+)/[^?#]+");

  /// A folder is one part, with an encoded slash at its end; the container itself has none.
  private static final Pattern FOLDER = Pattern.compile("/v1/[^/?#]+/[^/?#]+/([^/?#]*%2F)?");

  /// @param zip whether the path is that of a folder
  private record TicketRequest(@OrEmpty String path, @OrEmpty boolean zip) {}

  /// @param until in seconds since 1970
  private record LinkRequest(@OrEmpty String path, @OrEmpty long until, @OrEmpty boolean shown) {}

  private record ExpiriesRequest(@OrEmpty String path, @OrEmpty List<String> names) {}

  record Url(String url) {}

  private record Dates(List<Long> dates) {}

  record Failure(String error) {}

  private final ConsoleSettings settings;
  private final Users users;
  private final SessionActions sessions;
  private final Tickets tickets;
  private final ShareLinks links;
  private final Expiries expiries;
  private final ClusterAliases cluster;
  private final InstantSource clock;

  Actions(
      ConsoleSettings settings,
      Users users,
      Sessions sessions,
      Tickets tickets,
      HttpHandler api,
      InstantSource clock) {
    this.settings = settings;
    this.users = users;
    this.sessions = new SessionActions(settings, users, sessions, clock);
    this.tickets = tickets;
    this.links = new ShareLinks(api, new SecureRandom());
    this.expiries = new Expiries(api);
    this.cluster = new ClusterAliases(api, users);
    this.clock = clock;
  }

  /// @param entry learns who the sender is
  /// @param session that of the page which asks; empty if a program asks with a token of the API
  Response answer(ServerRequest server, AuditEntry entry, Optional<SignIn> session)
      throws HttpFault {
    if (!isFromOwnPage(server.request().headers())) {
      return told(403, "Only the console's own pages may ask this.");
    }
    try {
      return answered(server, entry, session);
    } catch (Users.Unavailable e) {
      return told(503, Users.Unavailable.FOR_USERS);
    } catch (ProviderUnavailable e) {
      return told(503, ProviderUnavailable.FOR_USERS);
    } catch (Users.Refusal e) {
      return told(e.status, String.valueOf(e.getMessage()));
    }
  }

  private Response answered(ServerRequest server, AuditEntry entry, Optional<SignIn> session)
      throws HttpFault {
    Request request = server.request();
    if (isForTheProxy(request)) {
      return cluster.answer(server, given(server));
    }
    return switch (request.method() + " " + request.rawPath()) {
      case "GET /api/samples" -> sessions.offers();
      case "POST /api/session/start" -> sessions.start(server, given(server), entry);
      case "POST /api/session/depart" -> sessions.depart(server, given(server));
      case "POST /api/session/arrive" -> sessions.arrive(server, given(server), entry);
      case "POST /api/session/resume" -> sessions.resume(server);
      case "POST /api/session/end" -> sessions.end(server);
      case "POST /api/tickets" -> ticket(server, entry, session);
      case "POST /api/links" -> link(server, entry);
      case "POST /api/expiries" -> expiries(server, entry);
      default -> told(404, "There is no such request.");
    };
  }

  /// Whether a request needs no user, because it begins, resumes or ends a session.
  static boolean isAboutSessions(String path) {
    return path.startsWith("/api/session/") || path.equals("/api/samples");
  }

  /// Whether a request is passed on to the proxy.
  static boolean isForTheProxy(Request request) {
    return request.rawPath().startsWith(ClusterAliases.PATH) && isFromOwnPage(request.headers());
  }

  private static boolean isFromOwnPage(Headers headers) {
    return headers.getOr(MARK, "").equals("1")
        && headers.getOr("Sec-Fetch-Site", "same-origin").equals("same-origin");
  }

  private Optional<Users.User> user(ServerRequest server, AuditEntry entry) {
    Optional<Users.User> user = users.holder(server.request().headers().getOr("X-Auth-Token", ""));
    user.ifPresent(known -> entry.set(AuditEntry.Field.USER, known.login()));
    return user;
  }

  private Response ticket(ServerRequest server, AuditEntry entry, Optional<SignIn> session)
      throws HttpFault {
    Optional<Users.User> user = user(server, entry);
    TicketRequest given = given(server).as(TicketRequest.class);
    String path = given.path();
    if (user.isEmpty()) {
      return told(401, "Sign in again.");
    }
    SignIn holder = session.orElseGet(() -> SignIn.of(user.get()));
    if (given.zip()) {
      return FOLDER.matcher(path).matches()
          ? ticket(holder, path + Tickets.ZIP)
          : told(400, "This is not the path of a folder.");
    }
    return OBJECT.matcher(path).matches()
        ? ticket(holder, path)
        : told(400, "This is not the path of an object.");
  }

  private Response ticket(SignIn session, String path) {
    return json(200, new Url("get/" + tickets.issue(session, path) + path));
  }

  private Response link(ServerRequest server, AuditEntry entry) throws HttpFault {
    LinkRequest given = given(server).as(LinkRequest.class);
    String path = given.path();
    Matcher object = OBJECT.matcher(path);
    long until = given.until();
    long now = clock.instant().getEpochSecond();
    Optional<Users.User> user = user(server, entry);
    if (user.isEmpty()) {
      return told(401, "Sign in again.");
    }
    if (!object.matches() || until <= now || until > now + LONGEST_LINK) {
      return told(400, "A temporary URL needs an object, and an expiry within ten years.");
    }
    String author = users.linkAuthor(user.get(), PercentCoding.decodeLeniently(path.split("/")[2]));
    return links
        .link(server, author, object.group(1), path, until, given.shown())
        .map(link -> json(200, new Url(settings.clientUrl(server.request()) + link)))
        .orElseGet(() -> told(403, "Only who owns the account can share its files."));
  }

  private Response expiries(ServerRequest server, AuditEntry entry) throws HttpFault {
    if (user(server, entry).isEmpty()) {
      return told(401, "Sign in again.");
    }
    ExpiriesRequest given = Given.by(server, MOST_OF_NAMES).as(ExpiriesRequest.class);
    String path = given.path();
    List<String> names = given.names();
    if (!CONTAINER.matcher(path).matches() || names.size() > Expiries.MOST || names.contains("")) {
      return told(400, "This needs the path of a bucket, and up to 100 names of objects.");
    }
    String token = server.request().headers().getOr("X-Auth-Token", "");
    return json(200, new Dates(expiries.of(server, token, path, names)));
  }

  private static Given given(ServerRequest server) throws HttpFault {
    return Given.by(server, MOST);
  }

  static Response told(int status, String text) {
    return json(status, new Failure(text));
  }

  static Response json(int status, Object content) {
    return new Response(status, headers(), Body.of(Json.bytes(content)));
  }

  static Headers headers() {
    return Headers.of(
        "Content-Type",
        "application/json",
        "Cache-Control",
        "no-store",
        "X-Content-Type-Options",
        "nosniff");
  }
}
