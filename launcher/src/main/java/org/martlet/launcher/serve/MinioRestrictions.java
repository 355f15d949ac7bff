package org.martlet.launcher.serve;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// MinIO's variables that take rights away or protect data, and that Martlet does not obey. A start
/// without them would be more open than its owner believes.
final class MinioRestrictions {
  private static final Pattern PART = Pattern.compile("([0-9]{1,9})([dhms])");

  /// @param names what follows `MINIO_`
  /// @param isHarmless of a value
  private record Restriction(String names, Predicate<String> isHarmless, String advice) {
    Restriction(String names, String advice) {
      this(names, value -> false, advice);
    }
  }

  private static final List<Restriction> ALL =
      List.of(
          new Restriction(
              "KMS_AUTO_ENCRYPTION|SSE_AUTO_ENCRYPTION",
              MinioRestrictions::isOff,
              "remove it, and let the cluster encrypt by default: docs/run/encryption.md"),
          new Restriction(
              "KMS_SECRET_KEY(_FILE)?",
              "remove it. Martlet makes a key file of its own at the first start, and needs nothing else: docs/run/encryption.md"),
          new Restriction("(KMS|SSE)_.*", "remove it, and see docs/run/encryption.md"),
          new Restriction(
              "(IDENTITY|POLICY|IAM_OPA|IAM_JWKS)_.*",
              "remove it, and see docs/run/identity-providers.md"),
          new Restriction(
              "API_ROOT_ACCESS",
              MinioRestrictions::isOn,
              "remove it, and run martlet users disable main:admin, which lasts across starts"),
          new Restriction(
              "WORM", MinioRestrictions::isOff, "remove it, and see docs/use/object-lock.md"),
          new Restriction(
              "API_OBJECT_MAX_VERSIONS",
              "remove it, and limit versions by a rule or a quota: docs/use/lifecycle.md"),
          new Restriction(
              "STS_DURATION",
              value -> lasts(value, Duration.ofHours(1)),
              "remove it. Temporary keys last an hour, unless their request says otherwise"),
          new Restriction(
              "BROWSER_SESSION_DURATION",
              value -> lasts(value, Duration.ofHours(12)),
              "remove it. A session of the console lasts 12 hours"),
          new Restriction("INTERFACE", "remove it, and name an address to listen at"),
          new Restriction("CONFIG", "put the settings of that file into options and variables"),
          // martlet server reads these.
          new Restriction("BROWSER", MinioRestrictions::isOn, "start with martlet server"),
          new Restriction("CONFIG_ENV_FILE", "start with martlet server"));

  private MinioRestrictions() {}

  /// What to do instead; empty if the variable restricts nothing.
  static Optional<String> advice(String name, String value) {
    return ALL.stream()
        .filter(one -> name.matches("MINIO_(" + one.names + ")"))
        .findFirst()
        .filter(one -> !one.isHarmless.test(value.strip()))
        .map(Restriction::advice);
  }

  static boolean isOn(String value) {
    return value.matches("(?i)on|true|t|1|yes|enabled?");
  }

  static boolean isOff(String value) {
    return value.matches("(?i)off|false|f|0|no|disabled?");
  }

  /// @param text such as `1h30m` or `365d`
  private static boolean lasts(String text, Duration least) {
    long seconds =
        PART.matcher(text)
            .results()
            .mapToLong(
                part ->
                    Long.parseLong(part.group(1))
                        * switch (part.group(2)) {
                          case "d" -> 86_400;
                          case "h" -> 3600;
                          case "m" -> 60;
                          default -> 1;
                        })
            .sum();
    return PART.matcher(text).replaceAll("").isEmpty() && seconds >= least.toSeconds();
  }
}
