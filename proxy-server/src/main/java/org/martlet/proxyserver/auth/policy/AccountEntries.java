package org.martlet.proxyserver.auth.policy;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.runtime.Sleeper;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;

/// Looks up what restricts the users of an account: its identity policies and its disabled groups.
/// An account that has never had any does not depend on their container.
///
/// - Errors: a [Failure] if the cluster does not answer.
/// - Threads: any; blocks.
final class AccountEntries {
  private final SmallObjects objects;
  private final PolicyFlags flags;
  private final UnaryOperator<String> storageAccounts;
  private final FirstUse use;
  private final Sleeper sleeper;

  AccountEntries(
      SmallObjects objects,
      PolicyFlags flags,
      UnaryOperator<String> storageAccounts,
      AccessKeys.Environment around,
      Sleeper sleeper) {
    this.objects = objects;
    this.flags = flags;
    this.storageAccounts = storageAccounts;
    this.use = new FirstUse(objects, around.ticker(), around.executor());
    this.sleeper = sleeper;
  }

  /// Empty if the account has no such entry.
  <T> Optional<T> cached(KnownEntries<T> known, String account) {
    try {
      FirstUse.State state = use.state();
      if (state == FirstUse.State.UNUSED
          || (state == FirstUse.State.UNKNOWN && hasNeverHadAny(account))) {
        return Optional.empty();
      }
      return known.find(account);
    } catch (Failure failure) {
      if (hasNeverHadAny(account)) {
        return Optional.empty();
      }
      throw failure;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failure.interrupted();
    }
  }

  private boolean hasNeverHadAny(String account) {
    try {
      return !flags.mayBeSet(storageAccounts.apply(account));
    } catch (Failure unknown) {
      return use.wasUnused() && !objects.isStrong();
    }
  }

  /// Makes all proxies look for the account's entries before a change, and forget one after it.
  StoredDocument.Guard changesOf(KnownEntries<?> known, String account) {
    return attempt -> {
      String stored = storageAccounts.apply(account);
      if (!flags.mayBeSet(stored)) {
        flags.set(stored);
      }
      sleeper.sleep(use.begin());
      try {
        return attempt.run();
      } finally {
        known.forgetEverywhere(List.of(account));
      }
    };
  }
}
