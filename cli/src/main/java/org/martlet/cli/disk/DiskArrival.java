package org.martlet.cli.disk;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutRescue;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.disk.Bay;
import org.martlet.control.layout.DiskMove;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.machine.DiskRecord;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;

/// Takes in a disk that comes from another machine of the cluster, with its data. The rings change
/// first: served outside of them, it would give its data away.
record DiskArrival(Home home, Cluster cluster, NodeClient client, PrintWriter out) {
  /// Does nothing for other disks. It can be repeated.
  void takeIfMoved(Path directory) throws IOException {
    Machine machine = home.machine();
    DiskRecord record = Disks.stranger(machine, directory).orElse(null);
    if (record == null || cluster.layout().isEmpty()) {
      return;
    }
    List<Endpoint> servers =
        cluster.layout().orElseThrow().living().stream().map(Member::endpoint).toList();
    LayoutRescue rescue = new LayoutRescue(cluster, client, servers);
    Layout layout = rescue.newest();
    Endpoint own = machine.network().storage(RingKind.OBJECT);
    Optional<String> begun = interrupted(machine, layout, record);
    DiskMove move =
        new DiskMove(
            record.server(),
            record.disk().name(),
            own,
            begun.orElseGet(() -> freeName(machine, layout, record)));
    if (move.isDue(layout)) {
      checkVacant(record);
      rescue.change(
          move::applyTo,
          member -> member.endpoint().equals(own) || member.endpoint().equals(record.server()),
          "Start all machines, and run this again");
    } else if (begun.isEmpty()) {
      return;
    }
    home.ownDisk(directory);
    home.change(
        now -> now.moving(new MachineDisk(move.newName(), directory, record.disk().device())));
    out.printf(
        "%s was %s, and keeps its data. If that machine still lists it: martlet disk remove %s, there.%n",
        directory, record.inWords(), record.disk().name());
  }

  /// A disk that was replaced must not take the place of its successor.
  private void checkVacant(DiskRecord record) {
    Bay bay = new Bay(record.disk().name(), record.disk().path(), List.of(record.server()));
    if (new LocalServers(client).state(bay) instanceof LocalServers.State.Served) {
      throw new UserMistake(
          "%s was %s, but another disk serves there now. Nothing was changed. Keep it until martlet status is healthy without it. To use it as a new disk after that, format it first"
              .formatted(record.disk().path(), record.inWords()));
    }
  }

  /// The name under which the record has the disk here already, though the home lacks it.
  private static Optional<String> interrupted(Machine machine, Layout layout, DiskRecord record) {
    Optional<Integer> id = idOf(record.layout(), record.server(), record.disk().name());
    Endpoint own = machine.network().storage(RingKind.OBJECT);
    return names(record)
        .filter(name -> machine.disk(name).isEmpty())
        .filter(name -> id.isPresent() && id.equals(idOf(layout, own, name)))
        .findFirst();
  }

  private static Optional<Integer> idOf(Layout layout, Endpoint server, String name) {
    return layout
        .member(server)
        .flatMap(member -> member.disk(name).flatMap(d -> layout.objects().deviceOf(member, d)))
        .map(device -> device.id().value());
  }

  private static String freeName(Machine machine, Layout layout, DiskRecord record) {
    Optional<Member> own = layout.member(machine.network().storage(RingKind.OBJECT));
    return names(record)
        .filter(name -> machine.disk(name).isEmpty())
        .filter(name -> own.flatMap(member -> member.disk(name)).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static Stream<String> names(DiskRecord record) {
    String name = record.disk().name();
    String stem = name.substring(0, Math.min(name.length(), 59));
    return Stream.concat(
        Stream.of(name), Stream.iterate(2, n -> n < 1000, n -> n + 1).map(n -> stem + "-" + n));
  }
}
