package org.martlet.launcher.serve;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.DiskRecord;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.OwnDevices;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [DiskRecord] on every disk of the machine.
///
/// - Threads: a chore that looks at the home, and at most one for each disk, which may hang.
final class RecordKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecordKeeper.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /// Without a change: for disks that were away, and changes within the grain of file times.
  private static final int LOOKS_PER_ROUND = 120;

  private static final int LOOKS_PER_RETRY = 4;

  private final Home home;
  private final Map<String, CompletableFuture<?>> writing = new ConcurrentHashMap<>();
  private final Map<MachineDisk, List<FileTime>> written = new ConcurrentHashMap<>();
  private final Map<String, String> complaints = new ConcurrentHashMap<>();
  private volatile Optional<Chore> chore = Optional.empty();
  private List<FileTime> seen = List.of();
  private List<MachineDisk> disks = List.of();
  private long looks;

  private RecordKeeper(Home home) {
    this.home = home;
  }

  /// The first records are durable on return, except on disks that hang or fail.
  static RecordKeeper start(Home home, Chores chores) {
    RecordKeeper keeper = new RecordKeeper(home);
    keeper.look();
    keeper.awaitWrites();
    keeper.chore = Optional.of(chores.every("disk-records", INTERVAL, keeper::look));
    return keeper;
  }

  /// Files are replaced by renaming, which changes the time of their directory.
  private synchronized void look() {
    if (++looks % LOOKS_PER_ROUND == 0) {
      written.clear();
    }
    try {
      List<FileTime> now =
          List.of(Files.getLastModifiedTime(home.root()), Files.getLastModifiedTime(home.rings()));
      if (!now.equals(seen) || (looks % LOOKS_PER_RETRY == 0 && !areAllWritten(now))) {
        if (!now.equals(seen)) {
          noteOwnDevices();
        }
        Machine machine = home.machine();
        seen = now;
        disks = machine.disks();
        Supplier<Boolean> isSound = Suppliers.memoize(() -> DiskRecord.isSound(home));
        machine.disks().forEach(disk -> begin(machine, disk, now, isSound));
      }
    } catch (IOException | UserMistake e) {
      LOG.debug("the home cannot be read now", e);
    }
  }

  private boolean areAllWritten(List<FileTime> times) {
    return disks.stream().allMatch(disk -> times.equals(written.get(disk)));
  }

  private void noteOwnDevices() {
    try {
      OwnDevices.of(home).noteIn(home);
    } catch (IOException e) {
      LOG.debug("the home cannot note its devices now", e);
    }
  }

  private void begin(
      Machine machine, MachineDisk disk, List<FileTime> times, Supplier<Boolean> isSound) {
    writing.values().removeIf(CompletableFuture::isDone);
    if (!times.equals(written.get(disk)) && !writing.containsKey(disk.name())) {
      writing.put(
          disk.name(),
          CompletableFuture.runAsync(
              () -> write(machine, disk, times, isSound),
              Thread.ofPlatform().daemon().name("record-" + disk.name())::start));
    }
  }

  private void write(
      Machine machine, MachineDisk disk, List<FileTime> times, Supplier<Boolean> isSound) {
    try {
      if (Disks.whyMissing(machine, disk).isEmpty()) {
        DiskRecord.update(home, disk.path(), isSound);
        written.put(disk, times);
        complaints.remove(disk.name());
      }
    } catch (IOException | RuntimeException e) {
      // The first failure may be that of a file which was removed meanwhile.
      String why = Failures.inWords(e);
      if ("".equals(complaints.putIfAbsent(disk.name(), ""))) {
        complaints.put(disk.name(), why);
        LOG.warn("the cluster layout on {} is not up to date: {}", disk.path(), why);
      }
    }
  }

  private void awaitWrites() {
    CompletableFuture.allOf(writing.values().toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /// A last round copies what has changed since the one before.
  @Override
  public synchronized void close() {
    chore.ifPresent(Chore::close);
    awaitWrites();
    seen = List.of();
    look();
    awaitWrites();
  }
}
