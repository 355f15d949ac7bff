package org.martlet.common.erasure;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An erasure coding scheme, k+m: a body lies in k+m fragments, and any k of them give it back.
/// With k = 1, every fragment is a whole copy.
///
/// @param data k
/// @param parity m
public record Scheme(int data, int parity) {
  /// The bytes that a whole stripe adds to each fragment. Part of the disk format.
  public static final int UNIT = 64 * 1024;

  public static final int MAX_FRAGMENTS = 32;

  private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\+(\\d{1,4})");

  public Scheme {
    if (data < 1 || parity < (data == 1 ? 0 : 1) || parity > MAX_FRAGMENTS - data) {
      throw outOfRange(data + "+" + parity);
    }
  }

  /// The scheme of a replicated policy.
  public static Scheme copies(int count) {
    return new Scheme(1, count - 1);
  }

  /// Parses what an operator writes, such as `4+2`. Whole copies are not written this way.
  ///
  /// @throws IllegalArgumentException with a message for the operator
  public static Scheme parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is not an erasure coding scheme: write DATA+PARITY, such as 4+2");
    }
    var scheme = new Scheme(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    if (scheme.isCopies()) {
      throw outOfRange(text);
    }
    return scheme;
  }

  private static IllegalArgumentException outOfRange(String text) {
    return new IllegalArgumentException(
        "the scheme %s is out of range: use at least 2 data fragments, at least 1 parity fragment, and at most %s in all"
            .formatted(text, MAX_FRAGMENTS));
  }

  public int fragments() {
    return data + parity;
  }

  /// Whether every fragment is a whole copy.
  public boolean isCopies() {
    return data == 1;
  }

  /// The fragments that must be durable before a write succeeds: k+1, or a majority of copies.
  public int writeQuorum() {
    return isCopies() ? fragments() / 2 + 1 : data + 1;
  }

  /// The bytes of a body in a whole stripe.
  public int stripeSize() {
    return data * UNIT;
  }

  /// The bytes on disk for each byte of a body.
  public double overhead() {
    return (double) fragments() / data;
  }

  @Override
  public String toString() {
    return data + "+" + parity;
  }
}
