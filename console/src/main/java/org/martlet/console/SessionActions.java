package org.martlet.console;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static org.martlet.console.Actions.json;
import static org.martlet.console.Actions.told;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.runtime.Attempts;
import org.martlet.console.Sessions.SignIn;

/// The requests that begin, resume and end sessions.
///
/// - Threads: any; blocks.
final class SessionActions {
  private static final int LONGEST_LOGIN = 256;
  private static final int FREE_ATTEMPTS = 5;
  private static final String NOT_RECORDED =
      "This browser is signed out, but the cluster cannot record that now. If somebody may have copied your session, change your password.";

  private final ConsoleSettings settings;
  private final Users users;
  private final Sessions sessions;
  private final SignOn signOn;
  private final Attempts attempts;
  private final InstantSource clock;

  SessionActions(ConsoleSettings settings, Users users, Sessions sessions, InstantSource clock) {
    this.settings = settings;
    this.users = users;
    this.sessions = sessions;
    this.signOn = new SignOn(users.external(), clock, new SecureRandom());
    this.attempts = new Attempts(clock, FREE_ATTEMPTS);
    this.clock = clock;
  }

  private record Offers(
      List<ConsoleSettings.Sample> samples, List<SignOn.Offer> providers, boolean directory) {}

  private record StartRequest(@OrEmpty String user, @OrEmpty String key) {}

  private record DepartRequest(
      @OrEmpty String provider, @OrEmpty String page, @OrEmpty String place) {}

  private record ArriveRequest(@OrEmpty String query) {}

  /// @param place where the page was before a sign-on
  /// @param seconds how long the token is valid
  /// @param operator whether the user sees the cluster
  /// @param managesCluster whether the user may also change it, and all accounts
  /// @param owner whether the user owns `account`
  /// @param createsBuckets whether the user may be able to create buckets there
  @JsonInclude(NON_NULL)
  private record Session(
      @Nullable String place,
      String user,
      String name,
      String account,
      List<String> accountPrefixes,
      String token,
      long seconds,
      boolean operator,
      boolean managesCluster,
      boolean owner,
      boolean createsBuckets,
      String url,
      boolean external,
      ClientEndpoints.Shown endpoints) {}

  /// The ways to sign in.
  Response offers() {
    return json(
        200, new Offers(settings.samples(), signOn.offers(), users.external().hasDirectory()));
  }

  Response start(ServerRequest server, Given body, AuditEntry entry) {
    StartRequest given = body.as(StartRequest.class);
    String login = given.user();
    entry.set(AuditEntry.Field.CLAIMED, login);
    String address = String.valueOf(server.remoteAddress().getAddress());
    // Failures are remembered. If nobody can have such a long login, its beginning is enough.
    String name = "user " + login.substring(0, Math.min(login.length(), LONGEST_LOGIN));
    long pause = attempts.pause(name, address);
    if (pause > 0) {
      Response busy = told(429, "Too many wrong passwords. Try again in " + pause + " s.");
      busy.headers().set("Retry-After", pause);
      return busy;
    }
    Optional<Users.User> user =
        users.logIn(Optional.ofNullable(server.remoteAddress().getAddress()), login, given.key());
    if (user.isEmpty()) {
      attempts.failed(name, address);
      users.refused();
      return told(401, "The user name or the password is wrong.");
    }
    attempts.succeeded(name, address);
    entry.set(AuditEntry.Field.USER, user.get().login());
    return begun(server, SignIn.of(user.get()), null);
  }

  /// Tells the page where the provider asks for the user's password.
  Response depart(ServerRequest server, Given body) {
    DepartRequest given = body.as(DepartRequest.class);
    SignOn.Departure departure = signOn.begin(given.provider(), given.page(), given.place());
    Response response = json(200, new Actions.Url(departure.url().toString()));
    Cookie.SIGN_ON.set(response, departure.cookie().reveal(), isSecure(server));
    return response;
  }

