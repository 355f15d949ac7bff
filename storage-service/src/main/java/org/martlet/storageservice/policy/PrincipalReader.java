package org.martlet.storageservice.policy;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Reads the principals of a statement. Users and accounts have the same names as in ACLs, alone or
/// in Amazon's long form: `test:tester` is `arn:aws:iam::test:user/tester`.
final class PrincipalReader {
  private static final String EVERYBODY = Principals.EVERYBODY;
  private static final Pattern USER = Pattern.compile("arn:aws:iam::([^:/*?]+):user/([^*?]+)");
  private static final Pattern ACCOUNT = Pattern.compile("arn:aws:iam::([^:/*?]+):root");
  private static final Pattern PLAIN = Pattern.compile("[^*?/]+");

  /// What logins and ACLs have, and no sender: `.admin`, referrers, a name with an empty part.
  private static final Pattern NOBODY =
      Pattern.compile("\\.admin|\\.rlistings|\\.[^:]*:.*|[:\\s].*|.*[:\\s]");

  private PrincipalReader() {}

  /// @param isNew whether the policy is being set. A stored one may have names that mean nobody
  static Principals read(JsonNode statement, PolicyEffect effect, boolean isNew) {
    if (statement.has("Principal") == statement.has("NotPrincipal")) {
      throw new IllegalArgumentException("It needs either Principal or NotPrincipal.");
    }
    boolean isNegated = statement.has("NotPrincipal");
    JsonNode named = statement.path(isNegated ? "NotPrincipal" : "Principal");
    Set<String> groups = new HashSet<>();
    if (named.isString() && named.stringValue().equals(EVERYBODY)) {
      groups.add(EVERYBODY);
    } else {
      for (Map.Entry<String, JsonNode> kind : Texts.fields(named, "Principal")) {
        if (!kind.getKey().equals("AWS") && !kind.getKey().equals("CanonicalUser")) {
          throw new IllegalArgumentException(
              "Principal can have AWS and CanonicalUser, not " + kind.getKey() + ".");
        }
        Texts.of(kind.getValue(), "Principal").forEach(name -> groups.add(group(name)));
      }
    }
    if (groups.isEmpty()) {
      throw new IllegalArgumentException("Principal names nobody.");
    }
    boolean areBound = effect == PolicyEffect.DENY && !isNegated;
    if (isNew) {
      groups.forEach(name -> mustMeanSomebody(name, areBound));
    }
    return new Principals(Set.copyOf(groups), isNegated, areBound);
  }

  private static void mustMeanSomebody(String name, boolean isBound) {
    if (name.equals(Principals.AUTHENTICATED) && !isBound) {
      throw new IllegalArgumentException(
          name
              + " goes with the Principal of a Deny only. Name accounts, or use \"*\" with a condition on aws:PrincipalAccount.");
    }
    if (NOBODY.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "\"" + name + "\" means nobody here: name a user as ACCOUNT:USER, or an account.");
    }
  }

  private static String group(String name) {
    if (name.contains("${")) {
      throw new IllegalArgumentException(
          "A Principal cannot have variables, as \"" + name + "\" has.");
    }
    Matcher user = USER.matcher(name);
    if (user.matches()) {
      return user.group(1) + ":" + user.group(2);
    }
    Matcher account = ACCOUNT.matcher(name);
    if (account.matches()) {
      return account.group(1);
    }
    if (name.equals(EVERYBODY) || (PLAIN.matcher(name).matches() && !name.startsWith("arn:"))) {
      return name;
    }
    throw new IllegalArgumentException(
        "\""
            + name
            + "\" is no principal: expected is \"*\", ACCOUNT:USER, ACCOUNT,"
            + " arn:aws:iam::ACCOUNT:user/USER or arn:aws:iam::ACCOUNT:root.");
  }
}
