package org.martlet.common.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;

/// The rules of one container. They do not overlap, so an event has at most one receiver.
public record EventRules(List<EventRule> all) {

  public static final EventRules NONE = new EventRules(List.of());

  private static final String BETWEEN = ";";
  private static final String ENCODED = "encoded";
  private static final String ARN = "arn";

  public EventRules {
    all = List.copyOf(all);
  }

  /// The rule that selects this event of an object. The owner of a rule from an earlier release may
  /// have meant its filter literally or encoded, so it selects by both readings.
  public Optional<EventRule> find(EventKind kind, String object) {
    if (all.isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(all.stream(), all.stream().map(EventRule::asEncoded))
        .filter(rule -> rule.matches(kind, object))
        .findFirst();
  }

  /// The stored form: an attribute's value in ASCII, empty for none.
  public String stored() {
    return all.stream().map(EventRules::stored).collect(Collectors.joining(BETWEEN));
  }

  private static String stored(EventRule rule) {
    QueryString fields =
        QueryString.empty()
            .add("id", rule.id())
            .add("receiver", rule.receiver())
            .add("prefix", rule.prefix())
            .add("suffix", rule.suffix());
    if (rule.isEncoded()) {
      fields.add(ENCODED, "true");
    }
    rule.minioArn().ifPresent(arn -> fields.add(ARN, arn));
    rule.selectors().forEach(selector -> fields.add("event", selector));
    return fields.toString();
  }

  /// Reads the result of [#stored].
  ///
  /// @param stored null for none
  public static EventRules parse(@Nullable String stored) {
    if (stored == null || stored.isEmpty()) {
      return NONE;
    }
    List<EventRule> rules = new ArrayList<>();
    for (String part : stored.split(BETWEEN, -1)) {
      QueryString fields = QueryString.parse(part);
      rules.add(
          new EventRule(
              fields.getOr("id", ""),
              fields.getOr("receiver", ""),
              fields.all("event"),
              fields.getOr("prefix", ""),
              fields.getOr("suffix", ""),
              fields.contains(ENCODED),
              Optional.ofNullable(fields.get(ARN))));
    }
    return new EventRules(rules);
  }
}
