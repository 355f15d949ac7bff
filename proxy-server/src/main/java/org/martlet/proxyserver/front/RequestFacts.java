package org.martlet.proxyserver.front;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.policy.Comparisons;
import org.martlet.storageservice.policy.PolicyRequest;

/// Values for a policy's conditions that requests to both APIs have. They are those of the client's
/// own request, also for the requests that the proxy makes from a form or a list.
///
/// Address and TLS are those of the connection, or those that a trusted proxy reports.
record RequestFacts(RequestContext request) implements PolicyRequest.Facts {
  @Override
  public @Nullable String of(String key) {
    return switch (key) {
      case "aws:sourceip" ->
          request.source().map(RequestFacts::text).orElse(PolicyRequest.UNKNOWN_ADDRESS);
      case "aws:securetransport" -> Boolean.toString(request.isSecure());
      case "aws:currenttime", "aws:epochtime" -> Long.toString(request.start().getEpochSecond());
      case "s3:tlsversion" -> request.tlsVersion().orElse(null);
      case "aws:referer" -> request.clientHeaders().get("Referer");
      case "aws:useragent" -> request.clientHeaders().get("User-Agent");
      default -> null;
    };
  }

  @Override
  public Comparisons comparisons() {
    return request.comparisons();
  }

  /// The address as text, without the network interface that may follow it.
  private static String text(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }
}
