package org.martlet.proxyserver;

import com.google.common.net.HostAndPort;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.BrowserRedirect;

/// Leads a browser that opens the port of the APIs to the console, once the process has one.
///
/// - Threads: any.
public final class ConsoleLink {
  private volatile Function<HostAndPort, Optional<String>> url = host -> Optional.empty();

  /// @param byHost the console's URL for a browser that has asked for this host
  public void to(Function<HostAndPort, Optional<String>> byHost) {
    url = byHost;
  }

  Optional<Response> redirect(Request request) {
    return request.target().equals("/")
        ? BrowserRedirect.host(request.method(), request.headers())
            .flatMap(url)
            .map(BrowserRedirect::to)
        : Optional.empty();
  }
}
