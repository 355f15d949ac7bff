package org.martlet.storageservice.attach;

import java.nio.ByteBuffer;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.copy.StandIns;

/// An entry of a merged listing.
///
/// @param name also of a common prefix
/// @param version Martlet's id or one of the [StandIns]; empty unless it is a version
/// @param encoded in its [RowForm]
record Row(String name, String version, boolean isLatest, ByteBuffer encoded) {
  /// For itself, and for its bytes in the response.
  long memory() {
    return 200 + 4L * encoded.remaining();
  }

  /// Whether a client has written this version here.
  boolean isOwn(KnownName known) {
    VersionId id = VersionId.parse(version);
    return id.isNull() ? known.ownNull() : !ForeignClock.is(id.moment());
  }

  /// The ids of Swift and of another Martlet reach a listing as they are.
  static boolean isMarkerOf(String marker, String version) {
    return !marker.isEmpty()
        && (version.equals(marker) || version.equals(StandIns.of(marker).toString()));
  }
}
