package org.martlet.proxyserver.s3.iam;

import static org.martlet.proxyserver.auth.policy.NamedPolicy.AT_AMAZON;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.storageservice.policy.AccountNumber;

/// The ARNs of an account's users, groups and policies. Built-in policies appear as Amazon's
/// managed ones.
///
/// @param account as in logins
record Arns(String account) {
  private static final String BEGIN = "arn:aws:iam::";
  private static final String MANAGED = BEGIN + "aws:policy/";
  private static final Pattern POLICY =
      Pattern.compile(BEGIN + "[^:/]{1,256}:policy(?:/[!-~]{1,510})?/([^/]{1,128})");

  /// Without the path, as STS and `aws:PrincipalArn` have it: a new path must not lift a `Deny`.
  String ofUser(String name) {
    return own("user/" + name);
  }

  String ofGroup(String name, Labels labels) {
    return own("group" + labels.path() + name);
  }

  String ofPolicy(String name, Labels labels) {
    return NamedPolicy.BUILT_IN.containsKey(name)
        ? MANAGED + shownName(name)
        : own("policy" + labels.path() + name);
  }

  static String shownName(String policy) {
    return AT_AMAZON.getOrDefault(policy, policy);
  }

  private String own(String resource) {
    return BEGIN + AccountNumber.of(account) + ":" + resource;
  }

  /// The name of the policy that an ARN means, with the account's name or its number.
  ///
  /// @throws QueryException unless it is one of these
  String policyIn(String arn, Map<String, NamedPolicy> policies) {
    Matcher parts = POLICY.matcher(arn);
    if (!parts.matches()) {
      throw new QueryException(
          400, "InvalidInput", "PolicyArn must be like " + own("policy/NAME") + ".");
    }
    String last = parts.group(1);
    String name = arn.startsWith(MANAGED) ? AT_AMAZON.inverse().getOrDefault(last, last) : last;
    NamedPolicy policy = policies.get(name);
    if (policy == null) {
      String hint =
          " Of Amazon's policies, this server has "
              + String.join(" and ", AT_AMAZON.values())
              + ".";
      throw IamErrors.noSuchEntity(
          "There is no policy " + arn + "." + (arn.startsWith(MANAGED) ? hint : ""));
    }
    String exact = ofPolicy(name, policy.labels());
    if (!exact.equals(arn) && !exact.equals(arn.replace(BEGIN + account + ":", own("")))) {
      throw IamErrors.noSuchEntity(
          "Your account has no policy " + arn + "; did you mean " + exact + "?");
    }
    return name;
  }
}
