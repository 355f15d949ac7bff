package org.martlet.storageservice.checksum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.CrcSum;
import org.martlet.common.protocol.Attributes;

class ChecksumsTest {
  private static byte[] hash(ChecksumAlgorithm algorithm, byte[] content) {
    Hasher hasher = Hasher.of(algorithm);
    hasher.update(ByteBuffer.wrap(content));
    return hasher.value();
  }

  private static Checksum whole(ChecksumAlgorithm algorithm, byte[] content) {
    return Checksum.of(algorithm, hash(algorithm, content));
  }

  /// CRCs: the catalogue of parametrised CRC algorithms; digests: RFC 1321 and FIPS 180;
  /// xxHash: what its own program `xxhsum` prints.
  @ParameterizedTest
  @CsvSource({
    "CRC32, 123456789, cbf43926",
    "CRC32C, 123456789, e3069283",
    "CRC64NVME, 123456789, ae8b14860a799888",
    "XXHASH64, abc, 44bc2cf5ad770999",
    "XXHASH3, abc, 78af5f94892f3950",
    "XXHASH128, abc, 06b05ab6733a618578af5f94892f3950",
    "MD5, abc, 900150983cd24fb0d6963f7d28e17f72",
    "SHA1, abc, a9993e364706816aba3e25717850c26c9cd0d89d",
    "SHA256, abc, ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad",
    "SHA512, abc, ddaf35a193617abacc417349ae20413112e6fa4e89a97ea20a9eeee64b55d39a"
        + "2192992a274fc1a836ba3c23a3feebbd454d4423643ce80e2a9ac94fa54ca49f"
  })
  void computesThePublishedValues(ChecksumAlgorithm algorithm, String content, String expected) {
    byte[] value = hash(algorithm, content.getBytes(StandardCharsets.ISO_8859_1));

    assertThat(HexFormat.of().formatHex(value)).isEqualTo(expected);
    assertThat(value).hasSize(algorithm.bytes());
  }

  /// NVM Command Set Specification 1.0, figure "64b CRC Test Cases": 4 KiB of zeros, of ones, and
  /// counting up.
  @Test
  void computesTheTestCasesOfNvme() {
    byte[] zeros = new byte[4096];
    byte[] ones = new byte[4096];
    Arrays.fill(ones, (byte) 0xff);

    assertThat(HexFormat.of().formatHex(hash(ChecksumAlgorithm.CRC64NVME, zeros)))
        .isEqualTo("6482d367eb22b64e");
    assertThat(HexFormat.of().formatHex(hash(ChecksumAlgorithm.CRC64NVME, ones)))
        .isEqualTo("c0ddba7302eca3ac");
  }

  @ParameterizedTest
  @EnumSource(names = {"CRC64NVME", "XXHASH64", "XXHASH3", "XXHASH128"})
  void computesTheSameWhereverBuffersEnd(ChecksumAlgorithm algorithm) {
    Random random = new Random(1);
    byte[] content = new byte[10_000];
    random.nextBytes(content);
    byte[] expected = hash(algorithm, content);
    for (int round = 0; round < 200; round++) {
      Hasher hasher = Hasher.of(algorithm);
      ByteBuffer direct = ByteBuffer.allocateDirect(content.length).put(content).flip();
      while (direct.hasRemaining()) {
        int size = Math.min(direct.remaining(), 1 + random.nextInt(round + 1));
        hasher.update(direct.slice(direct.position(), size).asReadOnlyBuffer());
        direct.position(direct.position() + size);
      }
      assertThat(hasher.value()).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CRC32", "CRC32C", "CRC64NVME"})
  void addsTheChecksumsOfPartsUpToThatOfTheWhole(ChecksumAlgorithm algorithm) {
    Random random = new Random(2);
    for (int round = 0; round < 100; round++) {
      byte[] content = new byte[random.nextInt(20_000)];
      random.nextBytes(content);
      ChecksumOfParts sum = new ChecksumOfParts(algorithm, ChecksumType.FULL_OBJECT);
      int at = 0;
      while (at < content.length) {
        int end = Math.min(content.length, at + random.nextInt(5_000));
        sum.add(whole(algorithm, Arrays.copyOfRange(content, at, end)), end - at);
        at = end;
      }

      assertThat(sum.result()).isEqualTo(whole(algorithm, content));
    }
  }

  /// Five TiB of zeros cannot be hashed here, but added up from halves in two ways.
  @Test
  void addsUpVeryLargeParts() {
    CrcSum sum = new CrcSum(Crc64Nvme.POLYNOMIAL, 64);
    long crc = ByteBuffer.wrap(hash(ChecksumAlgorithm.CRC64NVME, new byte[1 << 20])).getLong();
    long size = 1 << 20;
    for (; size < 5L << 40; size *= 2) {
      crc = sum.of(crc, crc, size);
    }
    long one = ByteBuffer.wrap(hash(ChecksumAlgorithm.CRC64NVME, new byte[1])).getLong();

    assertThat(sum.of(one, crc, size)).isEqualTo(sum.of(crc, one, 1));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "CRC32",
        "CRC32C",
        "SHA1",
        "SHA256",
        "SHA512",
        "MD5",
        "XXHASH64",
        "XXHASH3",
        "XXHASH128"
      })
  void hashesTheValuesOfPartsForACompositeOne(ChecksumAlgorithm algorithm) {
    byte[] one = {1, 2, 3};
    byte[] two = {4};
    ChecksumOfParts parts = new ChecksumOfParts(algorithm, ChecksumType.COMPOSITE);
    parts.add(whole(algorithm, one), one.length);
    parts.add(whole(algorithm, two), two.length);

    byte[] values = Arrays.copyOf(hash(algorithm, one), 2 * algorithm.bytes());
    System.arraycopy(hash(algorithm, two), 0, values, algorithm.bytes(), algorithm.bytes());
    String expected = Base64.getEncoder().encodeToString(hash(algorithm, values)) + "-2";
    assertThat(parts.result()).isEqualTo(new Checksum(algorithm, ChecksumType.COMPOSITE, expected));
  }

  @Test
  void refusesTypesThatAnAlgorithmDoesNotHave() {
    assertThatThrownBy(
            () -> new ChecksumOfParts(ChecksumAlgorithm.SHA256, ChecksumType.FULL_OBJECT))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(
            () -> new ChecksumOfParts(ChecksumAlgorithm.CRC64NVME, ChecksumType.COMPOSITE))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @EnumSource
  void isKeptAsAnAttribute(ChecksumAlgorithm algorithm) {
    Checksum composite = new Checksum(algorithm, ChecksumType.COMPOSITE, "AAAA+/==-12");

    assertThat(Checksum.of(composite.addTo(new Headers()))).contains(composite);
    assertThat(Checksum.of(new Headers())).isEmpty();
    assertThat(Checksum.of(Headers.of(Attributes.CHECKSUM, algorithm + " NEWER AAAA"))).isEmpty();
    assertThat(ChecksumAlgorithm.named(algorithm.name().toLowerCase(java.util.Locale.ROOT)))
        .contains(algorithm);
  }
}
