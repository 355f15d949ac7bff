package org.martlet.common.http.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.wire.BadMessage;

class FrameCodecTest {
  /// Without its length.
  private static byte[] bytes(FrameCodec codec, Frame frame) {
    ByteBuffer head = codec.head(frame);
    ByteBuffer all = ByteBuffer.allocate(head.getInt()).put(head).put(frame.body().bytes());
    assertThat(all.remaining()).isZero();
    return all.array();
  }

  private static List<Object> parts(Frame frame) {
    List<Object> parts = new ArrayList<>(List.of(frame.getClass(), frame.body().bytes()));
    if (frame instanceof Frame.Ask ask) {
      parts.addAll(List.of(ask.id(), ask.method(), ask.target()));
      ask.headers().forEach((name, value) -> parts.add(name + ":" + value));
    } else if (frame instanceof Frame.Answer answer) {
      parts.addAll(List.of(answer.id(), answer.status()));
      answer.headers().forEach((name, value) -> parts.add(name + ":" + value));
    } else if (frame instanceof Frame.UseHttp refusal) {
      parts.add(refusal.id());
    }
    return parts;
  }

  private static Frame any(Random random) {
    Headers headers = new Headers();
    for (int i = random.nextInt(6); i > 0; i--) {
      String kind = random.nextInt(4) == 0 ? "X-Object-Meta-" : "X-Backend-";
      headers.add(kind + random.nextInt(400), "\u00e9 ".repeat(random.nextInt(4)));
    }
    byte[] body = new byte[random.nextInt(20)];
    random.nextBytes(body);
    return switch (random.nextInt(8)) {
      case 0 -> new Frame.Proof(Chunk.of(body));
      case 1 -> random.nextBoolean() ? new Frame.Admitted() : new Frame.Leaving();
      case 2 -> new Frame.UseHttp(random.nextInt());
      case 3, 4 -> new Frame.Ask(random.nextInt(), "PUT", "/d/1/a?b", headers, Chunk.of(body));
      default -> new Frame.Answer(random.nextInt(), 200 + body.length, headers, Chunk.of(body));
    };
  }

  @Test
  void framesArriveAsTheyWereSentAlsoWithMoreNamesThanNumbers() throws BadMessage {
    Random random = new Random(1);
    FrameCodec sender = new FrameCodec();
    FrameCodec receiver = new FrameCodec();
    for (int i = 0; i < 3000; i++) {
      Frame frame = any(random);
      assertThat(parts(receiver.decode(bytes(sender, frame)))).isEqualTo(parts(frame));
    }
  }

  /// Other releases rely on these bytes.
  @Test
  void aNameIsSentOnce() {
    FrameCodec codec = new FrameCodec();
    Frame ask = new Frame.Ask(7, "GET", "/d", Headers.of("A", "b"), Chunk.of(new byte[] {9}));
    String start = "03" + "00000007" + "0003474554" + "00022f64" + "0001";
    assertThat(HexFormat.of().formatHex(bytes(codec, ask))).isEqualTo(start + "fe00014100016209");
    assertThat(HexFormat.of().formatHex(bytes(codec, ask))).isEqualTo(start + "0000016209");
  }

  @ParameterizedTest
  @CsvSource({
    "0900000001, unknown kind",
    "0500, too early",
    "050000000100, bytes follow",
    "040000000100650000, status 101",
    "040000000100c80001000000, never given",
    "040000000100c80001ff00013a0000, forbidden",
    "040000000100c80001ff00014100010a, forbidden"
  })
  void saysWhatIsWrong(String frame, String reason) {
    assertThatThrownBy(() -> new FrameCodec().decode(HexFormat.of().parseHex(frame)))
        .isInstanceOfSatisfying(BadMessage.class, e -> assertThat(e.reason()).contains(reason));
  }

  @Test
  void aDamagedFrameIsRefusedOrHasValidFields() {
    Random random = new Random(2);
    int refused = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] frame = bytes(new FrameCodec(), any(random));
      frame[random.nextInt(frame.length)] = (byte) random.nextInt();
      try {
        int length = frame.length - (random.nextInt(4) == 0 ? random.nextInt(frame.length) : 0);
        if (new FrameCodec().decode(Arrays.copyOf(frame, length)) instanceof Frame.Ask ask) {
          ask.headers().forEach(new Headers()::add);
        }
      } catch (BadMessage e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(2000, 18_000);
  }
}
