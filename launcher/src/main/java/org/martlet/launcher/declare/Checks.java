package org.martlet.launcher.declare;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.config.ConfigTable;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Holds a file to the proxy's own rules, before the proxy gets any of it.
final class Checks {
  private Checks() {}

  /// Makes a value with the proxy's code. If that refuses, the key has a problem.
  static <T> Optional<T> made(ConfigTable table, String key, Supplier<T> maker) {
    String reason;
    try {
      return Optional.of(maker.get());
    } catch (S3Exception e) {
      reason = e.text();
    } catch (ApiException e) {
      reason = Objects.toString(e.text());
    } catch (IllegalArgumentException e) {
      reason = Objects.toString(e.getMessage());
    }
    table.problem(key, "is refused: " + reason);
    return Optional.empty();
  }
}
