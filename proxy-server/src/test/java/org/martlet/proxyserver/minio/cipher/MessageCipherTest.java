package org.martlet.proxyserver.minio.cipher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Seeds;

class MessageCipherTest {
  private final Random random = new Random(1);

  /// The salt stands in for the key, which takes no time.
  private final MessageCipher quick = new MessageCipher((suite, password, salt) -> salt, random);

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  @Test
  @Tag("slow")
  void aResponseOfMinioOpensOnlyWithItsPassword() throws Exception {
    byte[] message =
        Base64.getMimeDecoder()
            .decode(
                """
        SkN+naT6SWqn4XLcj0/Ht2Gzuub66oKdT2laeEBp/SkAcDhgY/LJ+J8g5HMS6har2TIIDTYzkBhYtbgJ
        9V/rNLRKEdDTwInygxJp76PZ4jD/yX70SVxp4VixYfg0wkHZrTCepLGCokXUagd6YzZLNRQ/bWjl4p2n
        C+Hht01cw1OG2e+F/P9eLmvbrByQX2Fb42fDewv5ltSQC4HfPoQPQr2QfUmXqG8RjvIv6g==
        """);
    MessageCipher cipher = new MessageCipher(CipherSuite::key, random);

    assertThat(cipher.decrypt("rootsecret", message).orElseThrow())
        .asString(UTF_8)
        .startsWith("{\"ann\":{");
    assertThat(cipher.decrypt("rootsecreT", message)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 48, 256, 2048, 2064, 6400})
  void argon2idAgreesWithBouncyCastle(int kib) {
    byte[] password = bytes(random.nextInt(kib));
    byte[] salt = bytes(32);
    Argon2BytesGenerator reference = new Argon2BytesGenerator();
    reference.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withIterations(1)
            .withParallelism(4)
            .withMemoryAsKB(kib)
            .withSalt(salt)
            .build());
    byte[] expected = new byte[32];
    reference.generateBytes(password, expected);

    assertThat(Argon2id.derive(password, salt, kib)).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void textsAroundTheSizeOfAFragmentComeBack(CipherSuite suite) throws Exception {
    for (int length : new int[] {0, 1, 16_383, 16_384, 16_385, 32_768, 40_000}) {
      byte[] text = bytes(length);
      assertThat(quick.decrypt("", quick.encrypt(suite, "", text)).orElseThrow()).isEqualTo(text);
    }
  }

  @Test
  void fragmentsCannotBeDroppedOrRepeated() throws Exception {
    byte[] message = quick.encrypt(CipherSuite.PBKDF2_AES_GCM, "", bytes(40_000));
    assertThat(quick.decrypt("", Arrays.copyOf(message, 41 + 16_400))).isEmpty();
    System.arraycopy(message, 41, message, 41 + 16_400, 16_400);
    assertThat(quick.decrypt("", message)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void everyDamagedMessageIsRefused(CipherSuite suite) throws Exception {
    for (long seed : Seeds.from(1, 300, 300)) {
      random.setSeed(seed);
      byte[] message =
          quick.encrypt(suite, "", bytes(random.nextInt(40) + (seed % 10 == 0 ? 16_370 : 0)));
      byte[] shorter = Arrays.copyOf(message, message.length - 1 - random.nextInt(57));
      byte[] longer = Arrays.copyOf(message, message.length + 1 + random.nextInt(40));
      message[random.nextInt(message.length)] ^= (byte) (1 | random.nextInt());
      for (byte[] damaged : List.of(message, shorter, longer, bytes(random.nextInt(99)))) {
        assertThat(quick.decrypt("", damaged)).as("seed %d", seed).isEmpty();
      }
    }
  }
}
