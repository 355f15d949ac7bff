package org.martlet.proxyserver.swift.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Against what bzip2 1.0.8 made.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class Bzip2InputStreamTest {
  static final String HELLO = "QlpoOTFBWSZTWQIIw7wAAAIRAEAEAkSgACEppgMAVgnChhdyRThQkAIIw7w=";

  private static final String RUNS =
      "QlpoOTFBWSZTWXEKhAAAB6rBQOAAPgAAAgAIIABQgyYgb1VPQxTnrvUkRBeQgIS2+brMprnabEiIO1+L"
          + "uSKcKEg4hUIAAA==";

  private static final String BLOCKS =
      "QlpoMTFBWSZTWR7YY7UAE4cBAD/wIABwQAwClUMJnFQVHlUFR6qCo+VBUYVBUZVBUaVBUbVBUfqgqOKg"
          + "qOmKCskymst9hr3AAThwCAH/gQADggBgFKoYTOKgqPFQVHtUFR8qCowqCoyqCo0qCo2qCo/VBUcVBUdM"
          + "UFZJlNZ7Ip//AATiwEAP/AgAGoKVCaGBSqGCblIVGKQqMZpCo0UKjBQqMlCo0UKjZQqPyhUcKFR0XckU"
          + "4UJBIil5YA==";

  private static final String MIXED =
      "QlpoOTFBWSZTWYlNtTwAAAB///////f///////f/f///d/////////3//f/////f3/3/wAG9ru7d2nIJ"
          + "p6BMmCZGI2g9SaNMjTBpDCY0E00yGAmj1HpNGaJmmhGATymAA0mQwBqbSYhp6m9UZMEMmIxqekwTT09Q"
          + "NDQeoGjaFEAAAAAAAAAAAAAAAAAAAaAAAAAADQAANAAAGmgAADQAaABoAgAAAAAAAAAAAAAAAAAAAABo"
          + "NA0AAAA0aAAAAAAANADQABoAEAADQAAAAAAAaAAAAGgAAAAAAAADQAAAA0AABoAAAAA0AaABhira0oWh"
          + "SMJgWAtHJtKxHCthF9Ra32NikltY4fjca+Ib4d2AY9D00eGF/4LROJL+1MDbB9rWt0CNxsM1G28LqjCg"
          + "W5V1xbjStXIHbMgxiwX32DBv9U9seRZIQmAegUxQu/T0ByiEfbuEvhsGhyqqgh/s5rQXx0qISuqo5SL8"
          + "6qgzEIAks8GkQazjZsy8vGcfAQIcp2cS7KZsLNAoLibPhDlU2YugPvliim7cn99w4CcmPswq6Z4XPI9W"
          + "qrefWzh3tROuQ1MqlVY3ShGjSkb6uB1wMk1ZjBRxspspZB8mnWreYoHX4acgpoaR+kKXm7coCEFg+tBF"
          + "vOaADhI7rQh+wWUvnzj/qFGkVTMvxC52aEifoEEHdd0V20llfys6MplSgynZAda0oirFoPaBjGqzSkI+"
          + "DsO5NANeWBh1QWdaMJK9VtHh/TycB/9eR1yyPHmC9IFwtF8JyAyP3h8GC7gGby/Z+xdumO7/OMGyQKge"
          + "bCLCev0bborQDSGDArtt3Ferl9eBEzsLlv03DagPFo/ESwGMQsGdy9fk+MV8O1sJbc1iWFmsR6FAeRCz"
          + "Ee09QL7H/DeEATx4w8cmdm9fP1mUN7oFTx9c4bggnMm4YGkdfgEDtob5emsf2xzDlDxWyXmXywG6L3Xs"
          + "mIOIdukJn875y+Nu4zhAABtHB+f9HkS9TCHd5ZbxHwcTcYIojXqF42oG0KnxxmcJJmeJhc82AGgIDK0N"
          + "LMbolFgz+5hEkREfT91/42aN/ZMp4Gnl3+6fFlVjVLfxEYtf8XckU4UJCJTbU8A=";

  private static final String TWO =
      "QlpoOTFBWSZTWc+6oLQAAAGRAEAAAgGgACGaaDNNDLxdyRThQkM+6oLQQlpoOTFBWSZTWc3cjZoAAACB"
          + "gAAAhIAgACGYGYRhdyRThQkM3cjZoA==";

  private static byte[] unpack(byte[] packed) throws IOException {
    return new Bzip2InputStream(new ByteArrayInputStream(packed)).readAllBytes();
  }

  private static byte[] unpack(String packed) throws IOException {
    return unpack(Base64.getDecoder().decode(packed));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void textIsText() throws IOException {
    assertThat(unpack(HELLO)).isEqualTo(ascii("hello, hello"));
  }

  @Test
  void runsOfAnyLengthAreWhole() throws IOException {
    String runs = "a".repeat(1_000_000) + "bbbbccccc" + "d".repeat(259) + "e".repeat(260);
    assertThat(unpack(RUNS)).isEqualTo(ascii(runs));
  }

  @Test
  void blocksFollowEachOther() throws IOException {
    assertThat(unpack(BLOCKS)).isEqualTo(ascii("abcdefghij".repeat(25_000)));
  }

  @Test
  void everyByteComesBack() throws IOException {
    byte[] mixed = new byte[600];
    for (int i = 0; i < mixed.length; i++) {
      mixed[i] = (byte) (i * i * 7 + i / 3);
    }
    assertThat(unpack(MIXED)).isEqualTo(mixed);
  }

  @Test
  void streamsFollowEachOther() throws IOException {
    assertThat(unpack(TWO)).isEqualTo(ascii("one two"));
  }

  @Test
  void nothingIsNothing() throws IOException {
    assertThat(unpack(new byte[0])).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Qg==", "QlpoMA==", "aGVsbG8=", "QlpoOTFBWSZTWQIIw7wAAA=="})
  void whatIsNoneIsRefused(String packed) {
    assertThatThrownBy(() -> unpack(packed)).isInstanceOf(BadArchive.class);
  }

  @Test
  void dataThatEndsAnywhereIsCutOff() {
    byte[] whole = Base64.getDecoder().decode(BLOCKS);
    for (int length = 1; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> unpack(cut))
          .isInstanceOf(BadArchive.class)
          .hasMessage("unexpected end of data");
    }
  }

  @Test
  void garbageAfterAStreamIsInvalid() {
    byte[] whole = Base64.getDecoder().decode(HELLO);
    assertThatThrownBy(() -> unpack(Arrays.copyOf(whole, whole.length + 10)))
        .isInstanceOf(BadArchive.class)
        .hasMessage("invalid compressed data");
  }

  /// A client that is too slow or gone has not sent a damaged archive.
  @Test
  void faultsOfTheBodyComeThroughAsTheyAre() {
    byte[] whole = Base64.getDecoder().decode(TWO);
    for (Exception fault : List.of(new IOException("gone"), new IllegalStateException("limit"))) {
      for (int length = 0; length <= whole.length; length++) {
        InputStream body =
            new SequenceInputStream(new ByteArrayInputStream(whole, 0, length), failing(fault));
        assertThatThrownBy(() -> new Bzip2InputStream(body).readAllBytes()).isSameAs(fault);
      }
    }
  }

  private static InputStream failing(Exception fault) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        if (fault instanceof IOException checked) {
          throw checked;
        }
        throw (RuntimeException) fault;
      }
    };
  }

  @Test
  void aRowOfEmptyBlocksDoesNotOverflowTheStack() throws IOException {
    assertThat(unpack(zeroAndEmptyBlocks(0))).containsExactly(0);
    byte[] packed = zeroAndEmptyBlocks(32_000);
    assertThatThrownBy(() -> unpack(packed))
        .isInstanceOf(BadArchive.class)
        .hasMessage("invalid compressed data");
  }

  /// A stream with a block that holds one zero byte, and then blocks that hold nothing.
  ///
  /// @param empty a multiple of 32, so that the checksum of the stream is that of its first block
  private static byte[] zeroAndEmptyBlocks(int empty) {
    long checksum = 0xb1f7404bL;
    String bits =
        bits(0x425a6839, 32)
            + block(checksum, "00")
            + block(0, "").repeat(empty)
            + bits(0x177245385090L, 48)
            + bits(checksum, 32);
    byte[] bytes = new byte[(bits.length() + 7) / 8];
    for (int i = 0; i < bits.length(); i++) {
      bytes[i / 8] |= (byte) ((bits.charAt(i) - '0') << (7 - i % 8));
    }
    return bytes;
  }

  private static String block(long checksum, String symbols) {
    String head = bits(0x314159265359L, 48) + bits(checksum, 32) + bits(0, 1 + 24);
    String onlyZeroOccurs = bits(0x8000, 16).repeat(2);
    String twoCodesOneSelector = bits(2, 3) + bits(1, 15) + "0";
    String twoBitsForEachSymbol = (bits(2, 5) + "000").repeat(2);
    String end = "10";
    return head + onlyZeroOccurs + twoCodesOneSelector + twoBitsForEachSymbol + symbols + end;
  }

  private static String bits(long value, int count) {
    return Long.toBinaryString(value | 1L << count).substring(1);
  }

  @Test
  void theLargestBlocksFitIntoTheReservedMemory() throws IOException {
    byte[] content = ascii("abcdefghij".repeat(100_000));
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (var out = new BZip2CompressorOutputStream(packed, 9)) {
      out.write(content);
    }
    byte[] read = new byte[content.length];
    InputStream in = new Bzip2InputStream(new ByteArrayInputStream(packed.toByteArray()));
    unpack(HELLO); // Loads the decoder's classes.
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    in.readNBytes(read, 0, read.length);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(read).isEqualTo(content);
    assertThat(allocated).isLessThan(Bzip2InputStream.MAX_MEMORY);
  }

  /// A damaged block is told by its checksum, and leads to no other exception and no endless loop.
  @Test
  void damageIsNoticed() throws IOException {
    Random random = new Random(20_261_218);
    byte[] whole = Base64.getDecoder().decode(MIXED);
    // With the smallest block size in the header, each round allocates 0.5 MB instead of 4.5 MB.
    whole[3] = '1';
    assertThat(unpack(whole)).isEqualTo(unpack(MIXED));
    for (int round = 0; round < 3000; round++) {
      byte[] damaged = whole.clone();
      for (int i = random.nextInt(3); i >= 0; i--) {
        damaged[random.nextInt(damaged.length - 4)] ^= (byte) (1 << random.nextInt(8));
      }
      byte[] told;
      try {
        told = unpack(damaged);
      } catch (IOException e) {
        assertThat(e).isInstanceOf(BadArchive.class);
        continue;
      }
      assertThat(told).hasSize(600);
    }
  }
}
