package org.martlet.e2e.regions;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;

/// A real server with two disks in each of three regions. Each has a hosts file of its own, in
/// which the names of the others lead to a [WideLink].
final class ThreeRegions implements AutoCloseable {
  static final List<Integer> ALL = List.of(0, 1, 2);

  private static final List<String> NAMES = List.of("west", "north", "east");
  private static final String SECRET = "the-key-of-the-first-operator-and-for-joining";
  private static final Pattern STARTED = Pattern.compile(" ready$|serves, but is not ready");

  private final Path root;
  private final int[] ports = new int[3];
  private final List<MartletProcess> servers = new ArrayList<>();
  private final Map<List<Integer>, WideLink> links = new HashMap<>();

  ThreeRegions(Path root) {
    this.root = root;
  }

  static String host(int region) {
    return NAMES.get(region) + ".test";
  }

  private static String address(int from, int to) {
    return "127.67." + from + "." + (to + 1);
  }

  /// The first founds the cluster. Round trips take 30, 60 and 90 ms.
  void start(int region, String... options) throws IOException {
    int port = FreePorts.findRow(6);
    ports[region] = port;
    Path own = Files.createDirectories(directory(region));
    Files.write(
        own.resolve("hosts"),
        ALL.stream().map(to -> address(region, to) + " " + host(to)).toList());
    List<String> words = new ArrayList<>(List.of("cluster"));
    words.addAll(
        region == 0
            ? List.of("init", "--accept-plain")
            : List.of("join", host(0) + ":" + ports[0]));
    words.addAll(
        List.of(
            "--serve",
            "--address=" + host(region),
            "--listen=" + address(region, region),
            "--storage-port=" + port,
            "--port=" + (port + 4),
            "--console-port=" + (port + 5),
            "--disk=" + Files.createDirectory(own.resolve("d1")),
            "--disk=" + Files.createDirectory(own.resolve("d2"))));
    words.addAll(List.of(options));
    servers.add(MartletProcess.start(ofServer(region), words.toArray(String[]::new)));
    servers.getLast().await(STARTED);
    for (int from : ALL) {
      if (from != region) {
        WideLink link = new WideLink(Duration.ofMillis(15L * (from + region)));
        links.put(List.of(from, region), link);
        for (int service = 0; service < 3; service++) {
          link.forward(address(from, region), address(region, region), port + service);
        }
      }
    }
  }

  private Path directory(int region) {
    return root.resolve(NAMES.get(region));
  }

  private Map<String, String> ofCommand(int region) {
    return Map.of(
        "MARTLET_HOME",
        directory(region).resolve("home").toString(),
        "MARTLET_JVM_OPTS",
        MartletProcess.QUICK_START + " -Djdk.net.hosts.file=" + directory(region).resolve("hosts"));
  }

  private Map<String, String> ofServer(int region) {
    Map<String, String> all = new HashMap<>(ofCommand(region));
    all.putAll(MartletProcess.NO_RESERVE);
    all.put("MARTLET_ACCESS_KEY", "OPERATOR");
    all.put("MARTLET_SECRET_KEY", SECRET);
    all.put("MARTLET_JOIN_SECRET", SECRET);
    all.put("MARTLET_OBJECT_SERVER__SERVER__HOST", address(region, region));
    all.put("MARTLET_CONTAINER_SERVER__SERVER__HOST", address(region, region));
    all.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    all.put("MARTLET_REPLICATOR__REPLICATION__BYTES_PER_SECOND_BETWEEN_REGIONS", "4 MiB");
    // On a busy machine, near disks would be late.
    all.put("MARTLET_PROXY_SERVER__OBJECTS__HEDGE_MIN", "1 s");
    all.put("MARTLET_PROXY_SERVER__OBJECTS__HEDGE_MAX", "1 s");
    return all;
  }

  /// Runs a command in the first region, and returns what it prints.
  String martlet(String line) {
    try (MartletProcess command = MartletProcess.start(ofCommand(0), line.split(" "))) {
      Waiting.await(line, Duration.ofMinutes(5), () -> ProcessHandle.of(command.pid()).isEmpty());
      command.exitCode();
      return command.output();
    }
  }

  SwiftClient client(int region) {
    return SwiftClient.login(
        "http://" + address(region, region) + ":" + (ports[region] + 4), "main:admin", SECRET);
  }

  /// How many bodies of at least a size the disks of a region have.
  long blobs(int region, long size) {
    return Streams.stream(
            com.google.common.io.Files.fileTraverser().breadthFirst(directory(region).toFile()))
        .filter(
            file ->
                file.getPath().matches(".*/" + NAMES.get(region) + "/d[12]/blobs/.*")
                    && file.length() >= size)
        .count();
  }

  /// All that has passed between regions.
  long bytes() {
    return links.values().stream().mapToLong(WideLink::bytes).sum();
  }

  /// The links from and to a region.
  Stream<WideLink> linksOf(int region) {
    return links.keySet().stream().filter(ends -> ends.contains(region)).map(links::get);
  }

  @Override
  public void close() throws IOException {
    servers.forEach(MartletProcess::close);
    for (WideLink link : links.values()) {
      link.close();
    }
  }
}
