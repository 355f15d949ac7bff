package org.martlet.storageservice.rights;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Action.Need;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.policy.Ruling;
import org.martlet.storageservice.rights.Verdict.Rule;

/// Decides whether a principal may have an effect, in this order:
///
/// 1. What the bucket's policy or one of the principal's identity policies denies is denied.
/// 2. So is what lies beyond the credential's [Limit], or could lead there ([Widening]).
/// 3. What the bucket's policy allows needs nothing else. Nor does what an identity policy allows
///    in the principal's own account.
/// 4. Otherwise the action's [Need] says which of ownership, the container's ACL and the account's
///    ACL is enough.
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if the account's ACL would
///   decide and cannot be read now, or the identity policies cannot.
/// - Threads: any; blocks if an account's ACL is not cached.
public final class AccessDecider implements Authorizer {
  /// What a TempURL key allows: the rights of a reader and writer whom an ACL names.
  private static final Set<Need> OF_KEYS =
      Set.of(Need.NOTHING, Need.READ_ACL, Need.WRITE_ACL, Need.NAMED_WRITER);

  private final Predicate<String> isServed;
  private final AccountAcls accountAcls;
  private final Function<Principal, Attached> identities;
  private final AclNames names;
  private final @Nullable String region;

  /// A decider that knows no attached policies, and no region.
  public AccessDecider(Predicate<String> isServed, AccountAcls accountAcls) {
    this(isServed, accountAcls, who -> Attached.NONE, AclNames.GROUPS);
  }

  /// A decider for judgements without a client's request, which have no region.
  public AccessDecider(
      Predicate<String> isServed,
      AccountAcls accountAcls,
      Function<Principal, Attached> identities,
      AclNames names) {
    this(isServed, accountAcls, identities, names, null);
  }

  /// @param isServed whether clients may use an account of that name at all
  /// @param region the value of `aws:RequestedRegion`
  public AccessDecider(
      Predicate<String> isServed,
      AccountAcls accountAcls,
      Function<Principal, Attached> identities,
      AclNames names,
      @Nullable String region) {
    this.region = region;
    this.names = names;
    this.identities = identities;
    this.isServed = isServed;
    this.accountAcls = accountAcls;
  }

  @Override
  public Attached attached(Principal who) {
    return identities.apply(who);
  }

  @Override
  public Verdict decide(
      Optional<Principal> who, Effect effect, ContainerInfo container, PolicyRequest.Facts facts) {
    if (!isServed.test(effect.path().account())) {
      return Rule.NOTHING.verdict();
    }
    Attached attached = who.map(identities).orElse(Attached.NONE);
    if (attached.problem().isPresent()) {
      return new Verdict(Rule.POLICIES_UNUSABLE, attached.problem().get());
    }
    Optional<Principal> member = who.map(one -> attached.seenIn(effect.path().account(), one));
    Verdict verdict = alone(member, attached, effect, container, facts);
    if (verdict.isAllowed() || verdict.isExplicitDenial() || effect.otherwise().isEmpty()) {
      return verdict;
    }
    return alone(member, attached, effect.as(effect.otherwise().get()), container, facts);
  }

