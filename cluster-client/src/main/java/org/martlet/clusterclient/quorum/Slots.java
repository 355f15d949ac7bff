package org.martlet.clusterclient.quorum;

import java.util.Set;

/// The slots of a change's present round, for the driver that finds devices for them. [Effect]
/// explains slots and rounds.
public interface Slots {
  int round();

  /// Adds a slot that waits for an answer, and returns its number.
  int addSlot();

  void makeOptional(int slot);

  boolean isOptional(int slot);

  /// The slots that are not optional, and have no answer.
  Set<Integer> awaited();

  /// Whether the decision could do without those.
  boolean isInGrace();
}
