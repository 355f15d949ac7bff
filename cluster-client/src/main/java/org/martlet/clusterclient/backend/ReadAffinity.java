package org.martlet.clusterclient.backend;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.ring.RingDevice;

/// Swift's `read_affinity`, such as `r1z1=100, r1=200`: devices with a lower number are read first,
/// and those that no rule names last.
///
/// @param rules the lowest number first
public record ReadAffinity(List<Rule> rules) {
  public static final ReadAffinity NONE = new ReadAffinity(List.of());

  private static final Pattern RULE =
      Pattern.compile("r(\\d{1,9})(?:z(\\d{1,9}))?\\s*=\\s*(\\d{1,9})");

  /// @param zone empty for the whole region
  public record Rule(int region, Optional<Integer> zone, int priority) {}

  public ReadAffinity {
    rules = rules.stream().sorted(Comparator.comparingInt(Rule::priority)).toList();
  }

  /// @throws IllegalArgumentException with a message for operators
  public static ReadAffinity parse(String text) {
    return text.isBlank()
        ? NONE
        : new ReadAffinity(Stream.of(text.split(",", -1)).map(ReadAffinity::rule).toList());
  }

  private static Rule rule(String text) {
    Matcher parts = RULE.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "read_affinity has \"%s\": write the rings' numbers of regions and zones, as in \"r1z1=100, r1=200\""
              .formatted(text.strip()));
    }
    return new Rule(
        Integer.parseInt(parts.group(1)),
        Optional.ofNullable(parts.group(2)).map(Integer::valueOf),
        Integer.parseInt(parts.group(3)));
  }

  int priority(RingDevice device) {
    for (Rule rule : rules) {
      if (rule.region == device.region() && rule.zone.orElse(device.zone()) == device.zone()) {
        return rule.priority;
      }
    }
    return Integer.MAX_VALUE;
  }
}
