package org.martlet.console;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.config.Secret;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.Json;
import org.martlet.console.Users.Refusal;
import org.martlet.identity.MappingRules;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.Subject;
import org.martlet.identity.oidc.CodeFlow;
import org.martlet.identity.oidc.OidcProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Single sign-on with OpenID Connect. All state is sealed in cookies, so any proxy can go on.
///
/// The provider sends the browser back to the console's page, whose script hands in the response.
/// That request is from the same site, so the cookies stay `SameSite=Strict`, and the console never
/// redirects.
///
/// - Threads: any; blocks.
final class SignOn {
  /// How long a browser may stay at the provider.
  static final Duration PATIENCE = Duration.ofMinutes(10);

  /// Providers end sessions that are idle, Keycloak after 30 minutes.
  static final Duration RENEW_AFTER = Duration.ofMinutes(10);

  private static final String PENDING = "martlet console sign-on";
  private static final String RENEWAL = "martlet console renewal ";
  private static final Pattern PAGE = Pattern.compile("https?://[!-~&&[^?#]]{1,300}/");
  private static final Pattern PLACE = Pattern.compile("#/[!-~&&[^\"\\\\]]{0,1500}");
  private static final Logger LOG = LoggerFactory.getLogger(SignOn.class);

  private final ExternalUsers users;
  private final InstantSource clock;
  private final RandomGenerator random;

  /// A button on the page.
  record Offer(String name, String label) {}

  /// Where the browser goes, and the cookie that it keeps meanwhile.
  record Departure(URI url, Secret cookie) {}

  /// The content of [Cookie#SIGN_ON].
  ///
  /// @param place the fragment of the page's URL
  record Pending(String provider, CodeFlow.Attempt attempt, String place, long ends) {}

  /// The content of [Cookie#RENEWAL]. It opens only with its session's token, so a session that is
  /// revoked or over cannot be renewed.
  ///
  /// @param subject the claim `sub`
  record Renewal(
      String provider,
      String subject,
      @JsonProperty("refreshToken") Secret refreshToken,
      long ends) {}

  /// @param renewal the cookie; empty if the session cannot be renewed
  record Arrival(Users.User user, Secret renewal) {}

  SignOn(ExternalUsers users, InstantSource clock, RandomGenerator random) {
    this.users = users;
    this.clock = clock;
    this.random = random;
  }

  List<Offer> offers() {
    return users.issuers().stream()
        .flatMap(
            issuer ->
                issuer
                    .config()
                    .client()
                    .map(client -> new Offer(issuer.name(), client.label()))
                    .stream())
        .toList();
  }

  /// @param page the console's address in the browser; the provider accepts only registered ones
  Departure begin(String provider, String page, String place) {
    CodeFlow flow = flow(provider);
    if (!PAGE.matcher(page).matches()) {
      throw new Refusal(400, "This is not the address of the console.");
    }
    String wanted = flow.client().redirectUrl().map(URI::toString).orElse(page);
    if (!wanted.equalsIgnoreCase(page)) {
      throw new Refusal(400, "To sign in this way, open the console at " + wanted);
    }
    Pending pending =
        new Pending(
            provider,
            CodeFlow.Attempt.to(wanted, random),
            PLACE.matcher(place).matches() ? place : "",
            in(PATIENCE));
    return new Departure(flow.begin(pending.attempt()), new Secret(seal(pending, PENDING)));
  }

  Optional<Pending> pending(String cookie) {
    return open(cookie, PENDING, Pending.class)
        .filter(pending -> in(Duration.ZERO) < pending.ends());
  }

  /// @param entry hears which claims have come
  /// @throws Refusal if the provider or the rules do not let the user in
  Arrival finish(Pending pending, QueryString response, AuditEntry entry) {
    CodeFlow.Granted granted =
        granted(flow(pending.provider()).finish(pending.attempt(), response));
    Subject subject = granted.subject();
    subject.details().forEach(entry::detail);
    try {
      return arrival(admitted(subject), granted, in(Sessions.LIFE));
    } catch (Refusal e) {
      entry.detail("compared", rules(subject).compared(subject));
      throw e;
    }
  }

