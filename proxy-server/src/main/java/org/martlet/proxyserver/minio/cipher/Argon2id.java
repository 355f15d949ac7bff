package org.martlet.proxyserver.minio.cipher;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.Blake2bDigest;

/// Argon2id with one pass and four lanes, in native memory that is freed at once.
///
/// Bouncy Castle's generator keeps its blocks on the heap, and MinIO's 64 MiB would end a server
/// with a small one. The tests compare the two.
///
/// - Source: RFC 9106, section 3.
final class Argon2id {
  static final int KEY_BYTES = 32;

  private static final int VERSION = 0x13;
  private static final int TYPE = 2;
  private static final int PASSES = 1;
  private static final int LANES = 4;
  private static final int SLICES = 4;
  private static final int BLOCK_BYTES = 1024;
  private static final int WORDS = BLOCK_BYTES / Long.BYTES;
  private static final int HASH_BYTES = 64;
  private static final long LOW = 0xffff_ffffL;
  private static final ValueLayout.OfLong WORD =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private final MemorySegment memory;
  private final int columns;
  private final long[] scratch = new long[WORDS];

  private Argon2id(MemorySegment memory) {
    this.memory = memory;
    this.columns = (int) (memory.byteSize() / BLOCK_BYTES / LANES);
  }

  /// @param memoryKib a multiple of 16, from 32
  static byte[] derive(byte[] password, byte[] salt, int memoryKib) {
    byte[] seed =
        hash(
            HASH_BYTES,
            numbers(LANES, KEY_BYTES, memoryKib, PASSES, VERSION, TYPE, password.length),
            password,
            numbers(salt.length),
            salt,
            numbers(0, 0));
    try (Arena arena = Arena.ofConfined()) {
      return new Argon2id(arena.allocate((long) memoryKib * BLOCK_BYTES)).keyOf(seed);
    }
  }

  private byte[] keyOf(byte[] seed) {
    for (int lane = 0; lane < LANES; lane++) {
      begin(lane, 0, seed);
      begin(lane, 1, seed);
    }
    for (int slice = 0; slice < SLICES; slice++) {
      for (int lane = 0; lane < LANES; lane++) {
        fill(lane, slice);
      }
    }
    long[] last = new long[WORDS];
    for (int lane = 0; lane < LANES; lane++) {
      xorBlock(last, lane, columns - 1);
    }
    byte[] bytes = new byte[BLOCK_BYTES];
    MemorySegment.copy(last, 0, MemorySegment.ofArray(bytes), WORD, 0, WORDS);
    return hash(KEY_BYTES, numbers(KEY_BYTES), bytes);
  }

  /// Writes one of the first two blocks of a lane, with the RFC's H'.
  private void begin(int lane, int column, byte[] seed) {
    ByteBuffer block = memory.asSlice(offset(lane, column), BLOCK_BYTES).asByteBuffer();
    byte[] link = hash(HASH_BYTES, numbers(BLOCK_BYTES), seed, numbers(column, lane));
    while (block.remaining() > HASH_BYTES) {
      block.put(link, 0, HASH_BYTES / 2);
      link = hash(HASH_BYTES, link);
    }
    block.put(link);
  }

  /// Computes a segment: each block from the one before it, and from one that is picked.
  private void fill(int lane, int slice) {
    int length = columns / SLICES;
    int start = slice * length;
    int first = slice == 0 ? 2 : 0;
    long[] block = new long[WORDS];
    xorBlock(block, lane, start + first - 1);
    long[] picks = picks(lane, slice, 1);
    for (int i = first; i < length; i++) {
      if (i > 0 && i % WORDS == 0) {
        picks = picks(lane, slice, i / WORDS + 1);
      }
      long pick = slice < SLICES / 2 ? picks[i % WORDS] : block[0];
      int other = slice == 0 ? lane : (int) ((pick >>> 32) % LANES);
      long candidates = other == lane || i == 0 ? start + i - 1L : start;
      long skew = ((pick & LOW) * (pick & LOW)) >>> 32;
      xorBlock(block, other, (int) (candidates - 1 - ((candidates * skew) >>> 32)));
      compress(block);
      MemorySegment.copy(block, 0, memory, WORD, offset(lane, start + i), WORDS);
    }
  }

  /// The picks for the first half of the pass, which do not depend on the password.
  private long[] picks(int lane, int slice, int counter) {
    long[] picks =
        Arrays.copyOf(
            new long[] {0, lane, slice, (long) columns * LANES, PASSES, TYPE, counter}, WORDS);
    compress(picks);
    compress(picks);
    return picks;
  }

  /// The RFC's G, given the XOR of its two arguments.
  private void compress(long[] block) {
    System.arraycopy(block, 0, scratch, 0, WORDS);
    for (int row = 0; row < 8; row++) {
      permute(16 * row, 2);
    }
    for (int column = 0; column < 8; column++) {
      permute(2 * column, 16);
    }
    xorScratch(block);
  }

  /// The RFC's P, on eight pairs of words that lie `step` apart.
  private void permute(int a, int step) {
    int b = a + 2 * step;
    int c = b + 2 * step;
    int d = c + 2 * step;
    mix(a, b, c, d);
    mix(a + 1, b + 1, c + 1, d + 1);
    mix(a + step, b + step, c + step, d + step);
    mix(a + step + 1, b + step + 1, c + step + 1, d + step + 1);
    mix(a, b + 1, c + step, d + step + 1);
    mix(a + 1, b + step, c + step + 1, d);
    mix(a + step, b + step + 1, c, d + 1);
    mix(a + step + 1, b, c + 1, d + step);
  }

  private void mix(int a, int b, int c, int d) {
    addAndRotate(a, b, d, 32);
    addAndRotate(c, d, b, 24);
    addAndRotate(a, b, d, 16);
    addAndRotate(c, d, b, 63);
  }

  private void addAndRotate(int sum, int added, int rotated, int bits) {
    scratch[sum] += scratch[added] + 2 * (scratch[sum] & LOW) * (scratch[added] & LOW);
    scratch[rotated] = Long.rotateRight(scratch[rotated] ^ scratch[sum], bits);
  }

  private void xorBlock(long[] into, int lane, int column) {
    MemorySegment.copy(memory, WORD, offset(lane, column), scratch, 0, WORDS);
    xorScratch(into);
  }

  private void xorScratch(long[] into) {
    for (int i = 0; i < WORDS; i++) {
      into[i] ^= scratch[i];
    }
  }

  private long offset(int lane, int column) {
    return ((long) lane * columns + column) * BLOCK_BYTES;
  }

  private static byte[] numbers(int... numbers) {
    byte[] bytes = new byte[numbers.length * Integer.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(numbers);
    return bytes;
  }

  private static byte[] hash(int length, byte[]... parts) {
    Blake2bDigest digest = new Blake2bDigest(length * Byte.SIZE);
    for (byte[] part : parts) {
      digest.update(part, 0, part.length);
    }
    byte[] hash = new byte[length];
    digest.doFinal(hash, 0);
    return hash;
  }
}
