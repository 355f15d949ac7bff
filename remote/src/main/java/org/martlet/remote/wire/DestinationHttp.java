package org.martlet.remote.wire;

import java.net.URI;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.remote.SourceFault;

/// Sends requests that may change another store. No source has one. Each is sent once: the caller
/// knows whether it can be repeated.
///
/// - Threads: any; blocks.
public final class DestinationHttp {
  private final Transport transport;

  public DestinationHttp(Transport transport) {
    this.transport = transport;
  }

  /// Closes the request's body.
  ///
  /// @return the whole response, whatever its status
  /// @throws SourceFault `UNAVAILABLE`; the request may have had its effect
  public Reply send(URI server, Request request) throws SourceFault {
    String about = SourceHttp.prepare(server, request);
    try {
      return SourceHttp.receive(Read.DOCUMENT, about, transport.send(server, request));
    } catch (HttpFault e) {
      throw SourceHttp.failed(about, e);
    }
  }
}
