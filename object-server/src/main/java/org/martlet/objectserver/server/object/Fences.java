package org.martlet.objectserver.server.object;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Fence;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Keeps the [Fence] of a name. Like the promise, it is a tombstone that replicas share and forget.
///
/// - Threads: all but [#storing] block, and belong on the device's lane.
final class Fences {
  private Fences() {}

  /// A new fence fails after a later claim, which has not learnt of it. One that is older than its
  /// request is put back in the place of a withdrawn one.
  static Mutation storing(ChangeCall call, Fence fence) {
    Timestamp at = call.timestamp();
    ObjectState tombstone = ObjectState.tombstone(at);
    Metadata text = new Metadata(at, HeaderMap.of(fence.fields()));
    ObjectRecord record =
        new ObjectRecord(
            call.key().fence(),
            call.path(),
            new ObjectState(tombstone.data(), tombstone.contentType(), text));
    return new Mutation.Attended(
        new Mutation.Delete(record, Precondition.NONE, DueTargets.NONE),
        at.isAfter(fence.at()) ? Guard.NONE : Guard.NONE.withoutClaimAfter(at),
        Optional.empty());
  }

  /// Empty also if its write can replace nothing any more: that version was removed, or another one
  /// was chosen since, or a removal has made an older one current.
  static Optional<Fence> of(ObjectCall call) throws StoreFault {
    Optional<Fence> fence =
        call.device()
            .store()
            .read(call.key().fence())
            .flatMap(stored -> Fence.in(stored.record().state().metadata().headers()::get));
    return fence.isEmpty() || isOver(call, fence.get()) ? Optional.empty() : fence;
  }

  private static boolean isOver(ObjectCall call, Fence fence) throws StoreFault {
    ObjectKey own = call.key().own();
    // Without a removal, a device shows something older only because it is behind.
    Timestamp oldestSeen = fence.seen().first();
    return !fence.at().isAfter(chosenAt(call))
        || isRemoved(call, fence.at())
        || (oldestSeen.isAfter(data(call, call.device().store().current(own)))
            && (isRemoved(call, oldestSeen) || data(call, own).isAfter(fence.at())));
  }

  private static boolean isRemoved(ObjectCall call, Timestamp version) throws StoreFault {
    return call.device()
        .store()
        .lookup(call.key().with(Facet.VERSION, version))
        .filter(found -> !found.clocks().isLive() && !found.clocks().isMarker())
        .isPresent();
  }

  private static Timestamp data(ObjectCall call, ObjectKey key) throws StoreFault {
    return call.device().store().lookup(key).map(one -> one.clocks().data()).orElse(Timestamp.ZERO);
  }

  /// Marks the response to a read if the fence excludes what it shows as the current version.
  static void mark(ObjectCall call, Timestamp shown, Headers response) throws StoreFault {
    // The removal of the version null takes a fence out of the filter, but hides no other version.
    boolean mayBeFenced =
        BackendFields.isTrue(call.headers(), BackendHeaders.VERSIONED)
            || call.device().store().mayHaveFence(call.key());
    if (!mayBeFenced
        || call.headers().contains(BackendHeaders.OBJECT_VERSION)
        || !data(call, call.key().fence()).isAfter(shown)) {
      return;
    }
    // A claim sees only the chosen version, although later ones have been acknowledged.
    if (of(call).orElse(Fence.NONE).excludes(shown) && shown.isAfter(chosenAt(call))) {
      response.set(BackendHeaders.FENCED, "true");
    }
  }

  private static Timestamp chosenAt(ObjectCall call) throws StoreFault {
    return ReadHandler.madeCurrent(call).orElse(Timestamp.ZERO);
  }
}
