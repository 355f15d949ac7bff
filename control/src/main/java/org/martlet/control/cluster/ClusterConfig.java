package org.martlet.control.cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.DurationText;
import org.martlet.common.config.HostKeys;
import org.martlet.common.config.Secret;
import org.martlet.common.config.SharedKeys;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.tls.ClientTlsConfig;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.log.LogConfig;

/// The file `cluster.toml`, the same on every machine of a cluster.
///
/// @param common the values that must be the same everywhere
/// @param tls how to connect to servers
/// @param policies at least one
/// @param erasure when fragments may be removed
/// @param log the log settings of each process
/// @param audit the audit log of each process
/// @param health when servers and devices count as well
/// @param deadDisks when their data is copied without an operator
/// @param reclaimAge how long all servers remember deletions; empty if their own files set it
/// @param eventReceivers the web services that can receive the events of containers
public record ClusterConfig(
    Common common,
    ClientTlsConfig tls,
    StoragePolicies policies,
    ErasureTimes erasure,
    LogConfig log,
    AuditConfig audit,
    HealthConfig health,
    DeadDiskConfig deadDisks,
    Optional<Duration> reclaimAge,
    List<EventReceiver> eventReceivers) {

  ClusterConfig with(Common other) {
    return new ClusterConfig(
        other, tls, policies, erasure, log, audit, health, deadDisks, reclaimAge, eventReceivers);
  }

  /// The values that the files of all servers share.
  public SharedKeys sharedKeys() {
    return reclaimAge
        .map(DurationText::format)
        .map(
            age ->
                new SharedKeys(
                    Map.of(
                        ConfigRole.OBJECT_SERVER,
                        Map.of("devices.reclaim_age", age, "outbox.reclaim_age", age),
                        ConfigRole.CONTAINER_SERVER,
                        Map.of(
                            "devices.reclaim_age",
                            age,
                            "metadata.reclaim_age",
                            age,
                            "reports.reclaim_age",
                            age),
                        ConfigRole.REPLICATOR,
                        Map.of("replication.reclaim_age", age))))
        .orElse(SharedKeys.NONE);
  }

  /// Reads the root of the file.
  public static ClusterConfig read(ConfigTable root) {
    Common common = root.table("cluster", Common::read);
    List<StoragePolicy> policies =
        root.tables("storage_policy", table -> policy(table, common.consistency()));
    return new ClusterConfig(
        common,
        root.table("tls", ClientTlsConfig::read),
        policies.isEmpty()
            ? StoragePolicies.single(common.consistency())
            : new StoragePolicies(policies),
        root.table("erasure", ClusterConfig::erasure),
        root.table("log", LogConfig::read),
        root.table("audit", AuditConfig::read),
        root.table("health", HealthConfig::read),
        root.table("dead_disks", DeadDiskConfig::read),
        root.table("deletions", table -> table.optionalDuration("reclaim_age")),
        EventReceiver.readAll(root));
  }

  private static StoragePolicy policy(ConfigTable table, Consistency otherwise) {
    Optional<Scheme> scheme = table.optionalText("erasure").map(Scheme::parse);
    ByteSize usual = new ByteSize(StoragePolicy.usualReplicateBelow(scheme));
    return new StoragePolicy(
        table.integer("index", 0, 0, 9999),
        table.text("name", "Policy-0"),
        table.bool("default", false),
        table.bool("deprecated", false),
        table.choice("consistency", otherwise),
        scheme,
        table.optionalText("storage_class"),
        table.size("replicate_below", usual).bytes());
  }

  private static ErasureTimes erasure(ConfigTable table) {
    ErasureTimes usual = ErasureTimes.DEFAULT;
    Optional<Duration> interval = table.optionalDuration("sweep_interval");
    return new ErasureTimes(
        table.duration("commit_window", usual.commitWindow()),
        table.duration("grace", usual.grace()),
        interval.orElse(usual.sweepInterval()),
        table.duration("sweep_interval_max", interval.orElse(usual.sweepIntervalMax())),
        table.duration("keep_unreferenced", usual.keepUnreferenced()));
  }

  /// The table `[cluster]`.
  ///
  /// @param hashPrefix hashed before every path; it and the suffix must never change
  /// @param hashSuffix hashed after every path
  /// @param secret signs requests between servers and clients' tokens
  /// @param otherSecret also accepted, while the secret is being changed
  /// @param digestKey the key of the digests with which replicas are compared; it must never change
  ///     either
  /// @param sealingKey seals secrets that are stored in the cluster
  /// @param otherSealingKey opens them, too
  /// @param backendAuth whether requests between servers are signed
  /// @param ringDirectory the directory of the ring files; relative to the file's own directory
  /// @param ringSources the places from which newer rings are fetched
  /// @param proxies which no ring names
  /// @param consistency of the policies that name none
  /// @param expiryKeepsVersions whether a new expiry only hides an object whose versions are kept
  /// @param fragmentsSurviveZones whether uploads must keep k fragments outside each zone
  public record Common(
      Secret hashPrefix,
      Secret hashSuffix,
      Secret secret,
      Optional<Secret> otherSecret,
      Secret digestKey,
      Secret sealingKey,
      Optional<Secret> otherSealingKey,
      BackendAuth backendAuth,
      Path ringDirectory,
      RingSources ringSources,
      List<Endpoint> proxies,
      Consistency consistency,
      boolean expiryKeepsVersions,
      boolean fragmentsSurviveZones) {
    public Common {
      if (hashPrefix.reveal().isEmpty() && hashSuffix.reveal().isEmpty()) {
        throw new IllegalArgumentException(
            "hash_prefix and hash_suffix are both empty: set at least one, and never change it");
      }
      checkLength("secret", secret);
      otherSecret.ifPresent(other -> checkLength("other_secret", other));
      if (!sealingKey.equals(digestKey)) {
        checkLength("sealing_key", sealingKey);
      }
      otherSealingKey.ifPresent(other -> checkLength("other_sealing_key", other));
    }

    private static void checkLength(String key, Secret secret) {
      if (secret.reveal().getBytes(StandardCharsets.UTF_8).length
          < BackendSignature.MIN_SECRET_BYTES) {
        throw new IllegalArgumentException(
            key + " has fewer than " + BackendSignature.MIN_SECRET_BYTES + " bytes");
      }
    }

    /// The same for somebody who knows only one secret.
    Common withOnly(Secret one) {
      return new Common(
          hashPrefix,
          hashSuffix,
          one,
          Optional.empty(),
          digestKey,
          sealingKey,
          otherSealingKey,
          backendAuth,
          ringDirectory,
          ringSources,
          proxies,
          consistency,
          expiryKeepsVersions,
          fragmentsSurviveZones);
    }

    static Common read(ConfigTable table) {
      Secret hashPrefix = table.secret("hash_prefix", new Secret(""));
      Secret hashSuffix = table.secret("hash_suffix", new Secret(""));
      Secret secret = table.requiredSecret("secret");
      Optional<Secret> other = table.optionalSecret("other_secret");
      Optional<Secret> digestKey = table.optionalSecret("digest_key");
      if (other.isPresent() && digestKey.isEmpty()) {
        throw new IllegalArgumentException(
            "other_secret needs digest_key: set it to the secret that the cluster began with."
                + " Replicas are compared with this key, so it never changes");
      }
      List<Endpoint> proxies =
          table.texts("proxies", List.of()).stream().map(Endpoint::parse).toList();
      if (!proxies.stream().map(Endpoint::host).allMatch(HostKeys::isHost)) {
        table.warn("proxies", "has an entry that is neither HOST:PORT nor http://HOST:PORT");
      }
      // Existing files have this key. It has no effect until there is a further disk format.
      table.integer("format", DeviceIdentity.FORMAT_VERSION, 1, DeviceIdentity.FORMAT_VERSION);
      return new Common(
          hashPrefix,
          hashSuffix,
          secret,
          other,
          digestKey.orElse(secret),
          table.optionalSecret("sealing_key").or(() -> digestKey).orElse(secret),
          table.optionalSecret("other_sealing_key"),
          table.choice("backend_auth", BackendAuth.HMAC),
          table.path("ring_directory", Path.of("rings")),
          RingSources.read(table),
          proxies,
          table.choice("consistency", Consistency.STRONG),
          table.bool("expiry_keeps_versions", true),
          table.bool("fragments_survive_zones", false));
    }
  }
}
