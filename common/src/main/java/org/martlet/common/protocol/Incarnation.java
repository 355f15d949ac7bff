package org.martlet.common.protocol;

import java.util.Comparator;
import org.martlet.common.model.Timestamp;

/// One life of a container, from its creation to its deletion. It determines the storage policy.
///
/// Two replicas may know different lives. If one life follows the deletion of the other, the later
/// one wins. If both are creations of the same life, because the replicas did not see each other,
/// the earlier one wins: objects may already use its policy.
///
/// @param after the deletion before it, [Timestamp#ZERO] for the first life
/// @param at when it was created
/// @param policy the storage policy's index
public record Incarnation(Timestamp after, Timestamp at, int policy) {
  /// No proxy gives a creation this offset.
  private static final long CLOSED = Long.MAX_VALUE;

  private static final Comparator<Incarnation> ORDER =
      Comparator.comparing(Incarnation::after)
          .thenComparing(Incarnation::at, Comparator.reverseOrder())
          .thenComparing(Incarnation::policy, Comparator.reverseOrder());

  /// The life that counts if both are known; commutative, associative, idempotent.
  public static Incarnation merge(Incarnation a, Incarnation b) {
    return ORDER.compare(a, b) >= 0 ? a : b;
  }

  /// The same life of a container whose settings are lost. It loses against any replica that has
  /// them, and wins against a client's later creation.
  public Incarnation closed() {
    return new Incarnation(after, new Timestamp(at.ticks(), CLOSED), policy);
  }

  public boolean isClosed() {
    return at.offset() == CLOSED;
  }

  /// Wins against [#closed].
  public Incarnation reopened() {
    return new Incarnation(after, Timestamp.ofTicks(at.ticks()), policy);
  }
}
