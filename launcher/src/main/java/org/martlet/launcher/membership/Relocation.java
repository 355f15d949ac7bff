package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutRescue;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OwnDevices;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;

/// Gives machines new addresses: in the record, and in this machine's home. Its server must not run
/// if it is one of them. It can be repeated.
///
/// @param force whether machines that keep their addresses may be silent
record Relocation(Home home, Readdressing moves, boolean force) {
  private static final Duration ANSWER = Duration.ofSeconds(15);

  /// @param pairs each `OLD=NEW`
  /// @throws UserMistake if one is not
  static Readdressing parse(List<String> pairs) {
    Map<String, String> moves = new HashMap<>();
    for (String pair : pairs) {
      String[] parts = pair.split("=", -1);
      if (parts.length != 2 || parts[0].isEmpty()) {
        throw new UserMistake("\"%s\" is not OLD=NEW, such as 10.0.0.11=10.0.1.11".formatted(pair));
      }
      try {
        Network.ALONE.at(parts[1]);
      } catch (IllegalArgumentException e) {
        throw new UserMistake(String.valueOf(e.getMessage()), e);
      }
      if (moves.put(parts[0], parts[1]) != null) {
        throw new UserMistake(parts[0] + " is named twice");
      }
    }
    return new Readdressing(moves);
  }

  /// The same moves, and that of a machine to an address.
  static Readdressing including(Readdressing moves, Endpoint machine, String address) {
    if (moves.after(machine).host().equals(address)) {
      return moves;
    }
    if (moves.of(machine).isPresent()) {
      throw new UserMistake("--address and OLD=NEW give %s different addresses".formatted(machine));
    }
    Map<String, String> more = new HashMap<>(moves.moves());
    more.put(machine.toString(), address);
    return new Readdressing(more);
  }

  private Endpoint own() {
    return home.machine().network().storage(RingKind.OBJECT);
  }

  /// Whether this machine's address changes.
  boolean isOwn() {
    return !moves.after(own()).equals(own());
  }

  /// This machine's addresses afterwards.
  Network network() {
    return home.machine().network().movedTo(moves.after(own()).host());
  }

  /// @return the record afterwards
  Layout run() throws IOException {
    try {
      return move();
    } finally {
      home.ownAll();
    }
  }

  private Layout move() throws IOException {
    Cluster cluster = ServerFiles.cluster(home.clusterFile());
    Layout known =
        cluster.layout().orElseThrow(() -> new UserMistake(home.rings() + " has no record"));
    String target = moves.after(own()).host();
    if (moves.overlaps(known) && Addresses.isOwn(own().host()) && !Addresses.isOwn(target)) {
      throw new UserMistake(
          "%s is not an address of this machine. If it has moved to %s already, nothing is left to do here"
              .formatted(target, own().host()));
    }
    OwnDevices devices = OwnDevices.of(home);
    devices.noteIn(home);
    Layout after;
    try (NodeClient client = new NodeClient(cluster, ANSWER)) {
      List<Endpoint> servers =
          known.members().stream()
              .map(Member::endpoint)
              .flatMap(one -> Stream.of(moves.after(one), one))
              .toList();
      after = change(devices, new LayoutRescue(cluster, client, servers));
    }
    if (after.member(moves.after(own())).isEmpty()) {
      throw new UserMistake(
          "the cluster layout has no machine at %s: see martlet cluster show on another machine"
              .formatted(moves.after(own())));
    }
    if (isOwn()) {
      movePreviousRings();
      Network network = network();
      home.change(machine -> machine.with(network));
      if (home.hasAuthority()) {
        new MachineCertificate(home, InstantSource.system()).renew();
      }
    }
    return after;
  }

  private Layout change(OwnDevices devices, LayoutRescue rescue) throws IOException {
    return rescue.change(
        layout -> isTaken(devices, layout) ? layout : moves.applyTo(layout),
        member ->
            force
                || member.endpoint().equals(own())
                || moves.moves().containsValue(member.address())
                || moves.of(member.endpoint()).isPresent(),
        "If more addresses change, name all machines as OLD=NEW, with the same command on each."
            + " Otherwise start the machines that are down; if you cannot, add --force");
  }

  /// Whether a swap must not be applied to a record: it has this machine's devices at their new
  /// address already. A machine that stays cannot tell, and leaves the swap to those that move.
  private boolean isTaken(OwnDevices devices, Layout layout) {
    return moves.overlaps(layout) && (!isOwn() || devices.areAt(layout, moves.after(own())));
  }

  /// Majorities by the previous rings are needed as long as data moves.
  private void movePreviousRings() throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(home.rings(), "[a-z]*.ring.gz.previous*")) {
      for (Path file : files) {
        Ring current =
            RingFile.read(Path.of(file.toString().replaceFirst("\\.previous[-0-9]*$", "")));
        RingFile.write(file, RingFile.read(file).with(device -> asIn(current, device)));
      }
    }
  }

  private static RingDevice asIn(Ring ring, RingDevice device) {
    RingDevice now = ring.device(device.id());
    return now == null || !now.device().equals(device.device())
        ? device
        : device.at(now.ip(), now.port());
  }
}
