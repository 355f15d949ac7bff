package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Finds the slips by which a valid statement covers less than its author may think. In a `Deny`,
/// each of them leaves a right open.
final class Gaps {
  private static final String ARN = PolicySyntax.ARN;

  /// Blanks at an end or beside a slash, and what looks like a blank or like nothing.
  private static final Pattern BLANK =
      Pattern.compile("^ | $|/ | /|\\* | \\*$|[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");

  private static final Pattern STRAY_SLASH = Pattern.compile("^/|//|\\\\|/\\.\\.?/");
  private static final Pattern ENCODED = Pattern.compile("%[0-9A-Fa-f]{2}");
  private static final Pattern BROKEN_VARIABLE =
      Pattern.compile("(?i)(?<!\\$\\{)(aws|jwt|ldap):|\\$\\(|(?<!\\$)\\{[^{}]*+\\}");

  private final Statement statement;
  private final List<Template> patterns;
  private final List<String> found = new ArrayList<>();

  private Gaps(Statement statement) {
    this.statement = statement;
    this.patterns = statement.resources().patterns();
  }

  /// Texts for the policy's author.
  ///
  /// @param written the statement as JSON, which has been read without a fault
  static List<String> in(Statement statement, JsonNode written) {
    Gaps gaps = new Gaps(statement);
    boolean denies = statement.effect() == PolicyEffect.DENY;
    boolean withholds = denies != statement.resources().isNegated();
    gaps.patterns.forEach(pattern -> gaps.inSpelling(pattern.written()));
    if (gaps.isAboutObjects()) {
      gaps.patterns.forEach(pattern -> gaps.inFolder(pattern, withholds));
    }
    if (!statement.resources().isNegated() && written.has("Action")) {
      gaps.inKinds(denies);
    }
    if (denies) {
      gaps.inVersions();
    }
    gaps.inValues(written.path("Condition"));
    return gaps.found.stream()
        .distinct()
        .map(text -> "Statement " + statement.name() + ": " + text)
        .toList();
  }

  /// Who writes `s3:List*` does not think of the parts of uploads.
  private boolean isAboutObjects() {
    return statement.actions().stream()
        .anyMatch(one -> one.on() == Action.On.OBJECT && one != Action.LIST_MULTIPART_UPLOAD_PARTS);
  }

  private void inSpelling(String name) {
    String plain = name.replaceAll("\\$\\{[^}]*+}", "x");
    String resource = "\"" + ARN + name + "\"";
    if (BLANK.matcher(plain).find()) {
      found.add(resource + " has a blank or an invisible character: only such names match it.");
    } else if (STRAY_SLASH.matcher(plain).find()) {
      found.add(resource + " has a stray slash, backslash or dot: only such names match it.");
    } else if (ENCODED.matcher(plain).find()) {
      found.add(resource + " is not decoded: write names as they are, without %.");
    } else if (BROKEN_VARIABLE.matcher(plain).find()) {
      found.add(resource + " has no variable: one is written as ${aws:username}.");
    }
  }

  /// @param withholds whether a narrower pattern gives more rights
  private void inFolder(Template pattern, boolean withholds) {
    String name = pattern.written();
    String last = name.substring(name.lastIndexOf('/') + 1);
    String folder = name.endsWith("/") ? name : name + "/";
    boolean mayBeFolder =
        last.isEmpty() || (withholds && name.contains("/") && !last.matches("(?s).*[*.].*"));
    if (mayBeFolder && patterns.stream().noneMatch(one -> one.widest().matchesAllFrom(folder))) {
      found.add(
          "\"%s\" does not cover the objects below it: for a folder, write %s*."
              .formatted(ARN + name, ARN + folder));
    }
  }

  private void inKinds(boolean denies) {
    List<String> names = patterns.stream().map(Template::written).toList();
    if (names.isEmpty()) {
      return;
    }
    if (statement.actions().contains(Action.LIST_BUCKET)
        && names.stream().allMatch(one -> one.contains("/"))) {
      found.add("it has no effect on listings: their resource is arn:aws:s3:::BUCKET, without /*.");
    }
    if (!isAboutObjects()) {
      return;
    }
    List<String> bare = names.stream().filter(one -> !one.matches("(?s).*[/*].*")).toList();
    if (bare.size() == names.size()) {
      found.add("it has no effect on objects: their resource is arn:aws:s3:::BUCKET/*.");
    } else if (denies) {
      bare.stream()
          .filter(bucket -> names.stream().noneMatch(one -> reachesInto(one, bucket)))
          .forEach(
              bucket ->
                  found.add(
                      "it has no effect on the objects of %s: add %s/*."
                          .formatted(bucket, ARN + bucket)));
    }
  }

  private static boolean reachesInto(String resource, String bucket) {
    return new Glob(resource).matchesSomeFrom(bucket + "/");
  }

  private void inVersions() {
    Set<Action> actions = statement.actions();
    List<String> open =
        actions.stream()
            .map(one -> one == Action.LIST_BUCKET ? Action.LIST_BUCKET_VERSIONS : one.onVersion())
            .filter(one -> !actions.contains(one))
            .map(Action::text)
            .toList();
    if (!open.isEmpty()) {
      found.add("requests for versions are not denied: add " + String.join(", ", open) + ".");
    }
  }

  private void inValues(JsonNode conditions) {
    for (Map.Entry<String, JsonNode> operator : conditions.properties()) {
      boolean isExact = Actions.lower(operator.getKey()).matches(".*string(not)?equals.*");
      for (Map.Entry<String, JsonNode> key : operator.getValue().properties()) {
        for (String value : Texts.of(key.getValue(), key.getKey())) {
          String place = "\"" + value + "\" for " + key.getKey();
          if (!value.equals(value.strip())) {
            found.add(place + " has a blank at an end: only such values match it.");
          } else if (isExact && value.endsWith("*") && value.length() > 1) {
            found.add(place + " has no wildcard under " + operator.getKey() + ": use Like.");
          }
        }
      }
    }
  }
}
