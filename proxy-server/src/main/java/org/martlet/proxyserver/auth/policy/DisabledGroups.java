package org.martlet.proxyserver.auth.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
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
  private final KnownEntries<State> known;

  /// @param lockedOut those of the disabled groups whose members are refused everything
  private record State(
      int version,
      Set<String> disabled,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> lockedOut) {
    static final State NONE = new State(VERSION, Set.of(), Set.of());

    State {
      disabled = ImmutableSortedSet.copyOf(disabled);
      lockedOut = ImmutableSortedSet.copyOf(lockedOut);
    }
  }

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
            account -> Optional.of(state(account)),
            state -> state.disabled.stream().mapToInt(group -> 60 + group.length()).sum(),
            objects,
            config,
            around.executor(),
            around.ticker());
  }

  /// The groups of a principal that are disabled now.
  public Set<String> of(Principal who) {
    return of(who, State::disabled);
  }

  /// Those of them that refuse their members everything.
  Set<String> lockingOut(Principal who) {
    return of(who, State::lockedOut);
  }

  private Set<String> of(Principal who, Function<State, Set<String>> kind) {
    Optional<Principal.Pair> pair = who.grants().pair();
    if (pair.isPresent()) {
      return Sets.union(of(pair.get().user(), kind), of(pair.get().service(), kind));
    }
    // Groups give an operator nothing, and the account itself has none.
    if (who.isResellerAdmin() || who.isImpersonal()) {
      return Set.of();
    }
    Set<String> disabled = kind.apply(entries.cached(known, who.tenant()).orElse(State.NONE));
    return disabled.isEmpty()
        ? disabled
        : Set.copyOf(Sets.intersection(Sets.union(who.groups(), ofAccount.apply(who)), disabled));
  }

  /// The newest state, sorted.
  public Set<String> read(String account) throws InterruptedException {
    return state(account).disabled;
  }

  public Set<String> readLockedOut(String account) throws InterruptedException {
    return state(account).lockedOut;
  }

  private State state(String account) throws InterruptedException {
    return entry(account).read().orElse(State.NONE);
  }

  /// Disables or enables a group, and returns when all proxies follow. Only enabling ends a
  /// lock-out.
  public void set(String account, String group, boolean disabled) throws InterruptedException {
    Set<String> one = Set.of(group);
    change(
        account,
        old ->
            disabled
                ? new State(VERSION, Sets.union(old.disabled, one), old.lockedOut)
                : new State(
                    VERSION,
                    Sets.difference(old.disabled, one),
                    Sets.difference(old.lockedOut, one)));
  }

  /// Disables a group as MinIO does: its members are refused everything.
  public void lockOut(String account, String group) throws InterruptedException {
    Set<String> one = Set.of(group);
    change(
        account,
        old -> new State(VERSION, Sets.union(old.disabled, one), Sets.union(old.lockedOut, one)));
  }

  private void change(String account, UnaryOperator<State> change) throws InterruptedException {
    entry(account)
        .guardedBy(entries.changesOf(known, account))
        .update(
            ATTEMPTS,
            () -> contested(account),
            old -> next(account, old.orElse(State.NONE), change));
  }

  private Optional<State> next(String account, State old, UnaryOperator<State> change)
      throws InterruptedException {
    State next = change.apply(old);
    if (next.disabled.size() > MAX_GROUPS) {
      throw new ApiException(
          409,
          "An account can have %d disabled groups: enable those that have no members."
              .formatted(MAX_GROUPS));
    }
    if (next.equals(old)) {
      // An earlier request may have failed before all proxies knew.
      known.forgetEverywhere(List.of(account));
      return Optional.empty();
    }
    return Optional.of(next);
  }

  private static ApiException contested(String account) {
    return new ApiException(
        409, "Somebody else is changing the groups of " + account + " just now: try again.");
  }

  private StoredDocument<State> entry(String account) {
    String name = PercentCoding.encode(account) + "/groups";
    return new StoredDocument<>(objects, name, stored -> groups(account, stored), Json::bytes);
  }

  private static State groups(String account, byte[] stored) {
    try {
      State state = Json.read(stored, State.class);
      if (state.version == VERSION) {
        return state;
      }
      LOG.error("the disabled groups of account {} are of a later release", account);
    } catch (JacksonException e) {
      LOG.error("the disabled groups of account {} are damaged", account);
    }
    throw Failure.unavailable("the account's disabled groups cannot be understood");
  }
}
