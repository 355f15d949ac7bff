package org.martlet.storageservice.digest;

import static jdk.incubator.vector.IntVector.fromArray;
import static jdk.incubator.vector.VectorOperators.ROL;
import static jdk.incubator.vector.VectorOperators.XOR;
import static org.martlet.storageservice.digest.LaneMd5.SINE;
import static org.martlet.storageservice.digest.LaneMd5.WORD;

import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.VectorSpecies;

/// MD5 in the lanes of the Vector API. Only [Md5Trial] may load this class.
///
/// The steps are written out: a vector that is passed to a method which the compiler does not
/// inline is allocated, and a rotation is one instruction only by a constant.
final class VectorMd5 implements Md5Kernel {
  /// Wider vectors would seldom find uploads for their lanes.
  private static final VectorSpecies<Integer> SPECIES =
      IntVector.SPECIES_PREFERRED.vectorBitSize() >= 256
          ? IntVector.SPECIES_256
          : IntVector.SPECIES_128;

  private static final int LANES = SPECIES.length();

  static Md5Kernel create() {
    return new VectorMd5();
  }

  @Override
  public int lanes() {
    return LANES;
  }

  @Override
  public void compress(int[] registers, int[] words, int blocks) {
    for (int block = 0; block < blocks; block++) {
      compressBlock(registers, words, block * 16 * LANES);
    }
  }

  private static void compressBlock(int[] registers, int[] words, int at) {
    IntVector a = fromArray(SPECIES, registers, 0);
    IntVector b = fromArray(SPECIES, registers, LANES);
    IntVector c = fromArray(SPECIES, registers, 2 * LANES);
    IntVector d = fromArray(SPECIES, registers, 3 * LANES);
    for (int i = 0; i < 16; i += 4) {
      a =
          a.add(fromArray(SPECIES, words, at + LANES * WORD[i]).add(SINE[i]))
              .add(c.lanewise(XOR, d).and(b).lanewise(XOR, d));
      a = a.lanewise(ROL, 7).add(b);
      d =
          d.add(fromArray(SPECIES, words, at + LANES * WORD[i + 1]).add(SINE[i + 1]))
              .add(b.lanewise(XOR, c).and(a).lanewise(XOR, c));
      d = d.lanewise(ROL, 12).add(a);
      c =
          c.add(fromArray(SPECIES, words, at + LANES * WORD[i + 2]).add(SINE[i + 2]))
              .add(a.lanewise(XOR, b).and(d).lanewise(XOR, b));
      c = c.lanewise(ROL, 17).add(d);
      b =
          b.add(fromArray(SPECIES, words, at + LANES * WORD[i + 3]).add(SINE[i + 3]))
              .add(d.lanewise(XOR, a).and(c).lanewise(XOR, a));
      b = b.lanewise(ROL, 22).add(c);
    }
    for (int i = 16; i < 32; i += 4) {
      a =
          a.add(fromArray(SPECIES, words, at + LANES * WORD[i]).add(SINE[i]))
              .add(b.lanewise(XOR, c).and(d).lanewise(XOR, c));
      a = a.lanewise(ROL, 5).add(b);
      d =
          d.add(fromArray(SPECIES, words, at + LANES * WORD[i + 1]).add(SINE[i + 1]))
              .add(a.lanewise(XOR, b).and(c).lanewise(XOR, b));
      d = d.lanewise(ROL, 9).add(a);
      c =
          c.add(fromArray(SPECIES, words, at + LANES * WORD[i + 2]).add(SINE[i + 2]))
              .add(d.lanewise(XOR, a).and(b).lanewise(XOR, a));
      c = c.lanewise(ROL, 14).add(d);
      b =
          b.add(fromArray(SPECIES, words, at + LANES * WORD[i + 3]).add(SINE[i + 3]))
              .add(c.lanewise(XOR, d).and(a).lanewise(XOR, d));
      b = b.lanewise(ROL, 20).add(c);
    }
    for (int i = 32; i < 48; i += 4) {
      a =
          a.add(fromArray(SPECIES, words, at + LANES * WORD[i]).add(SINE[i]))
              .add(c.lanewise(XOR, d).lanewise(XOR, b));
      a = a.lanewise(ROL, 4).add(b);
      d =
          d.add(fromArray(SPECIES, words, at + LANES * WORD[i + 1]).add(SINE[i + 1]))
              .add(b.lanewise(XOR, c).lanewise(XOR, a));
      d = d.lanewise(ROL, 11).add(a);
      c =
          c.add(fromArray(SPECIES, words, at + LANES * WORD[i + 2]).add(SINE[i + 2]))
              .add(a.lanewise(XOR, b).lanewise(XOR, d));
      c = c.lanewise(ROL, 16).add(d);
      b =
          b.add(fromArray(SPECIES, words, at + LANES * WORD[i + 3]).add(SINE[i + 3]))
              .add(d.lanewise(XOR, a).lanewise(XOR, c));
      b = b.lanewise(ROL, 23).add(c);
    }
    for (int i = 48; i < 64; i += 4) {
      a =
          a.add(fromArray(SPECIES, words, at + LANES * WORD[i]).add(SINE[i]))
              .add(d.not().or(b).lanewise(XOR, c));
      a = a.lanewise(ROL, 6).add(b);
      d =
          d.add(fromArray(SPECIES, words, at + LANES * WORD[i + 1]).add(SINE[i + 1]))
              .add(c.not().or(a).lanewise(XOR, b));
      d = d.lanewise(ROL, 10).add(a);
      c =
          c.add(fromArray(SPECIES, words, at + LANES * WORD[i + 2]).add(SINE[i + 2]))
              .add(b.not().or(d).lanewise(XOR, a));
      c = c.lanewise(ROL, 15).add(d);
      b =
          b.add(fromArray(SPECIES, words, at + LANES * WORD[i + 3]).add(SINE[i + 3]))
              .add(a.not().or(c).lanewise(XOR, d));
      b = b.lanewise(ROL, 21).add(c);
    }
    a.add(fromArray(SPECIES, registers, 0)).intoArray(registers, 0);
    b.add(fromArray(SPECIES, registers, LANES)).intoArray(registers, LANES);
    c.add(fromArray(SPECIES, registers, 2 * LANES)).intoArray(registers, 2 * LANES);
    d.add(fromArray(SPECIES, registers, 3 * LANES)).intoArray(registers, 3 * LANES);
  }
}
