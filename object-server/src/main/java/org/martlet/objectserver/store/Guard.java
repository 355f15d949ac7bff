package org.martlet.objectserver.store;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;

/// Conditions on a name that must hold when a mutation is committed, in addition to those on the
/// mutation's own record. The two steps of an exclusive write use them, and plain writes that must
/// not come between these.
///
/// @param claim the timestamp of the name's newest claim; empty if any will do
/// @param current the allowed data timestamps of the name's current state, zero for nothing; empty
///     if any will do
/// @param deleteAt the expiry that the current object must have, 0 for none; empty if any will do.
///     A POST changes it, but not the data timestamp
/// @param claimAtMost the latest timestamp that the name's claim may have; empty if any will do
public record Guard(
    Optional<Timestamp> claim,
    Set<Timestamp> current,
    OptionalLong deleteAt,
    Optional<Timestamp> claimAtMost) {
  public static final Guard NONE = new Guard(Optional.empty(), Set.of());

  public Guard {
    current = Set.copyOf(current);
  }

  public Guard(Optional<Timestamp> claim, Set<Timestamp> current) {
    this(claim, current, OptionalLong.empty(), Optional.empty());
  }

  /// The name's current state must not change.
  ///
  /// @param seen the current state; empty for nothing
  public static Guard unchanged(Optional<ObjectState> seen) {
    Timestamp data = seen.map(state -> state.data().timestamp()).orElse(Timestamp.ZERO);
    return new Guard(Optional.empty(), Set.of(data));
  }

  /// The same, and the name must have no claim after this timestamp.
  public Guard withoutClaimAfter(Timestamp at) {
    return new Guard(claim, current, deleteAt, Optional.of(at));
  }

  public boolean holds(ObjectKey key, IndexChange change) throws KeyValueFault {
    ObjectKey own = key.own();
    if ((claim.isPresent() || claimAtMost.isPresent())
        && !allows(data(change.get(own.with(Facet.CLAIM, Timestamp.ZERO))))) {
      return false;
    }
    if (current.isEmpty()) {
      return true;
    }
    @Nullable IndexEntry entry = change.get(change.current(own));
    return current.contains(data(entry)) && !expiresOtherwise(entry);
  }

  private boolean allows(Timestamp claimed) {
    return claim.orElse(claimed).equals(claimed) && !claimed.isAfter(claimAtMost.orElse(claimed));
  }

  /// A deletion that is sent again may find its own tombstone, which has no expiry.
  private boolean expiresOtherwise(@Nullable IndexEntry entry) {
    return deleteAt.isPresent()
        && entry != null
        && entry.isLive()
        && entry.deleteAt() != deleteAt.getAsLong();
  }

  private static Timestamp data(@Nullable IndexEntry entry) {
    return entry == null || entry.clocks() == null ? Timestamp.ZERO : entry.clocks().data();
  }
}
