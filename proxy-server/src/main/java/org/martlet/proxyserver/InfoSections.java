package org.martlet.proxyserver;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.s3.operation.S3Limits;
import org.martlet.proxyserver.swift.Constraints;
import org.martlet.proxyserver.swift.access.FormPost;
import org.martlet.proxyserver.swift.bulk.BulkConfig;
import org.martlet.proxyserver.swift.large.LargeObjectConfig;
import org.martlet.proxyserver.swift.rules.NameCheck;
import org.martlet.proxyserver.swift.rules.RateLimits;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.container.SymlinkFailure;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.sync.Realms;

/// The content of `/info`: the limits in force, and only existing features.
final class InfoSections {
  /// `/info` answers also while the storage servers do not.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private InfoSections() {}

  static Map<String, Object> of(
      ProxyServerConfig config,
      StoragePolicies policies,
      ScopeKeys keys,
      Realms realms,
      String version) {
    Map<String, Object> swift = new LinkedHashMap<>();
    swift.put("version", version);
    swift.put("policies", policies(policies));
    swift.put("account_autocreate", config.clientApi().accountAutocreate());
    swift.put("allow_account_management", config.clientApi().allowAccountManagement());
    swift.put("allow_open_expired", config.clientApi().allowOpenExpired());
    swift.put("strict_cors_mode", config.clientApi().cors().strict());
    limits(swift, config.constraints());
    Map<String, Object> sections = new LinkedHashMap<>();
    sections.put("swift", swift);
    sections.put("symlink", Map.of("symloop_max", SymlinkFailure.MAX_STEPS, "static_links", true));
    manyAtOnce(sections, config.bulk());
    sections.put("staticweb", Map.of());
    rules(sections, config.rules());
    sections.put("account_quotas", Map.of());
    sections.put("container_quotas", Map.of());
    sections.put(
        "container_sync",
        Map.of("realms", Maps.transformValues(realms.known(PATIENCE), InfoSections::realm)));
    if (config.versionedWrites().allowVersionedWrites()) {
      sections.put(
          "versioned_writes",
          Map.of("allowed_flags", List.of("x-versions-location", "x-history-location")));
    }
    sections.put("slo", largeObjects(config.largeObjects()));
    sections.put("object_versioning", Map.of());
    sections.put("tempauth", Map.of("account_acls", true));
    sections.put("tempurl", config.access().tempUrl().info());
    sections.put("formpost", FormPost.info(config.access().formDigests()));
    sections.put("etag_quoter", Map.of("enable_by_default", config.clientApi().quotedEtags()));
    if (!config.clientApi().crossDomainPolicy().isBlank()) {
      sections.put("crossdomain", Map.of());
    }
    if (keys.isConfigured()) {
      // As in Swift, "enabled" says that every new object is encrypted.
      sections.put("encryption", Map.of("enabled", keys.encryptsAll()));
    }
    if (config.s3().enabled()) {
      sections.put("s3api", s3(config.s3().encryptedDisks()));
    }
    return sections;
  }

  private static Map<String, Object> realm(Realm realm) {
    Map<String, Object> clusters = new TreeMap<>();
    realm.clusters().keySet().forEach(name -> clusters.put(name, Map.of()));
    realm.current().ifPresent(name -> clusters.put(name, Map.of("current", true)));
    return Map.of("clusters", clusters);
  }

  private static Map<String, Object> s3(boolean hasEncryptedDisks) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("max_bucket_listing", S3Limits.LISTED_KEYS);
    shown.put("max_parts_listing", S3Limits.LISTED_PARTS);
    shown.put("max_upload_part_num", S3Limits.PARTS);
    shown.put("max_multi_delete_objects", S3Limits.DELETED_KEYS);
    shown.put("allow_multipart_uploads", true);
    shown.put("min_segment_size", S3Limits.LEAST_PART);
    shown.put("s3_acl", true);
    if (hasEncryptedDisks) {
      shown.put("encrypted_disks", true);
    }
    return shown;
  }

  private static void manyAtOnce(Map<String, Object> sections, BulkConfig bulk) {
    Map<String, Object> deletions = new LinkedHashMap<>();
    deletions.put("max_deletes_per_request", bulk.deletions().max());
    deletions.put("max_failed_deletes", bulk.deletions().maxFailed());
    sections.put("bulk_delete", deletions);
    Map<String, Object> extractions = new LinkedHashMap<>();
    extractions.put("max_containers_per_extraction", bulk.extractions().maxContainers());
    extractions.put("max_failed_extractions", bulk.extractions().maxFailed());
    sections.put("bulk_upload", extractions);
  }

  private static Map<String, Object> largeObjects(LargeObjectConfig limits) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("max_manifest_segments", limits.maxSegments());
    shown.put("max_manifest_size", limits.maxManifest().bytes());
    shown.put("yield_frequency", limits.pause().toSeconds());
    shown.put("min_segment_size", 1);
    shown.put("allow_async_delete", false);
    return shown;
  }

  private static void rules(Map<String, Object> sections, RulesConfig rules) {
    RateLimits.Config rates = rules.rateLimits();
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("account_ratelimit", rates.accountRate());
    shown.put("max_sleep_time_seconds", rates.maxSleep().toMillis() / 1e3);
    shown.put("container_ratelimits", RateLimits.Config.shown(rates.writes()));
    shown.put("container_listing_ratelimits", RateLimits.Config.shown(rates.listings()));
    sections.put("ratelimit", shown);
    if (rules.domainRemap().isOn()) {
      String prefix = rules.domainRemap().defaultResellerPrefix();
      Map<String, @Nullable Object> remap = new LinkedHashMap<>();
      remap.put("default_reseller_prefix", prefix.isEmpty() ? null : prefix);
      sections.put("domain_remap", remap);
    }
    NameCheck.Config names = rules.nameCheck();
    if (names.enabled()) {
      Map<String, Object> checks = new LinkedHashMap<>();
      checks.put("forbidden_chars", names.forbiddenChars());
      checks.put("maximum_length", names.maxLength());
      checks.put("forbidden_regexp", names.forbidden());
      sections.put("name_check", checks);
    }
  }

  private static void limits(Map<String, Object> swift, Constraints limits) {
    swift.put("max_file_size", limits.maxFileSize().bytes());
    swift.put("max_meta_name_length", limits.metadata().name());
    swift.put("max_meta_value_length", limits.metadata().value());
    swift.put("max_meta_count", limits.metadata().count());
    swift.put("max_meta_overall_size", limits.metadata().overall());
    swift.put("max_header_size", limits.maxHeaderSize());
    swift.put("extra_header_count", limits.extraHeaderCount());
    swift.put("max_account_name_length", limits.names().account());
    swift.put("max_container_name_length", limits.names().container());
    swift.put("max_object_name_length", limits.names().object());
    swift.put("account_listing_limit", limits.accountListingLimit());
    swift.put("container_listing_limit", limits.containerListingLimit());
  }

  /// Clients have no use for deprecated policies.
  private static List<Map<String, Object>> policies(StoragePolicies policies) {
    List<Map<String, Object>> shown = new ArrayList<>();
    for (StoragePolicy policy : policies.all()) {
      if (policy.deprecated()) {
        continue;
      }
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put("name", policy.name());
      entry.put("aliases", policy.name());
      if (policy.isDefault()) {
        entry.put("default", true);
      }
      policy.erasure().ifPresent(scheme -> entry.put("erasure", scheme.toString()));
      policy.storageClass().ifPresent(name -> entry.put("storage_class", name));
      shown.add(entry);
    }
    return shown;
  }
}
