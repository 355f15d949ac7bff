package org.martlet.common.mirror;

import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;

/// Marks a version that a mirror has brought.
///
/// - Shape: [Attributes#REPLICA] has the components, with spaces between them.
///
/// @param ticks of the version's clock. A client's copy takes the attribute along, but has another
///     clock
/// @param from the [Inflow#bucketId] of its source
public record Replica(long ticks, String from, Timestamp arrived) {
  public static Optional<Replica> of(ObjectHead version) {
    String[] words = version.attributes().getOr(Attributes.REPLICA, "").split(" ");
    long ticks = version.data().ticks();
    return words.length >= 3 && words[0].equals(Long.toString(ticks))
        ? Optional.of(new Replica(ticks, words[1], Timestamp.parse(words[2])))
        : Optional.empty();
  }

  public String text() {
    return ticks + " " + from + " " + arrived;
  }
}
