package org.martlet.common.erasure;

import java.util.Objects;

/// Where the bytes of a body lie in its fragments.
///
/// A stripe is k units of the body and m units of parity. Fragment i is unit i of all stripes.
/// The last stripe has shorter units, of a k-th of its bytes rounded up; zeros fill them. So all
/// fragments have the same length. Ranges include their start and exclude their end.
///
/// @param size of the body
public record Stripes(Scheme scheme, long size) {
  /// A range of a fragment.
  public record Span(long from, long to) {
    public long length() {
      return to - from;
    }

    public boolean isEmpty() {
      return from == to;
    }
  }

  /// Bytes of the body that lie together in one unit.
  ///
  /// @param index of the data fragment
  /// @param offset in the unit
  public record Piece(long stripe, int index, int offset, int length) {
    public long fragmentOffset() {
      return Stripes.fragmentOffset(stripe) + offset;
    }
  }

  public Stripes {
    if (size < 0) {
      throw new IllegalArgumentException("the size is negative: " + size);
    }
  }

  /// The length of the units of a stripe with so many bytes of the body.
  public static int unitFor(Scheme scheme, int bodyBytes) {
    return Math.ceilDiv(bodyBytes, scheme.data());
  }

  /// Where a stripe begins in every fragment.
  public static long fragmentOffset(long stripe) {
    return stripe * Scheme.UNIT;
  }

  public long count() {
    return Math.ceilDiv(size, scheme.stripeSize());
  }

  public long fragmentLength() {
    return Math.ceilDiv(size, scheme.data());
  }

  /// The stripe that holds a byte of the body.
  public long stripeAt(long bodyOffset) {
    return bodyOffset / scheme.stripeSize();
  }

  /// Where a stripe begins in the body.
  public long bodyOffset(long stripe) {
    return stripe * scheme.stripeSize();
  }

  /// The bytes of the body in a stripe, without the zeros.
  public int bodyLength(long stripe) {
    Objects.checkIndex(stripe, count());
    return (int) Math.min(scheme.stripeSize(), size - bodyOffset(stripe));
  }

  public int unitLength(long stripe) {
    return unitFor(scheme, bodyLength(stripe));
  }

  /// The first piece of a range of the body that is not empty.
  public Piece piece(long from, long to) {
    Objects.checkFromToIndex(from, to, size);
    Objects.checkIndex(from, to);
    long stripe = stripeAt(from);
    int unit = unitLength(stripe);
    int inStripe = (int) (from - bodyOffset(stripe));
    int offset = inStripe % unit;
    return new Piece(stripe, inStripe / unit, offset, (int) Math.min(unit - offset, to - from));
  }

  /// Exactly the bytes that a data fragment holds of a range of the body; maybe none.
  public Span span(int index, long from, long to) {
    Objects.checkIndex(index, scheme.data());
    Objects.checkFromToIndex(from, to, size);
    return new Span(heldBefore(index, from), heldBefore(index, to));
  }

  /// The whole units of all stripes that a range of the body touches, in any fragment.
  public Span units(long from, long to) {
    Objects.checkFromToIndex(from, to, size);
    long start = fragmentOffset(stripeAt(from));
    if (from == to) {
      return new Span(start, start);
    }
    long last = stripeAt(to - 1);
    return new Span(start, fragmentOffset(last) + unitLength(last));
  }

  private long heldBefore(int index, long bodyOffset) {
    long stripe = stripeAt(bodyOffset);
    int unit = stripe < count() ? unitLength(stripe) : 0;
    long inUnit = bodyOffset - bodyOffset(stripe) - (long) index * unit;
    return fragmentOffset(stripe) + Math.clamp(inUnit, 0, unit);
  }
}
