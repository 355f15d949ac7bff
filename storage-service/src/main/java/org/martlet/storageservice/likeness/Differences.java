package org.martlet.storageservice.likeness;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// All in which a copy is not known to be like its original.
///
/// @param verdicts by [Aspect#label], or by the name of a header
public record Differences(Map<String, Verdict> verdicts) {
  public enum Verdict {
    DIFFERENT("It differs in"),
    /// The copy has all of the original's retention, hold or encryption, and more.
    STRICTER("The copy is better protected in"),
    NOT_COMPARED("Not compared");

    private final String words;

    Verdict(String words) {
      this.words = words;
    }
  }

  public Differences {
    verdicts = ImmutableSortedMap.copyOf(verdicts);
  }

  public boolean isEmpty() {
    return verdicts.isEmpty();
  }

  public boolean has(Aspect aspect) {
    return verdicts.containsKey(aspect.label());
  }

  public Differences only(Verdict verdict) {
    return new Differences(Maps.filterValues(verdicts, verdict::equals));
  }

  /// For a caller who compares these by other means, or reports them in other words.
  public Differences without(Aspect... aspects) {
    List<String> labels = Arrays.stream(aspects).map(Aspect::label).toList();
    return new Differences(Maps.filterKeys(verdicts, name -> !labels.contains(name)));
  }

  /// Such as `It differs in: size, tags. Not compared: acl.`; empty if there are none.
  public String sentences() {
    return Arrays.stream(Verdict.values())
        .filter(verdicts::containsValue)
        .map(one -> one.words + ": " + String.join(", ", only(one).verdicts.keySet()) + ".")
        .collect(Collectors.joining(" "));
  }
}
