package org.martlet.storageservice.policy;

import com.google.common.primitives.UnsignedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The name of one bucket, or all names with one beginning.
public record BucketRange(String start, boolean isExact) {
  public static final BucketRange ALL = new BucketRange("", false);

  private static final Comparator<BucketRange> AS_LISTED =
      Comparator.comparing(
              (BucketRange range) -> range.start.getBytes(StandardCharsets.UTF_8),
              UnsignedBytes.lexicographicalComparator())
          .thenComparing(BucketRange::isExact);

  /// The buckets in which a resource can match something.
  static BucketRange of(Glob resource) {
    String head = resource.head();
    int slash = head.indexOf('/');
    return slash < 0
        ? new BucketRange(head, !resource.isWild())
        : new BucketRange(head.substring(0, slash), true);
  }

  public boolean contains(String name) {
    return isExact ? name.equals(start) : name.startsWith(start);
  }

  /// Its part with this prefix.
  public Optional<BucketRange> within(String prefix) {
    if (start.startsWith(prefix)) {
      return Optional.of(this);
    }
    return contains(prefix) ? Optional.of(new BucketRange(prefix, false)) : Optional.empty();
  }

  /// The same names in ranges that do not overlap, in the order of listings.
  public static List<BucketRange> sorted(Collection<BucketRange> ranges) {
    List<BucketRange> sorted = new ArrayList<>();
    for (BucketRange range : ranges.stream().sorted(AS_LISTED).toList()) {
      if (sorted.isEmpty() || !sorted.getLast().contains(range.start)) {
        sorted.add(range);
      }
    }
    return sorted;
  }
}
