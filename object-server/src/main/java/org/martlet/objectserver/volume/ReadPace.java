package org.martlet.objectserver.volume;

import java.io.IOException;

/// Slows down a long read.
public interface ReadPace {
  /// Returns when so many bytes may be read. If it throws, the read ends.
  void bytes(long count) throws IOException;
}
