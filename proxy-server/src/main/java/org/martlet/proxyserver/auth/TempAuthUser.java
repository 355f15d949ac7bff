package org.martlet.proxyserver.auth;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.PercentCoding;

/// One user in the configuration.
///
/// @param account without the reseller prefix, e.g. `test`
/// @param user e.g. `tester`
/// @param key the password
/// @param groups e.g. `.admin`, `.reseller_admin`, `.service`
/// @param url the storage URL that the user gets; empty for the account's own
public record TempAuthUser(
    String account, String user, String key, List<String> groups, String url) {
  private static final Pattern IN_URL = Pattern.compile("/v1/([^/?#]+)");

  public TempAuthUser {
    groups = List.copyOf(groups);
    checkNames(account, user, groups);
    if (key.isEmpty()) {
      throw new IllegalArgumentException("user " + account + ":" + user + " has no key");
    }
  }

  /// Checks the names of a user, whoever stores it.
  ///
  /// @throws IllegalArgumentException with a text for the operator
  public static void checkNames(String account, String user, List<String> groups) {
    if (!isAccount(account)) {
      throw new IllegalArgumentException(
          "a user's account is empty or holds a colon or a slash: \"" + account + "\"");
    }
    if (user.isEmpty()) {
      throw new IllegalArgumentException("a user of account " + account + " has no name");
    }
    if ((account + user + String.join("", groups)).chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("a user's names hold a control character");
    }
    if (groups.stream().anyMatch(String::isEmpty)) {
      throw new IllegalArgumentException(
          "user " + account + ":" + user + " has a group without a name");
    }
  }

  /// Whether a text can stand before the colon of a login.
  public static boolean isAccount(String account) {
    return !account.isEmpty() && account.indexOf(':') < 0 && account.indexOf('/') < 0;
  }

  /// The name for logging in: `account:user`.
  public String login() {
    return account + ":" + user;
  }

  /// The account that the user's storage URL names; without a URL, the user's own.
  ///
  /// @param prefix the beginning of account names, e.g. `AUTH_`
  String storageAccount(String prefix) {
    Matcher named = IN_URL.matcher(url);
    return named.find() ? PercentCoding.decodeLeniently(named.group(1)) : prefix + account;
  }

  /// Leaves out the key.
  @Override
  public String toString() {
    return login() + " " + groups;
  }
}
