package org.martlet.storageservice.sync;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;

/// The cluster's realms. Only operators may change them: a realm makes servers call its addresses.
/// They are one document, so a stranger who guesses names causes no further reads.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public final class Realms {

  public static final String CONTAINER = "realms";
  public static final int MAX_BYTES = 512 << 10;

  /// After this time, every process follows a change.
  static final Duration RECHECK = Duration.ofSeconds(5);

  private static final int ATTEMPTS = 5;

  private final StoredDocument<StoredRealms> document;
  private final SealingKeys keys;
  private final RandomGenerator random;
  private final CachedLookup.Rules rules;
  private volatile CachedLookup<Map<String, Realm>> cached;

  /// A realm without its keys.
  ///
  /// @param usable false if it cannot be unsealed; it must then be replaced
  public record RealmInfo(
      String name,
      Map<String, String> clusters,
      Optional<String> current,
      int keys,
      boolean allowHttp,
      List<String> accounts,
      Optional<Long> maxFileSize,
      boolean usable) {

    static RealmInfo of(String name, Optional<Realm> opened) {
      return opened
          .map(
              realm ->
                  new RealmInfo(
                      name,
                      realm.clusters(),
                      realm.current(),
                      realm.keys().size(),
                      realm.allowHttp(),
                      realm.accounts(),
                      realm.maxFileSize(),
                      true))
          .orElseGet(
              () ->
                  new RealmInfo(
                      name,
                      Map.of(),
                      Optional.empty(),
                      0,
                      false,
                      List.of(),
                      Optional.empty(),
                      false));
    }
  }

  public Realms(SmallObjects objects, SealingKeys keys, Ticker ticker, RandomGenerator random) {
    this.document = new StoredDocument<>(objects, "all", StoredRealms::read, Json::bytes);
    this.keys = keys;
    this.random = random;
    this.rules = new CachedLookup.Rules(ticker, Thread::startVirtualThread, Duration.ofSeconds(1));
    this.cached = new CachedLookup<>(rules);
  }

  /// @param name as [Realm#checkedName] gives it
  /// @param realm as [Realm#checked] gives it
  /// @param replace whether it may take another's place
  /// @return empty if the name is taken by another one
  public Optional<RealmInfo> add(String name, Realm realm, boolean replace)
      throws InterruptedException {
    Optional<Realm> stored =
        change(
                old -> {
                  if (!replace && old.sealed().containsKey(name)) {
                    return Optional.empty();
                  }
                  StoredRealms next = old.with(name, realm, keys, random);
                  if (Json.bytes(next).length > MAX_BYTES) {
                    throw new Failure(
                        Failure.Kind.INVALID,
                        "All realms together may take 512 KiB: remove one, or shorten its CA file.");
                  }
                  return Optional.of(next);
                })
            .open(name, keys);
    return stored.filter(realm::equals).map(same -> RealmInfo.of(name, stored));
  }

  /// Containers may still name it: that must not keep an operator from revoking its key.
  public void remove(String name) throws InterruptedException {
    change(
        old -> {
          if (!old.sealed().containsKey(name)) {
            throw new Failure(
                Failure.Kind.MISSING, "There is no such realm; 'martlet realm list' shows all.");
          }
          return Optional.of(old.without(name));
        });
  }

  private StoredRealms change(Function<StoredRealms, Optional<StoredRealms>> how)
      throws InterruptedException {
    try {
      return document
          .update(
              ATTEMPTS,
              () ->
                  new Failure(
                      Failure.Kind.RIVAL, "Somebody else is changing the realms: try again."),
              old -> how.apply(old.orElse(StoredRealms.NONE)))
          .orElse(StoredRealms.NONE);
    } finally {
      cached = new CachedLookup<>(rules);
    }
  }

  public List<RealmInfo> list() throws InterruptedException {
    StoredRealms stored = document.read().orElse(StoredRealms.NONE);
    return stored.sealed().keySet().stream()
        .sorted()
        .map(name -> RealmInfo.of(name, stored.open(name, keys)))
        .toList();
  }

  /// The realm, if this account may use it.
  public Optional<Realm> find(String name, String account) {
    return Optional.ofNullable(recent().join().orThrow().get(Realm.normal(name)))
        .filter(realm -> realm.admits(account));
  }

  /// All usable realms, by their names. If the cluster fails or is late, they are the last known.
  public Map<String, Realm> known(Duration patience) {
    var known =
        recent()
            .copy()
            .completeOnTimeout(cached.known(), patience.toNanos(), TimeUnit.NANOSECONDS)
            .join();
    return Objects.requireNonNullElse(known.value(), Map.of());
  }

  private CompletableFuture<CachedLookup.Known<Map<String, Realm>>> recent() {
    var lookup = cached;
    var seen = lookup.known();
    return seen.within(RECHECK.toNanos(), rules.now()) != null
        ? CompletableFuture.completedFuture(seen)
        : lookup.renew(seen, this::load).result();
  }

  private Map<String, Realm> load() {
    StoredRealms stored = Failure.ifInterrupted(document::read).orElse(StoredRealms.NONE);
    Map<String, Realm> usable = new TreeMap<>();
    stored
        .sealed()
        .keySet()
        .forEach(name -> stored.open(name, keys).ifPresent(realm -> usable.put(name, realm)));
    return Collections.unmodifiableMap(usable);
  }
}
