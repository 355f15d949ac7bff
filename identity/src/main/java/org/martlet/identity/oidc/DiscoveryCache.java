package org.martlet.identity.oidc;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.common.runtime.CachedLookup.Known;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.identity.oidc.Discovery.Published;

/// Keeps what an issuer has published. One request fetches, and the others wait for it unless the
/// issuer is known to fail.
///
/// - Bounds: one fetch in [#PAUSE], whatever tokens come; [#MAX_WAITING] requests wait.
/// - Threads: any; blocks.
final class DiscoveryCache {
  static final Duration PAUSE = Duration.ofSeconds(10);

  /// After this time, a key that the issuer has withdrawn ends.
  static final Duration FRESH = Duration.ofMinutes(5);

  /// For this time, keys go on while the issuer is away.
  static final Duration USABLE = Duration.ofHours(24);

  private static final int MAX_WAITING = 256;

  private final String provider;
  private final Supplier<Published> source;
  private final CachedLookup.Rules rules;
  private final CachedLookup<Published> lookup;

  DiscoveryCache(String provider, Supplier<Published> source, InstantSource clock) {
    this.provider = provider;
    this.source = source;
    this.rules = new CachedLookup.Rules(clock, PAUSE, ProviderUnavailable.class);
    this.lookup = new CachedLookup<>(rules);
  }

  /// @throws ProviderUnavailable if nothing usable is known
  Published current() {
    try {
      return within(FRESH, lookup.known()).orElseGet(this::newest);
    } catch (ProviderUnavailable e) {
      Known<Published> known = lookup.known();
      return within(USABLE, known).filter(old -> known.failure() != null).orElseThrow(() -> e);
    }
  }

  /// For a token that no current key has signed.
  ///
  /// @throws ProviderUnavailable if the issuer cannot be asked
  Published newest() {
    Known<Published> seen = lookup.known();
    if (seen.value() != null && seen.hasEndedWithin(PAUSE.toNanos(), rules.now())) {
      return seen.orThrow();
    }
    CachedLookup.Load<Published> fetch = lookup.renew(seen, source);
    if (!fetch.result().isDone()) {
      if (seen.failure() != null) {
        throw seen.failure();
      }
      if (fetch.result().getNumberOfDependents() >= MAX_WAITING) {
        throw new ProviderUnavailable(provider, "its keys have not come yet");
      }
    }
    return fetch.join().orThrow();
  }

  private Optional<Published> within(Duration age, Known<Published> known) {
    return Optional.ofNullable(known.within(age.toNanos(), rules.now()));
  }
}
