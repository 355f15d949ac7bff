package org.martlet.proxyserver.auth.federation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.martlet.identity.MappingRule;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.storageservice.policy.Principal;

/// Who the sender is, and the providers with those rules that the sender may see. No provider is
/// asked.
public record IdentityOverview(
    String user,
    String account,
    String role,
    boolean owner,
    String accountPrefix,
    List<String> accountPrefixes,
    List<Provider> providers) {
  public record Provider(String name, String kind, List<Rule> rules) {}

  /// Only operators see claims and role.
  @JsonInclude(Include.NON_ABSENT)
  public record Rule(
      String account,
      List<String> groups,
      List<String> policies,
      Optional<Map<String, String>> claims,
      Optional<String> role) {}

  static IdentityOverview of(IdentityCheck check, Principal by) {
    ReloadableAuth users = check.users();
    boolean isOwner = users.owns(by, by.tenant());
    return new IdentityOverview(
        by.id(),
        by.tenant(),
        role(by, isOwner),
        isOwner,
        users.storageAccount(""),
        users.accountPrefixes(),
        providers(check, by));
  }

  private static String role(Principal by, boolean isOwner) {
    if (by.readsAllAccounts()) {
      return by.isResellerAdmin() ? "operator" : "reader";
    }
    return isOwner ? "owner" : "user";
  }

  private static List<Provider> providers(IdentityCheck check, Principal by) {
    IdentityConfig config = check.federation().providers().config();
    Function<List<MappingRule>, List<Rule>> shown =
        rules ->
            rules.stream()
                .filter(rule -> by.readsAllAccounts() || check.users().owns(by, rule.account()))
                .map(rule -> shown(rule, by))
                .toList();
    List<Provider> all = new ArrayList<>();
    config
        .oidc()
        .forEach(
            one -> all.add(new Provider(one.name(), "oidc", shown.apply(one.rules().rules()))));
    config
        .ldap()
        .forEach(
            one -> all.add(new Provider(one.name(), "ldap", shown.apply(one.rules().rules()))));
    check.others().forEach(one -> all.add(new Provider(one.name(), "keystone", List.of())));
    all.removeIf(one -> one.rules.isEmpty() && !by.readsAllAccounts());
    return all;
  }

  private static Rule shown(MappingRule rule, Principal by) {
    Optional<MappingRule> whole = Optional.of(rule).filter(any -> by.readsAllAccounts());
    return new Rule(
        rule.account(),
        rule.groups(),
        rule.policies(),
        whole.map(one -> new TreeMap<>(one.claims())),
        whole.map(MappingRule::role));
  }
}
