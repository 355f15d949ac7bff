package org.martlet.common.erasure;

/// Looks up one product at a time.
final class ScalarKernel implements Kernel {
  @Override
  public void addToOne(byte[] s, byte[] t, int a, int b, byte[] x) {
    byte[] timesA = Galois.multiples(a);
    byte[] timesB = Galois.multiples(b);
    for (int i = 0; i < TILE; i++) {
      x[i] = (byte) (x[i] ^ timesA[s[i] & 0xff] ^ timesB[t[i] & 0xff]);
    }
  }

  @Override
  public void addToTwo(byte[] s, byte[] t, int a, int b, byte[] x, int c, int d, byte[] y) {
    addToOne(s, t, a, b, x);
    addToOne(s, t, c, d, y);
  }
}
