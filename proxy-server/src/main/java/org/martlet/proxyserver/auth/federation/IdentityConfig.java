package org.martlet.proxyserver.auth.federation;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.config.ConfigTable;
import org.martlet.identity.MappingRules;
import org.martlet.identity.ldap.LdapConfig;
import org.martlet.identity.oidc.OidcConfig;
import org.martlet.proxyserver.auth.TempAuthUser;

/// The table `[identity]`.
///
/// @param tokenLife how long a token of Swift's API is valid for a directory's user
/// @param maxKeyLife the longest life of a temporary key
public record IdentityConfig(
    List<OidcConfig> oidc, List<LdapConfig> ldap, Duration tokenLife, Duration maxKeyLife) {
  /// Amazon's limit.
  public static final Duration MIN_KEY_LIFE = Duration.ofMinutes(15);

  private static final Duration YEAR = Duration.ofDays(365);

  public IdentityConfig {
    oidc = List.copyOf(oidc);
    ldap = List.copyOf(ldap);
    if (tokenLife.toSeconds() < 1 || tokenLife.compareTo(YEAR) > 0) {
      throw new IllegalArgumentException("token_life must be from 1 s to 365 d");
    }
    if (maxKeyLife.compareTo(MIN_KEY_LIFE) < 0 || maxKeyLife.compareTo(YEAR) > 0) {
      throw new IllegalArgumentException("max_key_life must be from 15 min to 365 d");
    }
    rules(oidc, ldap)
        .forEach(
            (name, rules) ->
                rules
                    .rules()
                    .forEach(
                        rule ->
                            TempAuthUser.checkNames(rule.account(), "*@" + name, rule.groups())));
  }

  public static IdentityConfig read(ConfigTable table) {
    return new IdentityConfig(
        table.tables("oidc", OidcConfig::read),
        table.tables("ldap", LdapConfig::read),
        table.duration("token_life", Duration.ofHours(1)),
        table.duration("max_key_life", Duration.ofHours(12)));
  }

  /// By the names of the providers.
  Map<String, MappingRules> rules() {
    return rules(oidc, ldap);
  }

  private static Map<String, MappingRules> rules(List<OidcConfig> oidc, List<LdapConfig> ldap) {
    Map<String, MappingRules> rules = new LinkedHashMap<>();
    oidc.forEach(provider -> rules.put(provider.name(), provider.rules()));
    ldap.forEach(provider -> rules.put(provider.name(), provider.rules()));
    if (rules.size() < oidc.size() + ldap.size()) {
      throw new IllegalArgumentException("two identity providers have the same name");
    }
    return rules;
  }
}