  /// Takes the query with which the provider has sent the browser back.
  Response arrive(ServerRequest server, Given body, AuditEntry entry) {
    ArriveRequest given = body.as(ArriveRequest.class);
    Optional<SignOn.Pending> pending = Cookie.SIGN_ON.read(server, signOn::pending);
    if (pending.isEmpty()) {
      return told(401, "The sign-on took too long, or began in another browser. Try again.");
    }
    SignOn.Arrival arrival = signOn.finish(pending.get(), QueryString.parse(given.query()), entry);
    entry.set(AuditEntry.Field.USER, arrival.user().login());
    Response response =
        arrived(server, SignIn.of(arrival.user()).id(), arrival, pending.get().place());
    Cookie.SIGN_ON.set(response, "", isSecure(server));
    return response;
  }

  Response resume(ServerRequest server) {
    Optional<SignIn> found = Cookie.SESSION.read(server, sessions::resume);
    if (found.isEmpty()) {
      // Browsers report a 401 as an error of the page. But it is no error if nobody is signed in.
      return json(200, Map.of());
    }
    Users.User user = found.get().user();
    try {
      return Cookie.RENEWAL
          .read(server, cookie -> signOn.due(user, cookie))
          .flatMap(due -> signOn.renew(user, due))
          // The session may have been revoked while the provider was asked.
          .filter(arrival -> sessions.resume(sessions.cookie(found.get())).isPresent())
          .map(arrival -> arrived(server, found.get().id(), arrival, null))
          .orElseGet(() -> session(server, found.get(), null));
    } catch (Users.Refusal e) {
      return withoutCookies(server, json(200, Map.of()));
    }
  }

  /// This browser loses its cookies even if the cluster cannot end their copies. The page's token
  /// can be of another session than the cookie, if somebody has signed in in another tab.
  Response end(ServerRequest server) {
    try {
      String token = server.request().headers().getOr("X-Auth-Token", "");
      Stream.of(Cookie.SESSION.read(server, sessions::resume), sessions.ofPageToken(token))
          .flatMap(Optional::stream)
          .map(SignIn::id)
          .distinct()
          .forEach(id -> users.signOut(id, clock.instant().plus(Sessions.LIFE)));
      return withoutCookies(server, json(200, Map.of()));
    } catch (Users.Unavailable e) {
      return withoutCookies(server, told(503, NOT_RECORDED));
    }
  }

  private Response withoutCookies(ServerRequest server, Response response) {
    Cookie.SESSION.set(response, "", isSecure(server));
    Cookie.RENEWAL.set(response, "", isSecure(server));
    return response;
  }

  private Response arrived(
      ServerRequest server, String id, SignOn.Arrival arrival, @Nullable String place) {
    Response response = begun(server, new SignIn(id, arrival.user()), place);
    Cookie.RENEWAL.set(response, arrival.renewal().reveal(), isSecure(server));
    return response;
  }

  private Response begun(ServerRequest server, SignIn signIn, @Nullable String place) {
    Response response = session(server, signIn, place);
    Cookie.SESSION.set(response, sessions.cookie(signIn), isSecure(server));
    return response;
  }

  /// The token of an external user ends with the pass: only the provider can prolong that session.
  private Response session(ServerRequest server, SignIn signIn, @Nullable String place) {
    Users.User user = signIn.user();
    Duration life =
        user.pass()
            .map(pass -> Duration.between(clock.instant(), pass.expires()))
            .orElse(Users.TOKEN_LIFE);
    boolean owns = user.groups().contains(user.account());
    String host = ConsoleSettings.host(server.request());
    return json(
        200,
        new Session(
            place,
            user.login(),
            user.pass().map(Users.Pass::name).orElse(user.login()),
            user.account(),
            users.accountPrefixes(),
            sessions.pageToken(signIn),
            life.toSeconds(),
            user.isOperator(),
            user.groups().contains(".reseller_admin"),
            owns,
            owns || users.mayCreateBuckets(user),
            settings.clientUrl(server.request()),
            user.pass().isPresent(),
            settings.endpoints().shown(settings, host, isSecure(server))));
  }

  private boolean isSecure(ServerRequest server) {
    return server.isSecure()
        || (!settings.trustedProxies().isEmpty()
            && server.request().headers().getOr("X-Forwarded-Proto", "https").equals("https"));
  }
}
