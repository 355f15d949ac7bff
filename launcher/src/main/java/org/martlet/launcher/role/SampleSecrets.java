package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.martlet.common.config.Secret;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.control.cluster.ClusterConfig;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.machine.Network;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.proxyserver.ProxyServerConfig;

/// Finds secrets that everybody knows, from the samples and the manual, in the files of a process
/// that other machines can reach.
public final class SampleSecrets {
  /// Values stay here when a sample changes: files were copied from the old one.
  private static final Set<String> KNOWN =
      Set.of(
          "change-me-to-something-long",
          "the-one-before-or-the-next",
          "the-first-one",
          "another-long-one-for-stored-secrets",
          "known-to-the-receiver-too",
          "the secret of client_id",
          "its secret",
          "admin",
          "testing",
          "testing2",
          "testing3",
          "testing5",
          "correct horse",
          "a long one");

  private final List<String> found = new ArrayList<>();
  private final Set<String> openAt = new TreeSet<>();
  private final List<Path> deviceRoots = new ArrayList<>();

  public static boolean isKnown(String secret) {
    return KNOWN.contains(secret);
  }

  /// Looks at the content of a file, of any role.
  public SampleSecrets add(Object config) {
    switch (config) {
      case ClusterConfig cluster -> add(cluster);
      case ProxyServerConfig proxy -> add(proxy);
      case ObjectServerConfig objects -> storage(objects.http().host(), objects.devices().root());
      case ContainerServerConfig listings ->
          storage(listings.containers().host(), listings.devices().root());
      default -> {}
    }
    return this;
  }

  /// The digest key is left out: it cannot change, and gives no access.
  private void add(ClusterConfig cluster) {
    ClusterConfig.Common common = cluster.common();
    note("secret", Optional.of(common.secret()));
    note("other_secret", common.otherSecret());
    note("sealing_key", Optional.of(common.sealingKey()).filter(k -> !k.equals(common.secret())));
    note("other_sealing_key", common.otherSealingKey());
    note("metrics_token", cluster.health().metricsToken());
    cluster.eventReceivers().forEach(to -> note("the secret of " + to.name(), to.secret()));
  }

  private void add(ProxyServerConfig proxy) {
    listensAt(proxy.listen().host());
    if (proxy.console().port() != 0) {
      listensAt(proxy.console().host());
    }
    List<String> users =
        proxy.tempAuth().users().stream()
            .filter(user -> isKnown(user.key()))
            .map(user -> user.account() + ":" + user.user())
            .toList();
    if (!users.isEmpty()) {
      found.add((users.size() == 1 ? "the key of " : "the keys of ") + String.join(", ", users));
    }
  }

  private void note(String name, Optional<Secret> secret) {
    if (secret.filter(value -> isKnown(value.reveal())).isPresent()) {
      found.add(name + " in cluster.toml");
    }
  }

  private void storage(String host, Path devices) {
    listensAt(host);
    deviceRoots.add(devices);
  }

  /// Adds an address that no file names.
  public SampleSecrets listensAt(String host) {
    if (!Network.isLoopback(host)) {
      openAt.add(host);
    }
    return this;
  }

  /// What is wrong, without a remedy; empty if nothing is.
  public Optional<String> exposure() {
    return found.isEmpty() || openAt.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "other machines can connect at %s, and everybody knows, from the samples, %s"
                .formatted(String.join(" and ", openAt), String.join(", ", found)));
  }

  /// Whether the process has devices, and no server has opened any of them. A proxy cannot know
  /// whether its cluster is new.
  boolean isFirstStart() {
    Disk disk = new RealDisk();
    boolean some = false;
    try {
      for (Path root : deviceRoots) {
        try (Stream<Path> entries = Files.list(root)) {
          for (Path device : entries.filter(DeviceDirectories::mayBeDevice).toList()) {
            if (DeviceIdentity.isUsed(disk, device)) {
              return false;
            }
            some |= DeviceIdentity.isPresent(disk, device);
          }
        }
      }
      return some;
    } catch (IOException e) {
      return false;
    }
  }
}
