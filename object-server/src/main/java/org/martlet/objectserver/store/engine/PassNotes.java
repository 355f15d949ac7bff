package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.common.disk.SpaceUse;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;

/// Stores when the device was last compared with others, and in which storage policies it has had
/// everything that *all* others have, since it was made or since it lost data. Before that, it may
/// lack something that it once promised.
///
/// - Threads: any; blocks on the device.
final class PassNotes {
  private final Disk disk;
  private final Path root;
  private final String service;
  private final DeviceHealth health;
  private final LastPass last;
  private final Set<Integer> wholeIn = ConcurrentHashMap.newKeySet();
  private volatile Optional<Instant> wholeSince = Optional.empty();

  PassNotes(Disk disk, Path root, String service, DeviceHealth health) {
    this.disk = disk;
    this.root = root;
    this.service = service;
    this.health = health;
    this.last = new LastPass(disk, root, service);
  }

  Optional<Instant> last() throws StoreFault {
    return read(last);
  }

  void passed(Instant moment, Duration lag) throws StoreFault {
    write(last, moment, lag);
  }

  /// The note of the garbage collector's scans. A damaged one counts as none.
  Optional<Instant> lastScan(int policy) {
    try {
      return read(new LastPass(disk, root, LastPass.SCAN_PREFIX + policy));
    } catch (StoreFault scanAgain) {
      return Optional.empty();
    }
  }

  void scanned(int policy, Instant moment) throws StoreFault {
    write(new LastPass(disk, root, LastPass.SCAN_PREFIX + policy), moment, Duration.ZERO);
  }

  /// Reads in which policies the device has had everything.
  void load() throws IOException {
    Pattern note =
        Pattern.compile(service + "-([0-9]{1,5})\\.whole" + Pattern.quote(LastPass.SUFFIX));
    for (String name : disk.list(root)) {
      Matcher found = note.matcher(name);
      if (found.matches()) {
        wholeIn.add(Integer.parseInt(found.group(1)));
      }
    }
  }

  /// Never blocks.
  boolean knowsAll(int policy) {
    return wholeIn.contains(policy);
  }

  /// Never blocks.
  List<Integer> wholePolicies() {
    return wholeIn.stream().sorted().toList();
  }

  /// The earliest time in the notes of [#caughtUp].
  Optional<Instant> wholeSince() throws StoreFault {
    if (wholeSince.isEmpty()) {
      health.checkReadable();
      wholeSince = wholeIn.stream().map(this::caughtUpAt).min(Comparator.naturalOrder());
    }
    return wholeSince;
  }

  private Instant caughtUpAt(int policy) {
    try {
      return read(whole(policy)).orElse(Instant.EPOCH);
    } catch (StoreFault damaged) {
      return Instant.EPOCH;
    }
  }

  /// The note is written once.
  void caughtUp(int policy, Instant moment) throws StoreFault {
    if (!knowsAll(policy)) {
      write(whole(policy), moment, Duration.ZERO);
      wholeIn.add(policy);
    }
  }

  private LastPass whole(int policy) {
    return new LastPass(disk, root, service + "-" + policy + ".whole");
  }

  private Optional<Instant> read(LastPass note) throws StoreFault {
    health.checkReadable();
    try {
      return note.latest();
    } catch (IOException e) {
      throw new StoreFault("the moment of the last pass cannot be read", e);
    }
  }

  private void write(LastPass note, Instant moment, Duration lag) throws StoreFault {
    MutationOutcome.Refusal refusal = health.refusal(SpaceUse.CLUSTER, 0);
    if (refusal != null) {
      throw new StoreFault("the device accepts no changes: " + refusal, refusal);
    }
    DeviceHealth.Watch watch = health.watch();
    try {
      note.renew(moment, lag);
    } catch (DiskFull e) {
      throw new StoreFault(e.getMessage(), new MutationOutcome.InsufficientStorage());
    } catch (DiskOutOfHandles e) {
      throw new StoreFault(e.getMessage(), new MutationOutcome.Busy());
    } catch (IOException e) {
      health.offline("writing to the disk failed", e);
      throw new StoreFault("writing to the disk failed", e);
    } finally {
      watch.end();
    }
  }
}
