package org.martlet.proxyserver.s3.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.seal.Encryption;

class EncryptionHeadersTest {
  private static final String KEY = "dGVzdGFlczI1NnRlc3RhZXMyNTZ0ZXN0YWVzMjU2MTI=";
  private static final String MD5 = "ezatpv/Yg0KkjX+5ZcsxdQ==";
  private static final String SSE_C =
      "-customer-algorithm=AES256 -customer-key=" + KEY + " -customer-key-md5=" + MD5;

  /// @param fields each the end of a name, `=` and a value. A later one replaces an earlier one
  private static Encryption parse(String fields) {
    Headers headers = new Headers();
    for (String field : fields.split(" ")) {
      String[] parts = field.split("=", 2);
      headers.set(EncryptionHeaders.ALGORITHM + parts[0], parts[1]);
    }
    return EncryptionHeaders.parse(
        headers, CustomerKeyHeaders.OBJECT.in(headers, () -> true), true);
  }

  @Test
  void eachModeIsRead() {
    assertThat(parse("-aws-kms-key-id= -customer-key=")).isEqualTo(Encryption.BY_DEFAULT);
    assertThat(parse("=AES256 -bucket-key-enabled=true")).isEqualTo(Encryption.SERVER_KEY);
    assertThat(parse("=aws:kms"))
        .isEqualTo(new Encryption.Kms(Optional.empty(), Optional.empty(), true));
    assertThat(parse("=aws:kms -aws-kms-key-id=a -context=eyJhIjoiYiJ9 -bucket-key-enabled=False"))
        .isEqualTo(new Encryption.Kms(Optional.of("a"), Optional.of("eyJhIjoiYiJ9"), false));
    assertThat(parse(SSE_C)).isInstanceOf(Encryption.Customer.class);
  }

  @ParameterizedTest
  @CsvSource({
    "=aes256, InvalidArgument, must be AES256",
    "=, InvalidArgument, must be AES256",
    "'=AES256,aws:kms', InvalidArgument, must be AES256",
    "=aws:kms:dsse, NotImplemented, DSSE",
    "-aws-kms-key-id=a, InvalidArgument, requires",
    "=AES256 -context=e30=, InvalidArgument, requires",
    "=aws:kms -context=!, InvalidArgument, JSON",
    "=aws:kms -context=W10=, InvalidArgument, JSON",
    "=aws:kms -context=eyJhIjoxfQ==, InvalidArgument, JSON",
    "=aws:kms -bucket-key-enabled=yes, InvalidArgument, true or false",
    SSE_C + " =AES256, InvalidArgument, incompatible",
    SSE_C + " -aws-kms-key-id=a, InvalidArgument, requires",
    SSE_C + " -customer-algorithm=, InvalidArgument, valid encryption algorithm",
    SSE_C + " -customer-algorithm=" + KEY + ", InvalidEncryptionAlgorithmError, AES256",
    SSE_C + " -customer-key=, InvalidArgument, appropriate secret key",
    SSE_C + " -customer-key=" + MD5 + ", InvalidArgument, 32 bytes",
    SSE_C + " -customer-key=" + KEY + "!, InvalidArgument, 32 bytes",
    SSE_C + " -customer-key-md5=, InvalidArgument, client calculated MD5",
    SSE_C + " -customer-key-md5=" + KEY + ", InvalidArgument, did not match",
  })
  void wrongHeadersAreRefusedWithoutShowingTheKey(String fields, String code, String text) {
    assertThatThrownBy(() -> parse(fields))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem ->
                assertThat(problem.getMessage() + problem.details())
                    .startsWith(code)
                    .contains(text)
                    .doesNotContain(KEY));
  }

  @Test
  void aDamagedValueIsRefusedOrStillEncrypts() {
    Random random = new Random(36);
    List<String> names = List.of("=aws:kms -context=", SSE_C + " -customer-key=");
    for (int i = 0; i < 2000; i++) {
      byte[] value = "{\"team\":\"blue\",\"year\":\"2026...\"}".getBytes(StandardCharsets.UTF_8);
      for (int n = random.nextInt(4); n > 0; n--) {
        value[random.nextInt(value.length)] = (byte) (random.nextInt(2) * random.nextInt());
      }
      String text = Base64.getEncoder().encodeToString(value).substring(random.nextInt(2));
      try {
        assertThat(parse(names.get(i % 2) + text)).isInstanceOf(Encryption.Kms.class);
      } catch (S3Exception refused) {
        assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
      }
    }
  }
}
