package org.martlet.proxyserver.s3.sign;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Checks signatures of version 4 (`AWS4-HMAC-SHA256`).
///
/// - Source: Amazon's pages "Authenticating Requests (AWS Signature Version 4)".
final class SignatureV4 {
  private static final String S3 = "s3";

  private final Keyring keyring;
  private final SignatureRules rules;
  private final SigningKeys keys = new SigningKeys();

  SignatureV4(Keyring keyring, SignatureRules rules) {
    this.keyring = keyring;
    this.rules = rules;
  }

  Signed verify(
      Request request,
      QueryString query,
      SigV4Parameters sigV4,
      Optional<String> bucketOfHost,
      Instant now) {
    Headers headers = request.headers();
    sigV4.scope().checkService(S3, sigV4.fault());
    sigV4.scope().checkRegion(rules.region(), sigV4.fault());
    checkTime(sigV4, now);
    Payload payload = sigV4.inUrl() ? ofUrl(headers, query) : ofHeader(headers);
    return verify(request, query, sigV4, payload, bucketOfHost);
  }

  /// A call whose signature always covers the body, in any region.
  Credential verifyCall(
      String service,
      Request request,
      QueryString query,
      SigV4Parameters sigV4,
      byte[] body,
      Instant now) {
    sigV4.scope().checkService(service, sigV4.fault());
    checkTime(sigV4, now);
    Payload payload = Payload.parse(Hashing.sha256().hashBytes(body).toString());
    return verify(request, query, sigV4, payload, Optional.empty()).who().orElseThrow();
  }

  private Signed verify(
      Request request,
      QueryString query,
      SigV4Parameters sigV4,
      Payload payload,
      Optional<String> bucketOfHost) {
    Headers headers = request.headers();
    checkAllSigned(headers, sigV4);
    Credential who = keyring.get(sigV4.scope().accessKeyId(), SessionToken.in(headers, query));
    CanonicalRequest canonical = canonical(request, sigV4, payload);
    byte[] key = keys.of(who.secret(), sigV4.scope());
    boolean isValid =
        isSigned(key, sigV4, canonical, bucketOfHost)
            || (!sigV4.scope().service().equals(S3)
                && canonical.asCurlSigns().stream()
                    .anyMatch(other -> isSigned(key, sigV4, other, bucketOfHost)));
    if (!isValid) {
      String text = canonical.text(Map.of());
      String message =
          ProxyChanges.explain(
              request,
              sigV4.signedHeaders(),
              other -> isSigned(key, sigV4, canonical(other, sigV4, payload).text(Map.of())));
      throw Mismatch.of(message, who.accessKeyId(), toSign(sigV4, text), sigV4.signature(), text);
    }
    keys.keep(who.secret(), sigV4.scope(), key);
    Optional<ChunkSignatures> chunks =
        payload.form().isSigned()
            ? Optional.of(
                new ChunkChain(
                    key,
                    sigV4.timestamp(),
                    sigV4.scope(),
                    sigV4.signature(),
                    () -> canonical.text(Map.of())))
            : Optional.empty();
    return new Signed(
        Optional.of(who),
        payload.form(),
        payload.sha256(),
        chunks,
        sigV4.inUrl(),
        true,
        Optional.of(sigV4.time()));
  }

  private static CanonicalRequest canonical(
      Request request, SigV4Parameters sigV4, Payload payload) {
    var ofS3 = new CanonicalRequest(request, sigV4.signedHeaders(), sigV4.inUrl(), payload.text());
    return sigV4.scope().service().equals(S3) ? ofS3 : ofS3.ofOtherService(sigV4.inUrl());
  }

  /// The key that signed the policy of a browser's form.
  ///
  /// @param fault makes the error for a scope of another region
  Credential verifyPolicy(
      CredentialScope scope,
      String token,
      String policy,
      String signature,
      Function<String, S3Exception> fault) {
    scope.checkService(S3, fault);
    scope.checkRegion(rules.region(), fault);
    Credential who = keyring.get(scope.accessKeyId(), token);
    byte[] key = keys.of(who.secret(), scope);
    if (!Hmac.same(Hmac.hex(Hmac.sha256(key, Wire.bytes(policy))), signature)) {
      throw Mismatch.of(who.accessKeyId(), Wire.bytes(policy), signature);
    }
    keys.keep(who.secret(), scope, key);
    return who;
  }

