package org.martlet.proxyserver.s3;

import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.proxyserver.s3.sign.SignatureRules;

/// How the S3 API is reached.
///
/// @param enabled whether requests that are signed in Amazon's way are answered
/// @param domains names of this service, in lower case: a bucket may stand before one, as in
///     `bucket.s3.example.com`
/// @param region the region shown to clients; they may sign with any
/// @param publicHosts the `Host` that clients send, if a proxy in front replaces it
/// @param port an extra port for this API alone; empty for none
/// @param uniqueNames whether a bucket's name belongs to one account alone
/// @param encryptedDisks whether all disks of the cluster are encrypted, as the operator says
public record S3Config(
    boolean enabled,
    List<String> domains,
    String region,
    List<String> publicHosts,
    OptionalInt port,
    boolean uniqueNames,
    boolean encryptedDisks) {
  public static final S3Config DEFAULT =
      new S3Config(true, List.of(), "us-east-1", List.of(), OptionalInt.empty(), true, false);

  public S3Config {
    domains = domains.stream().map(domain -> domain.toLowerCase(Locale.ROOT)).toList();
    publicHosts = List.copyOf(publicHosts);
    for (String domain : domains) {
      if (domain.isEmpty() || domain.startsWith(".") || domain.contains(":")) {
        throw new IllegalArgumentException(
            "a domain of the S3 API is a host's name without port: \"" + domain + "\"");
      }
    }
    if (publicHosts.size() > SignatureRules.MAX_HOSTS) {
      throw new IllegalArgumentException(
          "public_hosts has more than " + SignatureRules.MAX_HOSTS + " hosts");
    }
    if (!region.matches("[a-z0-9-]{1,64}")) {
      throw new IllegalArgumentException("the region is no name of one: \"" + region + "\"");
    }
  }

  public static S3Config read(ConfigTable table) {
    return new S3Config(
        table.bool("enabled", DEFAULT.enabled),
        HostKeys.domains(table, "domains"),
        table.text("region", DEFAULT.region),
        HostKeys.hostHeaders(table, "public_hosts"),
        port(table.integer("port", 0, 0, 65_535)),
        table.bool("unique_bucket_names", DEFAULT.uniqueNames),
        table.bool("encrypted_disks", DEFAULT.encryptedDisks));
  }

  private static OptionalInt port(int number) {
    return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
  }
}
