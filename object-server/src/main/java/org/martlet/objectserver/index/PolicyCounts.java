package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import org.martlet.common.model.Facet;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyLocation;

/// The content of a device in one policy.
///
/// @param objects objects with a body, here or in fragments
/// @param bytes in the bodies and fragments that are here
/// @param tombstones of deleted objects
/// @param fragmentBytes the part of `bytes` that is in fragments
public record PolicyCounts(
    long objects, long bytes, long tombstones, long fragments, long fragmentBytes) {
  public static final PolicyCounts ZERO = new PolicyCounts(0, 0, 0, 0, 0);

  /// The counts with one entry more (1) or less (-1). Versions count like objects. Queue entries
  /// and choices do not count.
  public PolicyCounts plus(ObjectKey key, IndexEntry entry, int sign) {
    ObjectClocks clocks = entry.clocks();
    if (clocks == null || key.facet().isQueued() || key.facet() == Facet.CHOICE) {
      return this;
    }
    long here = entry.body() instanceof BodyLocation.InFragments ? 0 : sign * clocks.size();
    if (key.isFragment()) {
      return new PolicyCounts(
          objects, bytes + here, tombstones, fragments + sign, fragmentBytes + here);
    }
    return clocks.isLive()
        ? new PolicyCounts(objects + sign, bytes + here, tombstones, fragments, fragmentBytes)
        : new PolicyCounts(objects, bytes, tombstones + sign, fragments, fragmentBytes);
  }

  static PolicyCounts read(ByteBuffer from) {
    return new PolicyCounts(
        from.getLong(),
        from.getLong(),
        from.getLong(),
        from.hasRemaining() ? from.getLong() : 0,
        from.hasRemaining() ? from.getLong() : 0);
  }

  /// Without fragments, these are the bytes that earlier releases write.
  byte[] encode() {
    ByteBuffer to = ByteBuffer.allocate((fragments == 0 ? 3 : 5) * Long.BYTES);
    to.putLong(objects).putLong(bytes).putLong(tombstones);
    return (fragments == 0 ? to : to.putLong(fragments).putLong(fragmentBytes)).array();
  }
}
