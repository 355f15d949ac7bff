package org.martlet.storageservice.container;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.protocol.ListingAttributes;

/// A rule that lets web pages from other origins use a container (CORS). Each API writes rules in
/// its own form; both apply all of them.
///
/// @param id the owner's name for the rule; empty for none
/// @param origins such as `https://www.example.com`, each with one `*` at most
/// @param methods that are allowed
/// @param headers that pages may send, each with one `*` at most
/// @param exposed headers of answers that scripts may read
/// @param maxAge seconds for which a browser may cache the permission; empty for the browser's
///     default
public record CorsRule(
    String id,
    List<String> origins,
    List<String> methods,
    List<String> headers,
    List<String> exposed,
    String maxAge) {
  public static final List<String> METHODS = List.of("GET", "PUT", "POST", "DELETE", "HEAD");

  private static final String SIMPLE = "X-Container-Meta-Access-Control-";

  /// The longest value of one field.
  private static final int MAX_LENGTH = 12 << 10;

  /// The most headers in a preflight request; each is compared with all those of all rules.
  private static final int MAX_WANTED = 256;

  /// Whether a page may send such a request.
  ///
  /// @param wanted the headers that the page wants to send
  public boolean allows(String origin, String method, List<String> wanted) {
    return methods.contains(method)
        && wanted.size() <= MAX_WANTED
        && origins.stream().anyMatch(allowed -> fits(allowed, origin))
        && wanted.stream()
            .allMatch(name -> headers.stream().anyMatch(allowed -> fits(lower(allowed), name)));
  }

  private static String lower(String name) {
    return FieldName.lower(name);
  }

  private static boolean fits(String allowed, String text) {
    int star = allowed.indexOf('*');
    int tail = allowed.length() - star - 1;
    return star < 0
        ? allowed.equals(text)
        : text.length() >= allowed.length() - 1
            && text.regionMatches(0, allowed, 0, star)
            && text.regionMatches(text.length() - tail, allowed, star + 1, tail);
  }

  /// All rules of a container, those of the S3 API first.
  public static List<CorsRule> of(ContainerInfo container) {
    return Stream.concat(written(container).stream(), simple(container).stream()).toList();
  }

  /// The rules that were written through the S3 API.
  public static List<CorsRule> written(ContainerInfo container) {
    @Nullable String stored = container.header(ListingAttributes.CORS);
    return stored == null ? List.of() : Stream.of(stored.split(" ")).map(CorsRule::parse).toList();
  }

  private static CorsRule parse(String stored) {
    QueryString fields = QueryString.parse(stored);
    return new CorsRule(
        fields.getOr("id", ""),
        fields.all("origin"),
        fields.all("method"),
        fields.all("header"),
        fields.all("expose"),
        fields.getOr("age", ""));
  }

  /// The rule that the three fields of Swift's API make together.
  private static Optional<CorsRule> simple(ContainerInfo container) {
    List<String> origins = words(container.header(SIMPLE + "Allow-Origin"));
    return origins.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CorsRule(
                "",
                origins,
                METHODS,
                List.of("*"),
                words(container.header(SIMPLE + "Expose-Headers")),
                Optional.ofNullable(container.header(SIMPLE + "Max-Age")).orElse("")));
  }

  /// Splits a list at spaces and commas.
  public static List<String> words(@Nullable String list) {
    return list == null
        ? List.of()
        : Stream.of(list.split("[\\s,]+")).filter(word -> !word.isEmpty()).toList();
  }

  /// The fields that replace all rules of a container.
  ///
  /// @throws Failure `INVALID` if they are too long
  public static Headers fields(List<CorsRule> rules) {
    List<String> stored = new ArrayList<>();
    for (CorsRule rule : rules) {
      QueryString fields = QueryString.empty().add("id", rule.id).add("age", rule.maxAge);
      rule.origins.forEach(origin -> fields.add("origin", origin));
      rule.methods.forEach(method -> fields.add("method", method));
      rule.headers.forEach(name -> fields.add("header", name));
      rule.exposed.forEach(name -> fields.add("expose", name));
      stored.add(fields.toString());
    }
    String all = String.join(" ", stored);
    if (all.length() > MAX_LENGTH) {
      throw new Failure(
          Failure.Kind.INVALID, "The CORS rules are too long: use fewer or shorter ones.");
    }
    return Headers.of(
        ListingAttributes.CORS,
        all,
        SIMPLE + "Allow-Origin",
        "",
        SIMPLE + "Expose-Headers",
        "",
        SIMPLE + "Max-Age",
        "");
  }
}
