package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.runtime.Version;

class BackendSignatureTest {
  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
  private static final byte[] SECRET = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private final BackendSignature signature = at(NOW);

  private static BackendSignature at(Instant now) {
    return BackendSignature.with(SECRET, InstantSource.fixed(now));
  }

  private Headers signed() {
    Headers headers = new Headers();
    signature.sign("PUT", "/d1/5/a/c/o?x=1", 7, headers);
    return headers;
  }

  @Test
  void theServerThatIsMeantIsSigned() {
    Headers headers = new Headers();
    signature.sign(new Endpoint("node1", 6200), "PUT", "/d1/5/a/c/o", 7, headers);
    assertThat(headers.get("Host")).isEqualTo("node1:6200");
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o", 7, headers)).isNull();
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o", 7, headers.set("Host", "node2:6200")))
        .contains("another server");
  }

  @Test
  void acceptsWhatItSigned() {
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o?x=1", 7, signed())).isNull();
  }

  @Test
  void refusesAnotherMethodTargetOrLength() {
    assertThat(signature.refusal("GET", "/d1/5/a/c/o?x=1", 7, signed())).contains("signature");
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o?x=2", 7, signed())).contains("signature");
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o?x=1", 8, signed())).contains("signature");
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o?x=1", -1, signed())).contains("signature");
  }

  @Test
  void refusesAnotherSecret() {
    byte[] other = "0123456789abcdeg".getBytes(StandardCharsets.US_ASCII);
    assertThat(
            BackendSignature.with(other, InstantSource.fixed(NOW))
                .refusal("PUT", "/d1/5/a/c/o?x=1", 7, signed()))
        .contains("secret");
  }

  @ParameterizedTest
  @ValueSource(longs = {-301, 301, 86_400})
  void refusesADateOutsideTheWindow(long secondsOff) {
    assertThat(at(NOW.plusSeconds(secondsOff)).refusal("PUT", "/d1/5/a/c/o?x=1", 7, signed()))
        .contains("5 minutes");
  }

  @ParameterizedTest
  @ValueSource(longs = {-300, 0, 300})
  void acceptsADateAtTheEdgeOfTheWindow(long secondsOff) {
    assertThat(at(NOW.plusSeconds(secondsOff)).refusal("PUT", "/d1/5/a/c/o?x=1", 7, signed()))
        .isNull();
  }

  @Test
  void aChangedDateOrVersionBreaksTheSignature() {
    String later = Long.toString(NOW.getEpochSecond() + 1);
    assertThat(
            signature.refusal(
                "PUT", "/d1/5/a/c/o?x=1", 7, signed().set(BackendHeaders.DATE, later)))
        .contains("signature");
    assertThat(
            signature.refusal(
                "PUT",
                "/d1/5/a/c/o?x=1",
                7,
                signed()
                    .set(BackendHeaders.VERSION, ProtocolGeneration.OWN + " h")
                    .set("Host", "h")))
        .contains("signature");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1 node1:6200", "", Version.GENERATION + "0", "999 node1:6200"})
  void refusesAnotherGenerationAlsoWhereAuthenticationIsOff(String version) {
    Headers headers = signed().set(BackendHeaders.VERSION, version);
    for (BackendSignature one : List.of(signature, BackendSignature.none(() -> NOW))) {
      assertThat(one.refusal("PUT", "/d1/5/a/c/o?x=1", 7, headers))
          .contains("protocol generation", "stop Martlet on all machines");
    }
  }

  @Test
  void aServerThatOnlyChecksTheSignatureWithThePlainSecretRefusesThisGeneration() {
    Headers headers = signed();
    String message =
        "%s\nPUT\n/d1/5/a/c/o?x=1\n%d\n7".formatted(ProtocolGeneration.OWN, NOW.getEpochSecond());
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    byte[] mac = HexFormat.of().parseHex(headers.get(BackendHeaders.SIGNATURE));
    ClusterSecret secret = new ClusterSecret(SECRET);
    assertThat(secret.signed("request of generation " + Version.GENERATION, text, mac)).isTrue();
    assertThat(secret.signed(text, mac)).isFalse();
  }

  @Test
  void aSenderTellsAnotherGenerationFromAnotherSecret() {
    Response own = ProtocolGeneration.unauthorized("the signature is wrong").response();
    assertThat(ProtocolGeneration.mismatch(own.status(), own.headers())).isEmpty();
    assertThat(ProtocolGeneration.mismatch(503, new Headers())).isEmpty();
    assertThat(ProtocolGeneration.mismatch(401, new Headers()).orElseThrow()).contains("earlier");
    assertThat(
            ProtocolGeneration.mismatch(401, Headers.of(ProtocolGeneration.HEADER, "999"))
                .orElseThrow())
        .contains("generation 999");
  }

  @ParameterizedTest
  @ValueSource(strings = {BackendHeaders.DATE, BackendHeaders.SIGNATURE, BackendHeaders.VERSION})
  void refusesWhatIsNotWhollySigned(String missing) {
    assertThat(signature.refusal("PUT", "/d1/5/a/c/o?x=1", 7, signed().remove(missing)))
        .contains("not signed");
  }

  @Test
  void refusesASignatureThatIsNoHexadecimal() {
    assertThat(
            signature.refusal(
                "PUT", "/d1/5/a/c/o?x=1", 7, signed().set(BackendHeaders.SIGNATURE, "zz")))
        .isNotNull();
  }

  @Test
  void demandsNoSignatureWhereAuthenticationIsOff() {
    BackendSignature none = BackendSignature.none(InstantSource.fixed(NOW));
    assertThat(none.refusal("PUT", "/x", 0, new Headers())).isNull();
  }

  @Test
  void refusesAShortSecret() {
    assertThatThrownBy(() -> BackendSignature.with(new byte[15], InstantSource.fixed(NOW)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
