package org.martlet.clusterclient.backend;

import java.util.Objects;
import org.martlet.common.http.link.Frame;
import org.martlet.common.model.ObjectPath;

/// Guesses whether the body of an object is too long for a link, from the last reads in its
/// container. A wrong guess costs time only: the server sends such a request back to HTTP.
///
/// - Threads: any; a lost update is one more wrong guess.
final class LongBodies {
  /// So many short bodies in a row make a container one of short bodies again.
  private static final byte MEMORY = 8;

  private final byte[] doubts = new byte[4096];

  boolean areLikely(ObjectPath object) {
    return doubts[slot(object)] > 0;
  }

  void note(ObjectPath object, long bodyBytes) {
    int slot = slot(object);
    boolean isLong = bodyBytes < 0 || bodyBytes > Frame.MAX_BODY;
    doubts[slot] = isLong ? MEMORY : (byte) Math.max(0, doubts[slot] - 1);
  }

  private int slot(ObjectPath object) {
    return Math.floorMod(Objects.hash(object.account(), object.container()), doubts.length);
  }
}
