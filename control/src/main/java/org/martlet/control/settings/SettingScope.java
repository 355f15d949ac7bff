package org.martlet.control.settings;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.SettingKey;
import tools.jackson.databind.JsonNode;

/// Which keys the machines of a cluster can share, and which they should.
public final class SettingScope {
  /// Addresses, ports, disks, memory and certificates; and what a machine needs before it can read
  /// the layout, or what must change in steps.
  private static final List<SettingKey> OF_MACHINE =
      Stream.of(
              keys(ConfigRole.CLUSTER, "tls storage_policy health.disable_path log.file"),
              keys(ConfigRole.CLUSTER, "audit.directory cluster.hash_prefix cluster.hash_suffix"),
              keys(ConfigRole.CLUSTER, "cluster.secret cluster.other_secret cluster.digest_key"),
              keys(ConfigRole.CLUSTER, "cluster.sealing_key cluster.other_sealing_key"),
              keys(ConfigRole.CLUSTER, "cluster.backend_auth cluster.ring_directory"),
              keys(ConfigRole.CLUSTER, "cluster.ring_sources cluster.proxies cluster.format"),
              keys(ConfigRole.PROXY_SERVER, "tls metrics listen.bind_ip listen.bind_port s3.port"),
              keys(ConfigRole.PROXY_SERVER, "listen.share_port listen.kept_ports console.bind_ip"),
              keys(ConfigRole.PROXY_SERVER, "console.bind_port console.builder_directory"),
              keys(ConfigRole.OBJECT_SERVER, "tls devices memory server.host server.port"),
              keys(ConfigRole.CONTAINER_SERVER, "tls devices server.host server.container_port"),
              keys(ConfigRole.CONTAINER_SERVER, "server.account_port"))
          .flatMap(keys -> keys)
          .toList();

  /// These follow a machine's size or place, or have a warning of their own.
  private static final List<SettingKey> MAY_DIFFER =
      Stream.concat(
              keys(ConfigRole.CLUSTER, "log health cluster.ring_poll"),
              keys(ConfigRole.PROXY_SERVER, "listen backend objects info_cache encryption"))
          .toList();

  /// These say where servers send secrets that they already have, or keep the audit log.
  private static final List<SettingKey> GUARDED =
      Stream.concat(
              keys(ConfigRole.CLUSTER, "audit"),
              keys(
                  ConfigRole.PROXY_SERVER,
                  "encryption.managers keystone.auth_url keystone.allow_plain"))
          .toList();

  private static final Pattern OF_A_FILE =
      Pattern.compile("(.*[._])?(file|path|directory|ca|certificate|client_key)");

  private SettingScope() {}

  private static Stream<SettingKey> keys(ConfigRole role, String paths) {
    return Stream.of(paths.split(" ")).map(path -> new SettingKey(role, path));
  }

  /// Whether only a machine's own files and variables can set it, or a part of it.
  public static boolean isOfMachine(SettingKey key) {
    SettingKey plain = new SettingKey(key.role(), key.path().replaceFirst("(?<=[^.])_file$", ""));
    return OF_MACHINE.stream().anyMatch(plain::overlaps);
  }

  /// Whether clients get other answers from machines that have other values.
  public static boolean mustAgree(SettingKey key) {
    return (key.role() == ConfigRole.CLUSTER || key.role() == ConfigRole.PROXY_SERVER)
        && !isOfMachine(key)
        && MAY_DIFFER.stream().noneMatch(table -> table.covers(key));
  }

  /// Whether a log-in may neither set nor remove it.
  public static boolean isGuarded(SettingKey key) {
    return GUARDED.stream().anyMatch(key::overlaps);
  }

  /// Whether a value, or one within it, makes servers read or write a file.
  static boolean namesFile(String name, JsonNode value) {
    return OF_A_FILE.matcher(name).matches()
        || (value.isObject()
            ? value.propertyStream().anyMatch(one -> namesFile(one.getKey(), one.getValue()))
            : value.valueStream().anyMatch(one -> namesFile("", one)));
  }
}
