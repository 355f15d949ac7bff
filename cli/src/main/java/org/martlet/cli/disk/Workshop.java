package org.martlet.cli.disk;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.disk.Bay;
import org.martlet.control.disk.Rings;
import org.martlet.control.health.Votes;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.Presence;
import org.martlet.control.machine.Disks;
import org.martlet.control.operator.UserMistake;

/// What the commands work with: this machine's disks and servers, and its cluster.
record Workshop(Bays bays, Cluster cluster, NodeClient client, PrintWriter out) {
  LocalServers servers() {
    return new LocalServers(client);
  }

  /// The rings in which a disk is a device.
  Rings ringsOf(Bay bay) {
    return Rings.of(cluster).with(bay);
  }

  /// This machine in its copy of the record; empty if the rings are made by hand.
  Optional<Member> member() {
    return cluster.layout().flatMap(layout -> layout.member(bays.machine()));
  }

  /// Puts a directory into service: as a new disk, in the place of a lost one, or again.
  ///
  /// @param instead the bay that it takes; empty for its own
  /// @param anyDirectory whether it need not be a mount point
  /// @param force whether an empty disk may replace the last copy of something
  void install(Path given, Optional<Bay> instead, boolean anyDirectory, boolean force)
      throws IOException {
    Path directory = given.toAbsolutePath().normalize();
    if (Files.notExists(directory)) {
      throw new UserMistake(
          directory + " does not exist: make the directory, and mount the disk on it");
    }
    if (!Files.readAttributes(directory, PosixFileAttributes.class).isDirectory()) {
      throw new UserMistake(
          directory + " is not a directory: name the place where the disk is mounted");
    }
    boolean empty = !Disks.isDevice(directory);
    if (empty
        && !anyDirectory
        && !DeviceDirectories.isMountPoint(directory)
        && bays.expectsMounts()) {
      throw new UserMistake(
          "no disk is mounted on %s. Mount it; or add --no-mount-check, to keep the data on the disk that has this directory"
              .formatted(directory));
    }
    if (bays instanceof HomeBays own && !empty && instead.isEmpty()) {
      new DiskArrival(own.home(), cluster, client, out).takeIfMoved(directory);
    }
    if (empty && !force) {
      instead
          .or(bays.all().stream().filter(known -> known.isAt(directory))::findAny)
          .ifPresent(this::mustSeeOtherCopies);
    }
    Bay bay = bays.take(directory, instead);
    boolean inRings = !ringsOf(bay).all().isEmpty();
    String what = bay.name() + " (" + bay.directory() + ")";
    switch (servers().open(bay, out)) {
      case LocalServers.State.NotServed refused ->
          throw new UserMistake("the server does not serve " + what + ": " + refused.reason());
      case LocalServers.State.Silent silent ->
          out.println(
              what + " is opened when the server starts. It does not answer now: " + silent.why());
      default -> out.println(what + " is online.");
    }
    if (empty && inRings) {
      refill(bay);
    }
    if (member().isPresent()) {
      report(bay, empty);
    } else if (!inRings) {
      out.println(
          "It gets data when it is in the rings, which are made by hand here: martlet ring-builder"
              + " BUILDER add, rebalance, and martlet ring push.");
    }
    changeExposedSecret();
  }

  /// Only a machine with a home keeps secrets on its disks.
  void changeExposedSecret() {
    if (bays instanceof HomeBays own) {
      own.changeExposedSecret(out);
    }
  }

  void mustSeeOtherCopies(Bay bay) {
    LastCopy.refuse(Votes.ask(cluster, client).lastCopiesOn(bay::is));
  }

  private void refill(Bay bay) {
    Rings rings = ringsOf(bay);
    servers().askForPasses(rings);
    out.println(
        rings.hasSingleReplicas()
            ? "It begins empty. Data of which the old disk had the only replica is lost."
            : "The other replicas fill it now; martlet status names it until they are done.");
  }

  /// Brings the record up to date. A disk of the same size needs no majority for that.
  private void report(Bay bay, boolean isNew) throws IOException {
    Disk disk = Disk.of(bay.name(), Files.getFileStore(bay.directory()).getTotalSpace());
    UnaryOperator<Member> change =
        member ->
            member
                .with(disk)
                .changing(
                    disk.name(),
                    one ->
                        isNew && one.presence() == Presence.LOST
                            ? one.with(Presence.STAYING)
                            : one);
    Member known = member().orElseThrow();
    Layout layout =
        change.apply(known).equals(known)
            ? cluster.layout().orElseThrow()
            : LoneMachine.store(cluster, client)
                .change(now -> now.changing(bays.machine(), change));
    List<String> pending = Pending.of(layout).lines();
    if (!pending.isEmpty()) {
      out.println("Pending: " + String.join("; ", pending) + ". Next: martlet cluster apply");
    }
  }
}
