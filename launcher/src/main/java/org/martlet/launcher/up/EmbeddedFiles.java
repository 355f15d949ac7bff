package org.martlet.launcher.up;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.json.Json;
import org.martlet.common.ring.AtomicFile;
import org.martlet.control.cluster.NewSecret;
import org.martlet.control.cluster.UsedSchemes;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.keymanager.KeyFile;

/// The configuration of an embedded cluster, in the same files as for any cluster.
///
/// `cluster.toml` is written once, because the data depends on its secrets. So is
/// `proxy-server.toml`, which users may change, with its key file. The storage servers' files
/// depend on the rings, and are written at every start.
final class EmbeddedFiles {
  private static final String POLICIES = "\n# The policies of --erasure. Never change a scheme.\n";

  private final DataDirectory directory;

  EmbeddedFiles(DataDirectory directory) {
    this.directory = directory;
  }

  /// Writes the missing files.
  void write(EmbeddedRings rings) throws IOException {
    writeOnce(ConfigRole.CLUSTER, cluster());
    if (directory.created()) {
      writePolicies();
    }
    Path keys = directory.root().resolve(Home.KEY_FILE);
    if (Files.notExists(directory.file(ConfigRole.PROXY_SERVER)) && Files.notExists(keys)) {
      Files.createDirectories(keys.resolveSibling(""));
      KeyFile.create(keys);
    }
    writeOnce(ConfigRole.PROXY_SERVER, PROXY + "\n" + HomeEncryption.FIRST_SETTINGS);
    write(ConfigRole.OBJECT_SERVER, storage("port = " + rings.port(RingKind.OBJECT)));
    write(
        ConfigRole.CONTAINER_SERVER,
        storage(
            "container_port = %d\naccount_port = %d"
                .formatted(rings.port(RingKind.CONTAINER), rings.port(RingKind.ACCOUNT))));
  }

  /// A first start that failed may have written others.
  private void writePolicies() throws IOException {
    new UsedSchemes(directory.rings()).forget();
    String text = Files.readString(directory.file(ConfigRole.CLUSTER));
    int begin = text.indexOf(POLICIES);
    write(
        ConfigRole.CLUSTER,
        (begin < 0 ? text : text.substring(0, begin))
            + directory.identity().erasure().map(EmbeddedFiles::policies).orElse(""));
  }

  private static String policies(Scheme scheme) {
    return POLICIES
        + """
    [[storage_policy]]
    index = 0
    name = "erasure"
    default = true
    erasure = "%s"
    storage_class = "STANDARD_IA"

    [[storage_policy]]
    index = 1
    name = "replicated"
    storage_class = "REPLICATED"
    """
            .formatted(scheme);
  }

  /// A TOML basic string uses the same escapes as JSON.
  private String storage(String ports) {
    return """
    # Written at every start: the ports are those in the rings. Only the proxy of the same process
    # speaks to them, and stops first.
    [server]
    host = "%s"
    %s
    drain_grace = "0 s"

    [devices]
    root = %s
    names = [%s]
    mount_check = false
    rejoin_check = false
    """
        .formatted(
            Network.LOOPBACK,
            ports,
            Json.text(directory.devices().toString()),
            directory.deviceNames().stream().map(Json::text).collect(joining(", ")));
  }

  private void writeOnce(ConfigRole role, String text) throws IOException {
    if (Files.notExists(directory.file(role))) {
      write(role, text);
    }
  }

  private void write(ConfigRole role, String text) throws IOException {
    AtomicFile.writeSecret(
        directory.file(role), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static String cluster() {
    return """
    # The secrets of this cluster. The hash suffix may never change: every key on disk depends on it.
    [cluster]
    hash_suffix = "%s"
    secret = "%s"
    ring_directory = "../rings"
    consistency = "strong"
    expiry_keeps_versions = true
    """
        .formatted(NewSecret.random(), NewSecret.random());
  }

  private static final String PROXY =
      """
      # Address and port come from the command line of `martlet up`; anything else that is in
      # etc/proxy-server.toml of the distribution may be said here.

      # The users of Swift's own all-in-one.
      [[tempauth.user]]
      account = "admin"
      user = "admin"
      key = "admin"
      groups = [".admin", ".reseller_admin"]

      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]

      [[tempauth.user]]
      account = "test"
      user = "tester2"
      key = "testing2"
      groups = [".admin"]

      [[tempauth.user]]
      account = "test2"
      user = "tester2"
      key = "testing2"
      groups = [".admin"]

      [[tempauth.user]]
      account = "test"
      user = "tester3"
      key = "testing3"

      [[tempauth.user]]
      account = "test5"
      user = "tester5"
      key = "testing5"
      groups = [".service"]

      # A bucket's name belongs to one account, as at Amazon.
      [s3]
      unique_bucket_names = true
      """;
}
