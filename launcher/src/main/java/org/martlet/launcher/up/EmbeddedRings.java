package org.martlet.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;

/// The rings of an embedded cluster, with the ports in them.
///
/// The ports are chosen once and stored in the rings, as in any cluster. If another program has
/// taken a port in the meantime, new rings with a free one are written. This moves no data.
final class EmbeddedRings {
  private static final int REGION = 1;
  private static final double WEIGHT = 100;
  private static final int MIN_PART_HOURS = 1;
  private static final long SEED = 1;

  private final DataDirectory directory;
  private final PortClaims claims;
  private final boolean usualPorts;
  private final Map<RingKind, Integer> ports = new EnumMap<>(RingKind.class);

  /// @param usualPorts whether to prefer the usual ports
  EmbeddedRings(DataDirectory directory, PortClaims claims, boolean usualPorts) {
    this.claims = claims;
    this.directory = directory;
    this.usualPorts = usualPorts;
  }

  /// Makes missing rings, and replaces ports that are taken.
  void prepare(InstantSource clock) throws IOException {
    try {
      for (RingKind kind : RingKind.values()) {
        prepare(kind, kind.ringName(), directory.identity().replicas(), clock);
      }
      Optional<Scheme> erasure = directory.identity().erasure();
      if (erasure.isPresent()) {
        prepare(RingKind.OBJECT, "fragments", erasure.get().fragments(), clock);
        prepare(RingKind.OBJECT, "object-1", directory.identity().replicas(), clock);
      }
    } catch (RingBuilderException e) {
      throw new UserMistake("the rings in " + directory.rings() + ": " + e.getMessage(), e);
    }
  }

  private void prepare(RingKind kind, String ring, int replicas, InstantSource clock)
      throws IOException, RingBuilderException {
    try (BuilderFile file = BuilderFile.open(directory.rings().resolve(ring + ".builder"))) {
      // The rings of a failed first start may have been made for other options.
      boolean exists = file.exists() && !directory.created();
      RingBuilder builder = exists ? file.load() : create(kind, replicas, clock);
      int port = claim(kind, portOf(builder));
      boolean move = port != portOf(builder);
      if (move) {
        movePort(builder, port);
      }
      if (!exists || move || !Files.exists(file.ringPath())) {
        file.saveWithRing(builder);
      }
    }
  }

  /// All rings of a kind have the same port.
  private int claim(RingKind kind, int preferred) throws IOException {
    if (!ports.containsKey(kind)) {
      ports.put(kind, claims.claim(preferred));
    }
    return port(kind);
  }

  int port(RingKind kind) {
    return ports.getOrDefault(kind, Network.Ports.USUAL.of(kind));
  }

  private RingBuilder create(RingKind kind, int replicas, InstantSource clock)
      throws IOException, RingBuilderException {
    RingBuilder builder = RingBuilder.create(UpOptions.PART_POWER, replicas, MIN_PART_HOURS);
    int port = claim(kind, usualPorts ? Network.Ports.USUAL.of(kind) : 0);
    List<String> names = directory.deviceNames();
    for (int i = 0; i < names.size(); i++) {
      builder.add(
          RingDevice.of(
              new DeviceId(i), REGION, i + 1, Network.LOOPBACK, port, names.get(i), WEIGHT));
    }
    builder.rebalance(SEED, clock);
    // There is no data yet, so nothing has moved.
    builder.pretendMinPartHoursPassed();
    return builder;
  }

  private static int portOf(RingBuilder builder) {
    return builder.devices().getFirst().port();
  }

  private static void movePort(RingBuilder builder, int port) throws RingBuilderException {
    for (RingDevice device : builder.devices()) {
      builder.update(device.at(device.ip(), port));
    }
  }
}
