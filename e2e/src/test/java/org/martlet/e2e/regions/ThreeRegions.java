package org.martlet.e2e.regions;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Cluster;

/// A machine in each of three regions. For each, the names of the others lead to a [WideLink].
final class ThreeRegions extends Cluster<RegionMachine> {
  static final List<Integer> ALL = List.of(0, 1, 2);
  private static final List<String> NAMES = List.of("west", "north", "east");

  private final Path root;
  private final Map<List<Integer>, WideLink> links = new HashMap<>();

  ThreeRegions(Path root) {
    this.root = root;
  }

  private static String host(int region) {
    return NAMES.get(region) + ".test";
  }

  private static String address(int from, int to) {
    return "127.67." + from + "." + (to + 1);
  }

  /// The first founds the cluster. Round trips take 30, 60 and 90 ms.
  void start(int region, String... options) throws IOException {
    Path own = Files.createDirectories(root.resolve(NAMES.get(region)));
    RegionMachine machine = add(new RegionMachine(own, host(region), address(region, region)));
    Files.write(
        machine.hosts(), ALL.stream().map(to -> address(region, to) + " " + host(to)).toList());
    String command = region == 0 ? "cluster init --accept-plain" : here().invitation();
    machine.setUp((command + " " + String.join(" ", options)).strip());
    for (int from : ALL) {
      if (from != region) {
        WideLink link = new WideLink(Duration.ofMillis(15L * (from + region)));
        links.put(List.of(from, region), link);
        for (int service = 0; service < 3; service++) {
          link.forward(
              address(from, region), address(region, region), machine.ports().storage() + service);
        }
      }
    }
  }

  /// Runs a command in the first region, and returns what it prints.
  String martlet(String line) {
    return here().run(line).output();
  }

  SwiftClient client(int region) {
    return machine(region + 1).client();
  }

  /// How many bodies of at least a size the disks of a region have.
  long blobs(int region, long size) {
    Path own = machine(region + 1).root();
    return Streams.stream(com.google.common.io.Files.fileTraverser().breadthFirst(own.toFile()))
        .filter(file -> file.getPath().matches(own + "/d[12]/blobs/.*") && file.length() >= size)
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
  public void close() {
    super.close();
    try {
      for (WideLink link : links.values()) {
        link.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
