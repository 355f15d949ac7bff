package org.martlet.containerserver.listing.row;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Timestamp;

/// The limits for a listing's user metadata; system metadata does not count.
///
/// Removed entries stay with their clocks, so that a replica that missed the removal learns of it.
/// They stay for the reclaim age. But if there is more than ten times as much as the limits allow,
/// only the newest ones stay. So clients cannot make the record grow by removing names, and are
/// never locked out. A replica can be cut off for any time, and must not bring a bucket policy or a
/// lifecycle rule back. So the newest ones stay for good.
///
/// @param maxCount entries
/// @param maxBytes names, without their common prefix, and values
/// @param reclaimAge how long removed entries stay
public record MetadataLimits(int maxCount, int maxBytes, Duration reclaimAge) {
  /// Swift's limits.
  public static final MetadataLimits DEFAULT = new MetadataLimits(90, 4096, Duration.ofDays(7));

  private static final int REMOVED_TO_LIVE = 10;

  /// So many removed entries stay at any age, of user metadata and of other entries each.
  private static final int AGELESS = 100;

  private static final String ACCOUNT = "x-account-meta-";
  private static final String CONTAINER = "x-container-meta-";

  public MetadataLimits {
    if (maxCount < 0 || maxBytes < 0 || reclaimAge.isNegative()) {
      throw new IllegalArgumentException("a limit on metadata is negative");
    }
  }

  /// The problem with metadata, in Swift's words; null if there is none.
  public @Nullable String violation(SortedMap<String, MetadataValue> metadata) {
    int count = 0;
    int bytes = 0;
    for (Map.Entry<String, MetadataValue> entry : metadata.entrySet()) {
      String name = entry.getKey();
      MetadataValue value = entry.getValue();
      int prefix = userPrefix(name);
      if (prefix > 0 && !value.isRemoved()) {
        count++;
        bytes += name.length() - prefix + value.value().length();
      }
    }
    if (count > maxCount) {
      return "Too many metadata items; max " + maxCount;
    }
    return bytes > maxBytes ? "Total metadata too large; max " + maxBytes : null;
  }

  /// Whether an update has user metadata. Others are not refused for what is stored: that exceeds
  /// the limits if they were lowered, or if replicas have merged concurrent changes.
  public static boolean concern(MetadataUpdate update) {
    return update.values().keySet().stream().anyMatch(name -> userPrefix(name) > 0);
  }

  /// The metadata without removed entries that are no longer needed.
  SortedMap<String, MetadataValue> kept(SortedMap<String, MetadataValue> metadata, Timestamp now) {
    List<Map.Entry<String, MetadataValue>> removed =
        metadata.entrySet().stream()
            .filter(entry -> entry.getValue().isRemoved())
            .sorted(Map.Entry.comparingByValue(Comparator.comparing(MetadataValue::clock)))
            .toList()
            .reversed();
    if (removed.isEmpty()) {
      return metadata;
    }
    Instant reclaimed = now.toInstant().minus(reclaimAge);
    SortedMap<String, MetadataValue> kept = new TreeMap<>(metadata);
    long others = 0;
    long count = 0;
    long bytes = 0;
    for (Map.Entry<String, MetadataValue> entry : removed) {
      String name = entry.getKey();
      int prefix = userPrefix(name);
      if (prefix > 0) {
        count++;
        bytes += name.length() - prefix;
      } else {
        others++;
      }
      boolean tooMuch =
          count > (long) REMOVED_TO_LIVE * maxCount || bytes > (long) REMOVED_TO_LIVE * maxBytes;
      boolean tooOld =
          (prefix > 0 ? count : others) > AGELESS
              && entry.getValue().clock().toInstant().isBefore(reclaimed);
      if (tooOld || (prefix > 0 && tooMuch)) {
        kept.remove(name);
      }
    }
    return kept;
  }

  private static int userPrefix(String name) {
    if (name.startsWith(CONTAINER)) {
      return CONTAINER.length();
    }
    return name.startsWith(ACCOUNT) ? ACCOUNT.length() : 0;
  }
}
