package org.martlet.proxyserver.auth.keystone;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;
import org.martlet.identity.keystone.Keystone;
import org.martlet.identity.keystone.KeystoneToken;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;

/// Turns the holders of Keystone's tokens into principals: `PROJECT_ID:USER_ID`.
final class KeystonePrincipals {
  /// The tenant of a token without a project. No stored user can have an account with a dot.
  private static final String NO_PROJECT = ".keystone";

  private final KeystoneConfig.Roles roles;
  private final List<String> prefixes;
  private final ProjectAcls acls;

  /// An entry lasts as long as the client's cache has its token.
  private final LoadingCache<KeystoneToken, Optional<Principal>> made;

  KeystonePrincipals(KeystoneConfig.Roles roles, List<String> prefixes, ProjectAcls acls) {
    this.roles = roles;
    this.prefixes = prefixes;
    this.acls = acls;
    this.made =
        CacheBuilder.newBuilder()
            .weakKeys()
            .build(CacheLoader.from(user -> of(user, Optional.empty())));
  }

  Optional<Principal> of(KeystoneToken user) {
    return made.getUnchecked(user);
  }

  /// Empty if the token has neither a project nor a role for all accounts.
  Optional<Principal> of(KeystoneToken user, Optional<KeystoneToken> service) {
    // An id of another form could be the name of a local account.
    Optional<String> project = user.project().map(KeystoneToken.Named::id).filter(Keystone::isId);
    if (project.isEmpty()
        && !user.hasAnyOf(roles.resellerAdmin())
        && !user.hasAnyOf(roles.systemReader())) {
      return Optional.empty();
    }
    String tenant = project.orElse(NO_PROJECT);
    Set<String> accounts =
        prefixes.stream()
            .filter(prefix -> project.isPresent() && isOpen(prefix, service))
            .map(prefix -> prefix + tenant)
            .collect(Collectors.toSet());
    Set<String> owned = user.hasAnyOf(roles.operator()) ? accounts : Set.of();
    String name = name(user.user().id());
    String id = tenant + ":" + name;
    Set<String> groups = new HashSet<>(owned);
    groups.addAll(List.of(id, tenant, tenant + ":*", "*:" + name));
    return Optional.of(
        new Principal(
                Keystone.NAME, id, tenant, name, groups, accounts, owned, role(user), Limit.NONE)
            .with(List.of(), acls.facts(user)));
  }

  /// The account with a principal's buckets.
  String account(Principal who) {
    return prefixes.getFirst() + who.tenant();
  }

  /// Keystone can take the ids of users from a directory, where they are names.
  private static String name(String id) {
    return Keystone.isId(id) ? id : PercentCoding.encode(id) + "@" + Keystone.NAME;
  }

  private boolean isOpen(String prefix, Optional<KeystoneToken> service) {
    List<String> needed = roles.byPrefix().get(prefix);
    return needed == null || service.filter(token -> token.hasAnyOf(needed)).isPresent();
  }

  private Principal.Role role(KeystoneToken user) {
    if (user.hasAnyOf(roles.resellerAdmin())) {
      return Principal.Role.RESELLER_ADMIN;
    }
    if (user.hasAnyOf(roles.systemReader())) {
      return Principal.Role.RESELLER_READER;
    }
    return user.hasAnyOf(roles.projectReader())
        ? Principal.Role.ACCOUNT_READER
        : Principal.Role.USER;
  }
}
