package org.martlet.proxyserver.s3.sign;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.model.Sha256;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Finds the signer of a request, and checks that nobody has changed it since. Signatures of
/// versions 4 and 2 may stand in the field `Authorization`, in the URL, or in a browser's form.
///
/// - Errors: an [S3Exception] for every error of the client's.
/// - Threads: any; blocks while [Credentials] does.
public final class Signatures {
  private final Credentials credentials;
  private final SignatureV4 v4;
  private final SignatureV2 v2;
  private final FormCheck forms;

  public Signatures(Credentials credentials, SignatureRules rules) {
    this.credentials = credentials;
    Keyring keyring = new Keyring(credentials);
    this.v4 = new SignatureV4(keyring, rules);
    this.v2 = new SignatureV2(keyring);
    this.forms = new FormCheck(v4, v2);
  }

  /// Checks a request as it was received, before any filter changed its header fields.
  ///
  /// The body is not read: the caller must compare it with the description in [Signed].
  ///
  /// @param bucketOfHost the bucket that `Host` names, in the virtual-host style
  /// @throws S3Exception if the signature is not valid
  public Signed verify(Request request, Optional<String> bucketOfHost, Instant now) {
    Signed signed = check(request, bucketOfHost, now);
    signed.who().ifPresent(Signatures::noteUse);
    return signed;
  }

  private static void noteUse(Credential signer) {
    signer.used().run();
  }

  private Signed check(Request request, Optional<String> bucketOfHost, Instant now) {
    QueryString query = QueryString.parse(request.rawQuery());
    List<String> authorizations = request.headers().all("Authorization");
    boolean isV4Url = SigV4Parameters.isIn(query);
    boolean isV2Url = SignatureV2.isIn(query);
    if (authorizations.size() + (isV4Url ? 1 : 0) + (isV2Url ? 1 : 0) > 1) {
      throw S3Errors.invalidArgument(
          "Authorization",
          "",
          "Only one auth mechanism allowed; only the X-Amz-Algorithm query parameter, Signature"
              + " query string parameter or the Authorization header should be specified");
    }
    if (isV4Url) {
      return v4.verify(request, query, SigV4Parameters.ofUrl(query), bucketOfHost, now);
    }
    if (isV2Url) {
      return v2.verifyUrl(request, query, bucketOfHost, now);
    }
    if (authorizations.isEmpty()) {
      Payload payload = Payload.unsigned(request.headers());
      return new Signed(
          Optional.empty(), payload.form(), payload.sha256(), Optional.empty(), false, false);
    }
    String authorization = authorizations.getFirst();
    if (SignatureV2.isIn(authorization)) {
      return v2.verifyHeader(request, authorization, bucketOfHost, now);
    }
    if (!authorization.startsWith("AWS4-")) {
      throw S3Errors.invalidArgument("Authorization", "", "Unsupported Authorization Type");
    }
    SigV4Parameters sigV4 = SigV4Parameters.ofHeader(request.headers(), authorization);
    return v4.verify(request, query, sigV4, bucketOfHost, now);
  }

  /// Checks a call that administers. Its signature is of version 4, covers the body, and stands in
  /// a header: a URL gets into logs, and anybody could repeat it for days.
  ///
  /// @param body all of it, which the caller has read up to a bound
  /// @throws S3Exception also if it has no signature
  public Credential verifyAdminCall(String service, Request request, byte[] body, Instant now) {
    if (SigV4Parameters.isIn(QueryString.parse(request.rawQuery()))
        || request.headers().all("Authorization").size() != 1) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "Sign this call with SigV4 for the service "
              + service
              + ", in one Authorization header. A presigned URL cannot administer.");
    }
    if (!request.headers().all(Payload.FIELD).stream().allMatch(Sha256.hex(body)::equals)) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "The signature must cover the body, but "
              + Payload.FIELD
              + " is not the body's SHA-256.");
    }
    return verifyCall(service, request, body, now).orElseThrow();
  }

  /// Checks a call of a service such as STS: version 4, in any region, over the whole body.
  ///
  /// @return empty if it has no signature
  public Optional<Credential> verifyCall(
      String service, Request request, byte[] body, Instant now) {
    QueryString query = QueryString.parse(request.rawQuery());
    Optional<Credential> signer =
        Optional.ofNullable(request.headers().get("Authorization"))
            .map(field -> SigV4Parameters.ofHeader(request.headers(), field))
            .or(() -> Optional.of(query).filter(SigV4Parameters::isIn).map(SigV4Parameters::ofUrl))
            .map(sigV4 -> v4.verifyCall(service, request, query, sigV4, body, now));
    signer.ifPresent(Signatures::noteUse);
    return signer;
  }

  /// The account whose key a presigned URL names. This proves nothing: a browser's preflight
  /// request has the URL of a request with another method, so its signature cannot match.
  public Optional<String> accountNamedIn(Request request) {
    QueryString query = QueryString.parse(request.rawQuery());
    String key = query.getOr("X-Amz-Credential", "").split("/", 2)[0];
    try {
      return credentials
          .find(
              key.isEmpty() ? query.getOr("AWSAccessKeyId", "") : key,
              SessionToken.in(request.headers(), query))
          .map(Credential::account);
    } catch (S3Exception | ProviderUnavailable expiredOrUnknown) {
      return Optional.empty();
    }
  }

  /// Checks the form that a browser uploads a file with (`POST /bucket`, `multipart/form-data`).
  ///
  /// The caller reads the parts before the one named `file` into [FormFields], calls this method,
  /// and only then reads the file, which must have from [SignedForm#minLength] to
  /// [SignedForm#maxLength] bytes. It ignores parts after the file, and takes the key, metadata and
  /// all else from [SignedForm#fields].
  ///
  /// @param bucket the bucket to which the form was sent
  /// @param fileName the file name in the part `file`; empty if there is none
  /// @throws S3Exception if the signature is not valid, or the policy does not allow the form
  public SignedForm verifyForm(FormFields fields, String bucket, String fileName, Instant now) {
    SignedForm form = forms.check(fields, bucket, fileName, now);
    form.who().ifPresent(Signatures::noteUse);
    return form;
  }
}
