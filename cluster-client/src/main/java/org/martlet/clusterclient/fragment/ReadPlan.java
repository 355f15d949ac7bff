package org.martlet.clusterclient.fragment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.erasure.Stripes.Piece;
import org.martlet.common.erasure.Stripes.Span;

/// Which bytes of which fragments a range of a body needs. Fragments are read in whole units, as
/// devices verify them, unless the range lies within one unit.
///
/// @param from the first byte that is still to be read
/// @param to after the last byte
/// @param bounds of all that is read of any fragment
record ReadPlan(Stripes stripes, long from, long to, Span bounds) {
  static ReadPlan of(Stripes stripes, long from, long to) {
    Piece first = stripes.piece(from, to);
    Span bounds =
        first.length() == to - from
            ? stripes.span(first.index(), from, to)
            : stripes.units(from, to);
    return new ReadPlan(stripes, from, to, bounds);
  }

  boolean isDone() {
    return from == to;
  }

  /// The plan after the present stripe.
  ReadPlan next() {
    return new ReadPlan(stripes, stripeEnd(), to, bounds);
  }

  private long stripeEnd() {
    return Math.min(to, stripes.bodyOffset(stripes.stripeAt(from) + 1));
  }

  /// What the present stripe has of the range, in order.
  List<Piece> pieces() {
    List<Piece> pieces = new ArrayList<>();
    for (long at = from, end = stripeEnd(); at < end; at += pieces.getLast().length()) {
      pieces.add(stripes.piece(at, end));
    }
    return pieces;
  }

  /// The present stripe in every fragment.
  Span window() {
    return widened(stripes.units(from, stripeEnd()));
  }

  /// The data fragments that hold any of the remaining bytes.
  BitSet needed() {
    BitSet needed = new BitSet();
    for (int index = 0; index < stripes.scheme().data(); index++) {
      needed.set(index, !stripes.span(index, from, to).isEmpty());
    }
    return needed;
  }

  /// What to read of a needed fragment if nothing is decoded.
  Span direct(int index) {
    return widened(stripes.span(index, from, to));
  }

  /// What to read of any fragment to decode the rest.
  Span decoding() {
    return new Span(window().from(), bounds.to());
  }

  private Span widened(Span span) {
    return new Span(
        Math.max(bounds.from(), span.from() / Scheme.UNIT * Scheme.UNIT),
        Math.min(bounds.to(), Math.ceilDiv(span.to(), Scheme.UNIT) * Scheme.UNIT));
  }
}
