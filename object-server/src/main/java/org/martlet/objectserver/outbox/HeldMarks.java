package org.martlet.objectserver.outbox;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.martlet.objectserver.store.DueMark;

/// The marks of rows that the listings on their own device have taken, and not yet synced.
///
/// - Bounds: the listings sync several times a second.
/// - Threads: any.
final class HeldMarks {
  /// Gets the marks of one sync together; must not block.
  interface Ending {
    void of(OutboxDevice device, List<DueMark> marks, boolean isSynced);
  }

  private record Sync(OutboxDevice device, CompletableFuture<?> done) {}

  private final Ending ending;
  private final Map<Sync, List<DueMark>> held = new HashMap<>();

  HeldMarks(Ending ending) {
    this.ending = ending;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the ending gets the failure
  void hold(OutboxDevice device, DueMark mark, CompletableFuture<?> synced) {
    Sync sync = new Sync(device, synced);
    if (add(sync, mark)) {
      synced.whenComplete((done, failure) -> ending.of(device, take(sync), failure == null));
    }
  }

  /// @return whether it is the first of this sync
  private synchronized boolean add(Sync sync, DueMark mark) {
    List<DueMark> marks = held.computeIfAbsent(sync, key -> new ArrayList<>());
    marks.add(mark);
    return marks.size() == 1;
  }

  private synchronized List<DueMark> take(Sync sync) {
    List<DueMark> marks = held.remove(sync);
    return marks == null ? List.of() : marks;
  }
}
