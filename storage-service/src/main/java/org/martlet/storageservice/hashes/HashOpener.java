package org.martlet.storageservice.hashes;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.SealedHash;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.KeyFailure.Reason;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;

/// Opens the hashes of one page of a listing, or of one event. It asks once for each key, and gives
/// a [WithheldHash] for what it cannot open.
///
/// - Threads: one at a time; blocks.
public final class HashOpener {
  /// How long all keys of a page are waited for. A key that comes later serves the next page.
  static final Duration PATIENCE = Duration.ofSeconds(4);

  /// The wait for each further key after that: it may be cached.
  private static final long LEAST_NANOS = Duration.ofMillis(20).toNanos();

  private final ScopeKeys keys;
  private final ObjectPath container;
  private final Map<String, Function<SealedHash, String>> byKey = new HashMap<>();
  private long nanosLeft;

  HashOpener(ScopeKeys keys, ObjectPath container, Duration patience) {
    this.keys = keys;
    this.container = container;
    this.nanosLeft = patience.toNanos();
  }

  /// The true ETag of an object for the S3 API; empty if it cannot be opened.
  ///
  /// @param etag from [S3Etags#ofRow]
  public static Optional<String> s3Etag(ScopeKeys keys, ObjectPath object, String etag) {
    return Optional.of(new HashOpener(keys, object, PATIENCE).openForS3(etag))
        .filter(opened -> !WithheldHash.isWithheld(opened));
  }

  /// A hash that is not sealed stays as it is, and so do quotes and parameters.
  String open(String field) {
    return within(field, this::openBare);
  }

  /// The same for the result of [S3Etags#of].
  String openForS3(String field) {
    return within(field, etag -> S3Etags.opened(etag, this::openBare));
  }

  private static String within(String field, UnaryOperator<String> open) {
    int start = field.startsWith("\"") ? 1 : 0;
    int delimiter = field.indexOf(start == 0 ? ';' : '"', start);
    int end = delimiter < 0 ? field.length() : delimiter;
    String hash = field.substring(start, end);
    return SealedHash.isSealed(hash)
        ? field.substring(0, start) + open.apply(hash) + field.substring(end)
        : field;
  }

  private String openBare(String hash) {
    return SealedHash.parse(hash)
        .map(one -> byKey.computeIfAbsent(one.key(), this::under).apply(one))
        .orElseGet(() -> WithheldHash.damaged(hash));
  }

  private Function<SealedHash, String> under(String key) {
    try {
      Optional<ListedHashes> hashes =
          ScopeKeyId.parse(key).map(id -> new ListedHashes(await(id), container));
      return one ->
          hashes
              .flatMap(known -> known.openOne(one))
              .orElseGet(() -> WithheldHash.damaged(one.content()));
    } catch (KeyFailure failure) {
      return one -> WithheldHash.withoutKey(one.content(), failure.reason());
    }
  }

  private ScopeKey await(ScopeKeyId id) {
    FutureTask<ScopeKey> key = new FutureTask<>(() -> keys.forReading(id));
    long began = System.nanoTime();
    Thread.startVirtualThread(key);
    try {
      return key.get(Math.max(nanosLeft, LEAST_NANOS), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KeyFailure failure ? failure : new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw new KeyFailure(Reason.UNAVAILABLE, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KeyFailure(Reason.UNAVAILABLE, e);
    } finally {
      nanosLeft -= System.nanoTime() - began;
    }
  }
}
