package org.martlet.cli.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import tools.jackson.databind.node.ObjectNode;

/// Reads a line of `[ACCOUNT:USER] ACCESS_KEY SECRET_KEY`. Any two words would fit, so it tells
/// keys from headings and titles, whose words anybody can guess.
///
/// - Errors: an [IllegalArgumentException], which quotes nothing.
final class KeyLines {
  private static final Pattern WORD =
      Pattern.compile("\"[^\"]*+\"(?!\\S)|'[^']*+'(?!\\S)|[“„][^“”]*+[“”](?!\\S)|[^\\s\\h]++");
  private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'|[“„].*[“”]");
  private static final Pattern PUNCTUATION = Pattern.compile("[-–—_.:,;!?()\\[\\]<>/'’*=#& ]+");

  /// A word in one case or in camel case, a number, or the middle or the end of a time.
  private static final Pattern OF_PROSE =
      Pattern.compile(
          "\\p{Ll}*+(\\p{Lu}\\p{Ll}++|ID)*+|\\p{Lu}++|[vVQ]?[0-9]++(T[0-9]++|Z)?|[sS]3");

  /// Up to three words or numbers in one, as in `keys2024`. Random text has more.
  private static final Pattern COMPOUND =
      Pattern.compile("(\\p{Lu}?\\p{Ll}++|\\p{Lu}+(?!\\p{Ll})|[\\p{Lo}\\p{Lm}]++|[0-9]++){0,3}");

  private static final Pattern HEXADECIMAL = Pattern.compile("[-\\p{XDigit}]++");

  private static final Set<KeyField> LABELS = Set.of(KeyField.ID, KeyField.SECRET);

  private KeyLines() {}

  /// @return the fields; empty for a blank line, a comment, or a heading in the right order
  static Optional<ObjectNode> read(String line) {
    List<String> words = words(line);
    if (words.isEmpty() || isHeading(String.join("", words))) {
      return Optional.empty();
    }
    boolean hasUser = words.getFirst().contains(":");
    if (words.size() != (hasUser ? 3 : 2)) {
      throw new IllegalArgumentException(
          "expected ACCOUNT:USER ACCESS_KEY SECRET_KEY. A comment begins with #, and CSV needs a"
              + " heading with the columns Access key ID and Secret access key");
    }
    String id = words.get(words.size() - 2);
    String secret = words.getLast();
    if (isLabel(id) || isLabel(secret.split("=", 2)[0])) {
      throw new IllegalArgumentException(
          "this is the name of a field, not a key: write ACCESS_KEY SECRET_KEY in one line");
    }
    if (!hasUser && isTitle(id, secret)) {
      throw new IllegalArgumentException(
          "this looks like a title, not a key: put # before it. If it is a key, put ACCOUNT:USER"
              + " before it");
    }
    ObjectNode fields =
        Json.MAPPER.createObjectNode().put("access_key", id).put("secret_key", secret);
    return Optional.of(hasUser ? fields.put("user", words.getFirst()) : fields);
  }

  /// Without quotes and comment. A secret can begin with `#`, too.
  private static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    for (String word : WORD.matcher(line).results().map(MatchResult::group).toList()) {
      boolean isSecret =
          !words.isEmpty() && words.size() == (words.getFirst().contains(":") ? 2 : 1);
      if (word.startsWith("#") && !isSecret) {
        break;
      }
      words.add(QUOTED.matcher(word).matches() ? word.substring(1, word.length() - 1) : word);
    }
    return words;
  }

  /// The names of the columns, which may have spaces; or a line below them.
  private static boolean isHeading(String text) {
    return text.matches("[-=_]+")
        || text.replaceAll("[-_:<>\\[\\]]", "")
            .matches(
                "(?i)((account)?user(name)?)?(aws)?(access)?key(id)?(aws)?secret((access)?key)?");
  }

  private static boolean isLabel(String word) {
    return word.matches("[-\\w<>\\[\\]$\\{}]+") && LABELS.contains(KeyField.of(word));
  }

  /// What no secret is as short or as long as gets a message of its own.
  private static boolean isTitle(String first, String second) {
    return second.length() >= 8
        && second.length() <= 256
        && (consistsOf(OF_PROSE, second)
            || (first.length() <= 256
                && consistsOf(COMPOUND, first)
                && consistsOf(COMPOUND, second)
                && !HEXADECIMAL.matcher(second).matches()));
  }

  private static boolean consistsOf(Pattern parts, String word) {
    return Stream.of(PUNCTUATION.split(word)).allMatch(part -> parts.matcher(part).matches());
  }
}
