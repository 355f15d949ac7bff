package org.martlet.common.erasure;

import java.util.function.IntBinaryOperator;

/// An immutable matrix over [Galois]'s field.
final class Matrix {
  private final int[][] cells;
  private final int columns;

  /// @param cell gives the value for a row and a column
  Matrix(int rows, int columns, IntBinaryOperator cell) {
    this.cells = new int[rows][columns];
    this.columns = columns;
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        cells[row][column] = cell.applyAsInt(row, column);
      }
    }
  }

  int rows() {
    return cells.length;
  }

  int columns() {
    return columns;
  }

  int at(int row, int column) {
    return cells[row][column];
  }

  Matrix times(Matrix other) {
    return new Matrix(
        rows(),
        other.columns,
        (row, column) -> {
          int sum = 0;
          for (int i = 0; i < columns; i++) {
            sum ^= Galois.times(at(row, i), other.at(i, column));
          }
          return sum;
        });
  }

  /// Inverts a square matrix whose rows are independent, by Gauss-Jordan elimination.
  Matrix inverse() {
    int n = columns;
    int[][] work = new Matrix(n, 2 * n, (r, c) -> c < n ? at(r, c) : c - n == r ? 1 : 0).cells;
    for (int column = 0; column < n; column++) {
      int[] pivot = work[column];
      for (int below = column + 1; pivot[column] == 0; below++) {
        add(work[below], 1, pivot);
      }
      int scale = Galois.inverse(pivot[column]);
      for (int i = 0; i < pivot.length; i++) {
        pivot[i] = Galois.times(scale, pivot[i]);
      }
      for (int row = 0; row < n; row++) {
        if (row != column) {
          add(pivot, work[row][column], work[row]);
        }
      }
    }
    return new Matrix(n, n, (row, column) -> work[row][n + column]);
  }

  private static void add(int[] row, int factor, int[] sum) {
    for (int i = 0; i < row.length; i++) {
      sum[i] ^= Galois.times(factor, row[i]);
    }
  }
}
