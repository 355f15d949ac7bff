package org.martlet.control.layout;

import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// A disk goes into another machine, with its data. It keeps its partitions; the next steps give it
/// the zone of that machine.
///
/// @param from the object server of its machine until now
/// @param newName in the other machine
public record DiskMove(Endpoint from, String name, Endpoint to, String newName) {
  /// Whether the record has the disk in its old machine, and has not given it up.
  public boolean isDue(Layout layout) {
    return layout
        .member(from)
        .flatMap(member -> member.disk(name).map(member::presenceOf))
        .filter(presence -> presence != Presence.LOST)
        .isPresent();
  }

  /// @throws IllegalArgumentException unless it is due, or done
  public Layout applyTo(Layout layout) {
    Member target = layout.named(to.toString());
    if (isDue(layout) == target.disk(newName).isPresent()) {
      throw new IllegalArgumentException(
          "the cluster layout has changed meanwhile: run this again");
    }
    if (!isDue(layout)) {
      return layout;
    }
    Member source = layout.named(from.toString());
    Disk disk = source.disk(name).orElseThrow();
    Disk renamed = new Disk(newName, disk.bytes(), disk.presence(), disk.weights());
    return layout
        .changing(
            from, one -> one.withDisks(one.disks().stream().filter(d -> !d.equals(disk)).toList()))
        .changing(to, one -> one.with(renamed))
        .withRings(layout.rings().stream().map(ring -> moved(ring, source, disk, target)).toList());
  }

  private LayoutRing moved(LayoutRing ring, Member source, Disk disk, Member target) {
    Optional<RingDevice> known = ring.deviceOf(source, disk);
    if (known.isEmpty()) {
      return ring;
    }
    RingDevice device = known.get();
    RingBuilder builder = ring.builder();
    try {
      builder.update(
          RingDevice.of(
              device.id(),
              device.region(),
              device.zone(),
              target.address(),
              target.ports().of(ring.name()),
              newName,
              device.weight()));
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return ring.with(builder);
  }
}
