package org.martlet.proxyserver.auth.keystone;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.keystone.Keystone;
import org.martlet.identity.keystone.KeystoneToken;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.AclNames;

/// The meaning of ACLs beside Keystone. Ids mean the same everywhere. Names are Keystone's in the
/// account of a project, and local ones in any other.
///
/// @param prefixes of all accounts that the proxy serves
/// @param namesDomain see [KeystoneConfig]
record ProjectAcls(Keystone keystone, List<String> prefixes, Optional<String> namesDomain)
    implements AclNames {
  private static final String ROLES = "keystone:roles";
  private static final String NAMES = "keystone:names";

  /// What a principal must carry for [#mean].
  Map<String, List<String>> facts(KeystoneToken token) {
    return Map.of(
        ROLES,
        token.roles().stream()
            .flatMap(role -> Stream.of(role, role.toLowerCase(Locale.ROOT)))
            .filter(this::isMereName)
            .toList(),
        NAMES,
        token.project().map(project -> names(project, token.user())).orElse(List.of()));
  }

  private List<String> names(KeystoneToken.Named project, KeystoneToken.Named user) {
    if (!hasNames(project.domainId()) || !hasNames(user.domainId())) {
      return List.of();
    }
    return spellings(project)
        .flatMap(first -> spellings(user).map(second -> first + ":" + second))
        .filter(element -> !element.equals(PublicAcl.KEYSTONE_USERS))
        .toList();
  }

  private Stream<String> spellings(KeystoneToken.Named named) {
    return Stream.concat(
        Stream.of("*", named.id()), Stream.of(named.name()).filter(this::isMereName));
  }

  private boolean hasNames(String domain) {
    return namesDomain.filter(domain::equals).isPresent();
  }

  /// Whether a name cannot pass for an id, an account or a keyword of ACLs.
  private boolean isMereName(String name) {
    return !Keystone.isId(name)
        && !name.startsWith(".")
        && !name.contains(":")
        && !name.endsWith("@" + Keystone.NAME)
        && prefixes.stream().noneMatch(name::startsWith);
  }

  Optional<String> projectOf(String account) {
    return prefixes.stream()
        .filter(account::startsWith)
        .map(prefix -> account.substring(prefix.length()))
        .filter(Keystone::isId)
        .findFirst();
  }

  @Override
  public boolean mean(Predicate<Set<String>> acl, Principal who, String account) {
    Optional<String> project = projectOf(account);
    if (project.isEmpty()) {
      return acl.test(who.groups());
    }
    boolean isOwn = who.tenant().equals(project.get());
    if (!who.provider().equals(Keystone.NAME)) {
      // An operator can give a project local users.
      return acl.test(isOwn ? who.groups() : who.owned());
    }
    return acl.test(who.groups())
        || (isOwn && acl.test(fact(who, ROLES)))
        || (acl.test(fact(who, NAMES)) && (isOwn || usesNames(project.get())));
  }

  @Override
  public boolean wildcardMeans(Principal who, String account) {
    return who.provider().equals(Keystone.NAME) && projectOf(account).isPresent();
  }

  private static Set<String> fact(Principal who, String key) {
    return Set.copyOf(who.grants().facts().getOrDefault(key, List.of()));
  }

  /// The owner of a project in another domain would mean the names of that domain.
  private boolean usesNames(String project) {
    try {
      return keystone.domainOf(project).filter(this::hasNames).isPresent();
    } catch (ProviderUnavailable logged) {
      throw Failure.unavailable("Keystone did not tell the project's domain");
    }
  }
}
