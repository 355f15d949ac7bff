package org.martlet.proxyserver.auth.policy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.policy.Principal;

/// Checks the names of accounts, users and groups in requests about policies.
public final class PolicyNames {
  private static final int MAX_NAME = 512;

  private PolicyNames() {}

  static ApiException forbidden(String account) {
    return new ApiException(
        403,
        "Only operators, and owners of "
            + account
            + " who are under no Deny, may manage its policies.");
  }

  /// The account that the query names, or else the sender's.
  public static String account(RequestContext request, Principal by, ReloadableAuth users) {
    String account = QueryString.parse(request.received().rawQuery()).getOr("account", by.tenant());
    if (!TempAuthUser.isAccount(account)
        || users.isReserved(account)
        || !isName(account)
        || PercentCoding.encode(account).length() > MAX_NAME) {
      throw ApiException.badRequest(
          "Name the account (--account): what stands before the colon in the names of its users.");
    }
    return account;
  }

  /// Whether an account, a user or a group can have this name here.
  public static boolean isName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_NAME
        && name.chars().noneMatch(Character::isISOControl);
  }

  /// The users as principals spell them.
  public static Set<String> logins(Set<String> given, String account, Federation federation) {
    for (String login : given) {
      if (!login.startsWith(account + ":") || login.endsWith(":")) {
        throw ApiException.badRequest(
            "\"%s\" is no user of this account: expected is %s:USER. Other accounts get rights by bucket policies."
                .formatted(login, account));
      }
    }
    return given.stream().map(federation::spelling).collect(Collectors.toCollection(TreeSet::new));
  }

  public static Set<String> names(String field, List<String> given) {
    if (!given.stream().allMatch(PolicyNames::isName)) {
      throw notNames(field);
    }
    return new TreeSet<>(given);
  }

  private static ApiException notNames(String field) {
    return ApiException.badRequest(
        field + " must be a list of names, each of 1 to " + MAX_NAME + " characters in one line.");
  }
}
