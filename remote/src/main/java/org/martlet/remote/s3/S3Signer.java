package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.HostAndPort;
import java.net.URI;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import org.martlet.common.http.Headers;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/// Signs requests to an S3 API with Signature Version 4.
///
/// - Threads: any.
public final class S3Signer {
  public static final String DEFAULT_REGION = "us-east-1";

  private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();
  private final AwsCredentialsIdentity key;
  private final Clock clock;

  public S3Signer(String accessKey, String secret, InstantSource clock) {
    this(accessKey, secret, Optional.empty(), clock);
  }

  /// @param token of a temporary key
  S3Signer(String accessKey, String secret, Optional<String> token, InstantSource clock) {
    this.key =
        token.isPresent()
            ? AwsSessionCredentialsIdentity.create(accessKey, secret, token.get())
            : AwsCredentialsIdentity.create(accessKey, secret);
    this.clock = clock.withZone(ZoneOffset.UTC);
  }

  /// The given headers, with `Host` and the signature.
  ///
  /// @param body empty to leave it unsigned
  public Headers sign(
      String method, URI url, String region, Headers headers, Optional<byte[]> body) {
    // Java's URI has no host if its name has an underscore.
    HostAndPort server = HostAndPort.fromString(url.getRawAuthority());
    SdkHttpRequest.Builder request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.fromValue(method))
            .uri(URI.create(url.toString().replaceFirst("//[^/?]*", "//host")))
            .host(server.getHost().contains(":") ? "[" + server.getHost() + "]" : server.getHost())
            .port(server.getPortOrDefault(-1))
            .encodedPath(url.getRawPath());
    // The SDK signs text as UTF-8, and a value has one char for each byte.
    headers.forEach(
        (name, value) -> request.appendHeader(name, new String(value.getBytes(ISO_8859_1), UTF_8)));
    // Google changes this one before it checks the signature.
    request.removeHeader("Accept-Encoding");
    var signing =
        SignRequest.builder(key)
            .request(request.build())
            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
            .putProperty(AwsV4HttpSigner.REGION_NAME, region)
            .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, clock)
            .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
            .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
            .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, body.isPresent());
    body.map(ContentStreamProvider::fromByteArrayUnsafe).ifPresent(signing::payload);
    Headers signed = new Headers();
    headers.all("Accept-Encoding").forEach(value -> signed.add("Accept-Encoding", value));
    signer
        .sign(signing.build())
        .request()
        .forEachHeader(
            (name, values) ->
                values.forEach(
                    value -> signed.add(name, new String(value.getBytes(UTF_8), ISO_8859_1))));
    return signed;
  }
}
