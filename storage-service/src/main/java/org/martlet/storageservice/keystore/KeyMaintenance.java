package org.martlet.storageservice.keystore;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.keystore.KeyObjects.Slot;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKeyId;

/// What operators do with scope keys, a page at a time. Each step can be repeated, through any
/// proxy. A key that fails does not stop the others.
///
/// - Errors: a [Failure] if too few servers answer; a [KeyProblem] if nothing may be done.
/// - Threads: any; blocks.
public final class KeyMaintenance {
  /// The keys in a page: few enough to end in time while their manager is silent.
  public static final int PAGE = 32;

  private static final int AT_ONCE = 16;

  /// The outcome for one key.
  ///
  /// @param key as it is stored now; empty if it cannot be read
  public record Result(
      ScopeKeyId id, Optional<KeyDocument> key, boolean isChanged, Optional<String> problem) {}

  /// Returns the document that replaces the stored one, if any does.
  @FunctionalInterface
  private interface Step {
    Optional<KeyDocument> next(Slot stored) throws InterruptedException;
  }

  private final EncryptionConfig config;
  private final KeyObjects objects;
  private final MasterKeys masters;
  private final CurrentKeys current;
  private final StoredScopeKeys cache;

  KeyMaintenance(
      EncryptionConfig config,
      KeyObjects objects,
      MasterKeys masters,
      CurrentKeys current,
      StoredScopeKeys cache) {
    this.config = config;
    this.objects = objects;
    this.masters = masters;
    this.current = current;
    this.cache = cache;
  }

  /// Needs no key manager.
  public List<Result> list(String after) throws InterruptedException {
    return each(
        objects.ids(after, PAGE),
        stored -> {
          stored.document();
          return Optional.empty();
        });
  }

  /// Unwraps each key, past all caches.
  public List<Result> check(String after) throws InterruptedException {
    return each(
        objects.ids(after, PAGE),
        stored -> {
          prove(stored.document());
          return Optional.empty();
        });
  }

  private void prove(KeyDocument key) throws InterruptedException {
    if (!key.isErased()) {
      masters.managers().secretOf(key);
    }
  }

  /// Comes before the first page of [#rewrap]: from now on no proxy makes a key under an old master
  /// key or version.
  ///
  /// @return the problems of single master keys
  public List<String> beginRewrap() throws InterruptedException {
    masters.roster().requireSameSettings();
    masters.retireAllBut(config.masters());
    return FewAtOnce.found(
        config.masters(),
        AT_ONCE,
        master -> {
          try {
            masters.advance(Scope.CLUSTER, master);
            return Optional.empty();
          } catch (KeyProblem problem) {
            return Optional.of(problem.text());
          }
        });
  }

  /// Brings each key under the newest version of the master key that the settings name for it.
  public List<Result> rewrap(String after) throws InterruptedException {
    masters.roster().requireSameSettings();
    return each(objects.ids(after, PAGE), stored -> rewrapped(stored.document()));
  }

  private Optional<KeyDocument> rewrapped(KeyDocument key) throws InterruptedException {
    if (key.isErased()) {
      return Optional.empty();
    }
    KeyDocument next =
        masters.wrap(key, masters.managers().secretOf(key), config.masterOf(key.scope()));
    Wrapped wrapped = next.wrapped().orElseThrow();
    if (wrapped.hasVersionOf(key.wrapped().orElseThrow())) {
      return Optional.empty();
    }
    // A proxy may have come back without this version since the witness has moved to it.
    masters.roster().requireAllCanUnwrap(wrapped);
    return Optional.of(next);
  }

  /// Gives the next objects of some scopes new keys.
  ///
  /// @param account empty for all scopes
  /// @return a name for each scope, to continue after
  public List<String> rotate(Optional<String> account, String after) throws InterruptedException {
    account.ifPresent(this::requireOwnScope);
    List<String> released = current.release(account, after, PAGE);
    cache.forgetCurrent(account);
    return released;
  }

  private void requireOwnScope(String account) {
    if (config.scopeOf(ObjectPath.account(account), Optional.empty()).equals(Scope.CLUSTER)) {
      throw KeyProblem.refused(
          account + " shares its scope key with all accounts, since scope is \"cluster\"");
    }
  }

  /// Replaces keys of an account with notes that they are erased. The caller minds Object Lock.
  public List<Result> erase(String account, List<ScopeKeyId> ids) throws InterruptedException {
    requireOwnScope(account);
    return uncached(
        each(
            ids,
            stored -> {
              KeyDocument key = stored.document();
              if (!key.scope().account().equals(account)) {
                throw KeyProblem.refused(key + " does not belong to " + account);
              }
              return key.isErased() ? Optional.empty() : Optional.of(key.erased());
            }));
  }

  /// Stores a key from a backup if it can be unwrapped, and the stored one is missing or cannot.
  ///
  /// @param evenIfErased whether to undo an erasure
  public List<Result> restore(KeyDocument saved, boolean evenIfErased) throws InterruptedException {
    return uncached(each(List.of(saved.id()), stored -> restored(stored, saved, evenIfErased)));
  }

  private Optional<KeyDocument> restored(Slot stored, KeyDocument saved, boolean evenIfErased)
      throws InterruptedException {
    if (saved.isErased()) {
      return stored.isEmpty() ? Optional.of(saved) : Optional.empty();
    }
    try {
      KeyDocument key = stored.document();
      prove(key);
      if (!(key.isErased() && evenIfErased)) {
        // Without its row, the watch would miss it.
        return objects.isListed(key.id()) ? Optional.empty() : Optional.of(key);
      }
    } catch (KeyProblem problem) {
      if (!problem.isLost() && !hasUnknownManager(stored)) {
        throw problem;
      }
    }
    prove(saved);
    return Optional.of(saved);
  }

  /// The operator has given up the manager to which the key had been moved.
  private boolean hasUnknownManager(Slot stored) {
    return stored.document().wrapped().stream()
        .anyMatch(wrapped -> !config.managers().containsKey(wrapped.master().manager()));
  }

  private List<Result> uncached(List<Result> results) {
    results.stream().filter(Result::isChanged).forEach(result -> cache.forget(result.id));
    return results;
  }

  private List<Result> each(List<ScopeKeyId> ids, Step step) throws InterruptedException {
    return FewAtOnce.found(ids, AT_ONCE, id -> Optional.of(take(step, id)));
  }

  private Result take(Step step, ScopeKeyId id) throws InterruptedException {
    Optional<KeyDocument> before = Optional.empty();
    try {
      Slot stored = objects.read(id);
      before = readable(stored);
      Optional<KeyDocument> next = step.next(stored);
      if (next.isEmpty()) {
        return new Result(id, before, false, Optional.empty());
      }
      objects.replace(stored, next.get());
      return new Result(id, next, true, Optional.empty());
    } catch (KeyProblem problem) {
      return new Result(id, before, false, Optional.of(problem.text()));
    } catch (Failure failure) {
      return new Result(
          id,
          before,
          false,
          Optional.of(
              failure.kind() == Failure.Kind.FULL
                  ? "its disks are full: see 'martlet status'"
                  : "too few storage servers confirm it: see 'martlet status'"));
    }
  }

  private static Optional<KeyDocument> readable(Slot stored) {
    try {
      return Optional.of(stored.document());
    } catch (KeyProblem reportedByTheStep) {
      return Optional.empty();
    }
  }
}
