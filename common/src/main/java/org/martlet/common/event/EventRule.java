package org.martlet.common.event;

import com.google.common.base.CharMatcher;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;

/// Selects events in a container for one receiver.
///
/// @param id the owner's name for the rule
/// @param receiver the name of an [EventReceiver]
/// @param selectors the selected events, as the owner wrote them, e.g. `s3:ObjectCreated:*`
/// @param prefix the beginning of the objects' names, as the owner wrote it
/// @param suffix their end
/// @param isEncoded whether both are URL-encoded, with `+` for a space, as at Amazon. Earlier
///     releases stored rules that are not.
/// @param minioArn the receiver as the owner named it, if that was in MinIO's form. Then prefix and
///     suffix are plain, as there.
public record EventRule(
    String id,
    String receiver,
    List<String> selectors,
    String prefix,
    String suffix,
    boolean isEncoded,
    Optional<String> minioArn) {
  private static final CharMatcher ESCAPES = CharMatcher.anyOf("%+");

  public EventRule {
    selectors = List.copyOf(selectors);
    // Without escapes, both readings are the same rule.
    isEncoded = isEncoded && minioArn.isEmpty() && ESCAPES.matchesAnyOf(prefix + suffix);
  }

  public EventRule(
      String id, String receiver, List<String> selectors, String prefix, String suffix) {
    this(id, receiver, selectors, prefix, suffix, true, Optional.empty());
  }

  /// What an encoded prefix or suffix means; empty if that is not UTF-8.
  public static Optional<String> decoded(String written) {
    byte[] bytes = written.replace('+', ' ').getBytes(StandardCharsets.UTF_8);
    return Optional.ofNullable(
        PercentCoding.decode(new String(bytes, StandardCharsets.ISO_8859_1)));
  }

  /// The prefix or the suffix as a client must send it to keep its meaning.
  public String encoded(String written) {
    return isEncoded || minioArn.isPresent()
        ? written
        : written.replace("%", "%25").replace("+", "%2B");
  }

  /// The rule as Amazon would read it.
  EventRule asEncoded() {
    return new EventRule(id, receiver, selectors, prefix, suffix, true, minioArn);
  }

  private String meaning(String written) {
    return isEncoded ? decoded(written).orElse(written) : written;
  }

  /// Whether the rule selects this event of an object.
  public boolean matches(EventKind kind, String object) {
    return object.startsWith(meaning(prefix))
        && object.endsWith(meaning(suffix))
        && kinds().contains(kind);
  }

  /// Whether both rules could select the same event.
  public boolean overlaps(EventRule other) {
    String begin = meaning(prefix);
    String otherBegin = other.meaning(other.prefix);
    String end = meaning(suffix);
    String otherEnd = other.meaning(other.suffix);
    boolean sameNames =
        (begin.startsWith(otherBegin) || otherBegin.startsWith(begin))
            && (end.endsWith(otherEnd) || otherEnd.endsWith(end));
    return sameNames && kinds().stream().anyMatch(other.kinds()::contains);
  }

  private Set<EventKind> kinds() {
    return selectors.stream()
        .flatMap(selector -> EventKind.selected(selector).stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}
