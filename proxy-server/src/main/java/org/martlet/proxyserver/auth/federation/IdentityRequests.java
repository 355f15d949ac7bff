package org.martlet.proxyserver.auth.federation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.json.OrEmpty;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.oidc.OidcConfig;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.keystone.KeystoneAuth;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// The operations on identity providers and sessions.
public final class IdentityRequests {
  public static final Operation<None, None, IdentityOverview> OVERVIEW =
      Operation.read(
              "getIdentity",
              "GET /identity",
              Right.USER,
              "Shows what the sender may know of the identity providers.")
          .returns(IdentityOverview.class)
          .lenient();
  public static final Operation<None, Question, Checked> CHECK =
      Operation.read(
              "checkIdentity",
              "POST /identity/check",
              Right.READER,
              "Asks each identity provider. Read-only operators cannot try a user or a token.")
          .takes(Question.class)
          .returns(Checked.class)
          .refusing("Only operators, members of .reseller_admin, may check identity providers.")
          .lenient();
  public static final Operation<None, Revoke, Revoked> REVOKE =
      Operation.change(
              "revokeSessions",
              "POST /identity/revoke",
              Right.USER,
              "session:Revoke",
              "Ends the sessions of the sender, or of a user whom the sender manages.")
          .takes(Revoke.class)
          .returns(Revoked.class)
          .lenient();

  private final IdentityCheck check;
  private final Revocations revocations;

  /// Names a user, perhaps with a password, or a token, or neither.
  @JsonInclude(Include.NON_ABSENT)
  public record Question(
      Optional<String> user,
      Optional<String> role,
      Optional<String> password,
      Optional<String> token) {}

  /// @param identity what the user or the token would become, as names and values for people
  @JsonInclude(Include.NON_ABSENT)
  public record Checked(
      List<IdentityCheck.State> providers,
      List<String> warnings,
      Optional<Map<String, Object>> identity) {
    public boolean refuses() {
      return identity.filter(fields -> fields.containsKey(IdentityCheck.REFUSED)).isPresent();
    }
  }

  public record Revoke(@OrEmpty String subject) {}

  @JsonInclude(Include.NON_ABSENT)
  public record Revoked(String subject, Optional<String> warning) {}

  public IdentityRequests(IdentityCheck check, Revocations revocations) {
    this.check = check;
    this.revocations = revocations;
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        OVERVIEW.to(call -> IdentityOverview.of(check, call.by())),
        CHECK.to(call -> check(call.body(), call.by())).failing(IdentityRequests::refusal),
        REVOKE.to(this::revoke).failing(IdentityRequests::refusal));
  }

  private static ApiException refusal(Failure failure) {
    return failure.kind() == Failure.Kind.FULL
        ? new ApiException(507, failure.text(), new Headers())
        : new ApiException(503, "Users cannot be reached now: try again.");
  }

  private Checked check(Question asked, Principal by) {
    Optional<String> user = asked.user;
    Optional<String> password = asked.password;
    Optional<String> token = asked.token.map(String::strip);
    String role = asked.role.orElse("");
    if (user.isPresent()
        ? token.isPresent()
        : (password.isPresent() || (token.isEmpty() && !role.isEmpty()))) {
      throw ApiException.badRequest("Name either a user, perhaps with a password, or a token.");
    }
    if (!by.isResellerAdmin() && (user.isPresent() || token.isPresent())) {
      throw new ApiException(403, "Read-only operators may not try users or tokens.");
    }

    List<IdentityCheck.State> providers = check.providers();
    Optional<Map<String, Object>> identity;
    try {
      identity =
          user.map(name -> check.user(name, password, role))
              .or(() -> token.map(text -> check.token(text, role)));
    } catch (ProviderUnavailable e) {
      identity = Optional.of(IdentityCheck.refused(e.problem()));
    }
    return new Checked(providers, check.warnings(), identity);
  }

  private Revoked revoke(AdminCall<None, Revoke> call) throws IOException, InterruptedException {
    Principal by = call.by();
    String login =
        Optional.of(call.body().subject)
            .filter(text -> text.indexOf(':') > 0)
            .map(check.federation()::spelling)
            .orElseThrow(
                () ->
                    ApiException.badRequest(
                        "subject must be ACCOUNT:USER as in the logs, such as photos:ann or photos:ann@corp."));
    call.changes(login);
    Providers providers = check.federation().providers();
    Optional<String> provider = providers.providerOf(login);
    // An external user's sessions may be in several accounts, which are not one owner's to end.
    boolean mayEnd =
        by.id().equals(login)
            || by.isResellerAdmin()
            || (provider.isEmpty() && check.users().owns(by, login));
    if (!mayEnd) {
      throw new ApiException(403, "The sessions of " + login + " are not yours to revoke.");
    }
    String subject =
        KeystoneAuth.isLogin(login) || check.users().user(login).isPresent()
            ? login
            : external(providers, login);
    revocations.revoke(subject);
    Optional<String> warning =
        providers.config().oidc().stream()
            .filter(issuer -> subject.matches(".+@.+@" + issuer.name()))
            .filter(issuer -> issuer.claims().subject().matches("sub|oid"))
            .map(IdentityRequests::namedById)
            .findFirst();
    return new Revoked(subject, warning);
  }

  private static String namedById(OidcConfig issuer) {
    return "%s names its users by the claim %s, which is seldom a mail address: if it is not, nobody was revoked. The audit entry of a log-in has the user beside the name"
        .formatted(issuer.name(), issuer.claims().subject());
  }

  /// A typing mistake must not look like a revocation.
  private static String external(Providers providers, String login) {
    if (providers.providerOf(login).isEmpty()) {
      throw new ApiException(ApiCode.NO_SUCH_USER, "There is no user " + login + ".");
    }
    String account = OwnUsers.tenantOf(login);
    if (providers.allRules().noneMatch(rule -> rule.account().equals(account))) {
      throw new ApiException(
          404,
          "No rule has the account " + account + ": write one that a rule has before the name.");
    }
    return login.substring(account.length() + 1);
  }
}
