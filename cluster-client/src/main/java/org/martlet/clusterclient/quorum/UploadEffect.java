package org.martlet.clusterclient.quorum;

import java.util.Set;

/// What an [UploadDecision] wants its driver to do next: an [Effect] as for every change, or
/// something with the body.
public sealed interface UploadEffect
    permits Effect,
        UploadEffect.Begin,
        UploadEffect.Join,
        UploadEffect.Await,
        UploadEffect.Drop,
        UploadEffect.Doubt {
  /// Send the body to these slots, and keep its beginning for those that have not answered.
  record Begin(Set<Integer> slots) implements UploadEffect {}

  /// Send the body to this slot as well: its device has consented after the others.
  record Join(int slot) implements UploadEffect {}

  /// Keep the whole body for this slot, or report it as failed if that is too late: its device has
  /// not consented yet, and the others are not enough any more.
  record Await(int slot) implements UploadEffect {}

  /// Give up a slot: it is too slow.
  record Drop(int slot) implements UploadEffect {}

  /// Too few devices are left. Find out whether others would take the body from these later, and
  /// abandon the upload if not.
  record Doubt() implements UploadEffect {}
}
