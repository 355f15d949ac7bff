package org.martlet.control.cluster;

import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.RingSeal;
import org.martlet.control.layout.BuilderText;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;

/// The record on its way between machines. It decides the rings, so it is sealed as they are: the
/// signature of a request does not cover its body, and responses have none.
@SuppressWarnings("ArrayRecordComponent") // whose owner does not change it, nor compares it
record SealedLayout(Headers headers, byte[] content) {
  private static final String NAME = "layout";
  private static final String DELTA = "layout-delta";

  static SealedLayout of(Layout layout, RingSeal seal) {
    return of(NAME, layout, LayoutFormat.write(layout), seal);
  }

  /// Only what has changed since an earlier revision.
  static SealedLayout since(Layout base, Layout layout, RingSeal seal) {
    return of(DELTA, layout, Delta.between(unzipped(base), unzipped(layout)), seal);
  }

  private static byte[] unzipped(Layout layout) {
    return LayoutFormat.write(layout, BuilderText.UNZIPPED);
  }

  private static SealedLayout of(String name, Layout layout, byte[] content, RingSeal seal) {
    String line = seal.write(RingSeal.Sealed.of(name, layout.revision(), content));
    return new SealedLayout(Headers.of(BackendHeaders.RING_SEAL, line), content);
  }

  /// @throws IllegalArgumentException if it is not a record of this cluster
  Layout open(RingSeal seal) {
    check(NAME, seal);
    return LayoutFormat.read(content);
  }

  /// @throws IllegalArgumentException unless this cluster has made it [#since] that base
  Layout openOver(Layout base, RingSeal seal) {
    check(DELTA, seal);
    return LayoutFormat.read(
        Delta.apply(unzipped(base), content, 2 * LayoutFormat.MAX_BYTES), BuilderText.UNZIPPED);
  }

  private void check(String name, RingSeal seal) {
    RingSeal.Sealed sealed = seal.read(headers.getOr(BackendHeaders.RING_SEAL, ""));
    if (!sealed.name().equals(name) || !sealed.isOf(content)) {
      throw new IllegalArgumentException("it is not what was sealed: damaged on its way?");
    }
  }
}
