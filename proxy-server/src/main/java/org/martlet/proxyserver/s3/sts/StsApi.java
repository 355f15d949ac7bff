package org.martlet.proxyserver.s3.sts;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.Verification;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.Providers;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;
import org.martlet.proxyserver.s3.query.QueryService;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.SessionToken;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.remote.ReplicationKey;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;

/// Answers the calls of STS.
///
/// - Source: Amazon's "AWS Security Token Service API Reference"; MinIO's pages on STS.
/// - Threads: any; blocks.
public final class StsApi implements QueryService {
  /// SDKs demand a role. These promise no limit; the last two are MinIO's.
  private static final Set<String> PLACEHOLDER_ROLES =
      Set.of("", "any", "dummy", "dummy-internal", "arn:xxx:xxx:xxx:xxxx");

  private final TemporaryKeys keys;
  private final Federation federation;
  private final PasswordGuesses guesses;
  private final Authorizer authorizer;

  public StsApi(
      TemporaryKeys keys, Federation federation, PasswordGuesses guesses, Authorizer authorizer) {

    this.keys = keys;
    this.federation = federation;
    this.guesses = guesses;
    this.authorizer = authorizer;
  }

  @Override
  public String name() {
    return "sts";
  }

  @Override
  public String version() {
    return StsCall.VERSION;
  }

  @Override
  public boolean has(String action) {
    return Stream.of(StsAction.values()).map(StsAction::text).anyMatch(action::equals);
  }

  @Override
  public void answer(
      RequestContext request, QueryForm form, Supplier<Credential> signer, XmlWriter result) {
    StsCall call = StsCall.of(form);
    Providers providers = federation.providers();
    TemporaryKeys.Wanted wanted = call.wanted(providers.config().maxKeyLife());
    String action = call.action().text();
    if (call.action() != StsAction.GET_CALLER_IDENTITY) {
      request.audit().logsIn("sts:" + action);
      wanted.policy().ifPresent(request.audit()::document);
    }
    switch (call.action()) {
      case GET_CALLER_IDENTITY -> {
        Principal who = signer.get().principal();
        result
            .element("Arn", arn(who))
            .element("UserId", who.id())
            .element("Account", who.tenant());
      }
      case ASSUME_ROLE, GET_SESSION_TOKEN ->
          show(result, forSigner(request, signer.get(), call.role(), wanted), request);
      case WITH_WEB_IDENTITY -> {
        ExternalUser user = byWebIdentity(providers, call, request.audit());
        show(result, forUser(request, user, call.role(), wanted), request);
        result
            .element("SubjectFromWebIdentityToken", user.subject())
            .element("Provider", user.provider());
      }
      case WITH_LDAP_IDENTITY ->
          show(
              result,
              forUser(request, byPassword(providers, call, request), call.role(), wanted),
              request);
    }
  }

  private TemporaryKeys.Issued forSigner(
      RequestContext request, Credential signer, String role, TemporaryKeys.Wanted wanted) {
    if (ReplicationKey.originOf(signer.accessKeyId()).isPresent()) {
      throw QueryException.denied("A key for replication gets no temporary keys.");
    }
    Request received = request.received();
    String token = SessionToken.in(received.headers(), QueryString.parse(received.rawQuery()));
    return keys.forSigner(
        Authenticator.Proof.ofKey(signer.accessKeyId(), token),
        new Authenticator.Result.KeyPair(signer.principal(), signer.account(), signer.secret()),
        inRole(signer.principal(), role, wanted));
  }

  /// Refuses a role that means nothing here, since its name may promise any limit.
  private TemporaryKeys.Wanted inRole(Principal who, String role, TemporaryKeys.Wanted wanted) {
    if (keys.hasRole(who.tenant(), role)) {
      return new TemporaryKeys.Wanted(wanted.life(), wanted.policy(), Optional.of(role));
    }
    if (!PLACEHOLDER_ROLES.contains(role)) {
      throw QueryException.denied(
          "RoleArn names no policy of the account %1$s. Create a policy with the role's name, or ask for all your rights with arn:aws:iam::%1$s:role/any."
              .formatted(who.tenant()));
    }
    return wanted;
  }

  private TemporaryKeys.Issued forUser(
      RequestContext request, ExternalUser user, String role, TemporaryKeys.Wanted wanted) {
    Principal who = federation.admit(user);
    Providers.checkComplete(user, () -> authorizer.attached(who));
    request.authenticated(who, authorizer);
    boolean isOfRules = federation.providers().hasRole(user.provider(), role);
    return keys.forUser(user, isOfRules ? wanted : inRole(who, role, wanted));
  }

  private static ExternalUser byWebIdentity(Providers providers, StsCall call, RequestAudit audit) {
    // SDKs send the token's file as it is.
    String token = call.required("WebIdentityToken").replace("\ufeff", "").strip();
    Verification verification =
        providers.verifyToken(token, call.optional("WebIdentityAccessToken"));
    if (verification instanceof Verification.Invalid invalid) {
      audit.because(invalid.reason());
    } else if (verification instanceof Verification.Valid valid) {
      valid.subject().details().forEach(audit::detail);
    }
    return switch (verification) {
      case Verification.Expired expired ->
          throw new QueryException(
              400, "ExpiredTokenException", "The web identity token has expired.");
      case Verification.Invalid invalid ->
          throw new QueryException(
              400,
              "InvalidIdentityToken",
              "The web identity token is not valid here: martlet identity check tells an operator why.");
      case Verification.Incomplete incomplete -> throw QueryException.denied(incomplete.reason());
      case Verification.Valid valid -> {
        Optional<ExternalUser> user = providers.map(valid, call.role());
        if (user.isEmpty()) {
          audit.detail("compared", providers.rulesFor(valid.subject()).compared(valid.subject()));
          throw QueryException.denied(
              "The token is valid, but no rule lets its subject in with this RoleArn.");
        }
        yield user.get();
      }
    };
  }

  private ExternalUser byPassword(Providers providers, StsCall call, RequestContext request) {
    String name = call.required("LDAPUsername");
    request.audit().claims(name);
    String password = call.required("LDAPPassword");
    return guesses
        .attempt(
            request.source(),
            name,
            password,
            () -> providers.map(providers.verify(name, Optional.of(password)), call.role()))
        .orElseThrow(
            () ->
                QueryException.denied(
                    "The name or the password is wrong, or no rule lets this user in."));
  }

  private static void show(XmlWriter result, TemporaryKeys.Issued key, RequestContext request) {
    Principal who = request.principal().orElseThrow();
    request.audit().detail("key", key.id()).detail("expires", key.expires());
    result
        .start("Credentials")
        .element("AccessKeyId", key.id())
        .element("SecretAccessKey", key.secret())
        .element("SessionToken", key.token())
        .element("Expiration", key.expires().toString())
        .end()
        .start("AssumedRoleUser")
        .element("Arn", arn(who))
        .element("AssumedRoleId", who.id())
        .end();
  }

  /// As a bucket policy names the user.
  private static String arn(Principal who) {
    return "arn:aws:iam::" + who.tenant() + ":user/" + who.name();
  }

  @Override
  public QueryException translate(ApiException problem) {
    String code =
        switch (problem.status()) {
          case 400 -> "PackedPolicyTooLarge";
          case 429 -> "Throttling";
          default -> "AccessDenied";
        };
    return new QueryException(problem.status(), code, problem.text());
  }
}
