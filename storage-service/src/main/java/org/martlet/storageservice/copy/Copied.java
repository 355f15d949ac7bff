package org.martlet.storageservice.copy;

import com.google.common.collect.Sets;
import java.util.Set;

/// What a copy of one name did with the source's versions and delete markers.
///
/// @param present how many were here already
/// @param changedHere how many a client has replaced, changed or removed here
/// @param bytes of those that were stored
/// @param lost sentences about what did not come along with them
public record Copied(
    long stored,
    long present,
    long changedHere,
    long bytes,
    Set<String> lost,
    ContentCounts content) {
  public static final Copied NOTHING = new Copied(0, 0, 0, 0, Set.of());
  static final Copied PRESENT = new Copied(0, 1, 0, 0, Set.of());
  static final Copied CHANGED_HERE = new Copied(0, 0, 1, 0, Set.of());
  static final Copied NOT_SERVED =
      new Copied(
          0,
          0,
          0,
          0,
          Set.of(
              "Some listed objects are left out, because the source answers 404, as after an expiry or a deletion."));

  public Copied(long stored, long present, long changedHere, long bytes, Set<String> lost) {
    this(stored, present, changedHere, bytes, lost, ContentCounts.ZERO);
  }

  static Copied one(long bytes, Set<String> lost) {
    return new Copied(1, 0, 0, bytes, lost);
  }

  Copied with(ContentCounts more) {
    return new Copied(stored, present, changedHere, bytes, lost, content.plus(more));
  }

  public Copied plus(Copied other) {
    return new Copied(
        stored + other.stored,
        present + other.present,
        changedHere + other.changedHere,
        bytes + other.bytes,
        Set.copyOf(Sets.union(lost, other.lost)),
        content.plus(other.content));
  }
}
