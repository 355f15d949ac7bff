package org.martlet.console;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static org.martlet.console.Actions.json;
import static org.martlet.console.Actions.told;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.config.Secret;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.runtime.Attempts;

/// The requests that begin, resume and end sessions.
///
/// - Threads: any; blocks.
final class SessionActions {
  private static final int LONGEST_LOGIN = 256;
  private static final int FREE_ATTEMPTS = 5;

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
      Response busy = told(429, "Too many wrong keys. Try again in " + pause + " s.");
      busy.headers().set("Retry-After", pause);
      return busy;
    }
    Optional<Users.User> user =
        users.logIn(Optional.ofNullable(server.remoteAddress().getAddress()), login, given.key());
    if (user.isEmpty()) {
      attempts.failed(name, address);
      users.refused();
      return told(401, "User or key is wrong.");
    }
    attempts.succeeded(name, address);
    entry.set(AuditEntry.Field.USER, user.get().login());
    return begun(server, user.get(), null);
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
    Response response = arrived(server, arrival, pending.get().place());
    Cookie.SIGN_ON.set(response, "", isSecure(server));
    return response;
  }

  Response resume(ServerRequest server) {
    Optional<Users.User> user = Cookie.SESSION.read(server, sessions::resume);
    if (user.isEmpty()) {
      // Browsers report a 401 as an error of the page. But it is no error if nobody is signed in.
      return json(200, Map.of());
    }
    try {
      return Cookie.RENEWAL
          .read(server, cookie -> signOn.due(user.get(), cookie))
          .flatMap(due -> signOn.renew(user.get(), due))
          // The session may have been revoked while the provider was asked.
          .filter(arrival -> sessions.resume(sessions.begin(user.get())).isPresent())
          .map(arrival -> arrived(server, arrival, null))
          .orElseGet(() -> session(server, user.get(), null));
    } catch (Users.Refusal e) {
      return end(server);
    }
  }

  Response end(ServerRequest server) {
    Response response = json(200, Map.of());
    Cookie.SESSION.set(response, "", isSecure(server));
    Cookie.RENEWAL.set(response, "", isSecure(server));
    return response;
  }

  private Response arrived(ServerRequest server, SignOn.Arrival arrival, @Nullable String place) {
    Response response = begun(server, arrival.user(), place);
    Cookie.RENEWAL.set(response, arrival.renewal().reveal(), isSecure(server));
    return response;
  }

  private Response begun(ServerRequest server, Users.User user, @Nullable String place) {
    Response response = session(server, user, place);
    Cookie.SESSION.set(response, sessions.begin(user), isSecure(server));
    return response;
  }

  /// An external user gets no new token here: only the provider can prolong that session.
  private Response session(ServerRequest server, Users.User user, @Nullable String place) {
    Instant now = clock.instant();
    Users.Pass pass =
        user.pass()
            .orElseGet(
                () ->
                    new Users.Pass(
                        new Secret(users.token(user, Users.TOKEN_LIFE)),
                        now.plus(Users.TOKEN_LIFE),
                        user.login()));
    String host = ConsoleSettings.host(server.request());
    return json(
        200,
        new Session(
            place,
            user.login(),
            pass.name(),
            user.account(),
            users.accountPrefixes(),
            pass.token().reveal(),
            Duration.between(now, pass.expires()).toSeconds(),
            user.isOperator(),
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
