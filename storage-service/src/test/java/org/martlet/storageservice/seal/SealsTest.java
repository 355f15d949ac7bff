package org.martlet.storageservice.seal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.MemoryScopeKeys;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;

class SealsTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "grüße");
  private static final String COLOR = "X-Object-Meta-Color";
  private static final Optional<CustomerKey> CUSTOMER =
      Optional.of(new CustomerKey(Arrays.copyOfRange(counting(64), 32, 64)));

  private final Random random = new Random(1);
  private final Seals seals =
      new Seals(
          new MemoryScopeKeys()
              .allow("payroll")
              .always(new ScopeKey(new ScopeKeyId("goldengolden"), counting(32))),
          () -> 0x0707070707070707L);

  /// The files were made from the text of the format, with Python's `cryptography`.
  private record Golden(Headers head, byte[] body) {
    static Golden of(String mode) throws IOException {
      try (var in = SealsTest.class.getResourceAsStream("/golden/encrypted-1-" + mode + ".bin")) {
        String[] parts = new String(in.readAllBytes(), ISO_8859_1).split("\n\n", 2);
        return new Golden(Headers.of(parts[0].split(": |\n")), parts[1].getBytes(ISO_8859_1));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"s3, 65530", "kms, 40", "c, 40", "c-check, 0"})
  void goldenObjectsOpenAndAreWrittenAlike(String mode, int size) throws Exception {
    Golden golden = Golden.of(mode);
    byte[] plain = counting(size);
    SealedHead head = seals.head(PATH, golden.head);
    assertThat(head.open().get(COLOR)).isEqualTo("red");
    assertThat(head.open().get(Attributes.CHECKSUM)).isEqualTo("sum");
    assertThat(read(head, Body.of(golden.body), new ByteRange(0, size))).isEqualTo(plain);

    Encryption how =
        switch (mode) {
          case "kms" -> new Encryption.Kms(Optional.of("payroll"), Optional.of("e30="), true);
          case "c" -> ((Encryption.Customer) head.encryption()).unlockedBy(CUSTOMER);
          default -> head.encryption();
        };
    Sealer sealer = seals.begin(PATH, PATH, how, Headers.of("x-object-meta-color", "red"));
    assertThat(sealer.frames().whole(plain)).isEqualTo(golden.body);
    Headers written =
        sealer
            .head()
            .addAll(sealer.trailer(Md5.hex(plain), Headers.of(Attributes.CHECKSUM, "sum")));
    golden.head.forEach((name, value) -> assertThat(written.get(name)).isEqualTo(value));
    assertThat(written.names()).doesNotContain("x-object-meta-color", Attributes.CHECKSUM);
  }

  /// Base64 and numbers have a few spellings, which must then mean the same.
  @ParameterizedTest
  @ValueSource(strings = {"s3", "kms", "c"})
  void aChangedHeadIsRefusedOrMeansTheSame(String mode) throws Exception {
    Headers golden = Golden.of(mode).head;
    SealedHead original = seals.head(PATH, golden);
    int refused = 0;
    for (int round = 0; round < 150; round++) {
      int field = random.nextInt(golden.size());
      StringBuilder text = new StringBuilder(golden.valueAt(field));
      int at = random.nextInt(text.length());
      switch (random.nextInt(4)) {
        case 0 -> text.setLength(at);
        case 1 -> text.deleteCharAt(at);
        case 2 -> text.insert(at, " -=9c".charAt(random.nextInt(5)));
        default -> text.setCharAt(at, (char) random.nextInt(32, 256));
      }
      try {
        SealedHead head =
            seals.head(PATH, golden.copy().set(golden.nameAt(field), text.toString()));
        Headers opened = head.open();
        original.open().forEach((name, value) -> assertThat(opened.get(name)).isEqualTo(value));
        assertThat(head.encryption()).isEqualTo(original.encryption());
        assertThat(head.size()).isEqualTo(original.size());
      } catch (Failure expected) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(140);
  }

  @Test
  void nobodyCanTakeTheCustomersKeyOffAnObject() throws Exception {
    Headers head = Golden.of("c").head;
    head.set(Attributes.CRYPTO, head.get(Attributes.CRYPTO).replaceFirst(" c .*", " s3"));

    assertThatThrownBy(seals.head(PATH, head)::open).isInstanceOf(Failure.class);
  }

  @Test
  void theFramesThatAreAskedForBlindlyIncludeThoseOfTheRange() {
    for (int round = 0; round < 3000; round++) {
      long size = nearABorder();
      long first = nearABorder();
      String text =
          "bytes="
              + List.of("-" + first, first + "-", first + "-" + (first + nearABorder()))
                  .get(round % 3);
      if (RangeSelection.of(text, size) instanceof RangeSelection.Parts wanted) {
        ByteRange needed = Frames.around(wanted.ranges().getFirst(), size);
        String asked = Frames.around(new RangeRequest(text)).text();
        ByteRange sent =
            ((RangeSelection.Parts) RangeSelection.of(asked, Frames.storedSize(size)))
                .ranges()
                .getFirst();
        assertThat(needed.start() - sent.start()).as("%s of %d", text, size).isBetween(0L, 65_536L);
        assertThat(sent.end()).isEqualTo(needed.end());
      }
    }
  }

  @Test
  void framesMayArriveInAnyPiecesAndEachIsReleased() throws Exception {
    Golden golden = Golden.of("s3");
    for (int round = 0; round < 30; round++) {
      int start = random.nextInt(65_510, 65_530);
      int end = random.nextInt(start + 1, 65_531);
      ByteBuffer rest = ByteBuffer.wrap(golden.body);
      List<Chunk> given = new ArrayList<>();
      Supplier<Chunk> piece =
          () -> {
            byte[] bytes = new byte[Math.min(rest.remaining(), 1 + random.nextInt(30_000))];
            rest.get(bytes);
            if (bytes.length == 0) {
              return Chunk.END;
            }
            given.add(new FrameBuffers().chunk(bytes, 0, bytes.length));
            return given.getLast();
          };
      Body pieces =
          Bodies.pulling(
              -1, () -> CompletableFuture.supplyAsync(piece, Thread::startVirtualThread), () -> {});

      assertThat(read(seals.head(PATH, golden.head), pieces, new ByteRange(start, end)))
          .isEqualTo(Arrays.copyOfRange(counting(end), start, end));
      assertThat(given)
          .allSatisfy(chunk -> assertThatThrownBy(chunk::bytes).hasMessageContaining("release"));
    }
  }

  private long nearABorder() {
    return Math.max(0, random.nextLong(5) * Frames.PLAIN + random.nextInt(-20, 20));
  }

  private static byte[] read(SealedHead head, Body frames, ByteRange range) throws HttpFault {
    return new BlockingBody(head.decryption(CUSTOMER).of(frames, 0, range)).readAll(1 << 20);
  }

  private static byte[] counting(int size) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) (i % 251);
    }
    return bytes;
  }
}
