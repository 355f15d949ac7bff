package org.martlet.common.replication;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;

/// A range of records in the order of their names.
///
/// @param first inclusive
/// @param until exclusive; null if there is no end
public record RecordRange(RecordName first, @Nullable RecordName until) {
  public RecordRange {
    if (until != null && first.compareTo(until) >= 0) {
      throw new IllegalArgumentException("range ends before it begins: " + first + ", " + until);
    }
  }

  /// All records of a range of hashes.
  public static RecordRange of(HashRange hashes) {
    return new RecordRange(
        RecordName.of(hashes.first()), hashes.last().next().map(RecordName::of).orElse(null));
  }

  /// One record.
  public static RecordRange of(RecordName name) {
    return new RecordRange(name, name.next().orElse(null));
  }

  /// The versions of an object from the newest one to this moment, inclusive.
  public static RecordRange versionsSince(ObjectHash hash, Timestamp moment) {
    RecordName beforeVersions = new RecordName(hash, Facet.CLAIM, Timestamp.ZERO);
    return new RecordRange(
        beforeVersions.next().orElseThrow(), RecordName.version(hash, moment).next().orElse(null));
  }

  public boolean contains(RecordName name) {
    return first.compareTo(name) <= 0 && (until == null || name.compareTo(until) < 0);
  }

  /// The last hash that may have records in the range.
  public ObjectHash lastHash() {
    if (until == null) {
      return ObjectHash.MAX;
    }
    return until.isOwn() ? until.hash().previous().orElse(ObjectHash.MIN) : until.hash();
  }

  /// The beginning of the range.
  ///
  /// @param end exclusive; null for all of it
  /// @throws IllegalArgumentException if the end is not within it
  public RecordRange upTo(@Nullable RecordName end) {
    if (end == null || end.equals(until)) {
      return this;
    }
    if (!contains(end) || end.equals(first)) {
      throw new IllegalArgumentException(end + " is no end within the range");
    }
    return new RecordRange(first, end);
  }

  /// The shorter of two ranges with the same beginning.
  ///
  /// @throws IllegalArgumentException if they begin at different names
  public RecordRange common(RecordRange other) {
    if (!first.equals(other.first)) {
      throw new IllegalArgumentException("ranges begin at " + first + " and " + other.first);
    }
    boolean ours = other.until == null || (until != null && until.compareTo(other.until) <= 0);
    return ours ? this : other;
  }

  /// The rest of this range after its beginning; empty if that is all of it.
  public Optional<RecordRange> after(RecordRange beginning) {
    RecordName end = beginning.until;
    return end == null || (until != null && end.compareTo(until) >= 0)
        ? Optional.empty()
        : Optional.of(new RecordRange(end, until));
  }
}
