package org.martlet.storageservice.copy;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourceVersion;

/// Chooses the versions whose bytes are compared: of each kind the 1st, 2nd, 4th and so on, and
/// then one in [#EVERY].
///
/// - Bound: it remembers [#REMEMBERED] kinds and choices. A forgotten kind begins again.
/// - Threads: any.
public final class ByteSample implements Depth {
  private static final int EVERY = 1024;
  private static final int REMEMBERED = 2000;
  private static final long SMALL = 64 << 10;
  private static final long LARGE = 4 << 20;

  private final Cache<Kind, Long> seen = CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();

  /// A comparison that has failed must not pass by another attempt.
  private final Cache<ObjectRef, Boolean> chosen =
      CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();

  /// Versions that have come the same way, and are kept in the same way.
  private record Kind(
      ObjectPath bucket, boolean isLatest, long sizeClass, List<String> there, List<String> here) {}

  /// @param here its stored attributes
  boolean has(ObjectPath path, ListedVersion listed, SourceVersion version, Headers here) {
    Kind kind =
        new Kind(
            UploadNames.bucketOf(path),
            listed.latest(),
            LongStream.of(0, SMALL, LARGE, ByteCheck.WHOLE_SAMPLE)
                .filter(limit -> version.size() > limit)
                .count(),
            version.details() instanceof SourceVersion.S3 s3
                ? List.of(
                    s3.storageClass(),
                    s3.encryption().orElse(""),
                    s3.checksums().keySet().toString())
                : List.of(),
            Stream.of(
                    Attributes.UPLOAD_ID,
                    Attributes.UPLOAD_LEDGER,
                    Attributes.SLO_FLAG,
                    Attributes.DLO_MANIFEST,
                    Attributes.SYMLINK_TARGET,
                    Attributes.CODED,
                    Attributes.CRYPTO,
                    Attributes.STORAGE_CLASS)
                .filter(here::contains)
                .toList());
    long number = seen.asMap().merge(kind, 1L, Long::sum);
    if (Long.bitCount(number) == 1 || number % EVERY == 0) {
      chosen.put(version.ref(), true);
    }
    return chosen.getIfPresent(version.ref()) != null;
  }
}
