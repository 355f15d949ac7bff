package org.martlet.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReedSolomonTest {
  private final Codecs codecs = Codecs.scalar();

  /// The hashes are those of ISA-L 2.30's parity for the same data, with its Cauchy matrix.
  @ParameterizedTest
  @CsvSource({
    "2+1, 60b2eb2e069b14a0c250d6e64bffbf43",
    "4+2, a59e3d237b4b774e74cf1fc523392be0",
    "5+3, adcc6f3f0f4141b3d0ab1ae4f52dcde2",
    "8+3, 59f0a0f0e551f38d940bc627ba698f26",
    "10+4, dcff4cc999def754617e4dfe9dcaa429",
    "20+12, 6572ec5d69f4698cb1f527fc9377ba70",
  })
  @Tag("slow")
  void parityEqualsThatOfIsalWithBothKernels(String text, String md5) throws Exception {
    Scheme scheme = Scheme.parse(text);
    for (Kernel kernel : List.of(new ScalarKernel(), KernelTrial.vectorKernel().orElseThrow())) {
      MessageDigest digest = MessageDigest.getInstance("MD5");
      Arrays.stream(fragments(new ReedSolomon(scheme, () -> kernel), 5000))
          .skip(scheme.data())
          .forEach(digest::update);
      assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(md5);
    }
  }

  @ParameterizedTest
  @CsvSource({"4+2, 21", "8+3, 231", "10+4, 1470", "3+5, 218"})
  void recoversFromEveryPatternOfLoss(String text, int patterns) {
    Scheme scheme = Scheme.parse(text);
    ReedSolomon code = codecs.of(scheme);
    ByteBuffer[] all = fragments(code, 67);
    int[] losses =
        IntStream.range(1, 1 << all.length)
            .filter(lost -> Integer.bitCount(lost) <= scheme.parity())
            .toArray();
    assertThat(losses).hasSize(patterns);
    for (int lost : losses) {
      List<Integer> left = new ArrayList<>(indexes(~lost, all.length).boxed().toList());
      Collections.shuffle(left, new Random(lost));
      int[] present = left.stream().mapToInt(i -> i).limit(scheme.data()).toArray();
      int[] wanted = indexes(lost, all.length).toArray();
      ByteBuffer[] found = buffers(wanted.length, 67);
      code.decoder(present, wanted).decode(pick(all, present), found, 67);
      assertThat(found).isEqualTo(pick(all, wanted));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, Kernel.TILE - 1, Kernel.TILE, Kernel.TILE + 1})
  void decodesAnyRangeAndTouchesNothingElse(int length) {
    ReedSolomon code = codecs.of(new Scheme(3, 2));
    ByteBuffer[] all = fragments(code, 3000);
    Arrays.setAll(all, i -> all[i].slice().position(77).asReadOnlyBuffer());
    ByteBuffer found = ByteBuffer.allocate(3000).position(5);

    code.decoder(new int[] {4, 1, 3}, new int[] {0})
        .decode(pick(all, 4, 1, 3), new ByteBuffer[] {found}, length);

    assertThat(found.array())
        .isEqualTo(ByteBuffer.allocate(3000).put(5, all[0], 77, length).array());
    assertThat(found.position()).isEqualTo(5);
    assertThat(all).allMatch(buffer -> buffer.position() == 77);
  }

  @Test
  void everyFragmentOfOneDataFragmentIsACopy() {
    ByteBuffer[] all = fragments(codecs.of(Scheme.copies(3)), 100);
    assertThat(all).containsOnly(all[0]);
  }

  @Test
  void refusesWrongIndexesAndBuffers() {
    ReedSolomon code = codecs.of(new Scheme(2, 1));
    for (int[] present : new int[][] {{0}, {1, 1}, {0, 3}, {-1, 0}, {0, 1, 2}}) {
      assertThatIllegalArgumentException().isThrownBy(() -> code.decoder(present, new int[] {2}));
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> code.encode(buffers(1, 9), buffers(1, 9), 9));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> code.encode(buffers(2, 9), buffers(1, 8), 9));
  }

  /// The parity's buffers hold noise before.
  private static ByteBuffer[] fragments(ReedSolomon code, int length) {
    ByteBuffer[] all = buffers(code.scheme().fragments(), length);
    int noise = 12345;
    for (ByteBuffer buffer : all) {
      for (int i = 0; i < length; i++) {
        noise = noise * 1103515245 + 12345;
        buffer.put(buffer.position() + i, (byte) (noise >>> 16));
      }
    }
    int k = code.scheme().data();
    code.encode(Arrays.copyOf(all, k), Arrays.copyOfRange(all, k, all.length), length);
    return all;
  }

  /// On the heap and direct, at different positions.
  private static ByteBuffer[] buffers(int count, int length) {
    return IntStream.range(0, count)
        .mapToObj(
            i ->
                (i % 2 == 0
                        ? ByteBuffer.allocate(i + length)
                        : ByteBuffer.allocateDirect(i + length))
                    .position(i))
        .toArray(ByteBuffer[]::new);
  }

  private static IntStream indexes(int bits, int count) {
    return IntStream.range(0, count).filter(i -> (bits >> i & 1) == 1);
  }

  private static ByteBuffer[] pick(ByteBuffer[] all, int... indexes) {
    return Arrays.stream(indexes).mapToObj(i -> all[i]).toArray(ByteBuffer[]::new);
  }
}
