package org.martlet.common.mirror;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import java.util.List;
import org.martlet.common.model.Timestamp;

/// How far copies from other buckets have come. Those with later clocks may still arrive.
///
/// @param buckets the ids of those that it waits for. A mirror to one of them must not wait, or
///     mirrors in a circle would wait for each other
public record Upstream(Timestamp completeUntil, List<String> buckets) {
  public static final int MAX_BUCKETS = 32;

  public Upstream {
    buckets = List.copyOf(buckets);
    Preconditions.checkArgument(
        buckets.size() <= MAX_BUCKETS && buckets.stream().allMatch(Inflow::isId),
        "not the ids of a chain's buckets");
  }

  static Upstream parse(String text) {
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    return new Upstream(Timestamp.parse(words.getFirst()), words.subList(1, words.size()));
  }

  /// The value of its setting.
  public String text() {
    return (completeUntil.internal() + " " + String.join(" ", buckets)).strip();
  }
}
