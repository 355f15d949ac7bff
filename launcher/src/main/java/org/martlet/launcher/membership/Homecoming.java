package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.JoinResponse;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.machine.DiskRecord;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;

/// Makes the home of a machine again, from the cluster's secrets and what its disks know. It
/// changes no data, and makes no directory a disk.
final class Homecoming {
  private final NewMember member;
  private final JoinResponse response;
  private final Readdressing moves;
  private final List<DiskRecord> records;
  private final Layout newest;

  /// @throws UserMistake if a disk belongs to another cluster
  Homecoming(NewMember member, JoinResponse response, Readdressing moves) throws IOException {
    this.member = member;
    this.response = response;
    this.moves = moves;
    for (Path disk : member.disks()) {
      try {
        if (Disks.isDevice(disk)) {
          DeviceIdentity.read(new RealDisk(), disk, response.cluster());
        }
      } catch (DeviceRefused e) {
        throw new UserMistake(
            e.getMessage()
                + ": leave it out, or use the secrets of its cluster. Nothing was changed",
            e);
      }
    }
    this.records = DiskRecord.readAll(member.disks(), response.cluster());
    this.newest =
        Stream.concat(Stream.of(response.layout()), records.stream().map(DiskRecord::layout))
            .max(Comparator.comparingLong(Layout::revision))
            .orElseThrow();
  }

  /// The machine of the record that this one is. Its address is still the old one.
  Optional<Machine> formerMachine() {
    return records.isEmpty() ? withoutRecords() : recordedMachine();
  }

  /// Of the machines that the disks name, the one with this one's address, or else the one whose
  /// disks are all here.
  Optional<Machine> recordedMachine() {
    List<Machine> candidates = new ArrayList<>();
    for (DiskRecord record : records) {
      if (candidates.stream().noneMatch(known -> known.id().equals(record.machine().id()))) {
        placed(record.machine()).ifPresent(candidates::add);
      }
    }
    candidates.sort(Comparator.comparingInt((Machine one) -> present(one).size()).reversed());
    Optional<String> given = member.options().network().address();
    for (Machine machine : candidates) {
      String address = moves.after(server(machine)).host();
      if (given.map(address::equals).orElseGet(() -> Addresses.isOwn(address))) {
        return Optional.of(machine);
      }
    }
    return candidates.stream().filter(this::isComplete).findFirst();
  }

  /// Others may have given the machine this address while it had no home.
  private Optional<Machine> placed(Machine machine) {
    return Stream.concat(
            Stream.of(machine.network().address(), moves.after(server(machine)).host()),
            member.options().network().address().stream())
        .map(address -> machine.with(machine.network().movedTo(address)))
        .filter(there -> newest.member(server(there)).isPresent())
        .findFirst()
        .filter(there -> !present(there).isEmpty());
  }

  private static Endpoint server(Machine machine) {
    return machine.network().storage(RingKind.OBJECT);
  }

  /// The disks of a machine that are here, and that the record has not given up.
  private List<MachineDisk> present(Machine machine) {
    return records.stream()
        .filter(record -> record.machine().id().equals(machine.id()))
        .map(DiskRecord::disk)
        .filter(disk -> wanted(machine).contains(disk.name()))
        .toList();
  }

  private List<String> wanted(Machine machine) {
    Member known = newest.member(server(machine)).orElseThrow();
    return known.disks().stream()
        .filter(disk -> known.presenceOf(disk) != Presence.LOST)
        .map(Disk::name)
        .toList();
  }

  private boolean isComplete(Machine machine) {
    return present(machine).stream().map(MachineDisk::name).toList().containsAll(wanted(machine));
  }

  /// Disks of an earlier release have no record: their directories have their names.
  private Optional<Machine> withoutRecords() {
    Network asked = member.network(Network.ALONE);
    Optional<String> given = member.options().network().address();
    return newest.members().stream()
        .filter(one -> one.ports().object() == asked.ports().storage())
        .filter(
            one -> given.map(one.address()::equals).orElseGet(() -> Addresses.isOwn(one.address())))
        .findFirst()
        .filter(one -> member.disks().stream().anyMatch(KeptDisks::holdsData))
        .map(
            one ->
                new Machine(
                    UUID.randomUUID(),
                    response.cluster(),
                    asked.at(one.address()).with(response.https()),
                    Optional.of(one.zone().name()).filter(name -> !name.isEmpty()),
                    List.of()));
  }

