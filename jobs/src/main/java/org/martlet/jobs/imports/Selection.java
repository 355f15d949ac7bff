package org.martlet.jobs.imports;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;

/// Some of the buckets that are open for a remote, by their names here.
///
/// @param account empty for all
/// @param buckets empty for all
public record Selection(@OrEmpty String account, @OrEmpty List<String> buckets) {
  public static final Selection ALL = new Selection("", List.of());
  public static final int MAX_BUCKETS = 100;

  static Selection of(ObjectPath bucket) {
    return new Selection(bucket.account(), List.of(String.valueOf(bucket.container())));
  }

  boolean has(ObjectPath bucket) {
    return covers(of(bucket));
  }

  public boolean covers(Selection other) {
    return (account.isEmpty() || account.equals(other.account))
        && (buckets.isEmpty() || (!other.buckets.isEmpty() && buckets.containsAll(other.buckets)));
  }

  /// Both, and perhaps more.
  public Selection and(Selection other) {
    List<String> both = Stream.concat(buckets.stream(), other.buckets.stream()).distinct().toList();
    boolean isAll = buckets.isEmpty() || other.buckets.isEmpty() || both.size() > MAX_BUCKETS;
    return new Selection(account.equals(other.account) ? account : "", isAll ? List.of() : both);
  }
}
