package org.martlet.cli.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Failures;
import org.martlet.control.change.Overview;
import org.martlet.control.change.Reports;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Adoption;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Location;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.Ports;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.ring.RingLook;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.builder.RingRelation;
import org.martlet.ringbuilder.file.BuilderFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet cluster adopt`: makes the record for rings that were made by hand.
@Command(
    name = "adopt",
    mixinStandardHelpOptions = true,
    description = {
      "Store rings that were made with ring-builder in the cluster layout.",
      "No data moves, and the servers keep their files and units. Run it again after each ring"
          + " that you push by hand."
    })
public final class AdoptCommand extends LayoutCommand {
  @Option(
      names = "--builders",
      paramLabel = "DIR",
      description =
          "Where the builder files are; default: beside the rings. A missing one is made from its"
              + " ring.")
  private @Nullable Path directory;

  @Option(
      names = "--machine",
      paramLabel = "HOST[:PORT]",
      description =
          "Also add this machine's new disks to the layout; martlet cluster apply then moves data to them. Set the machine up by hand and start it first. PORT is that of its object server; default: 6200.")
  private @Nullable String machine;

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "The zone of a new machine; default: one of its own.")
  private String zone = "";

  @Option(
      names = "--weight",
      paramLabel = "WEIGHT",
      description = "The weight of each of that machine's disks; default: by its size.")
  private @Nullable Double weight;

  @Override
  void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err) {
    if (directory != null && !Files.isDirectory(directory)) {
      throw new UserMistake("--builders " + directory + ": there is no such directory");
    }
    if (machine == null && !zone.isEmpty()) {
      throw new UserMistake("--zone is that of a machine: add --machine");
    }
    if (machine == null && weight != null) {
      throw new UserMistake("--weight is that of a machine's disks: add --machine");
    }
    Map<String, Ring> rings = new TreeMap<>();
    cluster.inbox().rings().forEach((name, ring) -> rings.put(name, ring.holder().current()));
    List<Endpoint> servers =
        rings.values().stream()
            .flatMap(ring -> ring.devices().stream())
            .map(device -> new Endpoint(device.ip(), device.port()))
            .distinct()
            .toList();
    RingLook look = RingLook.at(client, servers, List.of(), rings);
    if (!look.foreign().isEmpty() || look.behind()) {
      throw new UserMistake(
          "the servers' rings are not those of this machine: see martlet ring show, and run martlet"
              + " ring push where the newest ones are");
    }
    Map<Endpoint, Map<String, Long>> sizes = sizes(client, servers);
    Optional<Endpoint> added = Optional.ofNullable(machine).map(AdoptCommand::objectServer);
    List<Disk> disks = added.map(server -> disks(client, server)).orElse(List.of());
    LayoutStore store = new LayoutStore(cluster, client);
    store.prefer(look.processes());
    Path files = directory == null ? cluster.ringDirectory() : directory;
    Map<String, String> sources = new TreeMap<>();
    Layout layout =
        store.update(
            known -> {
              Map<String, RingBuilder> builders = new TreeMap<>();
              rings.forEach(
                  (name, ring) -> builders.put(name, builder(known, name, ring, files, sources)));
              Layout adopted =
                  Adoption.of(known, builders, cluster::schemeOf, device -> size(sizes, device));
              return added.map(server -> with(adopted, server, disks)).orElse(adopted);
            });
    Sheet sheet = new Sheet().section("Builders").rows(sources).section("Machines");
    new Overview(layout).machines(sheet);
    out.println(sheet);
    List<String> pending = Pending.of(layout).lines();
    out.println(
        pending.isEmpty()
            ? "The cluster layout has these rings, and no data has moved."
            : "Pending: " + String.join("; ", pending) + ".\nNext: martlet cluster apply");
    new LayoutCopies(cluster, client)
        .spread(layout)
        .forEach((server, why) -> err.println("martlet: " + server + " has no copy yet: " + why));
  }

  /// By server, the size of each disk that it has mounted.
  private static Map<Endpoint, Map<String, Long>> sizes(NodeClient client, List<Endpoint> servers) {
    Map<Endpoint, Map<String, Long>> sizes = new HashMap<>();
    Reports.of(
            client, servers, "/recon/diskusage", json -> Json.read(json, NodeReport.Usage[].class))
        .forEach(
            (server, disks) -> {
              Map<String, Long> known = sizes.computeIfAbsent(server, key -> new TreeMap<>());
              disks.stream()
                  .flatMap(Stream::of)
                  .filter(Objects::nonNull)
                  .forEach(disk -> known.put(disk.device(), disk.sizeBytes()));
              known.values().removeIf(size -> size <= 0);
            });
    return sizes;
  }

  private static Optional<Long> size(Map<Endpoint, Map<String, Long>> sizes, RingDevice device) {
    Endpoint server = new Endpoint(device.ip(), device.port());
    return Optional.ofNullable(sizes.getOrDefault(server, Map.of()).get(device.device()));
  }

  private static Endpoint objectServer(String given) {
    boolean hasPort = given.matches("[^:]*:[0-9]+|\\[.*]:[0-9]+");
    return NodeClient.endpoint(hasPort ? given : given + ":" + Ports.USUAL.object());
  }

  private static List<Disk> disks(NodeClient client, Endpoint server) {
    Map<String, Long> sizes = sizes(client, List.of(server)).getOrDefault(server, Map.of());
    if (sizes.isEmpty()) {
      throw new UserMistake("--machine: no object server with a disk answers at " + server);
    }
    return sizes.entrySet().stream().map(disk -> Disk.of(disk.getKey(), disk.getValue())).toList();
  }

  /// A new machine has its servers for containers and accounts at the next two ports.
  private Layout with(Layout layout, Endpoint server, List<Disk> disks) {
    int port = server.port();
    Optional<Member> known = layout.member(server);
    Layout with =
        layout.with(
            Member.of(
                server.host(),
                known.map(Member::ports).orElseGet(() -> new Ports(port, port + 1, port + 2)),
                known.flatMap(Member::proxy),
                zone,
                disks));
    if (!zone.isEmpty()) {
      with = new Location(Optional.of(zone), Optional.empty()).applyTo(with, server);
    }
    return weight == null ? with : with.weighing(server, weight);
  }

  /// Whether a builder has changes that its ring cannot show.
  private static boolean hasMoreThan(RingBuilder builder, Ring ring) {
    return !builder.removed().isEmpty()
        || Math.abs(builder.replicas() - ring.replicaCount()) * ring.partitionCount() >= 1;
  }

  /// The builder of a ring in force: the record's, that of a file, or a new one.
  ///
  /// @param sources gets where it comes from
  private static RingBuilder builder(
      Optional<Layout> known, String name, Ring ring, Path files, Map<String, String> sources) {
    LayoutRing recorded = known.flatMap(layout -> layout.ring(name)).orElse(null);
    Path file = files.resolve(name + ".builder");
    try {
      if (recorded != null && recorded.builder().relationOf(ring) == RingRelation.CURRENT) {
        sources.put(name, "as in the cluster layout");
        return recorded.builder();
      }
      if (recorded != null && recorded.ring().version() > ring.version()) {
        throw new UserMistake(
            "the cluster layout has a newer ring " + name + ": martlet cluster apply sends it");
      }
      if (Files.exists(file)) {
        RingBuilder builder = BuilderFile.read(file);
        RingRelation relation = builder.relationOf(ring);
        if (relation == RingRelation.CURRENT && !hasMoreThan(builder, ring)) {
          sources.put(name, file.toString());
          return builder;
        }
        if (!relation.isFromElsewhere()) {
          throw new UserMistake(
              file + " has changes that are not in force: rebalance and push it, or move it away");
        }
      }
      sources.put(name, "made from the ring, since " + file + " is missing or not its builder");
      RingBuilder builder = RingBuilder.fromRing(ring, Layout.MIN_PART_HOURS);
      builder.setOverload(Layout.OVERLOAD);
      return builder;
    } catch (RingBuilderException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
