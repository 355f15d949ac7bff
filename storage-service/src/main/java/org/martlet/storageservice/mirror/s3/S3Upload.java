package org.martlet.storageservice.mirror.s3;

import com.google.common.base.Throwables;
import com.google.common.hash.Funnels;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.runtime.Failures;
import org.martlet.remote.SourceFault;
import org.martlet.remote.s3.ObjectRefusal;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.storageservice.container.FewAtOnce;

/// Sends the content of one version. The destination checks the MD5 of each request.
record S3Upload(S3Bucket bucket, String name, Outgoing version, List<StoredName.Slice> slices) {
  private static final int AT_ONCE = 4;

  /// For each part. One broken connection must not cost those that have arrived.
  private static final int ATTEMPTS = 3;

  /// The bytes also go where their tags are refused, as at Backblaze's B2.
  ///
  /// @return the id of the copy
  String run() throws SourceFault, InterruptedException {
    try {
      return with(version.headers());
    } catch (ObjectRefusal refused) {
      if (version.tags().isEmpty()) {
        throw refused;
      }
      return with(version.headers().remove("x-amz-tagging"));
    }
  }

  /// Cloudflare's R2 refuses a checksum beside the MD5. It cannot stand alone, since other stores
  /// ignore it.
  private String put(Headers headers, StoredName.Slice all)
      throws SourceFault, InterruptedException {
    var checksum = version.checksum().filter(sum -> !bucket.knows("refuses " + sum.getKey()));
    if (checksum.isPresent()) {
      try {
        Headers both = headers.copy().set(checksum.get().getKey(), checksum.get().getValue());
        return bucket.put(name, both, md5(all), all.body().open());
      } catch (ObjectRefusal refused) {
        // If the reason is another, it comes again.
      }
    }
    String id = bucket.put(name, headers, md5(all), all.body().open());
    checksum.ifPresent(sum -> bucket.learn("refuses " + sum.getKey()));
    return id;
  }

  private String with(Headers headers) throws SourceFault, InterruptedException {
    if (slices.size() == 1 && !version.etag().contains("-")) {
      return put(headers, slices.getFirst());
    }
    String upload = bucket.begin(name, headers);
    try {
      return bucket.complete(name, upload, parts(upload));
    } catch (SourceFault | RuntimeException failed) {
      try {
        bucket.abort(name, upload);
      } catch (SourceFault | ObjectRefusal away) {
        failed.addSuppressed(away);
      }
      throw failed;
    }
  }

  private SortedMap<Integer, String> parts(String upload) throws SourceFault, InterruptedException {
    SortedMap<Integer, String> etags = new ConcurrentSkipListMap<>();
    try {
      FewAtOnce.each(
          IntStream.rangeClosed(1, slices.size()).boxed().toList(),
          AT_ONCE,
          number -> etags.put(number, part(upload, number)));
    } catch (CompletionException wrapped) {
      Throwables.throwIfInstanceOf(Failures.cause(wrapped), SourceFault.class);
      throw wrapped;
    }
    return etags;
  }

  private String part(String upload, int number) throws InterruptedException {
    StoredName.Slice slice = slices.get(number - 1);
    String md5 = md5(slice);
    for (int attempt = 1; ; attempt++) {
      try {
        return bucket.putPart(name, upload, number, md5, slice.body().open());
      } catch (SourceFault fault) {
        if (attempt == ATTEMPTS) {
          throw new CompletionException(fault);
        }
      }
    }
  }

  @SuppressWarnings("deprecation") // S3 asks for MD5
  private static String md5(StoredName.Slice slice) throws InterruptedException {
    if (slice.md5().isPresent()) {
      return slice.md5().get();
    }
    Hasher md5 = Hashing.md5().newHasher();
    try (var bytes = new BlockingBody(slice.body().open()).stream()) {
      bytes.transferTo(Funnels.asOutputStream(md5));
    } catch (IOException e) {
      throw new ObjectRefusal("A segment cannot be read here: " + e.getMessage());
    }
    return md5.hash().toString();
  }
}
