package org.martlet.common.erasure;

import static jdk.incubator.vector.ByteVector.fromArray;
import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.VectorSpecies;

/// Looks up sixteen products at a time, for the low and the high four bits of each byte:
/// `selectFrom` uses only the low four bits of an index. Only [KernelTrial] may load this class.
///
/// The steps are written out: a vector that is passed to a method which the compiler does not
/// inline is allocated.
final class VectorKernel implements Kernel {
  /// A lookup in wider vectors takes several instructions on most processors.
  private static final VectorSpecies<Byte> SPECIES = ByteVector.SPECIES_128;

  private static final int LANES = 16;
  private static final byte[] LOW = products(0);
  private static final byte[] HIGH = products(4);

  static Kernel create() {
    return new VectorKernel();
  }

  /// For each factor, its products with all values of four bits.
  private static byte[] products(int shift) {
    byte[] products = new byte[256 * LANES];
    for (int i = 0; i < products.length; i++) {
      products[i] = (byte) Galois.times(i / LANES, (i % LANES) << shift);
    }
    return products;
  }

  @Override
  public void addToOne(byte[] s, byte[] t, int a, int b, byte[] x) {
    ByteVector aLow = fromArray(SPECIES, LOW, a * LANES);
    ByteVector aHigh = fromArray(SPECIES, HIGH, a * LANES);
    ByteVector bLow = fromArray(SPECIES, LOW, b * LANES);
    ByteVector bHigh = fromArray(SPECIES, HIGH, b * LANES);
    for (int i = 0; i < TILE; i += LANES) {
      ByteVector sLow = fromArray(SPECIES, s, i);
      ByteVector sHigh = sLow.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
      ByteVector tLow = fromArray(SPECIES, t, i);
      ByteVector tHigh = tLow.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
      sLow.selectFrom(aLow)
          .lanewise(XOR, sHigh.selectFrom(aHigh))
          .lanewise(XOR, tLow.selectFrom(bLow))
          .lanewise(XOR, tHigh.selectFrom(bHigh))
          .lanewise(XOR, fromArray(SPECIES, x, i))
          .intoArray(x, i);
    }
  }

  @Override
  public void addToTwo(byte[] s, byte[] t, int a, int b, byte[] x, int c, int d, byte[] y) {
    ByteVector aLow = fromArray(SPECIES, LOW, a * LANES);
    ByteVector aHigh = fromArray(SPECIES, HIGH, a * LANES);
    ByteVector bLow = fromArray(SPECIES, LOW, b * LANES);
    ByteVector bHigh = fromArray(SPECIES, HIGH, b * LANES);
    ByteVector cLow = fromArray(SPECIES, LOW, c * LANES);
    ByteVector cHigh = fromArray(SPECIES, HIGH, c * LANES);
    ByteVector dLow = fromArray(SPECIES, LOW, d * LANES);
    ByteVector dHigh = fromArray(SPECIES, HIGH, d * LANES);
    for (int i = 0; i < TILE; i += LANES) {
      ByteVector sLow = fromArray(SPECIES, s, i);
      ByteVector sHigh = sLow.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
      ByteVector tLow = fromArray(SPECIES, t, i);
      ByteVector tHigh = tLow.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
      sLow.selectFrom(aLow)
          .lanewise(XOR, sHigh.selectFrom(aHigh))
          .lanewise(XOR, tLow.selectFrom(bLow))
          .lanewise(XOR, tHigh.selectFrom(bHigh))
          .lanewise(XOR, fromArray(SPECIES, x, i))
          .intoArray(x, i);
      sLow.selectFrom(cLow)
          .lanewise(XOR, sHigh.selectFrom(cHigh))
          .lanewise(XOR, tLow.selectFrom(dLow))
          .lanewise(XOR, tHigh.selectFrom(dHigh))
          .lanewise(XOR, fromArray(SPECIES, y, i))
          .intoArray(y, i);
    }
  }
}
