package org.martlet.common.erasure;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The Reed-Solomon code of one scheme, with ISA-L's Cauchy matrix. Thread-safe.
///
/// Buffers may be on the heap or direct. They are read and written from their positions, which do
/// not move, and must not overlap. Each byte depends only on the bytes at the same offset of other
/// fragments, so any range of the fragments can be coded, in pieces of any length.
public final class ReedSolomon {
  private final Scheme scheme;
  private final Decoder encoder;

  ReedSolomon(Scheme scheme) {
    this.scheme = scheme;
    this.encoder =
        new Decoder(generator(IntStream.range(scheme.data(), scheme.fragments()).toArray()));
  }

  public Scheme scheme() {
    return scheme;
  }

  /// Computes `length` bytes of each of the m parity fragments from the k data fragments.
  public void encode(ByteBuffer[] data, ByteBuffer[] parity, int length) {
    encoder.decode(data, parity, length);
  }

  /// Prepares to compute some fragments from others. Keep the result while the indexes stay.
  ///
  /// @param present k different indexes, in any order
  /// @param wanted any indexes, of data or parity
  public Decoder decoder(int[] present, int[] wanted) {
    if (present.length != scheme.data()
        || Arrays.stream(present).distinct().count() != present.length) {
      throw new IllegalArgumentException(
          "%s needs %s different fragments, not %s"
              .formatted(scheme, scheme.data(), Arrays.toString(present)));
    }
    return new Decoder(generator(wanted).times(generator(present).inverse()));
  }

  /// The matrix that gives these fragments from the data fragments.
  private Matrix generator(int[] indexes) {
    return new Matrix(indexes.length, scheme.data(), (row, data) -> factor(indexes[row], data));
  }

  private int factor(int index, int data) {
    if (scheme.isCopies()) {
      return 1;
    }
    if (index < 0 || index >= scheme.fragments()) {
      throw new IllegalArgumentException(scheme + " has no fragment " + index);
    }
    if (index < scheme.data()) {
      return index == data ? 1 : 0;
    }
    return Galois.inverse(index ^ data);
  }

  /// Computes certain fragments from certain others. Thread-safe.
  public static final class Decoder {
    private final Matrix matrix;

    private Decoder(Matrix matrix) {
      this.matrix = matrix;
    }

    /// Computes `length` bytes of each wanted fragment. Both arrays are in the order of the
    /// indexes that [ReedSolomon#decoder] got.
    public void decode(ByteBuffer[] present, ByteBuffer[] wanted, int length) {
      check(present, matrix.columns(), length);
      check(wanted, matrix.rows(), length);
      for (int row = 0; row < wanted.length; row++) {
        for (int i = 0; i < length; i++) {
          int sum = 0;
          for (int column = 0; column < present.length; column++) {
            ByteBuffer in = present[column];
            sum ^= Galois.times(matrix.at(row, column), in.get(in.position() + i) & 0xff);
          }
          wanted[row].put(wanted[row].position() + i, (byte) sum);
        }
      }
    }

    private static void check(ByteBuffer[] buffers, int count, int length) {
      if (buffers.length != count) {
        throw new IllegalArgumentException("expected " + count + " buffers, not " + buffers.length);
      }
      for (ByteBuffer buffer : buffers) {
        if (length < 0 || buffer.remaining() < length) {
          throw new IllegalArgumentException("cannot code " + length + " bytes of " + buffer);
        }
      }
    }
  }
}
