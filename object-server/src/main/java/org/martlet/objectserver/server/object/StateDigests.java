package org.martlet.objectserver.server.object;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.replication.RecordRange;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.StoreFault;

/// Computes the digest of a [ShownState]. It covers the record that is shown, and the records that
/// make it the current one: two devices may show the same version, one because it has removed a
/// newer one, and the other because it never got that.
///
/// - Invariant: servers of all releases compute the same digest for the same records.
/// - Threads: the device's; reads only the index.
final class StateDigests {
  private StateDigests() {}

  /// @param clocks of the record that is shown; empty if there is none
  static String of(ObjectCall call, ObjectKey shown, Optional<ObjectClocks> clocks)
      throws StoreFault {
    boolean choosesVersion =
        BackendFields.isTrue(call.headers(), BackendHeaders.VERSIONED)
            && !call.headers().contains(BackendHeaders.OBJECT_VERSION);
    List<IndexedObject> others =
        choosesVersion ? rivals(call.device().store(), shown, clocks) : List.of();
    // A choice may have come since the record was found. Together, they would pass for the state of
    // a device that lacks the chosen version, so this response must agree with no other.
    if (others.stream().anyMatch(other -> other.key().facet() == Facet.CHOICE)
        && !call.shown().equals(shown)) {
      return UUID.randomUUID().toString();
    }
    return of(shown, clocks, others);
  }

  /// @param others the records that make it the current one
  static String of(ObjectKey shown, Optional<ObjectClocks> clocks, List<IndexedObject> others) {
    if (clocks.isEmpty() && others.isEmpty()) {
      return ShownState.NO_RECORD;
    }
    Hasher digest = Hashing.murmur3_128().newHasher();
    clocks.ifPresent(found -> add(digest, shown, found));
    others.forEach(other -> add(digest, other.key(), other.clocks()));
    return digest.hash().toString();
  }

  /// The name's own record, its choice, and the versions that the shown record does not hide.
  private static List<IndexedObject> rivals(
      DeviceStore store, ObjectKey shown, Optional<ObjectClocks> clocks) throws StoreFault {
    List<IndexedObject> found = new ArrayList<>();
    store.lookup(shown.own()).ifPresent(found::add);
    store.lookup(shown.own().with(Facet.CHOICE, Timestamp.ZERO)).ifPresent(found::add);
    Timestamp since =
        shown.isOwn()
            ? clocks
                .filter(own -> own.isLive() || own.isMarker())
                .map(ObjectClocks::data)
                .orElse(Timestamp.ZERO)
            : shown.moment();
    RecordRange versions = RecordRange.versionsSince(shown.hash(), since);
    found.addAll(
        store
            .scan(shown.policy(), versions, ShownState.MAX_VERSIONS, any -> true, () -> false)
            .objects());
    return found;
  }

  private static void add(Hasher digest, ObjectKey key, ObjectClocks clocks) {
    digest.putInt(key.facet().code()).putBoolean(clocks.deleted());
    for (Timestamp clock :
        List.of(key.moment(), clocks.data(), clocks.contentType(), clocks.metadata())) {
      digest.putLong(clock.ticks()).putLong(clock.offset());
    }
    digest.putLong(clocks.etag().high()).putLong(clocks.etag().low());
    digest.putLong(clocks.size()).putInt(clocks.headersTag());
  }
}
