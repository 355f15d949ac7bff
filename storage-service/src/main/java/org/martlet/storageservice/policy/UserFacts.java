package org.martlet.storageservice.policy;

import java.util.List;
import java.util.stream.Stream;

/// The values for a policy's conditions that describe the sender. An account has two names: that of
/// its users' logins (`test`), and the id that ACLs show (`AUTH_test`).
final class UserFacts {
  private UserFacts() {}

  /// @param key the key of a condition, in lower case
  /// @return the spellings of the value; none if the sender has no such value
  static List<String> of(Principal who, String key) {
    boolean isUser = !who.name().isEmpty();
    return switch (key) {
      case "aws:username" -> isUser ? List.of(who.name()) : List.of();
      case "aws:userid" -> Stream.concat(Stream.of(who.id()), names(who).stream()).toList();
      case "aws:principalaccount" -> accounts(who).toList();
      case "aws:principalarn" -> accounts(who).map(account -> arn(who, account)).toList();
      case "aws:groups" -> List.copyOf(who.groups());
      default -> who.grants().facts().getOrDefault(key, List.of());
    };
  }

  /// The value of `aws:PrincipalType`.
  static String type(Principal who) {
    if (who.grants().facts().containsKey("aws:tokenissuetime")) {
      return "AssumedRole";
    }
    return who.name().isEmpty() ? "Account" : "User";
  }

  /// The sender as `ACCOUNT:USER`, with each name of the account.
  static List<String> names(Principal who) {
    return accounts(who)
        .map(account -> who.name().isEmpty() ? account : account + ":" + who.name())
        .toList();
  }

  /// The sender and its account, by the account's number.
  static List<String> numberedNames(Principal who) {
    String number = AccountNumber.of(who.tenant());
    return List.of(number, number + ":" + who.name());
  }

  static String arn(Principal who, String account) {
    return "arn:aws:iam::" + account + (who.name().isEmpty() ? ":root" : ":user/" + who.name());
  }

  private static Stream<String> accounts(Principal who) {
    return Stream.concat(Stream.of(who.tenant()), who.accounts().stream());
  }
}
