package org.martlet.storageservice.attach;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourcePart;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ImportFailure;

/// Remembers the parts of uploads at sources. Learning them costs a request for each, and clients
/// download them one by one.
final class SourceParts {
  private static final int MAX_PARTS = 50_000;

  private final SourceCalls calls;
  private final Cache<Key, List<SourcePart>> known =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(MAX_PARTS)
          .<Key, List<SourcePart>>weigher((key, parts) -> 10 + parts.size())
          .expireAfterAccess(Duration.ofMinutes(10))
          .build();

  private record Key(BucketImport of, ObjectRef object) {}

  SourceParts(SourceCalls calls) {
    this.calls = calls;
  }

  /// See `Source.parts`.
  ///
  /// @param object with its ETag
  List<SourcePart> of(BucketImport of, ObjectRef object) throws InterruptedException {
    Key key = new Key(of, object);
    if (known.getIfPresent(key) == null) {
      calls.share(
          of,
          key,
          source -> {
            known.put(key, source.parts(source.describe(object)));
            return key;
          });
    }
    return Optional.ofNullable(known.getIfPresent(key)).orElseThrow(ImportFailure::ofSource);
  }
}
