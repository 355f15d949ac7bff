package org.martlet.proxyserver.s3.query;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.QueryString;

/// The parameters of a call, from its query and its form.
///
/// - Shape: a list is `Name.member.1`, `Name.member.2` and so on; a member's fields follow after a
///   dot. An empty list is its name without a value.
/// - Errors: a [QueryException].
public final class QueryForm {
  private static final int MAX_PARAMETERS = 400;
  private static final Pattern MEMBER = Pattern.compile("\\.member\\.\\d{1,2}(?=\\.|\\z)");

  private final QueryString parameters;

  private QueryForm(QueryString parameters) {
    this.parameters = parameters;
  }

  public static QueryForm parse(String query, byte[] form) {
    String both = query + "&" + new String(form, StandardCharsets.ISO_8859_1);
    if (CharMatcher.is('&').countIn(both) > MAX_PARAMETERS) {
      throw QueryException.invalid("A call can have " + MAX_PARAMETERS + " parameters.");
    }
    return new QueryForm(QueryString.parse(both).only(name -> !name.startsWith("X-Amz-")));
  }

  public String action() {
    return parameters.getOr("Action", "");
  }

  /// Refuses another version, and parameters that are unknown, repeated or not UTF-8.
  ///
  /// @param known besides `Action` and `Version`; lists as `TagKeys.member.N` or
  ///     `Tags.member.N.Key`
  public void check(String version, List<String> known) {
    List<String> all = Stream.concat(Stream.of("Action", "Version"), known.stream()).toList();
    for (String name : parameters.names()) {
      if (!isAmong(name, all)) {
        throw QueryException.invalid(
            "%s does not take %s here, only %s."
                .formatted(action(), Ascii.truncate(name, 64, "..."), String.join(", ", all)));
      }
      if (parameters.all(name).size() > 1 || parameters.malformed().contains(name)) {
        throw QueryException.invalid(name + " must be there once, in UTF-8.");
      }
    }
    if (!parameters.getOr("Version", version).equals(version)) {
      throw QueryException.invalid("Version must be " + version + ".");
    }
  }

  private boolean isAmong(String name, List<String> known) {
    if (isEmpty(name) && known.stream().anyMatch(one -> one.startsWith(name + ".member."))) {
      return true;
    }
    return !name.contains(".member.N")
        && known.contains(MEMBER.matcher(name).replaceFirst(".member.N"));
  }

  private boolean isEmpty(String name) {
    return parameters.getOr(name, "").isEmpty();
  }

  /// The same without those of these lists that are empty.
  public QueryForm withoutEmpty(Set<String> lists) {
    return new QueryForm(
        parameters.only(
            name -> !lists.contains(name) || !parameters.all(name).equals(List.of(""))));
  }

  public Optional<String> optional(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  /// A value that is not empty.
  public String required(String name) {
    if (isEmpty(name)) {
      throw new QueryException(400, "MissingParameter", action() + " needs " + name + ".");
    }
    return parameters.getOr(name, "");
  }

  public Optional<Long> number(String name, long least, long most) {
    return optional(name)
        .map(
            text ->
                Optional.ofNullable(Longs.tryParse(text))
                    .filter(number -> number >= least && number <= most)
                    .orElseThrow(
                        () ->
                            QueryException.invalid(
                                "%s must be from %d to %d.".formatted(name, least, most))));
  }

  public Optional<String> choice(String name, String... allowed) {
    Optional<String> value = optional(name);
    if (value.isPresent() && !List.of(allowed).contains(value.get())) {
      throw QueryException.invalid(name + " must be " + String.join(" or ", allowed) + ".");
    }
    return value;
  }

  /// False if it is missing.
  public boolean flag(String name) {
    return choice(name, "true", "false").map(Boolean::parseBoolean).orElse(false);
  }

  /// The names of a list's members, such as `Tags.member.1`.
  public List<String> members(String list) {
    return parameters.names().stream()
        .filter(name -> name.startsWith(list + ".member."))
        .flatMap(name -> MEMBER.matcher(name).results().limit(1))
        .map(member -> list + member.group())
        .distinct()
        .toList();
  }
}
