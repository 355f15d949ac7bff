package org.martlet.proxyserver.swift;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;

/// Selects the headers that clients see of a device's answer to GET and HEAD.
final class ClientHeaders {
  private static final List<String> HOP_BY_HOP =
      List.of(
          "connection",
          "keep-alive",
          "transfer-encoding",
          "trailer",
          "te",
          "upgrade",
          "date",
          "server",
          "content-length",
          "x-trans-id",
          "x-openstack-request-id");

  private ClientHeaders() {}

  /// All headers except those for the connection and those between servers.
  static Headers of(Headers answer) {
    Headers visible = answer.copy().removeIf(ClientHeaders::isOfServers);
    HOP_BY_HOP.forEach(visible::remove);
    normalizeTimestamp(visible);
    Optional.ofNullable(answer.get(Attributes.STORAGE_CLASS))
        .ifPresent(name -> visible.set(Attributes.ASKED_CLASS, name));
    return visible.set("Accept-Ranges", "bytes");
  }

  private static boolean isOfServers(String name) {
    return FieldName.startsWith(name, "X-Backend-") || Attributes.isHidden(name);
  }

  /// Removes the offset from a timestamp: clients never see it.
  private static void normalizeTimestamp(Headers headers) {
    String timestamp = headers.get("X-Timestamp");
    if (timestamp != null && timestamp.indexOf('_') >= 0) {
      headers.set("X-Timestamp", Timestamp.parse(timestamp).normal());
    }
  }
}
