package org.martlet.common.lifecycle;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.martlet.common.model.Timestamp;

/// The rules of a container, in the owner's order.
public record Rules(List<Rule> all) {

  /// The most bytes in the attribute.
  public static final int MAX_BYTES = 12 * 1024;

  public static final Rules NONE = new Rules(List.of());

  public Rules {
    all = List.copyOf(all);
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /// The form in the attribute.
  public String stored() {
    return all.stream().map(StoredRule::write).collect(Collectors.joining(StoredRule.END));
  }

  /// Reads the result of [#stored].
  ///
  /// @throws IllegalArgumentException if the text is invalid, or has anything that this program
  ///     does not know
  public static Rules parse(String stored) {
    return stored.isEmpty()
        ? NONE
        : new Rules(
            List.of(stored.split(StoredRule.END, -1)).stream().map(StoredRule::read).toList());
  }

  /// The transitions of the enabled rules. The coldest class comes first: it wins if several are
  /// due.
  public List<Move> moves() {
    return all.stream()
        .filter(Rule::enabled)
        .flatMap(rule -> rule.transitions().all().stream().map(one -> new Move(rule, one)))
        .sorted(Comparator.comparingInt(move -> -ClassOrder.rank(move.storageClass())))
        .toList();
  }

  /// Whether an open multipart upload must be aborted.
  ///
  /// @param begun when it began
  public boolean endsUpload(String name, Timestamp begun, long today) {
    return endOfUpload(name, begun).filter(end -> end.day() <= today).isPresent();
  }

  /// The first rule that aborts an upload; empty if no rule does.
  public Optional<End> endOfUpload(String name, Timestamp begun) {
    return all.stream()
        .filter(
            rule -> rule.enabled() && rule.uploads().isPresent() && rule.filter().takes(name, 0))
        .map(rule -> new End(Days.due(Days.of(begun), rule.uploads().getAsInt()), rule.id()))
        .min(Comparator.comparingLong(End::day));
  }

  /// When an object expires or an upload is aborted, and by which rule.
  ///
  /// @param day it is due at the midnight at which this day begins
  public record End(long day, String rule) {}

  /// The first rule that removes an object if it does not change; empty if no rule does.
  ///
  /// @param written when its body was written
  public Optional<End> end(String name, long size, Map<String, String> tags, Timestamp written) {
    Optional<End> first = Optional.empty();
    for (Rule rule : all) {
      if (rule.enabled()
          && rule.expiration().isPresent()
          && rule.filter().takes(name, size)
          && rule.filter().takes(tags)) {
        OptionalLong day =
            switch (rule.expiration().get()) {
              case Expiration.After after ->
                  OptionalLong.of(Days.due(Days.of(written), after.days()));
              case Expiration.From from -> OptionalLong.of(from.day());
              case Expiration.LoneMarkers markers -> OptionalLong.empty();
            };
        if (day.isPresent() && (first.isEmpty() || day.getAsLong() < first.get().day())) {
          first = Optional.of(new End(day.getAsLong(), rule.id()));
        }
      }
    }
    return first;
  }
}