  /// The cookie's content, if it is time to use it.
  Optional<Renewal> due(Users.User user, String cookie) {
    return user.pass()
        .filter(pass -> pass.expires().getEpochSecond() <= in(Users.TOKEN_LIFE.minus(RENEW_AFTER)))
        .flatMap(pass -> open(cookie, RENEWAL + pass.token().reveal(), Renewal.class))
        .filter(renewal -> in(Users.TOKEN_LIFE) <= renewal.ends());
  }

  /// @return empty while the provider is away
  /// @throws Refusal if the provider or the rules no longer let the user in
  Optional<Arrival> renew(Users.User user, Renewal due) {
    try {
      CodeFlow.Granted granted =
          granted(flow(due.provider()).renew(due.subject(), due.refreshToken()));
      return Optional.of(arrival(renewed(user, granted.subject()), granted, due.ends()));
    } catch (ProviderUnavailable alreadyLogged) {
      return Optional.empty();
    }
  }

  /// If too few claims have come to decide, the session lasts its hour, as in an outage.
  private Users.User renewed(Users.User before, Subject subject) {
    MappingRules rules = rules(subject);
    boolean mayEnter =
        rules.undecided(subject, "").isPresent() || rules.map(subject, "").isPresent();
    try {
      return admitted(subject);
    } catch (Refusal e) {
      if (subject.isPartial() && mayEnter) {
        return before;
      }
      throw e;
    }
  }

  private static CodeFlow.Granted granted(CodeFlow.Outcome outcome) {
    return switch (outcome) {
      case CodeFlow.Denied denied ->
          throw new Refusal(401, "The sign-on failed: " + denied.reason() + ".");
      case CodeFlow.Granted granted -> granted;
    };
  }

  private MappingRules rules(Subject subject) {
    return issuer(subject.provider()).config().rules();
  }

  private Users.User admitted(Subject subject) {
    MappingRules rules = rules(subject);
    return rules
        .map(subject, "")
        .map(users::admit)
        .orElseThrow(
            () ->
                new Refusal(
                    403,
                    rules
                        .undecided(subject, "")
                        .map("Your rights cannot be decided: %s."::formatted)
                        .orElse(
                            "No rule gives you an account here. Ask an operator to let in %s@%s."
                                .formatted(subject.id(), subject.provider()))));
  }

  private Arrival arrival(Users.User user, CodeFlow.Granted granted, long ends) {
    String provider = granted.subject().provider();
    String subject = granted.subject().values("sub").getFirst();
    String context = RENEWAL + user.pass().orElseThrow().token().reveal();
    String renewal =
        granted
            .refreshToken()
            .map(token -> seal(new Renewal(provider, subject, token, ends), context))
            .orElse("");
    if (renewal.length() > Cookie.LONGEST) {
      LOG.warn(
          "the session of {} ends in an hour: its refresh token is too long for a cookie", user);
      renewal = "";
    }
    return new Arrival(user, new Secret(renewal));
  }

  private CodeFlow flow(String provider) {
    return issuer(provider).codeFlow().orElseThrow();
  }

  private OidcProvider issuer(String name) {
    return users.issuers().stream()
        .filter(issuer -> issuer.name().equals(name) && issuer.codeFlow().isPresent())
        .findFirst()
        .orElseThrow(() -> new Refusal(400, "The console has no such provider. Reload the page."));
  }

  /// Seconds since the epoch.
  private long in(Duration time) {
    return clock.instant().plus(time).getEpochSecond();
  }

  private String seal(Object content, String context) {
    return users.seal(Json.text(content), context);
  }

  private <T> Optional<T> open(String cookie, String context, Class<T> type) {
    return users.open(cookie, context).map(json -> Json.MAPPER.readValue(json, type));
  }
}
