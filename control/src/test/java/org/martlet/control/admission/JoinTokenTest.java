package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.tls.NewCertificate;
import org.martlet.common.tls.TestAuthority;
import org.martlet.control.operator.UserMistake;

class JoinTokenTest {
  private static final Instant EXPIRY = Instant.parse("2027-01-01T12:00:00Z");
  private static final byte[] SECRET = "the secret of the cluster".getBytes(UTF_8);
  private static final byte[] NEXT = "the next secret of the cluster".getBytes(UTF_8);

  private static final Endpoint ISSUER = new Endpoint("fd00::11", 6200);

  private final X509Certificate authority = authority();
  private final ClusterSecret secret = new ClusterSecret(SECRET);
  private final String text = JoinToken.issue(authority, secret, EXPIRY, 7, ISSUER).reveal();

  private static X509Certificate authority() {
    return NewCertificate.authority("a", TestAuthority.valid(-1, 1)).certificate();
  }

  @Test
  void namesItsAuthorityAndItsExpiryAndShowsItselfInNoLog() {
    JoinToken token = JoinToken.parse(" " + text + "\r\n");
    assertThat(token.expiry()).isEqualTo(EXPIRY);
    assertThat(token.issuer()).isEqualTo(ISSUER);
    assertThat(token.isOf(authority)).isTrue();
    assertThat(token.isOf(authority())).isFalse();
    assertThat(token).hasToString("(hidden)");
  }

  @Test
  void worksUntilItsSecretIsRetired() {
    JoinToken token = JoinToken.parse(text);
    assertThat(token.isSignedWith(secret)).isTrue();
    assertThat(token.isSignedWith(new ClusterSecret(NEXT, SECRET))).isTrue();
    assertThat(token.isSignedWith(new ClusterSecret(NEXT))).isFalse();
  }

  @Test
  void itsExpiryCannotBeMoved() {
    ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(5)));
    bytes.putLong(Fingerprint.BYTES, Long.MAX_VALUE);
    CRC32 crc = new CRC32();
    crc.update(bytes.array(), 0, bytes.limit() - 4);
    bytes.putInt(bytes.limit() - 4, (int) crc.getValue());

    JoinToken changed =
        JoinToken.parse("mjt1_" + Base64.getUrlEncoder().encodeToString(bytes.array()));

    assertThat(changed.expiry()).isAfter(EXPIRY);
    assertThat(changed.isSignedWith(secret)).isFalse();
  }

  @Test
  void everySlipInCopyingIsRefusedWithoutShowingTheToken() {
    Random random = new Random(28);
    for (int round = 0; round < 2000; round++) {
      StringBuilder slip = new StringBuilder(text);
      int at = random.nextInt(text.length());
      char other = (char) ('!' + random.nextInt(200));
      switch (random.nextInt(3)) {
        case 0 -> slip.setCharAt(at, other == text.charAt(at) ? '=' : other);
        case 1 -> slip.insert(at, other);
        default -> slip.setLength(at);
      }
      assertThatIllegalArgumentException()
          .isThrownBy(() -> JoinToken.parse(slip.toString()))
          .withMessageContaining("join token")
          .withMessageNotContaining(text.substring(40, 60));
    }
  }

  @Test
  void aJoinSecretThatCouldBeGuessedIsRefused() {
    assertThatThrownBy(() -> JoinSecret.in(Map.of(JoinSecret.VARIABLE, "hunter2")))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining("32 random characters")
        .hasMessageNotContaining("hunter2");
  }
}
