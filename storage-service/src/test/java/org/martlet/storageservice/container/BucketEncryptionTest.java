package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;

class BucketEncryptionTest {
  private static final String OPTIONS = "X-Container-Sysmeta-Encryption";
  private static final String DEFAULT = "X-Container-Sysmeta-Default-Encryption";

  private static BucketEncryption read(String options, String byDefault) {
    return BucketEncryption.of(ContainerInfo.of(Headers.of(OPTIONS, options, DEFAULT, byDefault)));
  }

  @ParameterizedTest
  @CsvFileSource(resources = "bucket-encryption.csv")
  void storedFormsAreReadAndWrittenAsEver(
      String options,
      String byDefault,
      BucketEncryption.Mode mode,
      String keyId,
      boolean hasBucketKey,
      boolean blocks) {
    BucketEncryption setting = read(options, byDefault);
    assertThat(setting.mode()).isEqualTo(mode);
    assertThat(setting.kmsKeyId()).isEqualTo(Optional.ofNullable(keyId));
    assertThat(setting.hasBucketKey()).isEqualTo(hasBucketKey);
    assertThat(setting.blocksCustomerKeys()).isEqualTo(blocks);
    assertThat(setting.stored().get(OPTIONS)).isEqualTo(options);
    assertThat(setting.stored().get(DEFAULT)).isEqualTo(byDefault);
  }

  @Test
  void anOlderProxyCanDeleteTheSetting() {
    assertThat(read("", "aws:kms payroll")).isEqualTo(BucketEncryption.UNSET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws:kms:dsse", "AES256 payroll", "aws:kms a b", "aws:kms %ff"})
  void anUnknownDefaultIsNotTakenForNone(String byDefault) {
    assertThatThrownBy(() -> read("false", byDefault)).isInstanceOf(Failure.class);
  }
}
