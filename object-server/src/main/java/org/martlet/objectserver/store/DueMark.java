package org.martlet.objectserver.store;

import org.martlet.common.model.ObjectHash;
import org.martlet.objectserver.state.ObjectKey;

/// A listing update that is due: the object's current row must be sent to a target.
///
/// @param target the number from the mutation, 0 to 63
/// @param sequence the object's sequence when the mark was read; any change of the object changes
///     it
public record DueMark(ObjectKey key, int target, long sequence) {
  /// A place in the order of marks, before all that have this sequence or a later one.
  public static DueMark before(long sequence) {
    return new DueMark(ObjectKey.whole(0, new ObjectHash(0, 0)), 0, Math.max(0, sequence - 1));
  }
}
