package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.HomeRepair;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Mends damaged files of the home, and keeps a copy of it on every disk, as long as the loss of
/// the home would be the loss of the cluster or of other disks. Otherwise it removes the copies: a
/// disk that leaves the building should not hold the cluster's secrets.
///
/// - Threads: a chore, and one for the last round, because a disk may hang.
final class HomeKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HomeKeeper.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration LAST_ROUND = Duration.ofSeconds(10);

  /// Rings change often while data moves, so their changes wait for so many looks.
  private static final int LOOKS_PER_COPY = 5;

  /// Without a change of the home: for copies that were damaged, or disks that were swapped.
  private static final int LOOKS_PER_ROUND = 150;

  private final Home home;
  private final Predicate<MachineDisk> isAway;
  private final Set<String> failing = new HashSet<>();
  private volatile List<String> damage = List.of();
  private volatile Optional<Chore> chore = Optional.empty();

  /// The state of the home that all disks have.
  private Map<Path, FileTime> copied = Map.of();

  /// A change within the grain of file times may follow another, so each is copied twice.
  private boolean wasSame;

  /// The checksums of the secrets at the last look, and after the last round.
  private List<String> secretsSeen = List.of();

  private List<String> secretsKept = List.of();
  private long looks;

  private HomeKeeper(Home home, Predicate<MachineDisk> isAway) {
    this.isAway = isAway;
    this.home = home;
  }

  /// The first copies are durable on return, before any object is stored.
  ///
  /// @param isAway whether a write to a disk would block, or the disk is out of service
  static HomeKeeper start(Home home, Chores chores, Predicate<MachineDisk> isAway) {
    HomeKeeper keeper = new HomeKeeper(home, isAway);
    keeper.keep();
    keeper.chore = Optional.of(chores.every("home-copies", INTERVAL, keeper::look));
    return keeper;
  }

  private synchronized void look() {
    List<String> before = secretsSeen;
    secretsSeen = HomeRepair.checksumsOfSecrets(home);
    if (!secretsSeen.equals(before)) {
      // An editor may still be writing.
      return;
    }
    if (!secretsSeen.equals(secretsKept)) {
      keep();
    } else if (++looks % LOOKS_PER_COPY == 0) {
      boolean isSame = !copied.isEmpty() && copied.equals(state());
      if (looks % LOOKS_PER_ROUND == 0 || !isSame || !wasSame) {
        keep();
      }
      wasSame = isSame;
    }
  }

  /// Empty if it cannot be told.
  private Map<Path, FileTime> state() {
    try {
      Map<Path, FileTime> times = new HashMap<>();
      for (Path path : home.contents()) {
        times.put(path, Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS));
      }
      return times;
    } catch (IOException e) {
      return Map.of();
    }
  }

  /// Makes one round.
  synchronized void keep() {
    HomeRepair repair = MachineServer.repairOf(home);
    attempt("damage", () -> mend(repair));
    copied = state();
    secretsKept = HomeRepair.checksumsOfSecrets(home);
    secretsSeen = secretsKept;
    attempt(
        home.root().toString(),
        () -> {
          repair.accept();
          attempt("spare copy", repair::store);
          Machine machine = home.machine();
          boolean needed = HomeCopies.areKept(home);
          for (MachineDisk disk : machine.disks()) {
            if (!isAway.test(disk) && Disks.whyMissing(machine, disk).isEmpty()) {
              attempt(disk.path().toString(), () -> keep(repair, disk, needed));
            } else {
              copied = Map.of();
            }
          }
        });
  }

  private void mend(HomeRepair repair) throws IOException {
    damage = repair.mend();
    if (!damage.isEmpty()) {
      throw new IOException(String.join("; ", damage));
    }
  }

  /// A sentence for each file that the last round could not mend; does not block.
  List<String> damage() {
    return damage;
  }

  private void keep(HomeRepair repair, MachineDisk disk, boolean needed) throws IOException {
    if (needed) {
      HomeCopies.update(repair, disk.path());
    }
    // A command may have taken the disk out of the machine during this round.
    if (!needed || Disks.at(home.machine(), disk.path()).isEmpty()) {
      HomeCopies.remove(home, disk.path());
    }
  }

  /// Runs a step between two rounds.
  synchronized void pausedFor(Step step) throws IOException {
    step.run();
  }

  interface Step {
    void run() throws IOException;
  }

  /// Reports a failure once, until the step has worked again.
  private void attempt(String place, Step step) {
    try {
      step.run();
      failing.remove(place);
    } catch (IOException | RuntimeException e) {
      copied = Map.of();
      if (failing.add(place) && chore.filter(Chore::isClosed).isEmpty()) {
        LOG.warn("the copies of the home are not up to date: {}: {}", place, Failures.inWords(e));
      }
    }
  }

  /// A last round copies what has changed since the one before.
  @Override
  public void close() throws InterruptedException {
    chore.ifPresent(Chore::close);
    Thread.ofPlatform().daemon().name("home-copies").start(this::keep).join(LAST_ROUND);
  }
}
