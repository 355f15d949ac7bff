package org.martlet.storageservice.checksum;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Crc64NvmeTest {
  /// By the definition, bit by bit.
  private static long after(long register, byte[] bytes, int from, int to) {
    long crc = register;
    for (int i = from; i < to; i++) {
      crc ^= bytes[i] & 0xff;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ Crc64Nvme.POLYNOMIAL;
      }
    }
    return crc;
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 20, 1000, 70_000, 400_000})
  void isRightAfterEachPieceOfALongMessage(int longestPiece) {
    Random random = new Random(longestPiece);
    byte[] message = new byte[longestPiece < 100 ? 66_000 : 1_000_003];
    random.nextBytes(message);
    ByteBuffer direct = ByteBuffer.allocateDirect(message.length).put(message);
    Crc64Nvme crc = new Crc64Nvme();
    long expected = -1;
    for (int at = 0; at < message.length; ) {
      int count = Math.min(message.length - at, random.nextInt(longestPiece + 1));
      if (random.nextBoolean()) {
        crc.update(message, at, count);
      } else {
        crc.update(direct.slice(at, count).asReadOnlyBuffer());
      }
      expected = after(expected, message, at, at + count);
      at += count;
      assertThat(crc.getValue()).as("after %d bytes", at).isEqualTo(~expected);
    }
  }

  @Test
  void beginsAgainAfterALongMessage() {
    Crc64Nvme crc = new Crc64Nvme();
    crc.update(new byte[100_001]);
    crc.reset();
    crc.update("123456789".getBytes(StandardCharsets.US_ASCII));
    assertThat(crc.getValue()).isEqualTo(0xae8b14860a799888L);
  }
}
