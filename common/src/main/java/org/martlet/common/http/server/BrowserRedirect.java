package org.martlet.common.http.server;

import com.google.common.net.HostAndPort;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;

/// Leads a browser from an address at which it would only get an error. Programs get that error.
public final class BrowserRedirect {
  private static final Pattern HOST =
      Pattern.compile("([\\w.-]{1,253}|\\[[0-9a-fA-F:.]{2,45}])(:[0-9]{1,5})?");

  private BrowserRedirect() {}

  /// The host that a browser has asked for; empty for other clients.
  public static Optional<HostAndPort> host(String method, Headers headers) {
    String host = headers.getOr("Host", "");
    if (!method.equals("GET")
        || !headers.getOr("Accept", "").contains("text/html")
        || headers.contains("Authorization")
        || !HOST.matcher(host).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(HostAndPort.fromString(host));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public static Response to(String url) {
    return Response.empty(307, Headers.of("Location", url, "Cache-Control", "no-store"));
  }
}
