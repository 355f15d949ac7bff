package org.martlet.objectserver.server.object;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Fence;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DeviceStore;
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
    Metadata text = new Metadata(at, HeaderMap.of(Map.of(BackendHeaders.FENCE, fence.text())));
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
  /// was chosen since.
  static Optional<Fence> of(ObjectCall call) throws StoreFault {
    DeviceStore store = call.device().store();
    Fence fence =
        store
            .read(call.key().fence())
            .map(stored -> stored.record().state().metadata().headers().get(BackendHeaders.FENCE))
            .map(Fence::parse)
            .orElse(Fence.NONE);
    boolean isOver =
        !fence.at().isAfter(chosenAt(call))
            || store
                .lookup(call.key().with(Facet.VERSION, fence.at()))
                .filter(version -> !version.clocks().isLive() && !version.clocks().isMarker())
                .isPresent();
    return isOver ? Optional.empty() : Optional.of(fence);
  }

  /// Marks the response to a read if the fence excludes what it shows as the current version.
  static void mark(ObjectCall call, Timestamp shown, Headers response) throws StoreFault {
    DeviceStore store = call.device().store();
    if (!store.mayHaveFence(call.key())
        || call.headers().contains(BackendHeaders.OBJECT_VERSION)
        || store
            .lookup(call.key().fence())
            .filter(fence -> fence.clocks().data().isAfter(shown))
            .isEmpty()) {
      return;
    }
    Fence fence = of(call).orElse(Fence.NONE);
    // A claim sees only the chosen version, although later ones have been acknowledged.
    boolean isFenced =
        BackendFields.isTrue(call.headers(), BackendHeaders.VERSIONED)
            ? fence.excludes(shown) && shown.isAfter(chosenAt(call))
            : fence.overtakes(shown);
    if (isFenced) {
      response.set(BackendHeaders.FENCED, "true");
    }
  }

  private static Timestamp chosenAt(ObjectCall call) throws StoreFault {
    return ReadHandler.madeCurrent(call).orElse(Timestamp.ZERO);
  }
}