  UserMistake noMachine() {
    if (records.isEmpty()) {
      return new UserMistake(
          member.disks().stream().anyMatch(KeptDisks::holdsData)
              ? "these disks have no record of their machine, since they last served a build before 1.0: give its old --address and ports, and a backup that has this machine. Nothing was changed"
              : "these disks have no data: mount those of the machine. A new machine uses martlet cluster join. Nothing was changed");
    }
    DiskRecord first = records.getFirst();
    return new UserMistake(
        newest.member(first.server()).isPresent()
            ? "%s is %s, but this machine has neither that address nor all of its disks. To put this one in its place, add %s=NEW_ADDRESS. Nothing was changed"
                .formatted(first.disk().path(), first.inWords(), first.server())
            : "%s was %s, which is no machine of the cluster now. If it has a new address, give that with --address. Nothing was changed"
                .formatted(first.disk().path(), first.inWords()));
  }

  /// Writes the home, with the machine's former addresses.
  void restore(Machine former) throws IOException {
    Home home = member.home();
    Machine machine = withDisks(former);
    String address =
        member.options().network().address().orElse(moves.after(server(former)).host());
    if (member.options().network().address().isEmpty() && !Addresses.isOwn(address)) {
      throw new UserMistake(
          "these are the disks of %s, which is not an address of this machine. Give the new one with --address; if several machines have new ones, give all as OLD=NEW to martlet cluster restore. Nothing was changed"
              .formatted(address));
    }
    Network network = member.options().network().applyToKnown(former.network().movedTo(address));
    if (newest.members().size() > 1 && !network.isKnownAs(former.network().movedTo(address))) {
      throw Setup.cannotMove(former.network());
    }
    member.check(network);
    response.storeIn(home);
    if (!records.isEmpty() && records.getFirst().layout().revision() == newest.revision()) {
      records.getFirst().giveRingsTo(home);
    }
    for (DiskRecord record : records) {
      if (record.machine().id().equals(former.id())) {
        record.devices().noteIn(home);
        break;
      }
    }
    home.ownDisks(machine);
    Files.deleteIfExists(home.firstKeyDue());
    home.ownAll();
    home.save(machine);
  }

  /// Each disk is where it is found, whatever its directory is called.
  private Machine withDisks(Machine former) throws IOException {
    List<String> wanted = wanted(former);
    Machine machine = former;
    for (MachineDisk disk : former.disks()) {
      machine = wanted.contains(disk.name()) ? machine : machine.withoutDisk(disk.name());
    }
    List<MachineDisk> found = new ArrayList<>(present(former));
    found.addAll(unrecorded(machine));
    for (MachineDisk disk : found) {
      for (MachineDisk other : found) {
        if (other.name().equals(disk.name()) && !other.equals(disk)) {
          throw new UserMistake(
              "both %s and %s have been the disk %s: name the disks with --disk, without the one that was replaced. Nothing was changed"
                  .formatted(disk.path(), other.path(), disk.name()));
        }
      }
      machine = machine.moving(disk);
    }
    return machine;
  }

  /// Those that have served no machine of this release.
  private List<MachineDisk> unrecorded(Machine machine) throws IOException {
    List<MachineDisk> disks = new ArrayList<>();
    for (Path path : unrecordedDirectories()) {
      if (KeptDisks.holdsData(path)) {
        UUID id = DeviceIdentity.read(new RealDisk(), path, response.cluster()).device();
        Optional<String> name =
            machine.disks().stream()
                .filter(d -> d.device().equals(id))
                .map(MachineDisk::name)
                .findFirst();
        if (name.isEmpty()) {
          KeptDisks.check(List.of(path), newest.member(server(machine)));
        }
        disks.add(new MachineDisk(name.orElse(String.valueOf(path.getFileName())), path, id));
      }
    }
    return disks;
  }

  /// Those that are empty, or disks of an earlier release.
  List<Path> unrecordedDirectories() {
    return member.disks().stream()
        .map(disk -> disk.toAbsolutePath().normalize())
        .filter(path -> records.stream().noneMatch(record -> record.disk().path().equals(path)))
        .toList();
  }

  /// Says what to do with the disks that the machine does not serve.
  void advise() {
    Machine machine = member.home().machine();
    for (DiskRecord record : records) {
      if (machine.disks().stream().noneMatch(disk -> disk.equals(record.disk()))) {
        member.say(
            "%s was %s, and is not in use. When all machines run: martlet disk add %1$s"
                .formatted(record.disk().path(), record.inWords()));
      }
    }
    for (MachineDisk disk : machine.disks()) {
      Disks.whyMissing(machine, disk).ifPresent(why -> member.say(Disks.missing(disk, why)));
    }
  }
}
