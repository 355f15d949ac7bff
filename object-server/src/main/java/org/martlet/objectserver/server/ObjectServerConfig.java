package org.martlet.objectserver.server;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.BlockDevices;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.SpaceMarks;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.ServerTimeouts;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.RequestDeadline;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.objectserver.outbox.AnswerWait;
import org.martlet.objectserver.outbox.OutboxConfig;
import org.martlet.objectserver.server.device.BodyBudget;
import org.martlet.objectserver.store.DeviceStoreConfig;

/// The file `object-server.toml`.
///
/// @param http the address and the settings of its port
/// @param tls TLS on its port
/// @param devices the devices that it serves
/// @param requests how much work a device takes on at once
/// @param memory bounds of the memory for bodies
/// @param store the settings of each device
/// @param outbox how listing updates are sent
public record ObjectServerConfig(
    HttpServerConfig http,
    ServerTlsConfig tls,
    ServedDevices devices,
    RequestLimits requests,
    Memory memory,
    Store store,
    OutboxConfig outbox) {
  /// Each fragment of an upload takes one, also within a process: 2,200 for 200 uploads of 8+3.
  private static final int CONNECTIONS = 4096;

  /// @throws IllegalArgumentException if there is too little memory for a single body; names every
  ///     such case
  public ObjectServerConfig {
    List<String> problems = new ArrayList<>();
    if (store.inlineLimit().bytes() > memory.incoming().bytes()) {
      problems.add(
          "store.inline_limit (%s) is larger than memory.incoming (%s): no small body would ever fit"
              .formatted(store.inlineLimit(), memory.incoming()));
    }
    if (requests.readChunk().bytes() > memory.outgoing().bytes()) {
      problems.add(
          "requests.read_chunk (%s) is larger than memory.outgoing (%s): nothing could be read"
              .formatted(requests.readChunk(), memory.outgoing()));
    }
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", problems));
    }
  }

  /// The memory for bodies, for all servers of one JVM that share it.
  ///
  /// @param incoming for small bodies until they are stored
  /// @param outgoing for data from disk until it is sent
  public record Memory(ByteSize incoming, ByteSize outgoing) {
    public static final Memory DEFAULT = new Memory(ByteSize.ofMiB(64), ByteSize.ofMiB(128));
    private static final int WAITERS = 4096;

    /// Direct memory for event loops, and for the chunks of blobs.
    private static final long FOR_OTHERS = 96 << 20;

    public Memory {
      if (incoming.bytes() < 1 << 20 || outgoing.bytes() < 2 << 20) {
        throw new IllegalArgumentException(
            "memory for bodies is less than 1 MiB (incoming) or 2 MiB (outgoing)");
      }
    }

    public static Memory read(ConfigTable table) {
      return new Memory(
          table.size("incoming", DEFAULT.incoming), table.size("outgoing", DEFAULT.outgoing));
    }

    /// The bytes for long bodies on their way to hard disks: what the others leave of the process's
    /// direct memory, up to a quarter of it.
    public long forLongBodies(long direct) {
      return Math.clamp(direct - outgoing.bytes() - FOR_OTHERS, 0, direct / 4);
    }

    /// @param maxWait how long a body may wait for memory
    public BodyBudget budget(Duration maxWait) {
      return new BodyBudget(incoming, WAITERS, maxWait);
    }
  }

  /// What the operator says about the disks.
  public enum KindOfDisks {
    AUTO,
    HDD,
    SSD;

    /// Blocks on the disk.
    public DiskKind at(Path directory) {
      return switch (this) {
        case AUTO -> BlockDevices.SYSTEM.kindOf(directory);
        case HDD -> DiskKind.HDD;
        case SSD -> DiskKind.SSD;
      };
    }
  }

  /// The settings of each device.
  ///
  /// @param inlineLimit bodies up to this size share files with others
  /// @param volumeLimit the size at which a new volume begins
  /// @param space the space to keep free
  /// @param compaction how to free the space of garbage
  /// @param audit how to look for damaged data
  /// @param quarantine how long to keep damaged data
  /// @param leafBits leading hash bits of a digest leaf, at least the largest part power
  /// @param mirrorQueue how many changes may wait for one mirror
  public record Store(
      KindOfDisks diskKind,
      ByteSize inlineLimit,
      ByteSize volumeLimit,
      SpaceMarks space,
      DeviceStoreConfig.Compaction compaction,
      DeviceStoreConfig.Audit audit,
      DeviceStoreConfig.Quarantine quarantine,
      int leafBits,
      int mirrorQueue) {
    private static final DeviceStoreConfig ENGINE = DeviceStoreConfig.of(Path.of("."));

    static final Store DEFAULT =
        new Store(
            KindOfDisks.AUTO,
            ENGINE.inlineLimit(),
            ENGINE.volumeLimit(),
            ENGINE.space(),
            ENGINE.background().compaction(),
            ENGINE.background().audit(),
            ENGINE.background().quarantine(),
            ENGINE.leafBits(),
            ENGINE.queue().mirrorEntries());

    static Store read(ConfigTable table) {
      Store read =
          new Store(
              table.choice("disk_kind", DEFAULT.diskKind),
              table.size("inline_limit", DEFAULT.inlineLimit),
              table.size("volume_limit", DEFAULT.volumeLimit),
              SpaceMarks.ofPercent(
                  table.decimal("reserve_percent", DEFAULT.space.reservePercent(), 0, 100),
                  table.decimal(
                      "reserve_hard_percent", DEFAULT.space.reserveHardPercent(), 0, 100)),
              new DeviceStoreConfig.Compaction(
                  table.decimal("garbage_percent", DEFAULT.garbagePercent(), 1, 100) / 100,
                  table.size("compaction_rate", DEFAULT.compaction.bytesPerSecond()),
                  table.duration("compaction_interval", DEFAULT.compaction.interval())),
              new DeviceStoreConfig.Audit(
                  table.size("audit_rate", DEFAULT.audit.bytesPerSecond()),
                  table.duration("audit_interval", DEFAULT.audit.interval())),
              new DeviceStoreConfig.Quarantine(
                  table.duration("quarantine_age", DEFAULT.quarantine.age()),
                  table.size("quarantine_size", DEFAULT.quarantine.size()),
                  DEFAULT.quarantine.interval()),
              table.integer("leaf_bits", DEFAULT.leafBits, 0, 24),
              table.integer("mirror_queue", DEFAULT.mirrorQueue, 1, 100_000_000));
      // If the engine refuses a setting, report it as a problem of this table, not later at the
      // start.
      read.device(Path.of("."));
      return read;
    }

    private double garbagePercent() {
      return compaction.garbageShare() * 100;
    }

    /// The engine's settings for the device in a directory.
    public DeviceStoreConfig device(Path root) {
      return new DeviceStoreConfig(
          root,
          inlineLimit,
          volumeLimit,
          space,
          ENGINE.queue().withMirrorEntries(mirrorQueue),
          new DeviceStoreConfig.Background(
              ENGINE.background().flush(), compaction, audit, quarantine),
          leafBits);
    }
  }

  /// Reads the whole file.
  public static ObjectServerConfig read(ConfigTable root) {
    return read(root, RequestDeadline.USUAL);
  }

  /// @param deadline for the queues whose waits the file does not set
  public static ObjectServerConfig read(ConfigTable root, RequestDeadline deadline) {
    return new ObjectServerConfig(
        root.table("server", ObjectServerConfig::http),
        root.table("tls", ServerTlsConfig::read),
        root.table("devices", ServedDevices::read),
        root.table("requests", table -> requests(table, deadline)),
        root.table("memory", Memory::read),
        root.table("store", Store::read),
        root.table("outbox", ObjectServerConfig::outbox));
  }

  private static HttpServerConfig http(ConfigTable table) {
    ServerTimeouts timeouts = ServerTimeouts.DEFAULT;
    return new HttpServerConfig(
        HostKeys.listening(table, "host", "port"),
        table.integer("port", 6200, 0, 65_535),
        MessageLimits.BETWEEN_SERVERS,
        new ServerTimeouts(
            timeouts.head(),
            table.duration("keep_alive", timeouts.idle()),
            table.duration("body_timeout", timeouts.body()),
            table.duration("drain_grace", ServerTimeouts.USUAL_GRACE),
            table.duration("drain", timeouts.drain())),
        table.integer("max_connections", CONNECTIONS, 1, 1_000_000),
        HttpServerConfig.DEFAULT_CHUNK,
        false);
  }

  private static RequestLimits requests(ConfigTable table, RequestDeadline deadline) {
    RequestLimits defaults = RequestLimits.DEFAULT;
    return new RequestLimits(
        table.integer("threads_per_device", defaults.threads(), 0, 256),
        defaults.processors(),
        table.integer("queue", defaults.queue(), 1, 1_000_000),
        table.duration("queue_wait", deadline.inQueue()),
        table.size("read_chunk", defaults.readChunk()));
  }

  private static OutboxConfig outbox(ConfigTable table) {
    OutboxConfig defaults = OutboxConfig.DEFAULT;
    return new OutboxConfig(
        new AnswerWait(
            table.duration("answer_wait_min", defaults.answerWait().least()),
            table.duration("answer_wait", defaults.answerWait().most())),
        table.duration("bypass", defaults.bypass()),
        table.duration("retry_max", defaults.retryMax()),
        table.duration("interval", defaults.interval()),
        table.duration("reclaim_age", defaults.reclaimAge()),
        new Timeouts(
            table.duration("connect_timeout", defaults.timeouts().connect()),
            table.duration("response_timeout", defaults.timeouts().response()),
            defaults.timeouts().idle()),
        table.integer("queue", defaults.queue(), 1, 1_000_000));
  }
}