  private Verdict alone(
      Optional<Principal> who,
      Attached attached,
      Effect effect,
      ContainerInfo container,
      PolicyRequest.Facts facts) {
    Action action = effect.action();
    BucketRules rules = container.rules();
    PolicyRequest.Facts asked = facts.or(new EffectFacts(effect, container, region));
    PolicyRequest.Facts all =
        action == Action.PUT_OBJECT
            ? asked.or(new DefaultEncryptionFacts(asked, container))
            : asked;
    PolicyRequest request =
        new PolicyRequest(action, effect.path(), who, effect.isTentative(), all)
            .withTags(rules.tags());
    Optional<Ruling> ofBucket =
        action.isInPolicies() && !action.isOfPolicy()
            ? rules.policy().flatMap(policy -> policy.judge(request))
            : Optional.empty();
    if (ofBucket.isPresent() && ofBucket.get().denies()) {
      return new Verdict(Rule.POLICY_DENIES, ofBucket.get().statement());
    }
    Optional<Ruling> ofIdentity = attached.judge(request);
    if (ofIdentity.isPresent() && ofIdentity.get().denies()) {
      return new Verdict(Rule.IDENTITY_DENIES, ofIdentity.get().statement());
    }
    Limit limit = who.map(Principal::limit).orElse(Limit.NONE);
    Optional<Verdict> beyond =
        beyond(Limit.policies(limit), request).or(() -> beyond(limit, effect).map(Rule::verdict));
    if (beyond.isPresent()) {
      return beyond.get();
    }
    Optional<String> lack = Widening.lack(effect, request, attached, limit);
    if (lack.isPresent()) {
      return new Verdict(Rule.WOULD_WIDEN, ", so it also needs " + lack.get());
    }
    if (effect.changesBucketTags()
        && Widening.isPossibleByTags(rules, attached, limit)
        && !alone(who, attached, effect.as(Action.PUT_BUCKET_POLICY), container, facts)
            .isAllowed()) {
      return Rule.TAGS_GIVE_RIGHTS.verdict();
    }
    boolean canBeGranted =
        action.need() != Need.OWNER_ALONE
            && (!action.replicates() || who.filter(AccessDecider::mayBeReplicator).isPresent());
    boolean isGranted = ofBucket.isPresent() && canBeGranted;
    if (isGranted && !isShutOut(who, effect, rules)) {
      return new Verdict(Rule.POLICY_ALLOWS, ofBucket.get().statement());
    }
    if (ofIdentity.isPresent() && canBeGranted) {
      return new Verdict(Rule.IDENTITY_ALLOWS, ofIdentity.get().statement());
    }
    Verdict own = withoutPolicy(who, effect, container, facts).verdict();
    return isGranted && !own.isAllowed() ? Rule.RESTRICTED.verdict() : own;
  }

  private static boolean mayBeReplicator(Principal who) {
    return who.role() == Principal.Role.REPLICATOR || isOperator(who);
  }

  /// With a key that its owner has not limited.
  private static boolean isOperator(Principal who) {
    return who.isResellerAdmin() && (!who.isLimited() || who.limit().equals(Limit.REPLICATION));
  }

  /// Of the actions that policies cannot name, mere questions pass.
  private static Optional<Verdict> beyond(List<IdentityPolicy> limits, PolicyRequest request) {
    if (!request.action().isInIdentityPolicies() && request.action().reads()) {
      return Optional.empty();
    }
    Optional<Verdict> beyond = Optional.empty();
    for (IdentityPolicy limit : limits) {
      Optional<Ruling> ruling = limit.judge(request);
      if (ruling.isEmpty()) {
        beyond = Optional.of(Rule.BEYOND_LIMIT.verdict());
      } else if (ruling.get().denies()) {
        return Optional.of(new Verdict(Rule.LIMIT_DENIES, ruling.get().statement()));
      }
    }
    return beyond;
  }

  private static Optional<Rule> beyond(Limit limit, Effect effect) {
    return switch (limit) {
      case Limit.None none -> Optional.empty();
      case Limit.Policy judgedBefore -> Optional.empty();
      case Limit.Both both -> beyond(both.first(), effect).or(() -> beyond(both.second(), effect));
      case Limit.ReadOnly readOnly ->
          effect.action().reads() ? Optional.empty() : Optional.of(Rule.READ_ONLY);
      case Limit.Replication derived ->
          effect.action().reads() || effect.action().replicates()
              ? Optional.empty()
              : Optional.of(Rule.READ_ONLY);
      case Limit.KeyScope scope ->
          (scope.contains(effect.path())
                      || (effect.isOnSegment() && scope.containsSegment(effect.path())))
                  && OF_KEYS.contains(effect.action().need())
              ? Optional.empty()
              : Optional.of(Rule.OUT_OF_SCOPE);
    };
  }

  /// Whether only the account's own users may use what the policy allows, and the sender is not one
  /// of them.
  private static boolean isShutOut(Optional<Principal> who, Effect effect, BucketRules rules) {
    return rules.blocked().restrict()
        && rules.policy().filter(BucketPolicy::isPublic).isPresent()
        && who.filter(user -> user.isUserOf(effect.path().account())).isEmpty();
  }

