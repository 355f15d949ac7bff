package org.martlet.common.erasure;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The Reed-Solomon code of one scheme, with ISA-L's Cauchy matrix. Thread-safe.
///
/// Buffers may be on the heap or direct. They are read and written from their positions, which do
/// not move, and must not overlap. Each byte depends only on the bytes at the same offset of other
/// fragments, so any range of the fragments can be coded, in pieces of any length.
public final class ReedSolomon {
  /// Unlike filling, copying is fast before the JVM has optimized the caller.
  private static final byte[] ZEROS = new byte[Kernel.TILE];

  private final Scheme scheme;
  private final Supplier<Kernel> kernels;
  private final Decoder encoder;

  ReedSolomon(Scheme scheme, Supplier<Kernel> kernels) {
    this.kernels = kernels;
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
  public final class Decoder {
    /// A column of zeros makes the number of columns even.
    private final Matrix matrix;

    private Decoder(Matrix matrix) {
      this.matrix =
          new Matrix(
              matrix.rows(),
              Math.ceilDiv(matrix.columns(), 2) * 2,
              (row, column) -> column < matrix.columns() ? matrix.at(row, column) : 0);
    }

    /// Computes `length` bytes of each wanted fragment. Both arrays are in the order of the
    /// indexes that [ReedSolomon#decoder] got.
    public void decode(ByteBuffer[] present, ByteBuffer[] wanted, int length) {
      check(present, scheme.data(), length);
      check(wanted, matrix.rows(), length);
      Kernel kernel = kernels.get();
      byte[] s = new byte[Kernel.TILE];
      byte[] t = new byte[Kernel.TILE];
      byte[][] sums = new byte[wanted.length][Kernel.TILE];
      for (int done = 0; done < length; ) {
        int count = Math.min(Kernel.TILE, length - done);
        for (int column = 0; column < present.length; column += 2) {
          present[column].get(present[column].position() + done, s, 0, count);
          if (column + 1 < present.length) {
            present[column + 1].get(present[column + 1].position() + done, t, 0, count);
          }
          add(kernel, column, s, t, sums);
        }
        for (int row = 0; row < wanted.length; row++) {
          wanted[row].put(wanted[row].position() + done, sums[row], 0, count);
          System.arraycopy(ZEROS, 0, sums[row], 0, Kernel.TILE);
        }
        done += count;
      }
    }

    /// Adds one source's share to the first wanted fragment, which begins as zeros. Sources may
    /// come in any order and in any pieces, so none has to be kept.
    ///
    /// @param column of the source among the present fragments
    /// @param offset of the piece in its fragment
    public void addShare(int column, ByteBuffer piece, byte[] wanted, int offset) {
      Objects.checkIndex(column, scheme.data());
      Kernel kernel = kernels.get();
      byte[] s = new byte[Kernel.TILE];
      byte[] sum = new byte[Kernel.TILE];
      for (int done = 0; done < piece.remaining(); done += Kernel.TILE) {
        int count = Math.min(Kernel.TILE, piece.remaining() - done);
        piece.get(piece.position() + done, s, 0, count);
        System.arraycopy(wanted, offset + done, sum, 0, count);
        kernel.addToOne(s, ZEROS, matrix.at(0, column), 0, sum);
        System.arraycopy(sum, 0, wanted, offset + done, count);
      }
    }

    /// Adds what the tiles of this column and the next give to each row.
    private void add(Kernel kernel, int column, byte[] s, byte[] t, byte[][] sums) {
      for (int row = 0; row < sums.length; row += 2) {
        int a = matrix.at(row, column);
        int b = matrix.at(row, column + 1);
        if (row + 1 < sums.length) {
          int c = matrix.at(row + 1, column);
          int d = matrix.at(row + 1, column + 1);
          kernel.addToTwo(s, t, a, b, sums[row], c, d, sums[row + 1]);
        } else {
          kernel.addToOne(s, t, a, b, sums[row]);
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
