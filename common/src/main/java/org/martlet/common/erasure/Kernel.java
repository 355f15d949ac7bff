package org.martlet.common.erasure;

/// The inner loops of the code. They multiply two tiles, s and t, by factors in [Galois]'s field,
/// and add the products to other tiles. Thread-safe.
///
/// A tile is always a whole array of [#TILE] bytes. So the loops meet only one case, and no request
/// makes the JVM discard their compiled code.
interface Kernel {
  /// Small enough that the tiles of one step stay in the first-level cache.
  int TILE = 2048;

  /// x += a·s + b·t
  void addToOne(byte[] s, byte[] t, int a, int b, byte[] x);

  /// x += a·s + b·t, and y += c·s + d·t
  void addToTwo(byte[] s, byte[] t, int a, int b, byte[] x, int c, int d, byte[] y);
}
