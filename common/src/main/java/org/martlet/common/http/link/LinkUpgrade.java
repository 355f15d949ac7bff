package org.martlet.common.http.link;

import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.runtime.Version;

/// The HTTP request that turns its connection into a link.
public final class LinkUpgrade {
  /// It names the generation, so that a peer of another one gets no link.
  public static final String PROTOCOL = "martlet-link/" + Version.GENERATION;

  /// The header of the answer 101 that has the challenge.
  public static final String CHALLENGE = "X-Link-Challenge";

  private LinkUpgrade() {}

  /// A server of another generation answers it as a health check.
  public static Request request() {
    return Request.withoutBody(
        "GET", "/healthcheck", Headers.of("Connection", "Upgrade", "Upgrade", PROTOCOL));
  }

  public static boolean isAsked(Headers request) {
    return PROTOCOL.equals(request.get("Upgrade"));
  }
}
