package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.Failures;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.HomeRepair;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.machine.OldHome;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.MachineService.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a running server go on with a copy of its home when the disk with the home fails, hangs,
/// or is to be closed. The servers read their files through a link, so they notice nothing (ADR 85).
///
/// - Threads: a chore, and the requests of commands; one move at a time.
final class HomeFailover {
  private static final Logger LOG = LoggerFactory.getLogger(HomeFailover.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final String HANGS = "hangs";

  private final Context context;
  private final Home home;
  private final DirectoryLink link;
  private final HomeKeeper keeper;

  /// The machine as the home has last told it: a dead disk tells nothing.
  private Machine machine;

  private boolean hasComplained;

  private HomeFailover(Context context, DirectoryLink link, HomeKeeper keeper) {
    this.context = context;
    this.home = context.home();
    this.link = link;
    this.keeper = keeper;
    this.machine = home.machine();
  }

  /// Makes a link to the disk of a home, if the home is on one.
  static Optional<DirectoryLink> linkFor(Home home) {
    return diskOf(home, home.machine()).flatMap(disk -> DirectoryLink.to(disk.path()));
  }

  private static Optional<MachineDisk> diskOf(Home home, Machine machine) {
    return Disks.at(machine, home.root().resolveSibling(""))
        .filter(any -> HomeCopies.isOnDisk(home));
  }

  /// Call this before the object server's port opens.
  static void start(Context context, DirectoryLink link, HomeKeeper keeper) {
    HomeFailover failover = new HomeFailover(context, link, keeper);
    context.runtime().mount(failover::before);
    context
        .running()
        .add(
            "failover of the home",
            context.runtime().clock().chores().every("home-failover", INTERVAL, failover::look));
  }

  private HttpHandler before(HttpHandler behind) {
    BackendSignature signature = context.cluster().signature(context.runtime().clock());
    HttpHandler moving = BlockingHandlers.on(context.runtime().files(), any -> moveOnRequest());
    return server -> {
      Request request = server.request();
      if (!request.method().equals("POST") || !request.rawPath().equals(HomeCopies.MOVE_PATH)) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      return moving.handle(server);
    };
  }

  private synchronized Response moveOnRequest() {
    try {
      keeper.keep();
      move("is to be closed", upToDate(home, otherDisks()));
      return Response.text(200, home.root().toString());
    } catch (IOException | UserMistake e) {
      return Response.text(409, Failures.inWords(e));
    }
  }

  private synchronized void look() {
    try {
      machine = home.machine();
    } catch (UserMistake e) {
      LOG.debug("the home does not tell its disks now", e);
    }
    Optional<String> failure = diskOf(home, machine).flatMap(this::whyFailed);
    try {
      if (failure.isPresent()) {
        // A disk that hangs may come back, and may have the only copy of a new key.
        String why = failure.get();
        move(why, why.equals(HANGS) ? upToDate(home, otherDisks()) : otherDisks());
      }
      hasComplained = false;
    } catch (IOException | UserMistake e) {
      if (!hasComplained) {
        LOG.error("the disk of {} {}, and {}", home.root(), failure.get(), Failures.inWords(e));
      }
      hasComplained = true;
    }
  }

  private Optional<String> whyFailed(MachineDisk disk) {
    return (isIn(context, disk, "hung") ? Optional.of(HANGS) : Disks.whyMissing(machine, disk))
        .or(() -> Optional.of("takes no writes").filter(why -> !home.isWritable()));
  }

  /// Whether the object server has a disk in one of these states; does not block.
  static boolean isIn(Context context, MachineDisk disk, String... states) {
    var gauges = context.runtime().metrics().registry().find("martlet.object.device.state");
    return gauges
        .tag("device", disk.name())
        .tag("state", Set.of(states)::contains)
        .gauges()
        .stream()
        .anyMatch(state -> state.value() > 0);
  }

  /// The disks that have a copy from which the server could go on.
  private List<Path> otherDisks() {
    return machine.disks().stream()
        .filter(disk -> !home.root().startsWith(disk.path()))
        .filter(disk -> !isIn(context, disk, "hung") && Disks.whyMissing(machine, disk).isEmpty())
        .map(MachineDisk::path)
        .filter(disk -> HomeCopies.on(disk).isWritable())
        .toList();
  }

  /// Selects the disks whose copies have all keys and settings of a home that still works.
  ///
  /// @throws IOException if every copy lacks some
  static List<Path> upToDate(Home home, List<Path> disks) throws IOException {
    List<Path> found = new ArrayList<>();
    Set<String> lacking = new TreeSet<>();
    for (Path disk : disks) {
      List<String> differing = HomeRepair.differences(home, HomeCopies.on(disk));
      lacking.addAll(differing);
      if (differing.isEmpty()) {
        found.add(disk);
      }
    }
    if (found.isEmpty() && !lacking.isEmpty()) {
      throw new IOException(
          "no copy has the present %s: correct mistakes in the settings, or free some space on another disk"
              .formatted(String.join(", ", lacking)));
    }
    return found;
  }

  private void move(String why, List<Path> disks) throws IOException {
    Path before = home.root();
    Home copy =
        HomeCopies.newest(disks)
            .orElseThrow(() -> new IOException("no other disk has a copy of the home"));
    copy.serve();
    try {
      keeper.pausedFor(() -> takeOver(copy));
    } catch (IOException | RuntimeException e) {
      copy.release();
      throw e;
    }
    LOG.warn("the disk of {} {}: the home is now {}", before, why, home.root());
    keeper.keep();
  }

  /// The copy may be some seconds old, and the rings must not go back.
  private void takeOver(Home copy) throws IOException {
    OldHome.catchUp(HomeCopies.mended(copy, List.of()), List.of());
    LayoutFile file = new LayoutFile(copy.rings());
    long revision = file.read().map(Layout::revision).orElse(0L);
    Optional<Layout> inForce = context.cluster().layout().filter(now -> now.revision() > revision);
    if (inForce.isPresent()) {
      file.install(inForce.get());
    }
    copy.change(same -> same);
    HomeCopies.started(copy);
    link.pointAt(copy.root().resolveSibling(""));
    home.moveTo(copy);
  }
}
