package org.martlet.cli.declare;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.config.ConfigTable;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Holds a file to the proxy's own rules, before the proxy gets any of it.
final class Checks {
  private Checks() {}

  /// Empty if the table does not name it.
  static Optional<Boolean> flag(ConfigTable table, String key) {
    boolean value = table.bool(key, false);
    return table.has(key) ? Optional.of(value) : Optional.empty();
  }

  /// Empty if the table does not name them.
  static Optional<List<String>> names(ConfigTable table, String key) {
    List<String> names = table.texts(key, List.of());
    return table.has(key) ? Optional.of(names) : Optional.empty();
  }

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
