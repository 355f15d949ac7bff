package org.martlet.cli.device;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.MachineDisk;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.engine.OfflineDevice;

/// One request about a device. If a server has the device open, that server answers. Otherwise,
/// this reads the device itself.
final class DeviceRequest {
  /// The help for `--cluster`.
  static final String CLUSTER_OPTION =
      "The cluster's file. Default: that of martlet up for a device in its data directory,"
          + " else that in its machine's home, else /etc/martlet/cluster.toml.";

  private static final Path INSTALLED = Path.of("/etc/martlet/cluster.toml");
  private static final KeyValueConfig MEMORY =
      new KeyValueConfig(ByteSize.ofMiB(32), ByteSize.ofMiB(4), 2, 64);

  private final Path directory;
  private final Path clusterFile;
  private final Cluster cluster;
  private final Disk disk = new RealDisk();

  /// @param directory of the device
  /// @param clusterFile of the cluster that it belongs to
  /// @throws UserMistake if there is no such directory, or the file is invalid
  DeviceRequest(Path directory, Path clusterFile) {
    if (!Files.isDirectory(directory)) {
      throw new UserMistake(
          directory
              + (Files.exists(directory) ? " is not a directory" : ": there is no such directory"));
    }
    this.directory = directory;
    this.clusterFile = clusterFile;
    this.cluster = ServerFiles.cluster(clusterFile);
  }

  /// The cluster file for a device: that of `martlet up` for a device in its data directory,
  /// otherwise that in its machine's home, otherwise the installed one.
  static Path clusterFileFor(Path device) {
    Path devices = device.toAbsolutePath().normalize().getParent();
    Path data = devices == null ? null : devices.getParent();
    if (data != null && Files.exists(data.resolve("martlet.json"))) {
      Path embedded = data.resolve("etc").resolve("cluster.toml");
      if (Files.exists(embedded)) {
        return embedded;
      }
    }
    return HomeOption.ofDisk(device).map(Home::clusterFile).orElse(INSTALLED);
  }

  Cluster cluster() {
    return cluster;
  }

  /// Signs like the cluster's servers.
  BackendSignature signature() {
    return cluster.signature(InstantSource.system());
  }

  Path directory() {
    return directory;
  }

  /// The device's name in rings.
  String name() {
    Path name = directory.toAbsolutePath().normalize().getFileName();
    return HomeOption.ofDisk(directory)
        .flatMap(home -> home.machine().diskAt(directory))
        .map(MachineDisk::name)
        .orElse(name == null ? "" : name.toString());
  }

  /// Reads a device that no server has open.
  interface Offline<T> {
    T ask(OfflineDevice device) throws IOException;
  }

  /// @param only the server to ask; null for all in the rings
  /// @throws UserMistake if nobody can answer
  <T> Answer<T> ask(Offline<T> offline, LiveServer.Question<T> live, @Nullable Endpoint only) {
    try {
      DeviceIdentity identity = DeviceIdentity.read(disk, directory, cluster.id());
      try (LazyEngine engine = new LazyEngine()) {
        Optional<OfflineDevice> device =
            OfflineDevice.open(
                config(),
                disk,
                cluster.id(),
                cluster.digestKey().reveal(),
                (path, families) -> engine.get().openReadOnly(path, families));
        if (device.isPresent()) {
          try (OfflineDevice open = device.get()) {
            return new Answer<>("the device itself, which no server has open", offline.ask(open));
          }
        }
      }
      return LiveServer.ask(cluster, identity, name(), only, live);
    } catch (DeviceRefused e) {
      throw new UserMistake(Failures.inWords(e), e);
    } catch (IOException e) {
      throw new UserMistake(directory + " cannot be read: " + Failures.reason(e), e);
    }
  }

  /// The settings with which its server would run the device, if the server's file is beside the
  /// cluster's.
  private DeviceStoreConfig config() {
    Path file = clusterFile.toAbsolutePath().resolveSibling("object-server.toml");
    return Files.exists(file)
        ? ServerFiles.read(ConfigRole.OBJECT_SERVER, file, ObjectServerConfig::read)
            .store()
            .device(directory)
        : DeviceStoreConfig.of(directory);
  }

  /// Loads the database's native library only if it is needed.
  private static final class LazyEngine implements AutoCloseable {
    private @Nullable KeyValueEngine engine;

    KeyValueEngine get() {
      if (engine == null) {
        engine = new KeyValueEngine(MEMORY);
      }
      return engine;
    }

    @Override
    public void close() {
      if (engine != null) {
        engine.close();
      }
    }
  }
}
