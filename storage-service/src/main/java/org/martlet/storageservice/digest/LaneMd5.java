package org.martlet.storageservice.digest;

import static java.lang.Integer.rotateLeft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// An MD5 whose registers can go into a lane of an [Md5Kernel] and back. The JDK's keeps them to
/// itself.
///
/// - Source: RFC 1321.
/// - Threads: one at a time.
final class LaneMd5 implements Md5State {
  private static final int BLOCK = 64;

  /// The constant of each step.
  static final int[] SINE =
      IntStream.range(0, 64)
          .map(step -> (int) (long) (Math.abs(StrictMath.sin(step + 1)) * 0x1p32))
          .toArray();

  /// The word of the block that each step takes.
  static final int[] WORD =
      IntStream.range(0, 64)
          .map(i -> (i < 16 ? i : i < 32 ? 5 * i + 1 : i < 48 ? 3 * i + 5 : 7 * i) % 16)
          .toArray();

  /// So many blocks of all lanes stay in the first cache.
  private static final int BLOCKS_AT_ONCE = 16;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final int[] registers = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476};
  private long length;

  /// Gives each of the digests its own slab.
  ///
  /// @param digests at most as many as the kernel has lanes
  static void updateAll(Md5Kernel kernel, List<LaneMd5> digests, List<byte[]> slabs) {
    int lanes = kernel.lanes();
    int[] all = new int[4 * lanes];
    int[] words = new int[16 * BLOCKS_AT_ONCE * lanes];
    for (int i = 0; i < 4 * digests.size(); i++) {
      all[i % 4 * lanes + i / 4] = digests.get(i / 4).registers[i % 4];
    }
    for (int at = 0; at < SLAB; at += BLOCK * BLOCKS_AT_ONCE) {
      for (int lane = 0; lane < digests.size(); lane++) {
        spread(slabs.get(lane), at, words, lane, lanes);
      }
      kernel.compress(all, words, BLOCKS_AT_ONCE);
    }
    for (int i = 0; i < 4 * digests.size(); i++) {
      digests.get(i / 4).registers[i % 4] = all[i % 4 * lanes + i / 4];
    }
    digests.forEach(digest -> digest.length += SLAB);
  }

  private static void spread(byte[] slab, int at, int[] words, int lane, int lanes) {
    for (int word = 0; word < 16 * BLOCKS_AT_ONCE; word++) {
      words[word * lanes + lane] = (int) INTS.get(slab, at + 4 * word);
    }
  }

  @Override
  public void update(byte[] slab) {
    compress(slab, SLAB);
    length += SLAB;
  }

  @Override
  public byte[] digest(byte[] rest, int count) {
    int padded = (count + Long.BYTES) / BLOCK * BLOCK + BLOCK;
    byte[] last = Arrays.copyOf(rest, padded);
    Arrays.fill(last, count, padded, (byte) 0);
    last[count] = (byte) 0x80;
    littleEndian(last).putLong(padded - Long.BYTES, 8 * (length + count));
    compress(last, padded);
    byte[] digest = new byte[16];
    littleEndian(digest).asIntBuffer().put(registers);
    return digest;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private void compress(byte[] bytes, int count) {
    for (int at = 0; at < count; at += BLOCK) {
      compressBlock(bytes, at);
    }
  }

  private void compressBlock(byte[] bytes, int at) {
    int a = registers[0];
    int b = registers[1];
    int c = registers[2];
    int d = registers[3];
    for (int i = 0; i < 16; i += 4) {
      a = b + rotateLeft(a + term(bytes, at, i) + (((c ^ d) & b) ^ d), 7);
      d = a + rotateLeft(d + term(bytes, at, i + 1) + (((b ^ c) & a) ^ c), 12);
      c = d + rotateLeft(c + term(bytes, at, i + 2) + (((a ^ b) & d) ^ b), 17);
      b = c + rotateLeft(b + term(bytes, at, i + 3) + (((d ^ a) & c) ^ a), 22);
    }
    for (int i = 16; i < 32; i += 4) {
      a = b + rotateLeft(a + term(bytes, at, i) + (((b ^ c) & d) ^ c), 5);
      d = a + rotateLeft(d + term(bytes, at, i + 1) + (((a ^ b) & c) ^ b), 9);
      c = d + rotateLeft(c + term(bytes, at, i + 2) + (((d ^ a) & b) ^ a), 14);
      b = c + rotateLeft(b + term(bytes, at, i + 3) + (((c ^ d) & a) ^ d), 20);
    }
    for (int i = 32; i < 48; i += 4) {
      a = b + rotateLeft(a + term(bytes, at, i) + (c ^ d ^ b), 4);
      d = a + rotateLeft(d + term(bytes, at, i + 1) + (b ^ c ^ a), 11);
      c = d + rotateLeft(c + term(bytes, at, i + 2) + (a ^ b ^ d), 16);
      b = c + rotateLeft(b + term(bytes, at, i + 3) + (d ^ a ^ c), 23);
    }
    for (int i = 48; i < 64; i += 4) {
      a = b + rotateLeft(a + term(bytes, at, i) + ((~d | b) ^ c), 6);
      d = a + rotateLeft(d + term(bytes, at, i + 1) + ((~c | a) ^ b), 10);
      c = d + rotateLeft(c + term(bytes, at, i + 2) + ((~b | d) ^ a), 15);
      b = c + rotateLeft(b + term(bytes, at, i + 3) + ((~a | c) ^ d), 21);
    }
    registers[0] += a;
    registers[1] += b;
    registers[2] += c;
    registers[3] += d;
  }

  private static int term(byte[] bytes, int at, int step) {
    return (int) INTS.get(bytes, at + 4 * WORD[step]) + SINE[step];
  }
}
