package org.martlet.proxyserver.s3.sts;

import java.io.IOException;
import java.util.Optional;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.identity.ExternalUser;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.Verification;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.Providers;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.AuditedErrors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.SessionToken;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Authorizer;

/// Answers the calls of STS.
///
/// - Source: Amazon's "AWS Security Token Service API Reference"; MinIO's pages on STS.
/// - Threads: any; blocks.
public final class StsApi implements Filter.Next {
  private static final String NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/";
  private static final int MAX_FORM = 32 << 10;

  private final Signatures signatures;
  private final TemporaryKeys keys;
  private final Federation federation;
  private final PasswordGuesses guesses;
  private final Authorizer authorizer;
  private final Runnable wrongKeys;

  /// @param wrongKeys hears of each refused key or password
  public StsApi(
      Signatures signatures,
      TemporaryKeys keys,
      Federation federation,
      PasswordGuesses guesses,
      Authorizer authorizer,
      Runnable wrongKeys) {
    this.signatures = signatures;
    this.keys = keys;
    this.federation = federation;
    this.guesses = guesses;
    this.authorizer = authorizer;
    this.wrongKeys = wrongKeys;
  }

  @Override
  public Response handle(RequestContext request) throws IOException {
    try {
      return answer(request, form(request));
    } catch (StsException problem) {
      return error(request, problem);
    } catch (S3Exception problem) {
      AuditedErrors.note(problem, request);
      return error(request, StsException.of(problem));
    } catch (ApiException problem) {
      Response response = error(request, StsException.of(problem));
      problem.headers().forEach(response.headers()::set);
      return response;
    } catch (ProviderUnavailable logged) {
      return error(
          request, new StsException(503, "IDPCommunicationError", ProviderUnavailable.FOR_USERS));
    } catch (Failure failure) {
      return error(
          request,
          new StsException(503, "ServiceUnavailable", "Users cannot be looked up now: try again."));
    }
  }

  private static byte[] form(RequestContext request) throws IOException {
    if (!request.method().matches("GET|POST")) {
      throw StsException.invalid("STS takes GET and POST.");
    }
    try {
      return new BlockingBody(request.body()).readAll(MAX_FORM);
    } catch (HttpFault e) {
      if (e.kind() == HttpFault.Kind.TOO_LARGE) {
        throw StsException.invalid("The form can have " + MAX_FORM + " bytes.");
      }
      throw e;
    }
  }

  private Response answer(RequestContext request, byte[] form) {
    StsCall call = StsCall.parse(request.received().rawQuery(), form);
    Providers providers = federation.providers();
    TemporaryKeys.Wanted wanted = call.wanted(providers.config().maxKeyLife());
    String action = call.action().text();
    if (call.action() != StsAction.GET_CALLER_IDENTITY) {
      request.audit().logsIn("sts:" + action);
      wanted.policy().ifPresent(request.audit()::document);
    }
    XmlWriter result = XmlWriter.answer(action + "Response", NAMESPACE).start(action + "Result");
    switch (call.action()) {
      case GET_CALLER_IDENTITY -> {
        Principal who = signer(request, form).principal();
        result
            .element("Arn", arn(who))
            .element("UserId", who.id())
            .element("Account", who.tenant());
      }
      case ASSUME_ROLE, GET_SESSION_TOKEN ->
          show(result, forSigner(request, form, wanted), request);
      case WITH_WEB_IDENTITY -> {
        ExternalUser user = byWebIdentity(providers, call, request.audit());
        show(result, forUser(request, user, wanted), request);
        result
            .element("SubjectFromWebIdentityToken", user.subject())
            .element("Provider", user.provider());
      }
      case WITH_LDAP_IDENTITY ->
          show(result, forUser(request, byPassword(providers, call, request), wanted), request);
    }
    return response(200, result.end().start("ResponseMetadata"), request);
  }

  private Credential signer(RequestContext request, byte[] form) {
    Credential signer =
        signatures
            .verifySts(request.received(), form, request.start())
            .orElseThrow(
                () ->
                    new StsException(
                        403,
                        "MissingAuthenticationToken",
                        "Sign this call with SigV4, for the service sts."));
    request.authenticated(signer.principal(), authorizer);
    request.audit().signedWith(signer.accessKeyId());
    return signer;
  }

  private TemporaryKeys.Issued forSigner(
      RequestContext request, byte[] form, TemporaryKeys.Wanted wanted) {
    Credential signer = signer(request, form);
    Request received = request.received();
    String token = SessionToken.in(received.headers(), QueryString.parse(received.rawQuery()));
    return keys.forSigner(
        Authenticator.Proof.ofKey(signer.accessKeyId(), token),
        new Authenticator.Result.KeyPair(signer.principal(), signer.account(), signer.secret()),
        wanted);
  }

  private TemporaryKeys.Issued forUser(
      RequestContext request, ExternalUser user, TemporaryKeys.Wanted wanted) {
    Principal who = federation.admit(user);
    Providers.checkComplete(user, () -> authorizer.attached(who));
    request.authenticated(who, authorizer);
    return keys.forUser(user, wanted);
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
          throw new StsException(
              400, "ExpiredTokenException", "The web identity token has expired.");
      case Verification.Invalid invalid ->
          throw new StsException(
              400,
              "InvalidIdentityToken",
              "The web identity token is not valid here: martlet identity check tells an operator why.");
      case Verification.Incomplete incomplete -> throw StsException.denied(incomplete.reason());
      case Verification.Valid valid -> {
        Optional<ExternalUser> user = providers.map(valid, call.role());
        if (user.isEmpty()) {
          audit.detail("compared", providers.rulesFor(valid.subject()).compared(valid.subject()));
          throw StsException.denied(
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
                StsException.denied(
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

  private Response error(RequestContext request, StsException problem) {
    request
        .audit()
        .because(problem.status() == 403 ? String.valueOf(problem.getMessage()) : problem.code());
    if (problem.status() == 403) {
      wrongKeys.run();
    }
    XmlWriter document =
        XmlWriter.answer("ErrorResponse", NAMESPACE)
            .start("Error")
            .element("Type", problem.status() == 503 ? "Receiver" : "Sender")
            .element("Code", problem.code())
            .element("Message", String.valueOf(problem.getMessage()))
            .end();
    return response(problem.status(), document, request);
  }

  private static Response response(int status, XmlWriter document, RequestContext request) {
    String id = request.transactionId();
    Headers headers =
        Headers.of(
            "Content-Type",
            "text/xml",
            "Cache-Control",
            "no-store",
            "x-amzn-RequestId",
            id,
            "x-amz-request-id",
            id);
    return new Response(status, headers, Body.of(document.element("RequestId", id).bytes()));
  }
}
