package org.martlet.proxyserver.auth.users;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import javax.crypto.spec.SecretKeySpec;
import org.martlet.common.model.Macs;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.proxyserver.auth.users.UserDocument.Opened;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedPlaces;

/// Checks the keys of stored users who log in. Each check keeps a processor busy for a while. So
/// only a few run at once, and a program that logs in for each request needs one in a minute.
///
/// - Memory: right keys are remembered by an HMAC of login and key, under a random key that only
///   this process has.
/// - Errors: a [Failure] if too many others are waiting, or if the user cannot be looked up now.
/// - Threads: any; blocks.
final class LogIns {
  private static final Duration REMEMBERED = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_REMEMBERED = 10_000;
  private static final String HMAC = "HmacSHA256";

  private final KnownEntries<Opened> users;
  private final SharedPlaces places;
  private final Executor threads;
  private final KeyHash nobody;
  private final SecretKeySpec own;

  /// The hash that a key had when it was right.
  private final Cache<String, KeyHash> right;

  /// @param atOnce the most checks at the same time
  /// @param threads runs each check on a thread of the system: on a virtual thread, it would hold
  ///     up other requests
  LogIns(
      KnownEntries<Opened> users,
      int atOnce,
      int rounds,
      Executor threads,
      RandomGenerator random,
      Ticker ticker) {
    this.users = users;
    this.places = new SharedPlaces(atOnce, atOnce);
    this.threads = threads;
    this.nobody = KeyHash.ofNobody(rounds);
    byte[] key = new byte[32];
    random.nextBytes(key);
    this.own = new SecretKeySpec(key, HMAC);
    this.right =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_REMEMBERED)
            .expireAfterWrite(REMEMBERED)
            .ticker(ticker)
            .build();
  }

  /// The user with that login, if this is the user's key.
  Optional<Opened> check(String login, String key) throws InterruptedException {
    String proof = proof(login + "\n" + key);
    Optional<Opened> user = remembered(login, proof);
    if (user.isPresent()) {
      return user;
    }
    // Names that no user can have must not fill the memory for known ones.
    user = StoredUser.isLogin(login) ? users.latest(login) : Optional.empty();
    SharedPlaces.Place place =
        places
            .take(Payer.tenantOf(login), PATIENCE)
            .orElseThrow(() -> Failure.unavailable("too many passwords are being checked"));
    try (place) {
      // Others may have logged in with the same key while this thread waited.
      Optional<Opened> meanwhile = remembered(login, proof);
      return meanwhile.isPresent() ? meanwhile : compare(user, key, proof);
    }
  }

  private Optional<Opened> remembered(String login, String proof) throws InterruptedException {
    KeyHash hash = right.getIfPresent(proof);
    return hash == null
        ? Optional.empty()
        : users.find(login).filter(user -> user.key().filter(hash::equals).isPresent());
  }

  private Optional<Opened> compare(Optional<Opened> user, String key, String proof)
      throws InterruptedException {
    KeyHash hash = user.flatMap(Opened::key).orElse(nobody);
    if (!isOf(hash, key)) {
      return Optional.empty();
    }
    right.put(proof, hash);
    return user;
  }

  private boolean isOf(KeyHash hash, String key) throws InterruptedException {
    try {
      return CompletableFuture.supplyAsync(() -> hash.isOf(key), threads).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a key could not be compared", e.getCause());
    }
  }

  private String proof(String text) {
    byte[] proof = Macs.of(HMAC, own).doFinal(text.getBytes(StandardCharsets.UTF_8));
    return Base64.getEncoder().encodeToString(proof);
  }
}
