package org.martlet.storageservice.attach;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.container.BucketImport;

/// Remembers stretches of a source's listing in which this cluster has the state of every name.
/// They stay so, since the source is closed and tombstones are kept. So a listing passes a million
/// deleted names only once, and one that has run out of time gets further when it is repeated.
///
/// - Threads: any.
final class CoveredSpans {
  private static final int MAX_CHARS = 2 << 20;

  private final Cache<Start, VersionMarker> ends =
      CacheBuilder.newBuilder()
          .maximumWeight(MAX_CHARS)
          .<Start, VersionMarker>weigher(
              (start, end) ->
                  300
                      + start.prefix.length()
                      + start.delimiter.length()
                      + start.after.name().length()
                      + end.name().length())
          .expireAfterAccess(Duration.ofMinutes(10))
          .build();

  private record Start(OfListing listing, String prefix, String delimiter, VersionMarker after) {}

  OfListing of(ObjectPath bucket, BucketImport of, boolean ofVersions) {
    return new OfListing(this, bucket, of, ofVersions);
  }

  record OfListing(CoveredSpans all, ObjectPath bucket, BucketImport of, boolean ofVersions) {
    Optional<VersionMarker> end(String prefix, String delimiter, VersionMarker after) {
      return Optional.ofNullable(all.ends.getIfPresent(new Start(this, prefix, delimiter, after)));
    }

    void add(String prefix, String delimiter, VersionMarker after, VersionMarker end) {
      if (of.state() == BucketImport.State.STARTED) {
        all.ends.put(new Start(this, prefix, delimiter, after), end);
      }
    }
  }
}