  private static void checkTime(SigV4Parameters sigV4, Instant now) {
    if (!sigV4.inUrl()) {
      RequestTime.checkSkew(sigV4.time(), now);
      return;
    }
    if (sigV4.time().minus(RequestTime.MAX_SKEW).isAfter(now)) {
      throw new S3Exception(ErrorCode.ACCESS_DENIED, "Request is not valid yet")
          .with("X-Amz-Date", sigV4.timestamp());
    }
    Instant end = sigV4.time().plusSeconds(sigV4.expiry());
    if (now.isAfter(end)) {
      throw RequestTime.expired(end, now).with("X-Amz-Expires", Long.toString(sigV4.expiry()));
    }
  }

  private static Payload ofHeader(Headers headers) {
    List<String> said = headers.all(Payload.FIELD);
    if (said.isEmpty()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST, "Missing required header for this request: " + Payload.FIELD);
    }
    return Payload.parse(String.join(",", said));
  }

  /// The body of a presigned URL's request. Any body is allowed, unless the URL or a signed field
  /// restricts it.
  private static Payload ofUrl(Headers headers, QueryString query) {
    if (headers.contains(Payload.FIELD)) {
      return ofHeader(headers);
    }
    String said = query.get("X-Amz-Content-Sha256");
    return said == null ? Payload.unsigned(headers) : Payload.parse(said);
  }

  /// Refuses unsigned fields such as `x-amz-copy-source`. Anybody who has a presigned URL could
  /// otherwise turn it into another request.
  private static void checkAllSigned(Headers headers, SigV4Parameters sigV4) {
    List<String> unsigned = new ArrayList<>();
    if (!sigV4.signedHeaders().contains("host")) {
      unsigned.add("host");
    }
    for (int i = 0; i < headers.size(); i++) {
      String name = FieldName.lower(headers.nameAt(i));
      // Outside of URLs, the signed text has this field's value in place of the body.
      boolean signedElsewhere = name.equals(Payload.FIELD) && !sigV4.inUrl();
      if (name.startsWith("x-amz-") && !signedElsewhere && !sigV4.signedHeaders().contains(name)) {
        unsigned.add(name);
      }
    }
    if (!unsigned.isEmpty()) {
      String names = Wire.text(String.join(", ", unsigned));
      throw new S3Exception(
              ErrorCode.ACCESS_DENIED,
              "There were headers present in the request which were not signed: "
                  + names
                  + ". Sign them. If a proxy in front has added them, it must leave them out.")
          .with("HeadersNotSigned", names);
    }
  }

  /// Values that the client may have signed in place of the received ones, since proxies in front
  /// of this server change fields.
  ///
  /// A configured public host is tried only for the same bucket, so that a signature for one bucket
  /// is never valid for another. Go's SDK signs `Accept-Encoding: identity`, which proxies change.
  private List<Map<String, String>> changed(SigV4Parameters sigV4, Optional<String> bucketOfHost) {
    List<Map<String, String>> readings = new ArrayList<>();
    readings.add(Map.of());
    for (String host : rules.publicHosts()) {
      readings.add(Map.of("host", bucketOfHost.map(bucket -> bucket + ".").orElse("") + host));
    }
    if (sigV4.signedHeaders().contains("accept-encoding")) {
      for (Map<String, String> reading : List.copyOf(readings)) {
        Map<String, String> identity = new TreeMap<>(reading);
        identity.put("accept-encoding", "identity");
        readings.add(identity);
      }
    }
    return readings.subList(1, readings.size());
  }

  private boolean isSigned(
      byte[] key,
      SigV4Parameters sigV4,
      CanonicalRequest canonical,
      Optional<String> bucketOfHost) {
    return isSigned(key, sigV4, canonical.text(Map.of()))
        || changed(sigV4, bucketOfHost).stream()
            .anyMatch(instead -> isSigned(key, sigV4, canonical.text(instead)));
  }

  private static boolean isSigned(byte[] key, SigV4Parameters sigV4, String canonical) {
    return Hmac.same(Hmac.hex(Hmac.sha256(key, toSign(sigV4, canonical))), sigV4.signature());
  }

  private static String toSign(SigV4Parameters sigV4, String canonical) {
    return SigV4Parameters.ALGORITHM
        + "\n"
        + sigV4.timestamp()
        + "\n"
        + sigV4.scope().text()
        + "\n"
        + Hmac.hash(canonical);
  }
}