  private Rule withoutPolicy(
      Optional<Principal> who, Effect effect, ContainerInfo container, PolicyRequest.Facts facts) {
    Need need = effect.action().need();
    if (need == Need.NOTHING) {
      return Rule.OPEN_TO_ALL;
    }
    if (need == Need.RESELLER) {
      return who.filter(AccessDecider::isOperator).isPresent() ? Rule.OWNER : Rule.NOTHING;
    }
    if (who.isPresent() && owns(who.get(), effect)) {
      return Rule.OWNER;
    }
    // The container comes first: it can then be used while the account's servers are away.
    Rule byContainer = byContainer(who, effect, container, facts);
    if (byContainer == Rule.ACL) {
      return byContainer;
    }
    boolean isOfOwners = need == Need.OWNER || need == Need.OWNER_ALONE || need == Need.OPERATOR;
    return who.flatMap(user -> byAccount(user, effect, isOfOwners))
        .orElse(isOfOwners ? Rule.OWNERS_ONLY : byContainer);
  }

  private static boolean owns(Principal who, Effect effect) {
    return who.isResellerAdmin()
        || (effect.action().need() != Need.OPERATOR
            && who.owned().contains(effect.path().account()));
  }

  private Rule byContainer(
      Optional<Principal> who, Effect effect, ContainerInfo container, PolicyRequest.Facts facts) {
    Need need = effect.action().need();
    String acl =
        switch (need) {
          case READ_ACL, SIGNED_READER -> container.readAcl();
          case WRITE_ACL, NAMED_WRITER -> container.writeAcl();
          case NOTHING, ACCOUNT, OWNER, OWNER_ALONE, OPERATOR, RESELLER -> null;
        };
    if (acl == null) {
      return Rule.NOTHING;
    }
    // S3's READ reads no object, and its WRITE lacks the privileges of Swift's writers.
    boolean countsS3Grants = need == Need.WRITE_ACL || effect.action().on() == Action.On.BUCKET;
    ContainerAcl parsed = ContainerAcl.parse(countsS3Grants ? acl : PublicAcl.withoutS3Grants(acl));
    String account = effect.path().account();
    if (who.filter(user -> names.mean(parsed::allowsAnyOf, user, account)).isPresent()) {
      return Rule.ACL;
    }
    boolean isListing = effect.path().object() == null;
    boolean isPublic =
        (parsed.allowsReferrer(facts.of("aws:referer"))
                && (!isListing || parsed.allowsListingByReferrer()))
            || (who.isPresent() && parsed.allowsUsers())
            || (who.isPresent()
                && parsed.allowsAnyOf(Set.of(PublicAcl.KEYSTONE_USERS))
                && names.wildcardMeans(who.get(), account));
    if (!isPublic || need == Need.NAMED_WRITER || (need == Need.SIGNED_READER && who.isEmpty())) {
      return Rule.NOTHING;
    }
    return container.rules().blocked().ignoreAcls() ? Rule.ACL_IGNORED : Rule.ACL;
  }

  private Optional<Rule> byAccount(Principal who, Effect effect, boolean isOfOwners) {
    boolean reads = effect.action().reads();
    String account = effect.path().account();
    if (who.isReaderOf(account) && reads && !isOfOwners) {
      return Optional.of(Rule.WHOLE_ACCOUNT);
    }
    AccountAcl acl = AccountAcl.parse(accountAcls.of(account));
    if (names.mean(acl::isAdmin, who, account)) {
      // Only a reseller admin manages accounts as their owner, and so sets their quotas.
      return Optional.of(effect.action().need() == Need.OPERATOR ? Rule.WHOLE_ACCOUNT : Rule.OWNER);
    }
    boolean isAllowed =
        !isOfOwners
            && (names.mean(acl::mayWrite, who, account)
                || (reads && names.mean(acl::mayRead, who, account)));
    return isAllowed ? Optional.of(Rule.WHOLE_ACCOUNT) : Optional.empty();
  }
}
