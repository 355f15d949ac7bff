package org.martlet.proxyserver.auth.policy;

import com.google.common.util.concurrent.Striped;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Sleeper;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.proxyserver.auth.policy.PoliciesDocument.Opened;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.rights.OwnUsers;
import org.martlet.storageservice.seal.SealCheck;
import org.martlet.storageservice.seal.SealingKeys;

/// The identity policies that the cluster stores, one object for each account: finds those of a
/// principal, and changes them. Accounts have their names as in logins here.
///
/// - Errors: a `Failure` if the cluster does not answer; an [ApiException] for a refused change.
/// - Threads: any; blocks.
public final class IdentityPolicies {
  public static final String CONTAINER = "policies";
  public static final int MAX_BYTES = 1 << 20;

  /// Fits into the cache with its default size.
  private static final int MAX_MEMORY = 6 << 20;

  private static final int ATTEMPTS = 20;
  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofMillis(20), Duration.ofSeconds(1));
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Opened NONE = new Opened(Optional.of(AccountPolicies.NONE));

  private final SmallObjects objects;
  private final UnaryOperator<String> storageAccounts;
  private final PoliciesDocument document;
  private final KnownEntries<Opened> known;
  private final AccountEntries entries;
  private final DisabledGroups groups;
  private final RandomGenerator random;
  private final Sleeper sleeper;

  /// The changes of one account take turns here, so that only proxies compete.
  private final Striped<Lock> turns = Striped.lazyWeakLock(1 << 16);

  /// @param storageAccounts gives the name that an account has in storage URLs
  public IdentityPolicies(
      AccessKeyConfig config,
      SealingKeys sealing,
      SmallObjects objects,
      PolicyFlags flags,
      UnaryOperator<String> storageAccounts,
      AccessKeys.Environment around,
      Sleeper sleeper) {
    this.objects = objects;
    this.storageAccounts = storageAccounts;
    this.document = new PoliciesDocument(sealing);
    this.entries = new AccountEntries(objects, flags, storageAccounts, around, sleeper);
    this.groups = new DisabledGroups(config, objects, entries, this::groupsOf, around);
    this.random = around.random();
    this.sleeper = sleeper;
    this.known =
        new KnownEntries<>(
            account -> Optional.of(entry(account).read().orElse(NONE)),
            found ->
                found.equals(NONE) ? 0 : found.policies().map(AccountPolicies::memory).orElse(0),
            objects,
            config,
            around.executor(),
            around.ticker());
  }

  /// The policies that bind a principal now.
  public Attached of(Principal who) {
    Optional<Principal.Pair> pair = who.grants().pair();
    if (pair.isPresent()) {
      return of(pair.get().service()).restricts()
          ? Attached.unusable("the user of the service token is under a Deny")
          : of(pair.get().user());
    }
    boolean hasNamed = !who.grants().policies().isEmpty();
    if (who.isImpersonal() || (who.isResellerAdmin() && !hasNamed)) {
      return Attached.NONE;
    }
    Set<String> off = groups.lockingOut(who);
    if (!off.isEmpty()) {
      return Attached.unusable("the user is in the disabled group " + Collections.min(off));
    }
    Opened found = cached(who.tenant());
    if (found.equals(NONE) && !hasNamed) {
      return Attached.NONE;
    }
    return found
        .policies()
        .map(all -> all.of(who, storageAccount(who.tenant())))
        .orElseGet(() -> Attached.unusable("the identity policies of the account cannot be read"));
  }

  /// The policy that a role of STS names in an account; empty if there is none that can be read.
  public Optional<IdentityPolicy> ofRole(String account, String role) {
    String builtIn = NamedPolicy.AT_AMAZON.inverse().getOrDefault(role, role);
    return cached(account)
        .policies()
        .map(found -> found.all().getOrDefault(role, found.all().get(builtIn)))
        .map(NamedPolicy::document);
  }

  String storageAccount(String account) {
    return storageAccounts.apply(account);
  }

  /// The groups that are disabled, which are stored beside the policies.
  public DisabledGroups groups() {
    return groups;
  }

  /// Whether an account has given one of its groups a member.
  public boolean hasMembers(String account, String group) {
    return cached(account)
        .policies()
        .filter(all -> !all.profile(Holder.group(group)).members().isEmpty())
        .isPresent();
  }

  private Set<String> groupsOf(Principal who) {
    return groupsOf(who.tenant(), who.id());
  }

  /// The groups that an account lists a user in; none if its entry is damaged.
  public Set<String> groupsOf(String account, String login) {
    return cached(account).policies().map(all -> all.groupsOf(login)).orElse(Set.of());
  }

  /// Tells of a page of all accounts with policies whether a sealing key opens them.
  public SealCheck.Page seals(String after, int limit) throws InterruptedException {
    SmallObjects.Page<Map.Entry<String, Boolean>> page =
        objects.page(
            "",
            after,
            limit,
            name -> {
              String account = PercentCoding.decodeLeniently(name);
              // Other names are those of disabled groups, which are not sealed.
              Optional<Opened> stored =
                  name.contains("/") ? Optional.empty() : entry(account).read();
              return stored.map(one -> Map.entry(account, one.policies().isPresent()));
            });
    return SealCheck.Page.of(page.found(), Map.Entry::getKey, Map.Entry::getValue, page.last());
  }

  private Opened cached(String account) {
    return entries.cached(known, account).orElse(NONE);
  }

  private StoredDocument<Opened> entry(String account) {
    return new StoredDocument<>(
        objects,
        PercentCoding.encode(account),
        stored -> document.read(account, stored),
        next -> bytes(account, next.policies().orElseThrow()));
  }

  private static AccountPolicies readable(String account, Optional<Opened> stored) {
    return stored
        .orElse(NONE)
        .policies()
        .orElseThrow(
            () ->
                new ApiException(
                    409,
                    "The policies of "
                        + account
                        + " are damaged, of a later release, or sealed with a key that is not in cluster.toml. If they are lost, an operator runs: martlet policies reset --account "
                        + account));
  }

  /// The newest state.
  public AccountPolicies read(String account) throws InterruptedException {
    return readable(account, entry(account).read());
  }

  /// Makes a change, and returns when all proxies follow it.
  ///
  /// @param change runs several times
  public AccountPolicies change(String account, UnaryOperator<AccountPolicies> change)
      throws InterruptedException {
    return update(account, old -> change.apply(readable(account, old)));
  }

  /// Replaces an entry that cannot be read with an empty one.
  public void reset(String account) throws InterruptedException {
    update(
        account,
        old -> {
          if (old.orElse(NONE).policies().isPresent()) {
            throw new ApiException(
                409,
                "The policies of " + account + " can be read: detach and remove them one by one.");
          }
          return AccountPolicies.NONE;
        });
  }

  /// Takes policies and groups from a removed user, so that a new one of that name lacks them.
  ///
  /// @return whether there were any
  public boolean forgetUser(String login) throws InterruptedException {
    String account = OwnUsers.tenantOf(login);
    boolean hasAny = cached(account).policies().filter(all -> all.hasUser(login)).isPresent();
    if (hasAny) {
      change(account, all -> all.without(Holder.user(login)));
    }
    return hasAny;
  }

  private AccountPolicies update(String account, Function<Optional<Opened>, AccountPolicies> change)
      throws InterruptedException {
    // A change that is refused disturbs no proxy.
    AtomicReference<AccountPolicies> next =
        new AtomicReference<>(change.apply(opened(entry(account).snapshot())));
    StoredDocument.Attempt once =
        () -> {
          StoredDocument.Snapshot<Opened> found = entry(account).snapshot();
          AccountPolicies changed = change.apply(opened(found));
          next.set(changed);
          return found.replace(new Opened(Optional.of(changed)));
        };
    if (!entries.changesOf(known, account).run(() -> inTurn(account, once))) {
      throw contested(account);
    }
    return Objects.requireNonNull(next.get());
  }

  /// Only a reset replaces a lost entry, as it does a damaged one.
  private static Optional<Opened> opened(StoredDocument.Snapshot<Opened> found) {
    return found.isLost() ? Optional.of(new Opened(Optional.empty())) : found.value();
  }

  private boolean inTurn(String account, StoredDocument.Attempt once) throws InterruptedException {
    Lock turn = turns.get(account);
    if (!turn.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      return false;
    }
    try {
      for (int lost = 0; lost < ATTEMPTS; lost++) {
        if (once.run()) {
          return true;
        }
        sleeper.sleep(Duration.ofNanos(random.nextLong(PAUSES.pause(lost).toNanos())));
      }
      return false;
    } finally {
      turn.unlock();
    }
  }

  private byte[] bytes(String account, AccountPolicies next) {
    byte[] content = document.write(account, next, random);
    if (content.length > MAX_BYTES || next.memory() > MAX_MEMORY) {
      throw new ApiException(
          ApiCode.LIMIT_EXCEEDED,
          "The policies of an account can take 1 MiB as they are stored, and 6 MiB in memory: remove some, or use groups and variables.");
    }
    return content;
  }

  private static ApiException contested(String account) {
    return new ApiException(
        409, "Somebody else is changing the policies of " + account + " just now: try again.");
  }
}
