package org.martlet.proxyserver.auth.session;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;

/// Keeps the groups and claims that are too many for a token. An object's name follows from its
/// content and its last day, so a user's sessions of a day share one, and it never changes.
///
/// - Bound: [#CACHED_BYTES] in memory.
/// - Errors: a [Failure] if the cluster does not answer.
/// - Threads: any; blocks.
final class StoredFacts {
  private static final String CONTAINER = "claims";
  private static final int CACHED_BYTES = 32 << 20;

  private final SmallObjects objects;
  private final SealingKeys keys;
  private final RandomGenerator random;
  private final Cache<String, Map<String, List<String>>> known;

  StoredFacts(SealingKeys keys, AccessKeys.Place place, AccessKeys.Environment around) {
    this.objects = place.in(AccessKeys.Place.ACCOUNT, CONTAINER);
    this.keys = keys;
    this.random = around.random();
    this.known =
        CacheBuilder.newBuilder()
            .maximumWeight(CACHED_BYTES)
            .<String, Map<String, List<String>>>weigher((name, facts) -> memory(facts))
            .expireAfterAccess(Duration.ofHours(1))
            .ticker(around.ticker())
            .build();
  }

  static int memory(Map<String, List<String>> facts) {
    return facts.values().stream().flatMap(List::stream).mapToInt(one -> 50 + one.length()).sum();
  }

  /// @param needed until when; they stay for one to two days more
  /// @return their name
  /// @throws ApiException 400 if they are too many even for this
  String keep(Map<String, List<String>> facts, Instant needed) {
    byte[] packed = SessionCodec.writeFacts(facts);
    Instant until = needed.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(2));
    String name = until.getEpochSecond() + "-" + Hashing.sha256().hashBytes(packed);
    byte[] sealed = keys.seal(packed, context(name), random);
    if (sealed.length > SmallObjects.MAX_BYTES) {
      throw ApiException.badRequest(
          "The user's claims take %d bytes, and can take %d: a session needs fewer groups and claims from the identity provider."
              .formatted(sealed.length, SmallObjects.MAX_BYTES));
    }
    if (read(name).isEmpty()) {
      Failure.ifInterrupted(
          () -> {
            objects.write(name, sealed, Optional.of(until));
            return name;
          });
    }
    return name;
  }

  /// Empty if they are lost, or cannot be opened.
  Optional<Map<String, List<String>>> find(String name) {
    Map<String, List<String>> cached = known.getIfPresent(name);
    if (cached != null) {
      return Optional.of(cached);
    }
    Optional<Map<String, List<String>>> found = read(name).map(SessionCodec::readFacts);
    found.ifPresent(facts -> known.put(name, facts));
    return found;
  }

  private Optional<byte[]> read(String name) {
    return Failure.ifInterrupted(() -> objects.read(name))
        .flatMap(content -> keys.open(content, context(name)));
  }

  private static String context(String name) {
    return "claims of a session\n" + name;
  }
}
