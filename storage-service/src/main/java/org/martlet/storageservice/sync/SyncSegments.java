package org.martlet.storageservice.sync;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.large.ManifestEntry;

/// The segments in which an object travels if it is too large for one request. They lie in the
/// container of their manifest, because a sync has the key of no other.
record SyncSegments(ObjectPath object) {

  /// How one body is cut. Its manifest has this as metadata, since the other side cannot be read.
  ///
  /// @param body its clock
  record Cut(Timestamp body, long segmentSize, long count) {
    static final String HEADER = "X-Object-Meta-Sync-Segments";
    static final int MAX_COUNT = 9999;
    private static final long MAX_SIZE = 1L << 30;
    private static final Pattern TEXT =
        Pattern.compile("(\\d{10}\\.\\d{5})/(\\d{1,18})/(\\d{1,4})");

    static Cut of(Timestamp body, long size, long largest) {
      long each = Math.min(largest, Math.max(MAX_SIZE, Math.ceilDiv(size, MAX_COUNT)));
      return new Cut(Timestamp.ofTicks(body.ticks()), each, Math.ceilDiv(size, each));
    }

    static Optional<Cut> in(Headers manifest) {
      return Optional.of(TEXT.matcher(manifest.getOr(HEADER, "")))
          .filter(Matcher::matches)
          .map(
              text ->
                  new Cut(
                      Timestamp.parse(text.group(1)),
                      Long.parseLong(text.group(2)),
                      Long.parseLong(text.group(3))));
    }

    String text() {
      return body.normal() + "/" + segmentSize + "/" + count;
    }
  }

  String name(Cut cut, int index) {
    return folder() + cut.text() + "/" + index;
  }

  private String folder() {
    return ".segments/"
        + Md5.hex(String.valueOf(object.object()).getBytes(StandardCharsets.UTF_8))
        + "/";
  }

  /// An entry of a manifest that arrives for the object. Such segments come along with it, into a
  /// container that may have another name.
  ManifestEntry arrived(ManifestEntry entry) {
    return entry instanceof ManifestEntry.Segment own && own.object().startsWith(folder())
        ? new ManifestEntry.Segment(
            String.valueOf(object.container()),
            own.object(),
            own.size(),
            own.hash(),
            own.contentType(),
            own.modified(),
            own.range(),
            own.isLarge(),
            own.checksum())
        : entry;
  }
}
