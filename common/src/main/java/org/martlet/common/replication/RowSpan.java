package org.martlet.common.replication;

/// Neighbouring rows of a listing, in the order of their names.
///
/// @param after the name after which it begins; empty for the first row
/// @param to the last name in it; empty if it contains all following ones
public record RowSpan(String after, String to) {
  public static final RowSpan ALL = new RowSpan("", "");

  /// @throws IllegalArgumentException if it ends before it begins
  public RowSpan {
    if (RowNames.compare(after, RowNames.orPastAll(to)) >= 0) {
      throw new IllegalArgumentException("a span of rows ends before it begins");
    }
  }

  public boolean isOpen() {
    return to.isEmpty();
  }

  /// The shortest span that contains both.
  public RowSpan with(RowSpan other) {
    boolean endsLater = RowNames.compare(RowNames.orPastAll(to), RowNames.orPastAll(other.to)) > 0;
    return new RowSpan(
        RowNames.compare(after, other.after) < 0 ? after : other.after, endsLater ? to : other.to);
  }
}
