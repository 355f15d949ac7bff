package org.martlet.proxyserver.auth.policy;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The groups that are disabled for the users of an account. They are one object beside the
/// account's identity policies, so that no earlier release drops them when it changes a policy.
///
/// - Shape: `docs/internals/disk-format.md`, "Disabled users, keys and groups".
/// - Errors: a [Failure] if the cluster does not answer; an [ApiException] for a refused change.
/// - Threads: any; blocks.
public final class DisabledGroups {
  private static final int VERSION = 1;
  private static final int MAX_GROUPS = 1000;
  private static final int ATTEMPTS = 5;
  private static final Logger LOG = LoggerFactory.getLogger(DisabledGroups.class);

  private final SmallObjects objects;
  private final AccountEntries entries;
  private final Function<Principal, Set<String>> ofAccount;
  private final KnownEntries<Set<String>> known;

  DisabledGroups(
      AccessKeyConfig config,
      SmallObjects objects,
      AccountEntries entries,
      Function<Principal, Set<String>> ofAccount,
      AccessKeys.Environment around) {
    this.objects = objects;
    this.entries = entries;
    this.ofAccount = ofAccount;
    this.known =
        new KnownEntries<>(
            account -> Optional.of(read(account)),
            groups -> groups.stream().mapToInt(group -> 60 + group.length()).sum(),
            objects,
            config,
            around.executor(),
            around.ticker());
  }

  /// The groups of a principal that are disabled now.
  public Set<String> of(Principal who) {
    Optional<Principal.Pair> pair = who.grants().pair();
    if (pair.isPresent()) {
      return Sets.union(of(pair.get().user()), of(pair.get().service()));
    }
    // Groups give an operator nothing, and the account itself has none.
    if (who.isResellerAdmin() || who.isImpersonal()) {
      return Set.of();
    }
    Set<String> disabled = entries.cached(known, who.tenant()).orElse(Set.of());
    return disabled.isEmpty()
        ? disabled
        : Set.copyOf(Sets.intersection(Sets.union(who.groups(), ofAccount.apply(who)), disabled));
  }

  /// The newest state, sorted.
  public Set<String> read(String account) throws InterruptedException {
    return entry(account).read().orElse(Set.of());
  }

  /// Disables or enables a group, and returns when all proxies follow.
  public void set(String account, String group, boolean disabled) throws InterruptedException {
    entry(account)
        .guardedBy(entries.changesOf(known, account))
        .update(ATTEMPTS, () -> contested(account), old -> next(account, old, group, disabled));
  }

  private Optional<Set<String>> next(
      String account, Optional<Set<String>> old, String group, boolean disabled)
      throws InterruptedException {
    Set<String> next = new TreeSet<>(old.orElse(Set.of()));
    boolean changes = disabled ? next.add(group) : next.remove(group);
    if (next.size() > MAX_GROUPS) {
      throw new ApiException(
          409,
          "An account can have %d disabled groups: enable those that have no members."
              .formatted(MAX_GROUPS));
    }
    if (!changes) {
      // An earlier request may have failed before all proxies knew.
      known.forgetEverywhere(List.of(account));
    }
    return changes ? Optional.of(next) : Optional.empty();
  }

  private static ApiException contested(String account) {
    return new ApiException(
        409, "Somebody else is changing the groups of " + account + " just now: try again.");
  }

  private StoredDocument<Set<String>> entry(String account) {
    String name = PercentCoding.encode(account) + "/groups";
    return new StoredDocument<>(
        objects, name, stored -> groups(account, stored), DisabledGroups::bytes);
  }

  private record Stored(int version, Set<String> disabled) {}

  private static byte[] bytes(Set<String> groups) {
    return Json.bytes(new Stored(VERSION, groups));
  }

  private static Set<String> groups(String account, byte[] stored) {
    try {
      Stored fields = Json.read(stored, Stored.class);
      if (fields.version == VERSION) {
        return ImmutableSortedSet.copyOf(fields.disabled);
      }
      LOG.error("the disabled groups of account {} are of a later release", account);
    } catch (JacksonException e) {
      LOG.error("the disabled groups of account {} are damaged", account);
    }
    throw Failure.unavailable("the account's disabled groups cannot be understood");
  }
}
