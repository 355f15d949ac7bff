package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.tls.TlsFiles;
import org.martlet.control.machine.Network.Https;

/// The settings that follow from `machine.json` and from the certificates in a home.
final class HomeSettings {
  private final Home home;
  private final Network network;
  private final List<String> fast;

  HomeSettings(Home home, Machine machine) {
    this.home = home;
    this.network = machine.network();
    this.fast = machine.fastDirectories().stream().map(Path::toString).toList();
  }

  void write() throws IOException {
    home.edit(ConfigRole.CLUSTER, this::cluster);
    home.edit(ConfigRole.PROXY_SERVER, this::proxy);
    home.edit(
        ConfigRole.OBJECT_SERVER,
        file -> storage(file).set("server", "port", network.ports().of(RingKind.OBJECT)));
    home.edit(
        ConfigRole.CONTAINER_SERVER,
        file ->
            storage(file)
                .set("server", "container_port", network.ports().of(RingKind.CONTAINER))
                .set("server", "account_port", network.ports().of(RingKind.ACCOUNT)));
  }

  private void cluster(ManagedToml file) {
    file.set("cluster", "ring_directory", home.etc().relativize(home.rings()).toString());
    if (home.hasAuthority()) {
      file.set("tls", "between_servers", true).set("tls", "ca", home.authority().toString());
    }
  }

  private void proxy(ManagedToml file) {
    file.set("listen", "bind_ip", network.listen())
        .set("listen", "bind_port", network.ports().clients())
        .set("metrics", "bind_ip", network.metricsHost())
        .set("metrics", "bind_port", network.ports().metrics())
        .set("console", "bind_ip", network.listen())
        .set("s3", "unique_bucket_names", true);
    if (network.https() == Https.OFF) {
      file.remove("tls", "certificate").remove("tls", "key").remove("tls", "accept_plain");
      return;
    }
    if (file.isOwn("tls", "certificate")) {
      file.remove("tls", "key");
    } else {
      certificate(file);
    }
    file.set("tls", "accept_plain", network.https() == Https.OFFERED);
  }

  /// The devices are links, so there is no mount to check: a directory without its disk has no
  /// `device.json`, and is refused for that. The devices of a lone machine are switched off
  /// together, and then miss no deletions.
  private ManagedToml storage(ManagedToml file) {
    file.set("server", "host", network.storageHost())
        .set("devices", "root", home.devices().toString())
        .set("devices", "mount_check", false)
        .set("devices", "rejoin_check", !home.isAlone(network));
    if (fast.isEmpty()) {
      file.remove("devices", "fast");
    } else {
      file.set("devices", "fast", fast);
    }
    if (home.hasAuthority()) {
      certificate(file);
    }
    return file;
  }

  private void certificate(ManagedToml file) {
    TlsFiles files = home.certificate();
    file.set("tls", "certificate", files.certificate().toString())
        .set("tls", "key", files.key().toString());
  }
}
