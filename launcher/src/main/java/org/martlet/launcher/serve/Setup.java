package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.NewSecret;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Ports;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the home of a machine, and moves a lone machine to another address. Each of these can be
/// repeated after an interruption.
public final class Setup {
  private static final Logger LOG = LoggerFactory.getLogger(Setup.class);

  private Setup() {}

  /// Makes a cluster of one machine: secrets, devices, and rings with up to three replicas.
  ///
  /// @throws UserMistake if a directory cannot become a disk
  public static Machine found(Home home, Network network, Optional<String> zone, List<Path> disks)
      throws IOException {
    return found(home, network, zone, disks, Optional.empty());
  }

  /// @param erasure the scheme of the default policy, which must fit the disks
  static Machine found(
      Home home, Network network, Optional<String> zone, List<Path> disks, Optional<Scheme> erasure)
      throws IOException {
    Disks.checkNew(disks);
    refuseStrangers(home, disks);
    if (Files.notExists(home.clusterFile())) {
      home.makeDirectories();
      home.write(home.clusterFile(), newCluster());
    }
    refuseUsed(home, disks);
    if (home.hasAuthority()) {
      throw new UserMistake(
          "this machine has begun to join a cluster: repeat martlet cluster join or restore, or name another home with --home than "
              + home.root());
    }
    Machine machine = machine(home, network, zone, disks);
    Layout layout = Layout.first(member(home, machine));
    if (erasure.isPresent()) {
      layout = ErasureWish.founding(layout, erasure.get(), Instant.now());
    }
    // Rings of an interrupted attempt may have other disks.
    for (LayoutRing ring : layout.rings()) {
      Files.deleteIfExists(home.rings().resolve(ring.name() + ".ring.gz"));
    }
    new LayoutFile(home.rings()).install(layout);
    HomeEncryption.found(home);
    home.ownAll();
    home.save(machine);
    return machine;
  }

  /// Makes the home of a machine for a cluster that exists. Its `cluster.toml` must be in the home.
  ///
  /// @throws UserMistake if a directory cannot become a disk
  public static Machine join(Home home, Network network, Optional<String> zone, List<Path> disks)
      throws IOException {
    Disks.checkNew(disks);
    // Of a set-up that has failed: the cluster has its users.
    Files.deleteIfExists(home.firstKeyDue());
    Machine machine = machine(home, network, zone, disks);
    home.ownAll();
    home.save(machine);
    return machine;
  }

  /// Applies a command line to a machine that exists. No directory becomes a disk here: an empty
  /// one may be the mount point of a disk that is missing.
  public static void follow(Home home, List<Path> disks, Network network) throws IOException {
    Machine machine = Disks.recognize(home.machine(), disks);
    List<Path> others = disks.stream().filter(path -> Disks.at(machine, path).isEmpty()).toList();
    if (!disks.isEmpty() && others.size() == disks.size()) {
      throw new UserMistake(
          "the machine in %s has other disks: %s. Leave the directories out, or name another home with --home"
              .formatted(home.root(), ServeBanner.paths(machine)));
    }
    for (Path path : others) {
      LOG.warn("{} is not a disk of this machine; to make it one: martlet disk add {}", path, path);
    }
    home.change(known -> Disks.recognize(known, disks));
    move(home, network);
  }

  /// Changes addresses and ports, also in the record and the rings of a lone machine. This moves no
  /// data. A running server must be started again.
  ///
  /// @throws UserMistake if other machines know this one by what would change
  public static Machine move(Home home, Network network) throws IOException {
    Network before = home.machine().network();
    Endpoint was = before.storage(RingKind.OBJECT);
    Endpoint now = network.storage(RingKind.OBJECT);
    if (!network.isKnownAs(before)) {
      Member moved = member(home, home.machine().with(network), List.of());
      try {
        new LayoutFile(home.rings())
            .changeAlone(
                layout -> layout.replacing(layout.member(was).isPresent() ? was : now, moved));
      } catch (IllegalArgumentException e) {
        throw cannotMove(before);
      }
      home.ownAll();
    }
    return home.change(machine -> machine.with(network));
  }

  /// The mistake of moving a machine that has company.
  public static UserMistake cannotMove(Network known) {
    return new UserMistake(
        "the other machines know this one as %s, with %s for clients. Leave out the options for addresses and ports; to change its address: martlet cluster readdress --address NEW"
            .formatted(known.storage(RingKind.OBJECT), known.url()));
  }

  /// A machine as it reports itself for the cluster's record, without its missing disks.
  public static Member member(Home home, Machine machine) throws IOException {
    List<Disk> disks = new ArrayList<>();
    for (MachineDisk disk : machine.disks()) {
      if (Disks.whyMissing(machine, disk).isEmpty()) {
        disks.add(Disk.of(disk.name(), Files.getFileStore(disk.path()).getTotalSpace()));
      }
    }
    return member(home, machine, disks);
  }

  static Member member(Home home, Machine machine, List<Disk> disks) {
    Network network = machine.network();
    Network.Ports ports = network.ports();
    return Member.of(
        network.address(),
        new Ports(
            ports.of(RingKind.OBJECT), ports.of(RingKind.CONTAINER), ports.of(RingKind.ACCOUNT)),
        ProxyEntry.of(home, network),
        machine.zone().orElse(""),
        disks);
  }

  /// @throws UserMistake if a directory is a device, and the home belongs to no cluster yet
  public static void refuseStrangers(Home home, List<Path> disks) throws IOException {
    for (Path disk : disks) {
      if (Disks.isDevice(disk) && !Files.exists(home.clusterFile())) {
        throw new UserMistake(
            "%s holds data of a cluster, but %s does not have its secrets: name all disks of the machine, or its home with --home. If the home is lost: martlet cluster restore BACKUP, or martlet cluster join while another machine runs. For a cluster that was made by hand, see martlet cluster adopt. Nothing was changed"
                .formatted(disk, home.root()));
      }
    }
  }

  /// New rings would hide the data of a machine that has only lost its `machine.json`.
  private static void refuseUsed(Home home, List<Path> disks) throws IOException {
    for (Path disk : disks) {
      if (DeviceIdentity.isUsed(new RealDisk(), disk)) {
        throw new UserMistake(
            "%s holds data, but %s has no machine.json: run martlet cluster restore with a backup. Nothing was changed"
                .formatted(disk, home.root()));
      }
    }
  }

  private static Machine machine(
      Home home, Network network, Optional<String> zone, List<Path> disks) throws IOException {
    String cluster = ServerFiles.clusterId(home.clusterFile());
    Machine machine = new Machine(UUID.randomUUID(), cluster, network, zone, List.of());
    for (Path disk : disks) {
      machine = Disks.add(home, machine, disk);
    }
    return machine;
  }

  private static String newCluster() {
    String first = NewSecret.random();
    return """
    # The secrets of this cluster: keep a copy of this file. Nothing on the disks can be found without
    # hash_suffix, which never changes. Martlet writes the lines that end in "# managed".

    [cluster]
    hash_suffix = "%s"
    secret = "%s"
    digest_key = "%s"
    consistency = "strong"
    expiry_keeps_versions = true
    fragments_survive_zones = true
    """
        .formatted(NewSecret.random(), first, first);
  }
}
