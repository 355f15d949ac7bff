package org.martlet.control.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.martlet.control.layout.Layout;

/// Changes the record under a test's feet.
public final class NewerRecord {
  private NewerRecord() {}

  /// As when another machine sends its newer record.
  public static void arrives(Cluster cluster, Layout layout) {
    try {
      cluster.layoutCopy().take(layout);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
