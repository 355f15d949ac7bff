package org.martlet.launcher.serve;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.ring.Ring;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.SchemeOffer;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.launcher.role.ProxyService;
import org.martlet.proxyserver.ListenTlsConfig;
import org.martlet.proxyserver.auth.keys.KeyPair;

/// The text that a machine prints when it serves, below the line about its readiness.
final class ServeBanner {
  private ServeBanner() {}

  /// @param console its URL
  static String of(
      Home home, Cluster cluster, ProxyService.Started proxy, String console, FirstUser user)
      throws IOException {
    Machine machine = home.machine();
    return """


      S3, Swift   %s%s
      console     %s
      disks       %s
      replicas    %s
      home        %s%s

    """
        .formatted(
            url(machine, proxy),
            Network.isEverywhere(proxy.config().listen().host())
                ? ", and at all other addresses"
                : "",
            console + user.key().map(key -> "\n  user        " + signIn(user, key)).orElse(""),
            machine.disks().stream().map(disk -> disk(machine, disk)).collect(joining(", "))
                + fast(machine),
            replicas(home, cluster.containerRing().current())
                + cluster.layout().map(ServeBanner::erasure).orElse(""),
            home.root(),
            proxy
                .config()
                .encryption()
                .flatMap(KeyFileAdvice::fileOf)
                .map(file -> "\n  key file    " + KeyFileAdvice.about(file, machine.paths()))
                .orElse(""));
  }

  private static String signIn(FirstUser user, KeyPair key) {
    return "%s, with the access key %s; its secret key is the password"
        .formatted(user.login(), key.id());
  }

  /// A line for each scheme, or for the one that would fit.
  private static String erasure(Layout layout) {
    Stream<String> lines =
        layout.schemes().isEmpty()
            ? SchemeOffer.best(layout).map(SchemeOffer::advice).stream()
            : layout.rings().stream()
                .filter(ring -> ring.scheme().isPresent())
                .map(ring -> SchemeOffer.of(layout, ring).inWords());
    return lines.map(line -> "\n  erasure     " + line).collect(joining());
  }

  static String firstKey(FirstUser user, KeyPair key, String url) {
    return """
    Save this access key: the server does not show it again.
    Sign in to the console as %s, with the secret key as the password.

      export AWS_ACCESS_KEY_ID=%s
      export AWS_SECRET_ACCESS_KEY=%s
      aws --endpoint-url %s s3 ls
    """
        .formatted(user.login(), key.id(), key.secret(), url);
  }

  /// The URL of the APIs. The files and variables may differ from `machine.json`.
  static String url(Machine machine, ProxyService.Started proxy) {
    ListenTlsConfig tls = proxy.config().tls();
    return machine
        .network()
        .url(
            proxy.tls().isPresent(),
            proxy.config().listen().host(),
            tls.port() == 0 ? proxy.proxy().port() : tls.port());
  }

  static String paths(Machine machine) {
    return machine.disks().stream().map(disk -> disk.path().toString()).collect(joining(", "));
  }

  private static String disk(Machine machine, MachineDisk disk) {
    if (Disks.whyMissing(machine, disk).isPresent()) {
      return disk.path() + " (MISSING)";
    }
    return disk.path() + volumeNote(disk.path());
  }

  /// A line for each fast drive.
  private static String fast(Machine machine) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < machine.fast().size(); i++) {
      Path drive = machine.fast().get(i);
      lines.append("\n  fast        ").append(drive);
      if (!Files.isDirectory(machine.fastDirectories().get(i))) {
        lines.append(" (MISSING: see martlet disk fast)");
      } else {
        lines.append(volumeNote(drive));
      }
    }
    return lines.toString();
  }

  /// Warns if a directory is in memory, or if the next container may not find it.
  private static String volumeNote(Path directory) {
    try {
      if (Set.of("overlay", "tmpfs").contains(Files.getFileStore(directory).type())) {
        return " (NOT KEPT: mount a volume there)";
      }
      return isInAnonymousVolume(directory, Files.readAllLines(Path.of("/proc/self/mountinfo")))
          ? " (ANONYMOUS VOLUME: docker compose down or docker rm detaches it; mount a named one)"
          : "";
    } catch (IOException e) {
      return "";
    }
  }

  /// Docker and Podman name the volume that an image declares by 64 hexadecimal digits.
  static boolean isInAnonymousVolume(Path directory, List<String> mountInfo) {
    return mountInfo.stream()
        .map(line -> line.split(" "))
        .filter(mount -> directory.startsWith(mount[4]))
        .reduce((earlier, later) -> later[4].length() < earlier[4].length() ? earlier : later)
        .filter(mount -> mount[3].matches(".*/[0-9a-f]{64}/_data"))
        .isPresent();
  }

  private static String replicas(Home home, Ring ring) throws IOException {
    Machine machine = home.machine();
    String own = machine.network().storage(RingKind.CONTAINER).toString();
    int count = ring.rows();
    if (ring.devices().stream().noneMatch(device -> device.address().equals(own))) {
      return count + ", none here yet: this machine waits for martlet cluster apply";
    }
    List<String> notes = new ArrayList<>();
    if (count == 1) {
      notes.add("objects are lost if their disk is");
    } else if (count == 2) {
      notes.add("objects survive the loss of a disk, but requests fail until it is replaced");
    }
    if (count > 1 && home.isAlone() && shareFileSystem(machine)) {
      notes.add("some of these directories are on one file system, and fail together");
    }
    return count + (notes.isEmpty() ? "" : ": " + String.join("; ", notes));
  }

  private static boolean shareFileSystem(Machine machine) throws IOException {
    Set<Object> seen = new HashSet<>();
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isEmpty()
          && !seen.add(Files.getAttribute(disk.path(), "unix:dev"))) {
        return true;
      }
    }
    return false;
  }
}
