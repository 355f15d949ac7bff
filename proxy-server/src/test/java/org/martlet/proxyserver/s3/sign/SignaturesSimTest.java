package org.martlet.proxyserver.s3.sign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Changes what clients signed, byte by byte and at random: nothing that was changed is accepted,
/// and nothing makes another fault than the client's.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SignaturesSimTest {
  /// So far apart are the bytes that are changed in one request; in the next one, others are.
  private static final int STEP = 13;

  private static final Pattern SIGNED_HEADERS =
      Pattern.compile("SignedHeaders(?:=|%3D)([^,&]+)", Pattern.CASE_INSENSITIVE);

  /// Pieces that mean something somewhere.
  private static final List<String> PIECES =
      List.of(
          "AWS4-HMAC-SHA256 ",
          "AWS ",
          "Credential=",
          "SignedHeaders=",
          "Signature=",
          "X-Amz-Algorithm=AWS4-HMAC-SHA256",
          "X-Amz-Credential",
          "X-Amz-Date",
          "X-Amz-Expires",
          "X-Amz-SignedHeaders",
          "X-Amz-Signature",
          "AWSAccessKeyId",
          "Expires",
          "test:tester",
          "/20261223/us-east-1/s3/aws4_request",
          "host;x-amz-date",
          "x-amz-content-sha256",
          "STREAMING-AWS4-HMAC-SHA256-PAYLOAD",
          "UNSIGNED-PAYLOAD",
          "20261223T120000Z",
          "Wed, 23 Dec 2026 12:00:00 GMT",
          "-999999999-01-01",
          "99999999999999999999",
          "&",
          "=",
          "?",
          "/",
          ",",
          ";",
          ":",
          "%",
          "%0A",
          "%ff",
          "+",
          " ",
          "\t",
          "\u00fc",
          "\u00ff");

  private final Signatures signatures =
      new Signatures(
          new KnownCredentials("test:tester", "testing"),
          new SignatureRules(Optional.empty(), List.of("public.example.org")));

  @Test
  void noChangedByteIsAccepted() throws IOException {
    int refused = 0;
    for (ClientRequest sent : ClientRequest.all().toList()) {
      Request request = sent.request();
      if (!request.headers().getOr("Authorization", request.target()).contains("SignedHeaders")) {
        continue;
      }
      String target = request.target();
      for (int i = 1 + refused % STEP; i < target.length(); i += STEP) {
        Request changed =
            Request.withoutBody(request.method(), changed(target, i), request.headers());
        assertRefused(sent, changed, "target at " + i);
        refused++;
      }
      for (String name : signedHeaders(request)) {
        String value = request.headers().getOr(name, "");
        for (int i = refused % STEP; i < value.length(); i += STEP) {
          Headers headers = request.headers().copy().set(name, changed(value, i));
          Request changed = Request.withoutBody(request.method(), target, headers);
          assertRefused(sent, changed, name + " at " + i);
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(1000);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Timeout(60)
  void everyTextHasAnAnswer(long seed) throws IOException {
    Random random = new Random(seed);
    List<ClientRequest> sent = ClientRequest.all().toList();
    for (int round = 0; round < 4000; round++) {
      ClientRequest client = sent.get(random.nextInt(sent.size()));
      Request request = client.request();
      Headers headers = new Headers();
      request
          .headers()
          .forEach(
              (name, value) -> {
                if (random.nextInt(12) > 0) {
                  headers.add(name, random.nextInt(6) == 0 ? mutated(value, random) : value);
                }
              });
      String target = random.nextInt(2) == 0 ? request.target() : mutated(request.target(), random);
      answer(Request.withoutBody(request.method(), target, headers), client.time(), seed, round);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Timeout(60)
  void everyFormHasAnAnswer(long seed) {
    Random random = new Random(seed);
    String policy =
        "{\"expiration\":\"2030-01-01T00:00:00Z\",\"conditions\":[{\"bucket\":\"b\"},"
            + "[\"starts-with\",\"$key\",\"\"],[\"content-length-range\",1,2]]}";
    for (int round = 0; round < 4000; round++) {
      try {
        FormFields fields = FormsTest.signed(mutated(policy, random));
        fields.add(mutated("key", random), mutated("${filename}", random));
        signatures.verifyForm(fields, "b", mutated("a/b\\c", random), TestSigner.NOW);
      } catch (S3Exception e) {
        // An answer.
      } catch (RuntimeException e) {
        fail("seed " + seed + ", round " + round, e);
      }
    }
  }

  /// The longest heads that the server takes, filled with what costs most.
  @ParameterizedTest
  @ValueSource(strings = {"a;", "host;", "&", "a=%FF&", "%", "/", ",", "Credential=,", " ", "=&+"})
  @Timeout(30)
  void longTextsAreAnsweredSoon(String piece) {
    String many = piece.repeat(16_000 / piece.length());
    Headers headers =
        Headers.of("Host", "a", "x-amz-date", "20261223T120000Z", "x-amz-content-sha256", many);
    for (int i = 0; i < 200; i++) {
      headers.add("x-amz-meta-" + i, many.substring(0, 200));
    }
    String credential = "Credential=test:tester/20261223/us-east-1/s3/aws4_request,";
    for (String authorization :
        List.of(
            many,
            "AWS " + many,
            "AWS4-HMAC-SHA256 " + many,
            "AWS4-HMAC-SHA256 " + credential + "SignedHeaders=" + many + ",Signature=" + many)) {
      Headers all = headers.copy().add("Authorization", authorization);
      String target = "/" + many.substring(0, 4000) + "?" + many.substring(0, 4000);
      answer(Request.withoutBody("GET", target, all), TestSigner.NOW, 0, 0);
      all.set("x-amz-content-sha256", "UNSIGNED-PAYLOAD");
      answer(Request.withoutBody("GET", target, all), TestSigner.NOW, 0, 0);
    }
  }

  private void answer(Request request, Instant now, long seed, int round) {
    try {
      signatures.verify(request, Optional.empty(), now);
      PresignedUrlFields.of(request);
    } catch (S3Exception e) {
      assertThat(e.code().status()).isBetween(400, 501);
    } catch (RuntimeException e) {
      fail("seed " + seed + ", round " + round + ": " + request.target(), e);
    }
  }

  private void assertRefused(ClientRequest sent, Request changed, String what) {
    try {
      Signed signed = signatures.verify(changed, sent.bucket(), sent.time());
      // Without what makes it a signed request it is one of nobody.
      assertThat(signed.who()).as(sent + ": " + what).isEmpty();
    } catch (S3Exception e) {
      assertThat(e.code().status()).isLessThan(500);
    }
  }

  /// Another character there, which cannot mean the same.
  private static String changed(String text, int at) {
    char c = text.charAt(at);
    char other = c == '1' ? '2' : '1';
    return text.substring(0, at) + other + text.substring(at + 1);
  }

  private static List<String> signedHeaders(Request request) {
    Matcher names =
        SIGNED_HEADERS.matcher(request.headers().getOr("Authorization", request.target()));
    List<String> found = new ArrayList<>(List.of("Authorization"));
    if (names.find()) {
      found.addAll(List.of(names.group(1).toLowerCase(Locale.ROOT).split(";|%3b")));
    }
    return found;
  }

  private static String mutated(String text, Random random) {
    StringBuilder changed = new StringBuilder(text);
    for (int i = random.nextInt(4); i >= 0; i--) {
      int at = random.nextInt(changed.length() + 1);
      int end = Math.min(changed.length(), at + random.nextInt(12));
      switch (random.nextInt(4)) {
        case 0 -> changed.delete(at, end);
        case 1 -> changed.insert(at, PIECES.get(random.nextInt(PIECES.size())));
        case 2 -> changed.insert(at, changed.substring(at, end));
        default -> changed.insert(at, (char) (' ' + random.nextInt(95)));
      }
    }
    return new String(
        changed.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);
  }
}
