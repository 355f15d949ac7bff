package org.martlet.proxyserver.auth.session;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.martlet.proxyserver.auth.Authenticator.Result.KeyPair;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.SealingKeys;

/// Seals sessions into tokens, and opens them.
///
/// - Shape: `MLT1`, then the sealed [SessionCodec] form in URL-safe Base64. A token opens only for
///   the id of its key: presigned URLs show it, so it must be worthless in Swift's API.
///   With `MLT2`, the session only names its [StoredFacts]; earlier releases refuse it.
/// - Bound: opened tokens are cached for some seconds, up to [#CACHED_BYTES].
/// - Threads: any.
public final class SessionTokens {
  /// In place of a key's id, for a token of Swift's API.
  public static final String NO_KEY = "";

  /// Reverse proxies allow 8 KiB for a header or a URL.
  static final int MAX_LENGTH = 6000;

  /// The console keeps such a token in a cookie, sealed once more and so a third longer.
  private static final int MAX_WITHOUT_KEY = 2900;

  private static final String PREFIX = "MLT1";
  private static final String WITH_STORED_FACTS = "MLT2";

  /// The only fact in such a token.
  private static final String STORED = "stored";

  private static final int CACHED_BYTES = 32 << 20;

  private final SealingKeys keys;
  private final RandomGenerator random;
  private final StoredFacts stored;
  private final Cache<Shown, Opened> opened;

  private record Shown(String keyId, String token) {}

  /// A temporary key, as it follows from one state of its lasting key.
  public record Derived(KeyPair root, KeyPair key) {
    boolean isFrom(KeyPair other) {
      return root.secret().equals(other.secret())
          && root.account().equals(other.account())
          && root.principal().equals(other.principal());
    }
  }

  /// A session with its policies parsed.
  ///
  /// @param derived what the session's last request has computed
  public record Opened(
      Session session,
      List<Limit> limits,
      Map<String, List<String>> facts,
      AtomicReference<Optional<Derived>> derived) {
    private static Opened of(Session session) {
      return new Opened(
          session,
          session.policies().stream()
              .filter(entry -> !entry.startsWith(Session.ROLE))
              .<Limit>map(text -> new Limit.Policy(IdentityPolicy.read(text)))
              .toList(),
          Map.of("aws:tokenissuetime", List.of(Long.toString(session.issued().getEpochSecond()))),
          new AtomicReference<>(Optional.empty()));
    }

    /// The sender of requests in this session.
    public Principal limit(Principal origin) {
      Principal limited = origin.with(List.of(), facts);
      for (Limit limit : limits) {
        limited = limited.limitedTo(limit);
      }
      return limited;
    }

    /// A short token can unpack to much.
    private int memory() {
      return 1000
          + StoredFacts.memory(session.facts())
          + limits.stream()
              .flatMap(limit -> Limit.policies(limit).stream())
              .mapToInt(IdentityPolicy::memory)
              .sum();
    }
  }

  public SessionTokens(SealingKeys keys, AccessKeys.Place place, AccessKeys.Environment around) {
    this(keys, new StoredFacts(keys, place, around), around);
  }

  private SessionTokens(SealingKeys keys, StoredFacts stored, AccessKeys.Environment around) {
    this.keys = keys;
    this.random = around.random();
    this.stored = stored;
    this.opened =
        CacheBuilder.newBuilder()
            .maximumWeight(CACHED_BYTES)
            .<Shown, Opened>weigher((shown, content) -> shown.token.length() + content.memory())
            // A sealing key may have been removed.
            .expireAfterWrite(Duration.ofSeconds(10))
            .ticker(around.ticker())
            .build();
  }

  /// Returns tokens that other keys seal. Their stored facts are shared with these tokens.
  public SessionTokens sealedWith(SealingKeys other, AccessKeys.Environment around) {
    return new SessionTokens(other, stored, around);
  }

  public static boolean isOurs(String token) {
    return token.startsWith(PREFIX) || token.startsWith(WITH_STORED_FACTS);
  }

  /// @throws ApiException 400 if the token would be too long
  public String seal(Session session, String keyId) {
    int max = keyId.equals(NO_KEY) ? MAX_WITHOUT_KEY : MAX_LENGTH;
    String token = seal(PREFIX, session, keyId);
    if (token.length() > max && !session.facts().isEmpty()) {
      String name = stored.keep(session.facts(), session.expires());
      token = seal(WITH_STORED_FACTS, session.withFacts(Map.of(STORED, List.of(name))), keyId);
    }
    if (token.length() > max) {
      throw ApiException.badRequest(
          "The token would have %d characters, and can have %d: it needs shorter policies, or fewer groups and policies from the rules."
              .formatted(token.length(), max));
    }
    return token;
  }

  private String seal(String prefix, Session session, String keyId) {
    byte[] sealed = keys.seal(SessionCodec.write(session), context(prefix, keyId), random);
    return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
  }

  /// Empty if the token is forged, or its facts are lost. The session may have ended.
  public Optional<Opened> open(String token, String keyId) {
    if (!isOurs(token) || token.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    Shown shown = new Shown(keyId, token);
    return Optional.ofNullable(opened.getIfPresent(shown)).or(() -> unseal(shown));
  }

  private Optional<Opened> unseal(Shown shown) {
    try {
      String prefix = shown.token.substring(0, PREFIX.length());
      byte[] sealed = Base64.getUrlDecoder().decode(shown.token.substring(prefix.length()));
      Optional<Opened> found =
          keys.open(sealed, context(prefix, shown.keyId))
              .map(SessionCodec::read)
              .flatMap(session -> prefix.equals(PREFIX) ? Optional.of(session) : whole(session))
              .map(Opened::of);
      found.ifPresent(content -> opened.put(shown, content));
      return found;
    } catch (IllegalArgumentException noBase64OrPolicyOfLaterRelease) {
      return Optional.empty();
    }
  }

  private Optional<Session> whole(Session session) {
    return session.facts().getOrDefault(STORED, List.of()).stream()
        .findFirst()
        .flatMap(stored::find)
        .map(session::withFacts);
  }

  private static String context(String prefix, String keyId) {
    return prefix + " session\n" + keyId;
  }
}
