package org.martlet.launcher.role;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.http.server.OpenFiles;
import org.martlet.common.http.wire.NetworkBuffers;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.UserMistake;

/// The memory of a process of servers, in MiB. The script `martlet` finds the limit and sets the
/// heap, and [NetworkMemory] sets the direct memory, because both are needed first. This takes them
/// as they really are, and gives what is left to the cache of indexes and listings.
///
/// - Source: `docs/adr/0053-memory-follows-the-limit.md`.
///
/// @param openFiles the most that the process may have
record ProcessMemory(Given given, long heap, long direct, Disks disks, long openFiles) {
  /// Code, classes, stacks and the collector's tables.
  private static final long JVM = 140;

  /// Buffers and threads.
  private static final long EACH_DISK = 8;

  /// For eight disks, where the limit has room for it.
  private static final long USUAL_CACHE = 256;

  /// Enough for the filters and indexes of tables with nearly a billion records.
  private static final long MOST_CACHE_FOR_A_DISK = 2048;

  private static final long SMALL_CACHE = 64;

  /// What sets the limit.
  enum Origin {
    MACHINE("the machine's"),
    CGROUP("the container's or unit's"),
    PARENT("a parent cgroup's"),
    VARIABLE("MARTLET_MEMORY's"),
    UNKNOWN("an assumed");

    private final String whose;

    Origin(String whose) {
      this.whose = whose;
    }
  }

  /// What the script has found.
  ///
  /// @param limit beyond it, the system ends the process
  /// @param share what the process plans with
  /// @param cache 0 unless the operator has set it
  record Given(Origin origin, long limit, long share, long cache) {
    private static final Pattern FORM =
        Pattern.compile(
            "(machine|cgroup|parent|variable|unknown),([0-9]{1,10}),([0-9]{1,10}),(0|[1-9][0-9]{1,6})");

    static Given parse(String text) {
      Matcher parts = FORM.matcher(text);
      if (!parts.matches()) {
        throw new UserMistake(
            "-Dmartlet.memory=%s is not what the script martlet passes: remove it, and set MARTLET_MEMORY"
                .formatted(text));
      }
      return new Given(
          Origin.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
          Long.parseLong(parts.group(2)),
          Long.parseLong(parts.group(3)),
          Long.parseLong(parts.group(4)));
    }
  }

  /// The disks at the start.
  ///
  /// @param databases an index and listings on each disk, or one of them; 0 for a proxy
  /// @param mostCache that is of use
  record Disks(int count, int databases, long mostCache) {
    static Disks small(int count) {
      return new Disks(count, 2 * count, SMALL_CACHE);
    }

    /// @param servers a server without a disk counts as one with one, which it may get later
    static Disks of(List<ServedDevices> servers) {
      int count = 0;
      int databases = 0;
      for (ServedDevices devices : servers) {
        int own = Math.max(1, count(devices));
        count = Math.max(count, own);
        databases += own;
      }
      return new Disks(count, databases, count * MOST_CACHE_FOR_A_DISK);
    }

    /// It looks at no entry, since a disk may hang. The server reports a root that it cannot read.
    private static int count(ServedDevices devices) {
      if (!devices.names().isEmpty()) {
        return devices.names().size();
      }
      try (Stream<Path> entries = Files.list(devices.root())) {
        return (int) entries.limit(10_000).count();
      } catch (IOException | UncheckedIOException e) {
        return 0;
      }
    }
  }

  static ProcessMemory ofThisProcess(Disks disks) {
    // Runtime.maxMemory() leaves out a survivor space of the serial collector.
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long heap = Long.parseLong(jvm.getVMOption("MaxHeapSize").getValue()) >> 20;
    long direct = NetworkBuffers.limit() >> 20;
    long assumed = heap + direct + 1024;
    return new ProcessMemory(
        Optional.ofNullable(System.getProperty("martlet.memory"))
            .map(Given::parse)
            .orElse(new Given(Origin.UNKNOWN, assumed, assumed, 0)),
        heap,
        direct,
        disks,
        OpenFiles.ofThisProcess().limit());
  }

  long cache() {
    if (disks.databases == 0) {
      return 0;
    }
    if (given.cache > 0) {
      return given.cache;
    }
    long usual = Math.min(USUAL_CACHE * Math.ceilDiv(disks.count, 8), roomIn(given.limit));
    long wanted = Math.min(Math.max(roomIn(given.share), usual), disks.mostCache);
    return Math.max(wanted, leastCache());
  }

  /// A quarter stays for the page cache and the buffers of sockets, which count towards a limit.
  private long roomIn(long memory) {
    return (memory - heap - direct - others()) * 3 / 4;
  }

  private long others() {
    return JVM + EACH_DISK * disks.count;
  }

  private long leastCache() {
    return KeyValueConfig.leastCache(disks.databases).bytes() >> 20;
  }

  KeyValueConfig databases() {
    ByteSize cache = cache() == 0 ? KeyValueConfig.leastCache(0) : ByteSize.ofMiB(cache());
    return KeyValueConfig.of(cache, disks.databases, openFiles);
  }

  /// One line for the log.
  String summary() {
    String ofDisks =
        disks.count == 0
            ? ""
            : ", cache %d MiB for %d disk%s, %d open tables a database"
                .formatted(
                    cache(), disks.count, disks.count == 1 ? "" : "s", databases().maxOpenFiles());
    return "memory: heap %d MiB, direct %d MiB%s; at most %d of %s %d MiB"
        .formatted(heap, direct, ofDisks, sum(), given.origin.whose, given.limit);
  }

  private long sum() {
    return heap + direct + cache() + others();
  }

  /// These are limits, which a process may never reach. So it starts all the same.
  Optional<String> warning() {
    List<String> problems = new ArrayList<>();
    if (sum() > given.limit && given.origin != Origin.UNKNOWN) {
      problems.add(
          "heap (%d), direct memory (%d), cache (%d) and the rest (%d) add up to %d MiB, more than %s %d MiB, so the system may kill this process under load: give it more memory, or lower MARTLET_HEAP, MARTLET_CACHE or [memory] if you have set them"
              .formatted(heap, direct, cache(), others(), sum(), given.origin.whose, given.limit));
    }
    if (disks.databases > 0 && cache() < leastCache()) {
      problems.add(
          "MARTLET_CACHE is %d MiB, but with less than %d MiB writes to %d disks are slow"
              .formatted(cache(), leastCache(), disks.count));
    }
    return problems.stream().reduce((one, other) -> one + "; " + other);
  }
}
