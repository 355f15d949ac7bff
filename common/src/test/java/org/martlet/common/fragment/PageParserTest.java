package org.martlet.common.fragment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;

class PageParserTest {
  private static final BodyId ID = new BodyId(new Timestamp(3, 4));
  private static final byte[] PAGE =
      Bytes.concat(frame(5).head(), new byte[] {1, 2, 3, 4, 5}, frame(0).head());

  private static FragmentFrame frame(long length) {
    CodedBody body =
        new CodedBody(ID, 1, 0, new Scheme(2, 1), 2 * length, 6, List.of(7, 8, 9), Instant.EPOCH);
    return new FragmentFrame(
        new BodyName(new ObjectHash(1, 2), ID).fragment(2),
        new Described(ObjectPath.object("a", "c", "o"), body));
  }

  /// The whole fragments, written again.
  private static byte[] parse(byte[] page, int piece) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    PageParser parser =
        new PageParser(
            frame ->
                new PageParser.Receiver() {
                  private final ByteBuffer bytes = ByteBuffer.allocate(frame.length());

                  @Override
                  public void bytes(ByteBuffer more) {
                    bytes.put(more);
                  }

                  @Override
                  public void end() {
                    all.writeBytes(Bytes.concat(frame.head(), bytes.array()));
                  }
                });
    for (int at = 0; at < page.length; at += piece) {
      parser.accept(ByteBuffer.wrap(page, at, Math.min(piece, page.length - at)));
    }
    parser.end();
    return all.toByteArray();
  }

  @Test
  void aHeadHasTheBytesOfTheProtocol() {
    String description = frame(5).described().body().text();
    String fixed = "%016x%016x%016x%016x02%08x%04x".formatted(1, 2, 3, 4, 6, description.length());
    assertThat(frame(5).head())
        .isEqualTo(
            Bytes.concat(
                HexFormat.of().parseHex(fixed),
                ("/a/c/o" + description).getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aPageMayArriveInAnyPieces() {
    for (int piece = 1; piece <= PAGE.length; piece++) {
      assertThat(parse(PAGE, piece)).isEqualTo(PAGE);
    }
  }

  @Test
  void aPageMayEndOnlyBetweenFrames() {
    for (int length = 1; length < PAGE.length; length++) {
      byte[] cut = Arrays.copyOf(PAGE, length);
      if (length != frame(5).head().length + 5) {
        assertThatThrownBy(() -> parse(cut, 7)).hasMessage("a frame is cut short");
      }
    }
  }

  @Test
  void aLongFragmentHasNoFrame() {
    assertThatThrownBy(() -> frame(FragmentFrame.MAX_FRAGMENT + 1))
        .hasMessageContaining("too long");
  }

  @Test
  void garbledPagesAreReadOrRefused() {
    Random random = new Random(1);
    for (int round = 0; round < 5000; round++) {
      byte[] garbled = PAGE.clone();
      garbled[random.nextInt(garbled.length)] = (byte) random.nextInt();
      try {
        assertThat(parse(garbled, 1 + random.nextInt(50))).isNotEmpty();
      } catch (IllegalArgumentException refused) {
        assertThat(garbled).isNotEqualTo(PAGE);
      }
    }
  }
}
