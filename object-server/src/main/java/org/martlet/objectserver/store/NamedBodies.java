package org.martlet.objectserver.store;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.objectserver.state.ObjectKey;

/// The coded bodies that a device's records name, or have named.
///
/// - Threads: any platform thread; blocks on the device.
public interface NamedBodies {
  /// @param named those of the wanted bodies that a record names
  /// @param isComplete false if the name has lost a record to damage
  /// @param isAtHome whether the name has records here, and none is known to be handed over
  record Search(Set<BodyId> named, boolean isComplete, boolean isAtHome) {}

  /// Searches all records of a name, as of one moment. It reads none of them but those that are
  /// gone: the index has the ids.
  Search search(ObjectKey own, Set<BodyId> wanted) throws StoreFault;

  /// Whether a record has a coded body, by the index alone.
  boolean isCoded(ObjectKey record) throws StoreFault;

  /// Whether the device has written a note of this body. It forgets that with the compaction of a
  /// note that was taken.
  boolean hasNoted(ObjectKey own, BodyId body) throws StoreFault;

  /// The oldest notes of replaced bodies after a sequence.
  List<Note> notes(long after, int limit) throws StoreFault;

  /// When the device was made, or raised to its disk format. It has been in use since then.
  Instant since() throws StoreFault;
}
