package org.martlet.control.recon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskSpace;

/// Measures the file systems of a service's devices.
///
/// It reports a disk that hangs as such, and does not delay the others.
///
/// - Bound: one thread for each device, only while it is measured. A result is used for a second,
///   however many callers there are.
/// - Threads: any; never blocks.
public final class DiskUses {
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final Path root;
  private final Disk disk;
  private final MountCheck check;
  private final LongSupplier nanos;
  private final Duration patience;
  private final Collection<String> names;
  private final Map<String, Measuring> devices = new ConcurrentHashMap<>();

  /// Knows whether a device's disk is mounted.
  @FunctionalInterface
  public interface MountCheck {
    boolean isMounted(Path device) throws IOException;
  }

  /// @param root of the devices' directories
  /// @param names a view of the present devices
  public DiskUses(
      Path root, Collection<String> names, Disk disk, MountCheck check, LongSupplier nanos) {
    this(root, names, disk, check, nanos, PATIENCE);
  }

  DiskUses(
      Path root,
      Collection<String> names,
      Disk disk,
      MountCheck check,
      LongSupplier nanos,
      Duration patience) {
    this.root = root;
    this.disk = disk;
    this.check = check;
    this.nanos = nanos;
    this.patience = patience;
    this.names = names;
  }

  Path root() {
    return root;
  }

  List<String> names() {
    return names.stream().sorted().toList();
  }

  /// The results for all devices, by name; completes within seconds and never fails.
  CompletableFuture<List<DiskUse>> measure() {
    List<CompletableFuture<DiskUse>> asked = new ArrayList<>();
    List<String> now = names();
    devices.keySet().retainAll(now);
    now.forEach(name -> asked.add(devices.computeIfAbsent(name, Measuring::new).ask()));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }

  private DiskUse measure(String name) {
    Path device = root.resolve(name);
    DiskUse.Place place = DiskUse.Place.UNKNOWN;
    try {
      place = placeOf(device);
      if (!check.isMounted(device)) {
        return DiskUse.notMounted(name, place);
      }
      DiskSpace space = disk.space(device);
      String fileSystem = String.valueOf(Files.getAttribute(device, "unix:dev"));
      return new DiskUse(
          name,
          true,
          null,
          space.total(),
          space.usable(),
          fileSystem,
          new DiskUse.Place(
              place.directory(),
              Files.notExists(device.resolve(DeviceIdentity.FILE)),
              fastDrive(device)));
    } catch (IOException e) {
      return DiskUse.failed(name, String.valueOf(e), place);
    }
  }

  /// Unknown if its entry is gone, which may have been a link.
  private DiskUse.Place placeOf(Path device) throws IOException {
    if (Files.notExists(device, LinkOption.NOFOLLOW_LINKS)) {
      return DiskUse.Place.UNKNOWN;
    }
    Path directory =
        Files.isSymbolicLink(device) ? root.resolve(Files.readSymbolicLink(device)) : device;
    return new DiskUse.Place(
        directory.toAbsolutePath().normalize().toString(), false, Optional.empty());
  }

  private Optional<NodeReport.FastDrive> fastDrive(Path device) {
    List<NodeReport.FastDrive> drives = new ArrayList<>();
    for (Database database : Database.values()) {
      try {
        Optional<Path> base = database.place(disk, device);
        if (base.isPresent()) {
          DiskSpace space = disk.space(base.get());
          drives.add(
              new NodeReport.FastDrive(
                  false, 1 - (double) space.usable() / Math.max(1, space.total())));
        }
      } catch (DiskFault e) {
        // Either drive may have failed; the device's own state says so.
      } catch (IOException e) {
        return Optional.of(new NodeReport.FastDrive(true, 1));
      }
    }
    return drives.stream().max(Comparator.comparingDouble(NodeReport.FastDrive::fill));
  }

  /// Measures one device; concurrent callers share the result.
  private final class Measuring {
    private final String name;
    private @Nullable CompletableFuture<DiskUse> last;
    private long lastBegan;

    Measuring(String name) {
      this.name = name;
    }

    CompletableFuture<DiskUse> ask() {
      return current()
          .copy()
          .completeOnTimeout(
              DiskUse.failed(
                  name,
                  "the disk does not answer within " + patience.toSeconds() + " s",
                  DiskUse.Place.UNKNOWN),
              patience.toMillis(),
              TimeUnit.MILLISECONDS);
    }

    private synchronized CompletableFuture<DiskUse> current() {
      long now = nanos.getAsLong();
      CompletableFuture<DiskUse> before = last;
      if (before != null && (!before.isDone() || now - lastBegan < FRESH_NANOS)) {
        return before;
      }
      CompletableFuture<DiskUse> begun = new CompletableFuture<>();
      last = begun;
      lastBegan = now;
      Thread.ofPlatform().daemon().name("disk-use-" + name).start(() -> run(begun));
      return begun;
    }

    private void run(CompletableFuture<DiskUse> begun) {
      try {
        begun.complete(measure(name));
      } catch (RuntimeException | Error e) {
        begun.complete(DiskUse.failed(name, String.valueOf(e), DiskUse.Place.UNKNOWN));
      }
    }
  }
}
