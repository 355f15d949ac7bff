package org.martlet.objectserver.server.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.event.EventNote;
import org.martlet.common.model.Facet;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListingRow;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.StoreFault;

/// The additions to a change: an event and entries for mirrors, which wait on the device, and the
/// promised claim of an exclusive write.
final class Events {
  /// The data header of an event's record with its text.
  private static final String TEXT = "Event";

  /// The version that has changed; absent without versions.
  private static final String VERSION = "Version";

  /// The size of a new body, as listings show it.
  private static final String SIZE = "Size";

  private static final String ETAG = "Etag";

  /// The content type of a new body, unless it is too long for a page of the queue.
  private static final String TYPE = "Type";

  private Events() {}

  /// The change, with the additions that the request asks for.
  ///
  /// @param condition must hold, unless the request has a promise to be the only one
  /// @throws org.martlet.common.protocol.Refused 503 if the device may have forgotten promises
  static Mutation attend(ChangeCall call, Guard condition, Mutation change) throws StoreFault {
    Guard guard = call.change().isClaimed() ? promised(call) : plain(call, condition);
    Optional<ObjectRecord> event = call.change().event().map(text -> event(call, text, change));
    List<MirroredChange> mirrored = mirrored(call, change);
    return guard.equals(Guard.NONE) && event.isEmpty() && mirrored.isEmpty()
        ? change
        : new Mutation.Attended(change, guard, event, mirrored);
  }

  private static List<MirroredChange> mirrored(ChangeCall call, Mutation change) {
    if (call.change().mirrors().isEmpty()) {
      return List.of();
    }
    long bytes =
        change instanceof Mutation.Put put && put.key().facet() != Facet.CHOICE
            ? ListingRows.shownSize(ListingRows.row(put.record()))
            : 0;
    return call.change().mirrors().stream()
        .map(queue -> new MirroredChange(queue, change.key(), call.path(), call.timestamp(), bytes))
        .toList();
  }

  private static Guard plain(ChangeCall call, Guard condition) {
    return call.change().heedsPromises()
        ? condition.withoutClaimAfter(call.timestamp())
        : condition;
  }

  private static Guard promised(ChangeCall call) throws StoreFault {
    Standings.mustKnowAll(call);
    DeviceChange change = call.change();
    return new Guard(
        Optional.of(change.promise()),
        Set.copyOf(change.claimed()),
        change.ifDeleteAt(),
        Optional.empty());
  }

  private static ObjectRecord event(ChangeCall call, String text, Mutation change) {
    Timestamp timestamp = call.timestamp();
    Map<String, String> facts = new HashMap<>();
    facts.put(TEXT, text);
    if (change.key().facet() == Facet.VERSION) {
      facts.put(VERSION, change.key().moment().internal());
    }
    if (change instanceof Mutation.Put put && put.key().facet() != Facet.CHOICE) {
      ListingRow shown = ListingRows.row(put.record());
      facts.put(SIZE, Long.toString(ListingRows.shownSize(shown)));
      facts.put(ETAG, ListedForm.parse(shown.etag()).etag());
      Optional.of(ListingRows.shownType(shown))
          .filter(EventNote.Shown::fits)
          .ifPresent(type -> facts.put(TYPE, type));
    }
    ObjectState state =
        ObjectState.put(timestamp, Etag.NONE, 0, HeaderMap.of(facts), "", HeaderMap.EMPTY);
    return new ObjectRecord(call.key().with(Facet.EVENT, timestamp), call.path(), state);
  }
}
