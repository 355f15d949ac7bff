package org.martlet.launcher;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// What somebody may have meant by a word that is no command or option. A far-fetched guess is
/// worse than none.
final class Suggestions {
  /// Words for the same job, in other programs and in different commands of this one.
  private static final List<Set<String>> SYNONYMS =
      List.of(
          Set.of("create", "add", "new", "put"),
          Set.of("remove", "rm", "delete", "del", "revoke"),
          Set.of("list", "ls"),
          Set.of("status", "health", "info", "show"),
          Set.of("serve", "start", "run"),
          Set.of("policies", "policy"),
          Set.of("keys", "accesskey", "svcacct"));

  private static final Set<String> OF_BUCKETS = Set.of("bucket", "buckets", "mb", "rb");
  private static final Set<String> OF_OBJECTS =
      Set.of("ls", "cp", "mv", "rm", "cat", "get", "put", "sync", "mirror", "upload", "download");

  private static final int SHORTEST_BEGINNING = 3;
  private static final int LETTERS_PER_SLIP = 4;

  private Suggestions() {}

  /// A sentence about a word in place of a command below the parent.
  static Optional<String> forCommand(CommandSpec parent, String given) {
    String word = given.toLowerCase(Locale.ROOT);
    boolean isRoot = parent.parent() == null;
    if (isRoot && OF_BUCKETS.contains(word)) {
      return Optional.of(
          "\"martlet apply\" makes the buckets that a file declares; the web console and S3"
              + " clients manage them, too.");
    }
    if (isRoot && OF_OBJECTS.contains(word)) {
      return Optional.of("For objects, use the web console, or a client such as aws or rclone.");
    }
    Set<String> names = parent.subcommands().keySet();
    List<String> meant =
        SYNONYMS.stream()
            .filter(words -> words.contains(word))
            .flatMap(words -> names.stream().filter(words::contains))
            .toList();
    if (meant.isEmpty()) {
      meant =
          parent.subcommands().entrySet().stream()
              .filter(one -> one.getValue().getSubcommands().containsKey(word))
              .map(one -> one.getKey() + " " + word)
              .toList();
    }
    return question(meant.isEmpty() ? near(word, names) : meant);
  }

  /// A sentence about a word in place of an option.
  static Optional<String> forOption(CommandSpec command, String given) {
    List<String> names =
        command.options().stream()
            .filter(option -> !option.hidden())
            .map(option -> option.longestName().replaceFirst("^--", ""))
            .toList();
    String word = given.replaceAll("^-+|=.*", "").toLowerCase(Locale.ROOT);
    return question(near(word, names).stream().map("--"::concat).toList());
  }

  private static Optional<String> question(List<String> meant) {
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of(
            meant.stream().collect(Collectors.joining("\" or \"", "Did you mean \"", "\"?")));
  }

  /// The name that the fewest slips of a finger give; or else those that begin with the word.
  private static List<String> near(String word, Collection<String> names) {
    return names.stream()
        .filter(name -> isSlip(word, name))
        .min(Comparator.comparingInt(name -> slips(word, name)))
        .map(List::of)
        .orElseGet(
            () ->
                names.stream()
                    .filter(name -> word.length() >= SHORTEST_BEGINNING && name.startsWith(word))
                    .toList());
  }

  private static boolean isSlip(String word, String name) {
    int allowed = Math.min(2, name.length() / LETTERS_PER_SLIP);
    return Math.abs(word.length() - name.length()) <= allowed && slips(word, name) <= allowed;
  }

  /// How many letters are missing, added, wrong, or swapped with the next one.
  private static int slips(String one, String other) {
    int[][] slips = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          slips[i][j] = i + j;
          continue;
        }
        int wrong = slips[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        slips[i][j] = Math.min(wrong, 1 + Math.min(slips[i - 1][j], slips[i][j - 1]));
        if (i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1)) {
          slips[i][j] = Math.min(slips[i][j], slips[i - 2][j - 2] + 1);
        }
      }
    }
    return slips[one.length()][other.length()];
  }
}
