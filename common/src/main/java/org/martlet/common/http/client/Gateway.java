package org.martlet.common.http.client;

import java.util.Optional;
import org.martlet.common.config.Secret;
import org.martlet.common.http.Endpoint;

/// An HTTP proxy through which a client reaches all its servers. Plain requests name their server
/// to it, and TLS gets a [Tunnel].
///
/// @param authorization the value of `Proxy-Authorization`
public record Gateway(Endpoint address, Optional<Secret> authorization) {
  /// With the end of its line; empty if there is none.
  String authorizationField() {
    return authorization.map(value -> "Proxy-Authorization: " + value.reveal() + "\r\n").orElse("");
  }
}
