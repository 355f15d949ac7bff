package org.martlet.common.erasure;

/// Arithmetic in GF(2⁸) with the polynomial of ISA-L. Addition is exclusive or.
final class Galois {
  private static final int POLYNOMIAL = 0x11d;

  /// Row a holds a·b for every b.
  private static final byte[][] PRODUCTS = new byte[256][256];

  private static final int[] INVERSES = new int[256];

  static {
    for (int a = 1; a < 256; a++) {
      for (int b = 1; b < 256; b++) {
        int twice = times(a, b / 2) << 1;
        int product = (twice < 256 ? twice : twice ^ POLYNOMIAL) ^ (b % 2 * a);
        PRODUCTS[a][b] = (byte) product;
        if (product == 1) {
          INVERSES[a] = b;
        }
      }
    }
  }

  private Galois() {}

  static int times(int a, int b) {
    return PRODUCTS[a][b] & 0xff;
  }

  /// a·b for every b. The caller must not change it.
  static byte[] multiples(int a) {
    return PRODUCTS[a];
  }

  /// @param a not zero
  static int inverse(int a) {
    return INVERSES[a];
  }
}
