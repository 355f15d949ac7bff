package org.martlet.identity.keystone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.common.runtime.CachedLookup.Known;
import org.martlet.identity.ProviderCalls;
import org.martlet.identity.ProviderUnavailable;

/// Remembers what Keystone has said, by a hash of the question.
///
/// - Bounds: [#SIZE] values, and apart from them as many refusals, so that guesses push out no
///   user. Renewals have places of their own: else a flood of guesses would look like an outage,
///   and keep revoked tokens alive.
/// - Threads: any; blocks. Requests for one key share one lookup.
final class LookupCache<V> {
  static final int SIZE = 10_000;
  private static final Duration REFUSAL = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final Keystone.Caching times;
  private final ProviderCalls ofStrangers;
  private final ProviderCalls renewals;
  private final InstantSource clock;
  private final CachedLookup.Rules rules;
  private final Lookup<V> lookUp;
  private final Function<V, Instant> expiry;
  private final Cache<HashCode, CachedLookup<Optional<V>>> known =
      CacheBuilder.newBuilder().maximumSize(SIZE).build();
  private final Cache<HashCode, Instant> refused =
      CacheBuilder.newBuilder().maximumSize(SIZE).build();

  /// The first lookups that run; only one that finds something enters [#known].
  private final Map<HashCode, CachedLookup<Optional<V>>> first = new ConcurrentHashMap<>();

  @FunctionalInterface
  interface Lookup<V> {
    Optional<V> of(String question) throws IOException, InterruptedException;
  }

  /// @param expiry no value is kept beyond this
  LookupCache(
      Keystone.Caching times,
      InstantSource clock,
      Duration patience,
      Lookup<V> lookUp,
      Function<V, Instant> expiry) {
    this.ofStrangers = new ProviderCalls(Keystone.NAME, patience);
    this.renewals = new ProviderCalls(Keystone.NAME, patience);
    this.times = times;
    this.clock = clock;
    this.rules = new CachedLookup.Rules(clock, RETRY, ProviderUnavailable.class);
    this.lookUp = lookUp;
    this.expiry = expiry;
  }

  Optional<V> get(String question, String sender) {
    HashCode key = Hashing.sha256().hashString(question, UTF_8);
    CachedLookup<Optional<V>> entry =
        kept(key).orElseGet(() -> first.computeIfAbsent(key, this::keptOrNew));
    try {
      Known<Optional<V>> seen = entry.known();
      Optional<V> fresh = within(times.life(), seen);
      if (fresh.isPresent()) {
        return fresh;
      }
      Known<Optional<V>> next = entry.renew(seen, () -> ask(key, entry, question, sender)).join();
      return usable(next).or(next::orThrow);
    } finally {
      first.remove(key, entry);
    }
  }

  private Optional<CachedLookup<Optional<V>>> kept(HashCode key) {
    return Optional.ofNullable(known.getIfPresent(key))
        .filter(entry -> usable(entry.known()).isPresent());
  }

  /// A first lookup may have ended just now.
  private CachedLookup<Optional<V>> keptOrNew(HashCode key) {
    return kept(key).orElseGet(() -> new CachedLookup<>(rules));
  }

  /// What may serve while Keystone is away.
  private Optional<V> usable(Known<Optional<V>> state) {
    return within(times.life().plus(times.grace()), state);
  }

  private Optional<V> within(Duration age, Known<Optional<V>> state) {
    return Optional.ofNullable(state.within(age.toNanos(), rules.now()))
        .flatMap(found -> found.filter(value -> isAhead(expiry.apply(value))));
  }

  private boolean isAhead(@Nullable Instant time) {
    return time != null && clock.instant().isBefore(time);
  }

  private Optional<V> ask(
      HashCode key, CachedLookup<Optional<V>> entry, String question, String sender) {
    if (isAhead(refused.getIfPresent(key))) {
      return Optional.empty();
    }
    ProviderCalls.Call<Optional<V>> call = () -> lookUp.of(question);
    boolean isRenewal = usable(entry.known()).isPresent();
    Optional<V> found = isRenewal ? renewals.make(call) : ofStrangers.makeFor(sender, call);
    if (found.isEmpty()) {
      known.invalidate(key);
      refused.put(key, clock.instant().plus(REFUSAL));
    } else if (!isRenewal) {
      known.put(key, entry);
    }
    return found;
  }
}
