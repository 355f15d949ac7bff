package org.martlet.control.cluster;

import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.RingSeal;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;

/// The record on its way between machines. It decides the rings, so it is sealed as they are: the
/// signature of a request does not cover its body, and responses have none.
@SuppressWarnings("ArrayRecordComponent") // whose owner does not change it, nor compares it
record SealedLayout(Headers headers, byte[] content) {
  private static final String NAME = "layout";

  static SealedLayout of(Layout layout, RingSeal seal) {
    byte[] content = LayoutFormat.write(layout);
    String line = seal.write(RingSeal.Sealed.of(NAME, layout.revision(), content));
    return new SealedLayout(Headers.of(BackendHeaders.RING_SEAL, line), content);
  }

  /// @throws IllegalArgumentException if it is not a record of this cluster
  Layout open(RingSeal seal) {
    RingSeal.Sealed sealed = seal.read(headers.getOr(BackendHeaders.RING_SEAL, ""));
    if (!sealed.name().equals(NAME) || !sealed.isOf(content)) {
      throw new IllegalArgumentException("it is not what was sealed: damaged on its way?");
    }
    return LayoutFormat.read(content);
  }
}
