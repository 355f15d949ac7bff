package org.martlet.cli.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.device.LocalDevices;
import org.martlet.control.disk.Bay;
import org.martlet.control.disk.Rings;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.server.ObjectServerConfig;

/// The disks of a machine that was set up by hand: the directories below `devices.root` of its
/// object server and its container server.
///
/// @param services at least one; the object server first
record RootBays(Path clusterFile, List<Service> services) implements Bays {
  /// A storage service of this machine.
  record Service(Endpoint endpoint, ServedDevices devices) {
    Path root() {
      return devices.root().toAbsolutePath().normalize();
    }
  }

  /// Reads the servers' files beside the cluster's.
  static RootBays of(Path clusterFile, Cluster cluster) throws IOException {
    List<Service> services = new ArrayList<>();
    Path objects = clusterFile.resolveSibling(ConfigRole.OBJECT_SERVER.fileName());
    if (ConfigFiles.isGiven(ConfigRole.OBJECT_SERVER, objects)) {
      ObjectServerConfig config =
          ServerFiles.read(ConfigRole.OBJECT_SERVER, objects, ObjectServerConfig::read);
      services.add(new Service(endpoint(config.http(), cluster), config.devices()));
    }
    Path listings = clusterFile.resolveSibling(ConfigRole.CONTAINER_SERVER.fileName());
    if (ConfigFiles.isGiven(ConfigRole.CONTAINER_SERVER, listings)) {
      ContainerServerConfig config =
          ServerFiles.read(ConfigRole.CONTAINER_SERVER, listings, ContainerServerConfig::read);
      services.add(new Service(endpoint(config.containers(), cluster), config.devices()));
    }
    if (services.isEmpty()) {
      throw new UserMistake(
          "this machine has no disks: there is no " + objects + ". Run this where the disk is");
    }
    return new RootBays(clusterFile, services);
  }

  /// The address in the rings, if there is one: certificates and the record have that.
  private static Endpoint endpoint(HttpServerConfig http, Cluster cluster) throws IOException {
    return Rings.of(cluster)
        .devices()
        .filter(new LocalDevices(http.host(), http.port()))
        .map(device -> new Endpoint(device.ip(), device.port()))
        .findFirst()
        .orElseGet(() -> LocalDevices.reachable(http.host(), http.port()));
  }

  @Override
  public List<Bay> all() throws IOException {
    List<Path> directories = new ArrayList<>();
    for (Service service : services) {
      new RealDisk()
          .list(service.root()).stream()
              .filter(DeviceDirectories::isDeviceName)
              .map(service.root()::resolve)
              .filter(path -> !directories.contains(path))
              .forEach(directories::add);
    }
    return directories.stream().map(this::bay).toList();
  }

  private Bay bay(Path directory) {
    return new Bay(
        String.valueOf(directory.getFileName()),
        directory,
        services.stream()
            .filter(service -> service.root().equals(directory.getParent()))
            .map(Service::endpoint)
            .toList());
  }

  @Override
  public Endpoint machine() {
    return services.getFirst().endpoint();
  }

  @Override
  public boolean expectsMounts() {
    return services.getFirst().devices().mountCheck();
  }

  @Override
  public Bay take(Path directory, Optional<Bay> instead) throws IOException {
    Bay bay =
        all().stream()
            .filter(one -> one.isAt(directory) && instead.orElse(one).equals(one))
            .findFirst()
            .orElseThrow(
                () ->
                    new UserMistake(
                        "the servers of this machine find disks only in %s: mount it on %s"
                            .formatted(
                                services.getFirst().root(),
                                instead
                                    .map(one -> one.directory().toString())
                                    .orElse("a directory there"))));
    Path path = bay.directory();
    String cluster = ServerFiles.clusterId(clusterFile);
    if (!Disks.isDevice(path)) {
      Disks.checkNew(List.of(path));
      DeviceIdentity.create(new RealDisk(), path, cluster, UUID.randomUUID());
    }
    DeviceIdentity.read(new RealDisk(), path, cluster);
    Optional<PosixFileAttributes> owner = Home.isRoot() ? serversUser(path) : Optional.empty();
    if (owner.isPresent()) {
      for (Path made : List.of(path.toRealPath().resolve("device.json"), path.toRealPath())) {
        PosixFileAttributeView view =
            Files.getFileAttributeView(
                made, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setOwner(owner.get().owner());
        view.setGroup(owner.get().group());
      }
    }
    return bay;
  }

  /// The owner of the directory, of the rings or of another device; empty if all are root's.
  private Optional<PosixFileAttributes> serversUser(Path directory) throws IOException {
    return Stream.concat(
            Stream.of(directory, clusterFile.resolveSibling("rings")),
            all().stream().map(Bay::directory))
        .flatMap(path -> attributes(path).stream())
        .filter(attributes -> !attributes.owner().getName().equals("root"))
        .findFirst();
  }

  private static Optional<PosixFileAttributes> attributes(Path path) {
    try {
      return Optional.of(Files.readAttributes(path, PosixFileAttributes.class));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void vacate(Bay bay, Workshop here) {}

  @Override
  public String forget(Bay bay, boolean isDead) {
    return "Unmount "
        + bay.directory()
        + " and remove that directory, so that the servers forget it.";
  }
}
