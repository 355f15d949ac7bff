package org.martlet.control.layout;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.BuilderFormat;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// A ring in the record: its builder, always in the state from which the newest ring is made.
///
/// Immutable.
public final class LayoutRing {
  private final String name;
  private final RingBuilder builder;
  private final Ring ring;
  private final Map<DeviceId, Integer> held;
  private final double wantedReplicas;
  private final double bytesPerWeight;
  private final Optional<Scheme> scheme;
  private final int wantedPartPower;
  private final ImmutableListMultimap<Server, RingDevice> byServer;
  private final Supplier<byte[]> builderFile = Suppliers.memoize(this::written);

  private record Server(String ip, int port) {}

  /// @param name without `.ring.gz`
  /// @param wantedReplicas how many there shall be, if there are enough disks
  /// @param bytesPerWeight the size of a disk with the weight 1
  /// @throws IllegalArgumentException if the builder has no ring, or a number is out of range
  public LayoutRing(
      String name, RingBuilder builder, double wantedReplicas, double bytesPerWeight) {
    this(name, builder, wantedReplicas, bytesPerWeight, Optional.empty());
  }

  /// @param scheme that of a fragment ring; empty for all others
  LayoutRing(
      String name,
      RingBuilder builder,
      double wantedReplicas,
      double bytesPerWeight,
      Optional<Scheme> scheme) {
    this(name, builder, wantedReplicas, bytesPerWeight, scheme, builder.partPower());
  }

  /// @param wantedPartPower counts only if it is above that of the builder
  LayoutRing(
      String name,
      RingBuilder builder,
      double wantedReplicas,
      double bytesPerWeight,
      Optional<Scheme> scheme,
      int wantedPartPower) {
    if (wantedPartPower > RingBuilder.MAX_PART_POWER) {
      throw new IllegalArgumentException(
          "the ring " + name + " cannot have the part power " + wantedPartPower);
    }
    if (scheme
        .map(Scheme::fragments)
        .filter(n -> n != wantedReplicas || n != builder.replicas())
        .isPresent()) {
      throw new IllegalArgumentException(
          "the ring %s must have a replica for each fragment of %s".formatted(name, scheme.get()));
    }
    if (!name.matches(
        (scheme.isPresent() ? "fragments" : "account|container|object") + "(-[0-9]{1,4})?")) {
      throw new IllegalArgumentException("not the name of a ring: \"" + name + "\"");
    }
    if (!(wantedReplicas >= 1 && wantedReplicas <= RingBuilder.MAX_REPLICAS)) {
      throw new IllegalArgumentException(
          "the number of replicas must be 1 to " + RingBuilder.MAX_REPLICAS);
    }
    if (!(bytesPerWeight > 0 && Double.isFinite(bytesPerWeight))) {
      throw new IllegalArgumentException("the ring " + name + " has no unit for its weights");
    }
    this.name = name;
    this.scheme = scheme;
    this.builder = builder.copy();
    this.held = builder.partitionsByDevice();
    this.byServer = Multimaps.index(builder.devices(), one -> new Server(one.ip(), one.port()));
    this.wantedPartPower = Math.max(wantedPartPower, builder.partPower());
    this.wantedReplicas = wantedReplicas;
    this.bytesPerWeight = bytesPerWeight;
    try {
      this.ring = this.builder.toWrittenRing();
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException("the ring " + name + ": " + e.getMessage(), e);
    }
  }

  public String name() {
    return name;
  }

  /// That of a fragment ring; empty for all others.
  public Optional<Scheme> scheme() {
    return scheme;
  }

  /// Whether its devices belong to object servers.
  public boolean hasObjects() {
    return !name.equals(Layout.ACCOUNT) && !name.equals(Layout.CONTAINER);
  }

  /// The bytes of objects for each byte of one of its replicas.
  public int width() {
    return scheme.map(Scheme::data).orElse(1);
  }

  /// A copy, which the caller may change.
  public RingBuilder builder() {
    return builder.copy();
  }

  public Ring ring() {
    return ring;
  }

  public double replicas() {
    return builder.replicas();
  }

  /// The share of all partitions of which a disk has a replica.
  public double shareOf(Member member, Disk disk) {
    int partitions =
        deviceOf(member, disk).map(device -> held.getOrDefault(device.id(), 0)).orElse(0);
    return (double) partitions / ring.partitionCount();
  }

  public double wantedReplicas() {
    return wantedReplicas;
  }

  /// The part power that it shall have; never less than it has.
  public int wantedPartPower() {
    return wantedPartPower;
  }

  boolean awaitsSplit() {
    return wantedPartPower > ring.partPower();
  }

  double bytesPerWeight() {
    return bytesPerWeight;
  }

  /// The content of a builder file.
  public byte[] builderFile() {
    return builderFile.get().clone();
  }

  private byte[] written() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      BuilderFormat.write(builder, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  public LayoutRing with(RingBuilder other) {
    return new LayoutRing(name, other, wantedReplicas, bytesPerWeight, scheme, wantedPartPower);
  }

  LayoutRing wanting(double replicas) {
    return scheme.isPresent()
        ? this
        : new LayoutRing(name, builder, replicas, bytesPerWeight, scheme, wantedPartPower);
  }

  LayoutRing wantingPartPower(int power) {
    return Math.max(power, ring.partPower()) == wantedPartPower
        ? this
        : new LayoutRing(name, builder, wantedReplicas, bytesPerWeight, scheme, power);
  }

  /// The weight that a disk shall have here.
  double weightOf(Member member, Disk disk) {
    return member.presenceOf(disk) == Presence.STAYING ? weightOf(name, disk, bytesPerWeight) : 0;
  }

  static double weightOf(String ring, Disk disk, double bytesPerWeight) {
    double bySize = Math.max(1, Math.round(disk.bytes() / bytesPerWeight * 100)) / 100.0;
    return disk.weights().getOrDefault(ring, bySize);
  }

  /// The devices of a machine in this ring.
  public List<RingDevice> devicesOf(Member member) {
    return byServer.get(new Server(member.address(), member.ports().of(name)));
  }

  /// A disk's device in this ring; empty if it has none yet, or no longer.
  public Optional<RingDevice> deviceOf(Member member, Disk disk) {
    return devicesOf(member).stream().filter(one -> one.device().equals(disk.name())).findFirst();
  }
}
