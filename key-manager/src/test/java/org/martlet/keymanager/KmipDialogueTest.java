package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The responses are recorded from PyKMIP 0.10.
class KmipDialogueTest {
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

  private static String recorded(String what) throws IOException {
    return Files.readString(Path.of("src/test/resources/golden/pykmip-" + what + ".hex"))
        .replaceAll("\\s", "");
  }

  private byte[] fetch(byte[] responses) throws IOException, KeyManagerException {
    sent.reset();
    return new KmipDialogue(new ByteArrayInputStream(responses), sent, Optional.empty())
        .fetch("1", FetchingManager.Purpose.WRAP);
  }

  private byte[] fetch(String hex) throws IOException, KeyManagerException {
    return fetch(HexFormat.of().parseHex(hex));
  }

  @Test
  void speaksAsRecorded() throws Exception {
    byte[] key = fetch(recorded("responses"));
    assertThat(key).hasSize(32);
    assertThat(recorded("responses")).contains("4200430800000020" + HexFormat.of().formatHex(key));
    assertThat(HexFormat.of().formatHex(sent.toByteArray())).isEqualTo(recorded("requests"));
  }

  @Test
  void refusesOtherProtocolsHugeMessagesAndWrappedKeys() {
    assertThatThrownBy(() -> fetch("HTTP/1.1 400".getBytes(UTF_8)))
        .hasMessageContaining("does not speak KMIP");
    assertThatThrownBy(() -> fetch("42007b017fffffff")).hasMessageContaining("larger");
    assertThatThrownBy(() -> fetch("42007b01ffffffff")).hasMessageContaining("larger");
    assertThatThrownBy(() -> fetch(recorded("responses").replace("42002a02", "42004601")))
        .hasMessageContaining("only wrapped");
  }

  @Test
  void everyCutResponseIsRefused() throws IOException {
    byte[] good = HexFormat.of().parseHex(recorded("responses"));
    for (int length = 0; length < good.length; length++) {
      byte[] cut = Arrays.copyOf(good, length);
      assertThatThrownBy(() -> fetch(cut)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void damagedResponsesCauseOnlyTheDeclaredFailures() throws IOException {
    byte[] good = HexFormat.of().parseHex(recorded("responses"));
    int[] edges = {0, 1, 3, 7, 8, -1, -8, Integer.MAX_VALUE, Integer.MIN_VALUE};
    Random random = new Random(1);
    for (int round = 0; round < 10_000; round++) {
      ByteBuffer damaged = ByteBuffer.wrap(good.clone());
      damaged.put(random.nextInt(good.length), (byte) random.nextInt());
      damaged.putInt(random.nextInt(good.length / 4) * 4, edges[random.nextInt(edges.length)]);
      try {
        fetch(damaged.array());
      } catch (IOException | KeyManagerException declared) {
        // Anything else fails the test.
      }
    }
  }
}
