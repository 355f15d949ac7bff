package org.martlet.proxyserver.auth.federation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.identity.MappingRule;
import org.martlet.storageservice.policy.Principal;

/// Who the sender is, and the providers with those rules that the sender may see, as fields of
/// JSON. No provider is asked.
record IdentityOverview(IdentityCheck check, Principal by) {
  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("user", by.id());
    fields.put("account", by.tenant());
    fields.put("role", role());
    fields.put("owner", check.users().owns(by, by.tenant()));
    fields.put("account_prefix", check.users().storageAccount(""));
    fields.put("account_prefixes", check.users().accountPrefixes());
    fields.put("providers", providers());
    return fields;
  }

  private String role() {
    if (by.readsAllAccounts()) {
      return by.isResellerAdmin() ? "operator" : "reader";
    }
    return check.users().owns(by, by.tenant()) ? "owner" : "user";
  }

  private record Shown(String name, String kind, List<Map<String, Object>> rules) {}

  private List<Shown> providers() {
    IdentityConfig config = check.federation().providers().config();
    List<Shown> all = new ArrayList<>();
    config.oidc().forEach(one -> all.add(shown(one.name(), "oidc", one.rules().rules())));
    config.ldap().forEach(one -> all.add(shown(one.name(), "ldap", one.rules().rules())));
    check.others().forEach(one -> all.add(shown(one.name(), "keystone", List.of())));
    all.removeIf(one -> one.rules.isEmpty() && !by.readsAllAccounts());
    return all;
  }

  private Shown shown(String name, String kind, List<MappingRule> rules) {
    return new Shown(
        name,
        kind,
        rules.stream()
            .filter(rule -> by.readsAllAccounts() || check.users().owns(by, rule.account()))
            .map(this::shown)
            .toList());
  }

  private Map<String, Object> shown(MappingRule rule) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("account", rule.account());
    fields.put("groups", rule.groups());
    fields.put("policies", rule.policies());
    if (by.readsAllAccounts()) {
      fields.put("claims", new TreeMap<>(rule.claims()));
      fields.put("role", rule.role());
    }
    return fields;
  }
}
