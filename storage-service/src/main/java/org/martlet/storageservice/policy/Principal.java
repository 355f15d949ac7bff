package org.martlet.storageservice.policy;

import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The sender of a request, in terms that are the same for every provider of identities.
///
/// @param provider who vouches for it, e.g. `tempauth`
/// @param id unique for the provider, and the name in logs, e.g. `test:tester`
/// @param tenant its organisation as policies name it, e.g. `test`
/// @param name its name there, e.g. `tester`; empty if it is the tenant itself
/// @param groups the names by which ACLs and policies can mean it
/// @param accounts the accounts whose user it is, e.g. `AUTH_test`
/// @param owned the accounts that it owns
/// @param role its rights besides those of an owner
/// @param limit what its credential allows at most
/// @param grants what its provider adds for policies
public record Principal(
    String provider,
    String id,
    String tenant,
    String name,
    Set<String> groups,
    Set<String> accounts,
    Set<String> owned,
    Role role,
    Limit limit,
    Grants grants) {
  private static final String STAND_IN = ".stand-in";

  public Principal {
    groups = Set.copyOf(groups);
    accounts = Set.copyOf(accounts);
    owned = Set.copyOf(owned);
  }

  public Principal(
      String provider,
      String id,
      String tenant,
      String name,
      Set<String> groups,
      Set<String> accounts,
      Set<String> owned,
      Role role,
      Limit limit) {
    this(provider, id, tenant, name, groups, accounts, owned, role, limit, Grants.NONE);
  }

  /// @param policies the names of policies of the principal's account
  /// @param facts values for conditions and variables, by keys in lower case such as `jwt:sub`
  /// @param pair present if a service token has added groups
  /// @param left the groups of its account that are not to count, see [Principal#without]
  public record Grants(
      List<String> policies,
      Map<String, List<String>> facts,
      Optional<Pair> pair,
      Set<String> left) {
    static final Grants NONE = new Grants(List.of(), Map.of(), Optional.empty(), Set.of());
  }

  /// The holders of a request's two tokens, each by itself.
  public record Pair(Principal user, Principal service) {}

  /// Rights that need no ownership.
  public enum Role {
    USER,
    /// Reads the accounts whose user it is.
    ACCOUNT_READER,
    /// Writes the versions of another cluster where a policy allows it.
    REPLICATOR,
    RESELLER_READER,
    RESELLER_ADMIN
  }

  /// The same principal with a credential that allows less.
  public Principal limitedTo(Limit other) {
    return new Principal(
        provider,
        id,
        tenant,
        name,
        groups,
        accounts,
        owned,
        role,
        Limit.both(limit, other),
        grants);
  }

  /// Whether its credential allows less than it may do.
  public boolean isLimited() {
    return !(limit instanceof Limit.None);
  }

  /// The same principal with further policies and facts, see [Grants].
  public Principal with(List<String> policyNames, Map<String, List<String>> facts) {
    if (grants.equals(Grants.NONE)) {
      return with(
          new Grants(List.copyOf(policyNames), Map.copyOf(facts), Optional.empty(), Set.of()));
    }
    Map<String, List<String>> all = new HashMap<>(grants.facts());
    all.putAll(facts);
    return with(
        new Grants(
            Stream.concat(grants.policies().stream(), policyNames.stream()).distinct().toList(),
            Map.copyOf(all),
            grants.pair(),
            grants.left()));
  }

  private Principal with(Grants others) {
    return new Principal(provider, id, tenant, name, groups, accounts, owned, role, limit, others);
  }

  /// The same principal, whose groups are those of a user and a service together.
  public Principal madeOf(Principal user, Principal service) {
    return with(
        new Grants(
            grants.policies(),
            grants.facts(),
            Optional.of(new Pair(user, service)),
            grants.left()));
  }

  /// The same principal if it were not in these groups, which decide nothing about ownership.
  public Principal without(Set<String> left) {
    Optional<Pair> pair =
        grants
            .pair()
            .map(both -> new Pair(both.user().without(left), both.service().without(left)));
    return new Principal(
        provider,
        id,
        tenant,
        name,
        Sets.difference(groups, left),
        accounts,
        owned,
        role,
        limit,
        new Grants(
            grants.policies(), grants.facts(), pair, Set.copyOf(Sets.union(grants.left(), left))));
  }

  /// The same principal with further groups, which decide nothing about ownership.
  public Principal alsoIn(Set<String> more) {
    return new Principal(
        provider, id, tenant, name, Sets.union(groups, more), accounts, owned, role, limit, grants);
  }

  /// The same principal as a plain user.
  public Principal owningNothing() {
    return new Principal(
        provider, id, tenant, name, groups, accounts, Set.of(), Role.USER, limit, grants);
  }

  /// The same names for somebody who is not a real user of the account, and has none of its
  /// policies.
  public Principal asStandIn() {
    return new Principal(STAND_IN, id, tenant, name, groups, accounts, owned, role, limit, grants);
  }

  /// Whether it is a stand-in, or the account itself.
  public boolean isImpersonal() {
    return provider.equals(STAND_IN) || name.isEmpty();
  }

  /// Whether it may manage all accounts and users.
  public boolean isResellerAdmin() {
    return role == Role.RESELLER_ADMIN;
  }

  /// Whether it is an operator, perhaps a read-only one.
  public boolean readsAllAccounts() {
    return role == Role.RESELLER_ADMIN || role == Role.RESELLER_READER;
  }

  public boolean isReaderOf(String account) {
    return role == Role.RESELLER_READER || (role == Role.ACCOUNT_READER && isUserOf(account));
  }

  public boolean isUserOf(String account) {
    return accounts.contains(account) || owned.contains(account);
  }
}
