package org.martlet.proxyserver;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ReadAffinity;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.model.ByteSize;
import org.martlet.proxyserver.auth.GroupNames;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.auth.federation.IdentityConfig;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keystone.KeystoneConfig;
import org.martlet.proxyserver.s3.S3Config;
import org.martlet.proxyserver.swift.Constraints;
import org.martlet.proxyserver.swift.bulk.BulkConfig;
import org.martlet.proxyserver.swift.large.LargeObjectConfig;
import org.martlet.storageservice.container.DeletionWaves;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.wiring.InfoCacheConfig;
import org.martlet.storageservice.wiring.ServiceSettings;

/// The content of `proxy-server.toml`. The settings that the whole cluster shares (secret,
/// policies, rings) are not in it.
///
/// @param listen the port for clients
/// @param tls TLS for clients
/// @param metrics a port that clients cannot reach
/// @param console the web console
/// @param clientApi the proxy's behaviour towards clients
/// @param constraints limits for requests
/// @param cache the cache for accounts and containers
/// @param backend how to treat the storage servers
/// @param objects how to transfer objects
/// @param bulk limits for requests that do many things
/// @param rules the operator's rules for all requests
/// @param versionedWrites whether to keep earlier versions of objects
/// @param largeObjects limits for static large objects
/// @param tempAuth users
/// @param access access without a user
/// @param s3 the S3 API
/// @param accessKeys the access keys that users make for it
/// @param identity external users and temporary keys
/// @param encryption at rest; empty without a master key
public record ProxyServerConfig(
    ListenConfig listen,
    ListenTlsConfig tls,
    MetricsConfig metrics,
    ConsoleConfig console,
    ClientApiConfig clientApi,
    Constraints constraints,
    InfoCacheConfig cache,
    BackendConfig backend,
    ObjectConfig objects,
    BulkConfig bulk,
    RulesConfig rules,
    VersionedWritesConfig versionedWrites,
    LargeObjectConfig largeObjects,
    TempAuthConfig tempAuth,
    AccessConfig access,
    S3Config s3,
    AccessKeyConfig accessKeys,
    IdentityConfig identity,
    Optional<KeystoneConfig> keystone,
    Optional<EncryptionConfig> encryption) {
  /// @throws IllegalArgumentException if something needs TLS, but there is no certificate
  public ProxyServerConfig {
    keystone.ifPresent(table -> table.checkAgainst(tempAuth));
    if (metrics.tls() && tls.server().files().isEmpty()) {
      throw new IllegalArgumentException("metrics.tls needs certificate and key in [tls]");
    }
    if (console.port() != 0) {
      checkConsole(console, tls);
    }
  }

  /// For callers that serve the console even if the file has no port for it.
  ///
  /// @throws IllegalArgumentException if keys would cross a network without encryption
  public void checkConsole() {
    checkConsole(console, tls);
  }

  private static void checkConsole(ConsoleConfig console, ListenTlsConfig tls) {
    if (console.needsTls() && tls.server().files().isEmpty()) {
      throw new IllegalArgumentException(
          "the console is open to others than this machine: it needs certificate and key in [tls],"
              + " or console.trusted_proxies that speak HTTPS for it");
    }
  }

  public static ProxyServerConfig read(ConfigTable root) {
    return new ProxyServerConfig(
        root.table("listen", ListenConfig::read),
        root.table("tls", ListenTlsConfig::read),
        root.table("metrics", MetricsConfig::read),
        root.table("console", ConsoleConfig::read),
        root.table("client_api", ClientApiConfig::read),
        root.table("constraints", ProxyServerConfig::constraints),
        root.table("info_cache", InfoCacheConfig::read),
        root.table("backend", ProxyServerConfig::backend),
        root.table("objects", ProxyServerConfig::objects),
        root.table("bulk", ProxyServerConfig::bulk),
        RulesConfig.read(root),
        root.table("versioned_writes", VersionedWritesConfig::read),
        root.table("large_objects", LargeObjectConfig::read),
        root.table("tempauth", ProxyServerConfig::tempAuth),
        AccessConfig.read(root),
        root.table("s3", S3Config::read),
        root.table("access_keys", AccessKeyConfig::read),
        root.table("identity", IdentityConfig::read),
        root.table("keystone", KeystoneConfig::read),
        root.table("encryption", EncryptionConfig::read));
  }

  public ProxyServerConfig with(
      ListenConfig other, ListenTlsConfig otherTls, ConsoleConfig otherConsole) {
    return new ProxyServerConfig(
        other,
        otherTls,
        metrics,
        otherConsole,
        clientApi,
        constraints,
        cache,
        backend,
        objects,
        bulk,
        rules,
        versionedWrites,
        largeObjects,
        tempAuth,
        access,
        s3,
        accessKeys,
        identity,
        keystone,
        encryption);
  }

  ServiceSettings service() {
    return new ServiceSettings(
        backend,
        clientApi.accountAutocreate(),
        clientApi.accountLimits(),
        new ServiceSettings.Limits(constraints.maxFileSize(), constraints.containerListingLimit()),
        cache,
        objects,
        new ServiceSettings.Buckets(s3.enabled(), s3.uniqueNames()));
  }

  private static Constraints constraints(ConfigTable table) {
    Constraints defaults = Constraints.defaults();
    Constraints.Names names = defaults.names();
    Constraints.Metadata metadata = defaults.metadata();
    return new Constraints(
        new Constraints.Names(
            table.integer("max_account_name_length", names.account(), 1, 1024),
            table.integer("max_container_name_length", names.container(), 1, 1024),
            table.integer("max_object_name_length", names.object(), 1, 4096)),
        new Constraints.Metadata(
            table.integer("max_meta_name_length", metadata.name(), 1, 4096),
            table.integer("max_meta_value_length", metadata.value(), 1, 8192),
            table.integer("max_meta_count", metadata.count(), 1, 1000),
            table.integer("max_meta_overall_size", metadata.overall(), 1, 65_536)),
        table.size("max_file_size", defaults.maxFileSize()),
        table.integer("max_header_size", defaults.maxHeaderSize(), 256, 65_536),
        table.integer("extra_header_count", defaults.extraHeaderCount(), 0, 1000),
        table.integer("account_listing_limit", defaults.accountListingLimit(), 1, 10_000),
        table.integer("container_listing_limit", defaults.containerListingLimit(), 1, 10_000));
  }

  private static BackendConfig backend(ConfigTable table) {
    BackendConfig defaults = BackendConfig.defaults();
    Duration connect = table.duration("conn_timeout", defaults.connectTimeout());
    Duration node = table.duration("node_timeout", defaults.nodeTimeout());
    Duration postQuorum = table.duration("post_quorum_timeout", defaults.postQuorumTimeout());
    return new BackendConfig(
            connect,
            node,
            postQuorum,
            table.integer("error_suppression_limit", defaults.errorLimit(), 1, 1_000_000),
            table.duration("error_suppression_interval", defaults.errorInterval()),
            table.choice("write_quorum", defaults.writeQuorum()),
            table.integer("nodes_per_replica", defaults.nodesPerReplica(), 1, 100))
        .with(ReadAffinity.parse(table.text("read_affinity", "")));
  }

  private static ObjectConfig objects(ConfigTable table) {
    ObjectConfig defaults = ObjectConfig.defaults();
    ByteSize wholeBody = table.size("whole_body", defaults.wholeBody());
    ByteSize replicaQueue = table.size("replica_queue", defaults.replicaQueue());
    Duration stall = table.duration("stall_timeout", defaults.stallTimeout());
    int rounds = table.integer("outbid_rounds", defaults.rounds(), 1, 100);
    Duration hedgeMin = table.duration("hedge_min", defaults.hedgeMin());
    Duration hedgeMax = table.duration("hedge_max", defaults.hedgeMax());
    Duration memoryWait = table.duration("memory_wait", defaults.memoryWait());
    return new ObjectConfig(wholeBody, replicaQueue, stall, rounds, hedgeMin, hedgeMax, memoryWait);
  }

  private static BulkConfig bulk(ConfigTable table) {
    BulkConfig defaults = BulkConfig.defaults();
    BulkConfig.Deletions deletions = defaults.deletions();
    BulkConfig.Extractions extractions = defaults.extractions();
    return new BulkConfig(
        new BulkConfig.Deletions(
            table.integer("max_deletes_per_request", deletions.max(), 1, 100_000),
            table.integer("max_failed_deletes", deletions.maxFailed(), 0, 100_000),
            table.integer("delete_concurrency", deletions.concurrency(), 1, DeletionWaves.MOST)),
        new BulkConfig.Extractions(
            table.integer("max_containers_per_extraction", extractions.maxContainers(), 1, 100_000),
            table.integer("max_failed_extractions", extractions.maxFailed(), 1, 100_000)),
        table.duration("yield_frequency", defaults.yieldFrequency()));
  }

  private static TempAuthConfig tempAuth(ConfigTable table) {
    Map<String, String> required = requiredGroups(table.texts("require_group", List.of()));
    List<TempAuthUser> users = table.tables("user", one -> user(one, required.values()));
    return new TempAuthConfig(
        users,
        table.texts("reseller_prefix", List.of(TempAuthConfig.DEFAULT_RESELLER_PREFIX)),
        required,
        table.text("auth_prefix", TempAuthConfig.DEFAULT_AUTH_PREFIX),
        table.text("storage_url_scheme", "default"),
        table.duration("token_life", TempAuthConfig.DEFAULT_TOKEN_LIFE));
  }

  /// @param required the groups that have a meaning through `require_group`
  private static TempAuthUser user(ConfigTable table, Collection<String> required) {
    TempAuthUser user =
        new TempAuthUser(
            table.requiredText("account"),
            table.requiredText("user"),
            table.requiredSecret("key").reveal(),
            table.texts("groups", List.of()),
            table.text("url", ""));
    GroupNames.doubts(user.groups().stream().filter(group -> !required.contains(group)).toList())
        .forEach(doubt -> table.warn("groups", "may be wrong: " + doubt));
    if (!user.url().matches("|(\\$HOST|https?://)\\S+")) {
      table.warn("url", "is no URL: write one such as \"https://HOST/v1/AUTH_account\"");
    }
    return user;
  }

  private static Map<String, String> requiredGroups(List<String> entries) {
    Map<String, String> groups = new HashMap<>();
    for (String entry : entries) {
      int colon = entry.indexOf(':');
      if (colon < 0 || colon == entry.length() - 1) {
        throw new IllegalArgumentException(
            "require_group is not a list of \"PREFIX:group\": " + entry);
      }
      groups.put(entry.substring(0, colon), entry.substring(colon + 1));
    }
    return groups;
  }
}
