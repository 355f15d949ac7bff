package org.martlet.common.lifecycle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;

/// A rule as an ASCII text for a header field.
///
/// - Shape: `name=value&...`, percent-encoded; `id`, `on`, `form`, `prefix`, `tag.<key>`, `more`,
///   `less`, `days`, `from`, `markers`, `old` (versions: days), `newer` (versions that stay),
///   `uploads`, `to` (transitions, between commas: `<class>.days.<n>`, `<class>.from.<day>` or
///   `<class>.old.<days>.<newer>`), `small`. Missing conditions are left out.
final class StoredRule {
  /// Separates two rules. In values, it is encoded.
  static final String END = ";";

  private static final String TAG = "tag.";
  private static final Set<String> NAMES =
      Set.of(
          "id", "on", "form", "prefix", "more", "less", "days", "from", "markers", "old", "newer",
          "uploads", "to", "small");
  private static final Pattern TRANSITION =
      Pattern.compile("([A-Z0-9_]+)\\.(?:days\\.(\\d+)|from\\.(\\d+)|old\\.(\\d+)\\.(\\d+))");

  private StoredRule() {}

  static String write(Rule rule) {
    QueryString out = QueryString.empty();
    RuleFilter filter = rule.filter();
    out.add("id", rule.id()).add("on", Boolean.toString(rule.enabled()));
    out.add("form", filter.form().name().toLowerCase(Locale.ROOT));
    filter.prefix().ifPresent(prefix -> out.add("prefix", prefix));
    filter.tags().forEach((key, value) -> out.add(TAG + key, value));
    filter.greaterThan().ifPresent(bytes -> out.add("more", Long.toString(bytes)));
    filter.lessThan().ifPresent(bytes -> out.add("less", Long.toString(bytes)));
    rule.expiration()
        .ifPresent(
            expiration -> {
              switch (expiration) {
                case Expiration.After after -> out.add("days", Integer.toString(after.days()));
                case Expiration.From from -> out.add("from", Long.toString(from.day()));
                case Expiration.LoneMarkers markers ->
                    out.add("markers", Boolean.toString(markers.isOn()));
              }
            });
    rule.versions()
        .ifPresent(
            versions -> {
              out.add("old", Integer.toString(versions.days()));
              if (versions.newer() > 0) {
                out.add("newer", Integer.toString(versions.newer()));
              }
            });
    rule.uploads().ifPresent(days -> out.add("uploads", Integer.toString(days)));
    List<String> transitions = rule.transitions().all().stream().map(StoredRule::write).toList();
    if (!transitions.isEmpty()) {
      out.add("to", String.join(",", transitions));
    }
    if (rule.transitions().archivesSmall()) {
      out.add("small", "true");
    }
    return out.toString();
  }

  private static String write(Transition transition) {
    return transition.storageClass()
        + switch (transition) {
          case Transition.After after -> ".days." + after.days();
          case Transition.From from -> ".from." + from.day();
          case Transition.Noncurrent old -> ".old." + old.days() + "." + old.newer();
        };
  }

  static Rule read(String text) {
    QueryString in = QueryString.parse(text);
    Map<String, String> tags = new LinkedHashMap<>();
    for (String name : in.names()) {
      if (name.startsWith(TAG)) {
        tags.put(name.substring(TAG.length()), in.getOr(name, ""));
      } else if (!NAMES.contains(name)) {
        throw new IllegalArgumentException("a rule says \"" + name + "\", which is not known here");
      }
    }
    if (!in.contains("id") || !in.contains("on") || !in.contains("form")) {
      throw new IllegalArgumentException("a rule is not whole");
    }
    return new Rule(
        in.getOr("id", ""),
        in.getOr("on", "").equals("true"),
        new RuleFilter(
            RuleFilter.Form.valueOf(in.getOr("form", "").toUpperCase(Locale.ROOT)),
            Optional.ofNullable(in.get("prefix")),
            tags,
            number(in, "more"),
            number(in, "less")),
        expiration(in),
        versions(in),
        in.contains("uploads")
            ? OptionalInt.of(Integer.parseInt(in.getOr("uploads", "")))
            : OptionalInt.empty(),
        transitions(in));
  }

  private static Transitions transitions(QueryString in) {
    return new Transitions(
        Optional.ofNullable(in.get("to")).stream()
            .flatMap(all -> Stream.of(all.split(",", -1)))
            .map(StoredRule::transition)
            .toList(),
        in.getOr("small", "").equals("true"));
  }

  private static Transition transition(String text) {
    Matcher parts = TRANSITION.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("a rule has the unknown transition \"" + text + "\"");
    }
    String to = parts.group(1);
    if (parts.group(2) != null) {
      return new Transition.After(to, Integer.parseInt(parts.group(2)));
    }
    return parts.group(3) != null
        ? new Transition.From(to, Long.parseLong(parts.group(3)))
        : new Transition.Noncurrent(
            to, Integer.parseInt(parts.group(4)), Integer.parseInt(parts.group(5)));
  }

  private static Optional<Expiration> expiration(QueryString in) {
    @Nullable String days = in.get("days");
    if (days != null) {
      return Optional.of(new Expiration.After(Integer.parseInt(days)));
    }
    @Nullable String markers = in.get("markers");
    if (markers != null) {
      return Optional.of(new Expiration.LoneMarkers(markers.equals("true")));
    }
    @Nullable String from = in.get("from");
    return from == null ? Optional.empty() : Optional.of(new Expiration.From(Long.parseLong(from)));
  }

  private static Optional<NoncurrentVersionExpiration> versions(QueryString in) {
    @Nullable String days = in.get("old");
    return days == null
        ? Optional.empty()
        : Optional.of(
            new NoncurrentVersionExpiration(
                Integer.parseInt(days), Integer.parseInt(in.getOr("newer", "0"))));
  }

  private static OptionalLong number(QueryString in, String name) {
    @Nullable String text = in.get(name);
    return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
  }
}
