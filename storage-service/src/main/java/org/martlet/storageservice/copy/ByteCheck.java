package org.martlet.storageservice.copy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.Download;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.UnreadCopyFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;

/// Reads a version on both sides as a client does, and compares the bytes.
///
/// - Errors: an [UnreadCopyFailure], or a [SourceFault].
record ByteCheck(ClusterName local, VersionId here, ObjectRef there) {
  private static final int BLOCK = 64 << 10;
  static final long WHOLE_SAMPLE = 256 << 20;
  private static final long SPAN = 32 << 20;

  ContentCounts all() throws SourceFault, InterruptedException {
    return compare(List.of(Optional.empty()));
  }

  /// Of a very large object, only the beginning, the middle and the end.
  ContentCounts some(long size) throws SourceFault, InterruptedException {
    return size <= WHOLE_SAMPLE
        ? all()
        : compare(
            LongStream.of(0, (size - SPAN) / 2, size - SPAN)
                .mapToObj(start -> Optional.of(new ByteRange(start, start + SPAN)))
                .toList());
  }

  private ContentCounts compare(List<Optional<ByteRange>> ranges)
      throws SourceFault, InterruptedException {
    long bytes = 0;
    for (Optional<ByteRange> range : ranges) {
      try (Download download = local.source().open(there, range);
          InputStream theirs = new BlockingBody(download.body()).stream();
          InputStream ours = open(range)) {
        byte[] block;
        do {
          block = theirs.readNBytes(BLOCK);
          bytes += block.length;
          if (!Arrays.equals(block, next(ours))) {
            return ContentCounts.ofBody(bytes).plus(ContentCounts.DAMAGED);
          }
        } while (block.length == BLOCK);
      } catch (IOException e) {
        throw Transfers.brokenOff(e);
      }
    }
    return ContentCounts.ofBody(bytes);
  }

  private InputStream open(Optional<ByteRange> range) throws InterruptedException {
    Reading all = Reading.content().withVersion(here);
    try {
      Found found =
          local
              .cluster()
              .objects()
              .read(
                  new Importer(local.caller()),
                  local.path(),
                  range.map(all::withRange).orElse(all));
      return new BlockingBody(found.body()).stream();
    } catch (Failure failure) {
      throw new UnreadCopyFailure(failure);
    }
  }

  private static byte[] next(InputStream ours) {
    try {
      return ours.readNBytes(BLOCK);
    } catch (IOException e) {
      throw new UnreadCopyFailure(e);
    }
  }
}
