package org.martlet.control.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Utf8;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Tells damage from an edit by what has changed in a file of the home. Damage is a change that no
/// person and no command would make (ADR 85).
///
/// @param name the file's path relative to the home
/// @param before its accepted bytes, one in each character
/// @param after its present bytes
record HomeFileChange(String name, String before, String after) {
  private static final String MACHINE = "machine.json";

  /// Files without which a machine loses secrets or settings, or does not start.
  private static final Pattern REQUIRED =
      Pattern.compile(
          "machine\\.json|keys/master-keys|tls/ca\\.(pem|key)|rings/(layout\\.json|\\w[^/]*\\.ring\\.gz)"
              + "|etc/(cluster|\\w+-server)\\.toml");

  /// Files that may be missing, but whose content matters.
  private static final Pattern OPTIONAL =
      Pattern.compile("etc/([^/]*\\.toml|from-cluster\\.json)|(tls|keys)/.*");

  /// Files that only Martlet writes.
  private static final Pattern GENERATED = Pattern.compile("rings/.*|.*\\.(json|pem|key)");

  /// The random values in each file.
  private static final Map<String, Pattern> RANDOM =
      Map.of(
          Home.KEY_FILE,
          Pattern.compile("[A-Za-z0-9+/]{43}="),
          "etc/cluster.toml",
          Pattern.compile(
              "(?<=(?:hash_prefix|hash_suffix|secret|_key)\\h{0,9}=\\h{0,9}[\"'])[^\"'\\n]+"),
          "tls/ca.key",
          Pattern.compile("[A-Za-z0-9+/]{64}"),
          MACHINE,
          Pattern.compile("[0-9a-f-]{32,}"));

  private static final Pattern RING =
      Pattern.compile("(rings/)?\\w[^/]*\\.ring\\.gz(\\.previous[-.]?\\d*)?");

  private static final int MIN_RANDOM_LENGTH = 16;
  private static final int MAX_WRONG_CHARACTERS = 3;
  private static final int MAX_SEARCHED_VALUES = 64;

  static HomeFileChange of(String name, byte[] before, byte[] after) {
    return new HomeFileChange(name, new String(before, ISO_8859_1), new String(after, ISO_8859_1));
  }

  /// Whether a file is a ring, or a previous one.
  static boolean isRing(String name) {
    return RING.matcher(name).matches();
  }

  static boolean isRequired(String name) {
    return REQUIRED.matcher(name).matches();
  }

  /// Whether the earlier content has a secret that the present one lacks.
  boolean losesSecret() {
    return !name.equals(MACHINE) && !lostValues().isEmpty();
  }

  /// What the file should contain, if it is damaged; empty if the change is an edit.
  ///
  /// @param isWellFormed whether the present content has the file's format, or loads as settings
  Optional<byte[]> mended(BooleanSupplier isWellFormed) {
    if (!isRequired(name)
        && (after.isEmpty() || !OPTIONAL.matcher(name).matches())
        && !isRing(name)) {
      return Optional.empty();
    }
    boolean isDamaged = isCutOff() || isOneByteOff(isWellFormed) || isGarbled(isWellFormed);
    String mended = isDamaged ? before : withTrueValues();
    return mended.equals(after) ? Optional.empty() : Optional.of(mended.getBytes(ISO_8859_1));
  }

  /// An edit removes whole lines from the end, and with them one secret at most.
  private boolean isCutOff() {
    if (!before.startsWith(after) || before.equals(after)) {
      return false;
    }
    boolean endsLine = after.endsWith("\n") || before.startsWith("\n", after.length());
    return after.isEmpty()
        || !endsLine
        || (name.endsWith(".toml") ? losesLastingSecret() : lostValues().size() > 1)
        || (values(after).isEmpty() && !lostValues().isEmpty());
  }

  /// Of the secrets of the cluster, an operator only ever removes those that begin with `other_`.
  private boolean losesLastingSecret() {
    int endOfTable = before.indexOf("\n[", before.indexOf("[cluster]"));
    return before
        .substring(
            after.length(), endOfTable < 0 ? before.length() : Math.max(after.length(), endOfTable))
        .lines()
        .anyMatch(line -> !line.matches("\\h*(other_|#).*") && !values(line).isEmpty());
  }

  /// An operator may change a single bit of the settings, but they still load afterwards.
  private boolean isOneByteOff(BooleanSupplier isWellFormed) {
    if (before.length() != after.length()) {
      return false;
    }
    int[] places =
        IntStream.range(0, before.length())
            .filter(at -> before.charAt(at) != after.charAt(at))
            .limit(2)
            .toArray();
    if (places.length != 1) {
      return false;
    }
    boolean isOneBit = Integer.bitCount(before.charAt(places[0]) ^ after.charAt(places[0])) == 1;
    return name.endsWith(".toml")
        ? isOneBit && !isWellFormed.getAsBoolean()
        : GENERATED.matcher(name).matches()
            || (isOneBit && name.startsWith("keys/"))
            || !isWellFormed.getAsBoolean();
  }

  /// Operators make typing errors in the settings and in the key file, and may save them in another
  /// encoding. But they leave no run of zeros, and some line or some assignment.
  private boolean isGarbled(BooleanSupplier isWellFormed) {
    if (name.endsWith(".toml")) {
      return after.contains("\0\0")
          || (isRequired(name) && !after.contains("="))
          || (!Utf8.isWellFormed(after.getBytes(ISO_8859_1)) && before.length() == after.length());
    }
    Set<String> lines = new HashSet<>(before.lines().toList());
    return !isWellFormed.getAsBoolean()
        && (!name.equals(Home.KEY_FILE)
            || after.contains("\0\0")
            || after.lines().noneMatch(line -> !line.isBlank() && lines.contains(line)));
  }

  /// Nobody replaces a random value with one that is nearly equal. Other changes stay.
  private String withTrueValues() {
    StringBuilder text = new StringBuilder(after);
    values(before).stream()
        .distinct()
        .filter(value -> value.length() >= MIN_RANDOM_LENGTH)
        // The settings secret and digest_key begin with one value.
        .filter(value -> occurrences(value, after) < occurrences(value, before))
        .limit(MAX_SEARCHED_VALUES)
        .forEach(
            value ->
                IntStream.rangeClosed(0, after.length() - value.length())
                    .filter(at -> isNearly(value, at))
                    .filter(at -> !before.contains(after.substring(at, at + value.length())))
                    .forEach(at -> text.replace(at, at + value.length(), value)));
    return text.toString();
  }

  private boolean isNearly(String value, int at) {
    int wrong = 0;
    for (int i = 0; i < value.length() && wrong <= MAX_WRONG_CHARACTERS; i++) {
      wrong += value.charAt(i) == after.charAt(at + i) ? 0 : 1;
    }
    return wrong <= MAX_WRONG_CHARACTERS;
  }

  private static int occurrences(String value, String text) {
    return (text.length() - text.replace(value, "").length()) / value.length();
  }

  private List<String> lostValues() {
    return values(before).stream().distinct().filter(value -> !after.contains(value)).toList();
  }

  private List<String> values(String text) {
    Pattern pattern = RANDOM.get(name.startsWith("keys/") ? Home.KEY_FILE : name);
    return pattern == null
        ? List.of()
        : pattern.matcher(text).results().map(MatchResult::group).toList();
  }
}
