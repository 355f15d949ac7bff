package org.martlet.common.http;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/// The conditions in a client's request.
///
/// Order as in Swift: If-None-Match, If-Match, If-Modified-Since, If-Unmodified-Since; the first
/// that decides wins. Dates are ignored if there are tags, which are more exact: an object may
/// change twice in a second (RFC 9110 §13.1). Invalid fields are ignored.
///
/// @param ifMatch like all others, the value of the header as the client sent it
public record Conditions(
    Optional<String> ifMatch,
    Optional<String> ifNoneMatch,
    Optional<String> ifModifiedSince,
    Optional<String> ifUnmodifiedSince,
    Optional<String> ifRange) {
  public static final Conditions NONE = in(new Headers());

  /// The names of the headers that decide whether there is an answer with a body.
  public static final List<String> NAMES =
      List.of("If-Match", "If-None-Match", "If-Modified-Since", "If-Unmodified-Since");

  /// The conditions among the headers of a request.
  public static Conditions in(Headers request) {
    return new Conditions(
        joined(request, "If-Match"),
        joined(request, "If-None-Match"),
        Optional.ofNullable(request.get("If-Modified-Since")),
        Optional.ofNullable(request.get("If-Unmodified-Since")),
        ifRange(request));
  }

  /// A repeated `If-Range` is invalid, and matches nothing.
  private static Optional<String> ifRange(Headers request) {
    return Optional.ofNullable(request.get("If-Range"))
        .map(first -> request.all("If-Range").size() == 1 ? first : "");
  }

  private static Optional<String> joined(Headers request, String name) {
    return request.contains(name)
        ? Optional.of(String.join(", ", request.all(name)))
        : Optional.empty();
  }

  /// Adds the headers of [#NAMES].
  public void addTo(Headers request) {
    ifMatch.ifPresent(tags -> request.add("If-Match", tags));
    ifNoneMatch.ifPresent(tags -> request.add("If-None-Match", tags));
    ifModifiedSince.ifPresent(date -> request.add("If-Modified-Since", date));
    ifUnmodifiedSince.ifPresent(date -> request.add("If-Unmodified-Since", date));
  }

  /// The same without a date in the future for `If-Modified-Since`. After a clock was ahead, an
  /// object and those that replace it have one such date, so it proves nothing.
  public Conditions at(Instant now) {
    // Dates are rounded up.
    long latest = now.getEpochSecond() + 2;
    Optional<String> since =
        ifModifiedSince.map(
            date -> HttpDate.parse(date).orElse(0) > latest ? HttpDate.format(latest) : date);
    return new Conditions(ifMatch, ifNoneMatch, since, ifUnmodifiedSince, ifRange);
  }

  /// Without `If-Modified-Since` and `If-Unmodified-Since`.
  public Conditions withoutDates() {
    return new Conditions(ifMatch, ifNoneMatch, Optional.empty(), Optional.empty(), ifRange);
  }

  /// The same conditions with changed lists of ETags.
  public Conditions withEtags(UnaryOperator<String> change) {
    return new Conditions(
        ifMatch.map(change),
        ifNoneMatch.map(change),
        ifModifiedSince,
        ifUnmodifiedSince,
        ifRange.map(change));
  }

  /// 200 if the body may be sent, otherwise 304 or 412.
  ///
  /// @param etag with or without quotes
  /// @param lastModified seconds since the epoch
  public int status(String etag, long lastModified) {
    int byTags = statusByTags(etag);
    if (byTags != 200) {
      return byTags;
    }
    OptionalLong modifiedSince = date(ifModifiedSince, ifNoneMatch);
    if (modifiedSince.isPresent() && lastModified <= modifiedSince.getAsLong()) {
      return 304;
    }
    OptionalLong unmodifiedSince = date(ifUnmodifiedSince, ifMatch);
    return unmodifiedSince.isPresent() && lastModified > unmodifiedSince.getAsLong() ? 412 : 200;
  }

  /// The same for a body whose date does not show whether it has changed.
  public int statusByTags(String etag) {
    if (match(tags(ifNoneMatch), true, etag) == Match.YES) {
      return 304;
    }
    return match(tags(ifMatch), false, etag) == Match.NO ? 412 : 200;
  }

  /// Whether a tag in this header matches the ETag (`*` matches any). Weak tags count only in
  /// If-None-Match.
  ///
  /// @param etag with or without quotes
  public static Match names(Headers request, String header, String etag) {
    return match(EntityTag.list(request.all(header)), header.equals("If-None-Match"), etag);
  }

  private static Match match(List<EntityTag> tags, boolean weakly, String etag) {
    String bare = unquoted(etag);
    for (EntityTag tag : tags) {
      if (tag.isAny() || (weakly ? tag.isWeakly(bare) : tag.isStrongly(bare))) {
        return Match.YES;
      }
    }
    return tags.isEmpty() ? Match.ABSENT : Match.NO;
  }

  /// The outcome of comparing an ETag with a list of tags.
  public enum Match {
    /// The header is missing.
    ABSENT,
    YES,
    NO
  }

  /// Whether If-Range, if present, allows a part to be sent: the client has the rest of exactly
  /// this version (RFC 9110 §13.1.5). If not, it gets the whole body.
  ///
  /// A date counts only if another second has passed after it. Before that, the client cannot know
  /// whether the object changed again within the same second (§8.8.2.2).
  ///
  /// @param etag with or without quotes
  /// @param lastModified seconds since the epoch; empty if it does not distinguish versions
  /// @param now seconds since the epoch
  public boolean allowPart(String etag, OptionalLong lastModified, long now) {
    if (ifRange.isEmpty()) {
      return true;
    }
    List<EntityTag> tags = tags(ifRange);
    if (tags.size() == 1 && tags.getFirst().isStrongly(unquoted(etag))) {
      return true;
    }
    return lastModified.isPresent()
        && lastModified.equals(HttpDate.parse(ifRange.get()))
        && now > lastModified.getAsLong();
  }

  public static String unquoted(String tag) {
    boolean quoted = tag.length() >= 2 && tag.startsWith("\"") && tag.endsWith("\"");
    return quoted ? tag.substring(1, tag.length() - 1) : tag;
  }

  /// @param tags the header that makes the date irrelevant
  private static OptionalLong date(Optional<String> date, Optional<String> tags) {
    return date.isEmpty() || !tags(tags).isEmpty()
        ? OptionalLong.empty()
        : HttpDate.parse(date.get());
  }

  private static List<EntityTag> tags(Optional<String> header) {
    return header.isEmpty() ? List.of() : EntityTag.list(List.of(header.get()));
  }
}
