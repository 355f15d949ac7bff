package org.martlet.proxyserver.minio;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;

/// Names what takes the place of the routes that are not translated.
final class MissingRoutes {
  /// By a part of the route's name; the first that fits counts.
  private static final ImmutableMap<String, String> INSTEAD =
      ImmutableMap.<String, String>builder()
          .put("idp", "martlet identity")
          .put(
              "config",
              "the variables of martlet server, such as MINIO_NOTIFY_WEBHOOK_ENDPOINT, or its files")
          .put("remote-target", "martlet remote and martlet mirror")
          .put("replication", "martlet mirror")
          .put("trace", "martlet trace")
          .put("log", "martlet log")
          .put("heal", "martlet status: repairs run by themselves")
          .put("kms", "martlet encryption")
          .put("import", "martlet import")
          .put("pools", "martlet cluster")
          .put("rebalance", "martlet cluster")
          .put("speedtest", "martlet bench")
          .put("info", "martlet status")
          .buildOrThrow();

  private MissingRoutes() {}

  static ApiException refusal(String line) {
    String instead =
        INSTEAD.entrySet().stream()
            .filter(one -> line.contains(one.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("martlet --help to find the command");
    return new ApiException(
        ApiCode.NOT_IMPLEMENTED,
        "This is Martlet, which does not have this part of MinIO's API. Use " + instead + ".");
  }
}
