package org.martlet.remote;

import org.martlet.common.http.Body;

/// A version with its body, or a range of it. Read it to its end, or close it.
///
/// @param body fails with an `HttpFault` if the source stalls or ends it early
public record Download(SourceVersion version, Body body) implements AutoCloseable {
  @Override
  public void close() {
    body.close();
  }
}
