package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A home from a backup or a snapshot may know less than its disks. The disks win.
public final class OldHome {
  private static final Logger LOG = LoggerFactory.getLogger(OldHome.class);

  private OldHome() {}

  /// Gives the home the newest record on its disks, and the addresses and disks that the machine
  /// had by then. No server may run from it yet. It can be repeated.
  ///
  /// @param named directories beside those that the home knows
  /// @throws UserMistake if the home lacks secrets that the cluster has got since
  public static void catchUp(Home home, List<Path> named) throws IOException {
    Machine before = home.machine();
    List<Path> directories = Stream.concat(before.paths().stream(), named.stream()).toList();
    boolean isWhole = home.isWhole();
    if (isWhole
        && directories.stream().allMatch(directory -> DiskRecord.isThatOf(home, directory))) {
      return;
    }
    List<DiskRecord> records = DiskRecord.readAll(directories, before.cluster());
    List<DiskRecord> own =
        records.stream().filter(record -> record.machine().id().equals(before.id())).toList();
    if (own.isEmpty()) {
      return;
    }
    DiskRecord newest = own.getFirst();
    Optional<Long> revision = revision(home);
    boolean isOlder = revision.filter(known -> known < newest.layout().revision()).isPresent();
    if (isOlder && newest.layout().members().size() > 1 && !home.hasAuthority()) {
      throw new UserMistake(
          "%s is from the time before martlet cluster init, but its disks belong to a cluster: run martlet cluster restore with a later backup. Nothing was changed"
              .formatted(home.root()));
    }
    Machine now = withReplacements(isOlder ? newest.machine() : before, own);
    if (!now.equals(before)) {
      home.change(machine -> Disks.recognize(now, directories));
    }
    if (isOlder
        || revision.isEmpty()
        || (!isWhole && revision.get() == newest.layout().revision())) {
      LOG.warn(
          "{} is older than its disks: it gets revision {} of the cluster layout from {}",
          home.root(),
          newest.layout().revision(),
          newest.disk().path());
      newest.giveRingsTo(home);
      home.ownAll();
      home.change(machine -> machine);
    }
  }

  /// A replacement in another directory changes no revision.
  private static Machine withReplacements(Machine machine, List<DiskRecord> records) {
    Machine now = machine;
    for (DiskRecord record : records) {
      for (MachineDisk disk : record.machine().disks()) {
        Machine replaced = now.with(disk);
        if (Disks.at(now, disk.path()).isEmpty()
            && now.disk(disk.name()).flatMap(d -> Disks.whyMissing(machine, d)).isPresent()
            && Disks.whyMissing(replaced, disk).isEmpty()) {
          now = replaced;
        }
      }
    }
    return now;
  }

  /// Empty if the home has no record, or a damaged one.
  private static Optional<Long> revision(Home home) {
    try {
      return new LayoutFile(home.rings()).read().map(Layout::revision);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
