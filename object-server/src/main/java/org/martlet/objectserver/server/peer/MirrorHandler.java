package org.martlet.objectserver.server.peer;

import com.google.common.collect.Comparators;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.common.json.StrictJson;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;
import org.martlet.objectserver.index.MirrorIndex;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.StoreFault;

/// `/<device>/replication/mirrors` and `mirror-entries`: the changes that wait for mirrors. The
/// [QueueHandler] takes them.
public final class MirrorHandler {
  private static final int MAX_QUESTION = 512 * MirrorEntry.MAX_PAGE;

  private final WholeBody bodies;

  public MirrorHandler(WholeBody bodies) {
    this.bodies = bodies;
  }

  CompletableFuture<Response> queues(Device device) {
    return device
        .lane()
        .call(
            () -> {
              device.checkAnswers();
              return Response.json(queues(device.store()));
            });
  }

  private static MirrorQueues queues(DeviceStore store) throws StoreFault {
    List<MirrorQueues.Backlog> queues = new ArrayList<>();
    for (MirrorIndex.Backlog one : store.mirrorBacklogs()) {
      Optional<MirrorIndex.Queued> first =
          store.mirrorEntries(one.queue(), Timestamp.ZERO, 1).stream().findFirst();
      Optional<String> gap =
          one.hasGap()
              ? store.lookup(MirroredChange.gapKey(one.queue())).map(QueueHandler::id)
              : Optional.empty();
      queues.add(
          new MirrorQueues.Backlog(
              one.queue(),
              first.map(entry -> entry.key().policy()).orElse(0),
              one.entries(),
              one.bytes(),
              first.map(MirrorIndex.Queued::position).orElse(one.newest()),
              one.newest(),
              gap));
    }
    return new MirrorQueues(queues, store.wholeSince().map(Timestamp::of));
  }

  CompletableFuture<Response> entries(Device device, ReplicationQuery query) {
    QueueId queue = query.parsed("queue", QueueId::parse);
    Timestamp after = query.parsed("after", Timestamp::parse);
    int limit = (int) query.number("limit", MirrorEntry.MAX_PAGE, 1, MirrorEntry.MAX_PAGE);
    return device.lane().call(() -> Response.json(page(device.store(), queue, after, limit)));
  }

  private static MirrorEntry.Page page(DeviceStore store, QueueId queue, Timestamp after, int limit)
      throws StoreFault {
    List<MirrorIndex.Queued> page = store.mirrorEntries(queue, after, limit);
    List<MirrorEntry> entries = new ArrayList<>();
    for (MirrorIndex.Queued queued : page) {
      Optional<String> id = store.lookup(queued.key()).map(QueueHandler::id);
      Optional<MirroredChange> found =
          QueueHandler.record(store, queued.key()).map(MirroredChange::of);
      if (id.isPresent() && found.isPresent()) {
        MirroredChange change = found.get();
        entries.add(
            new MirrorEntry(
                new MirrorEntry.Change(id.get(), change.changed().name(), change.at()),
                queued.position(),
                queued.key().policy(),
                change.path().toString(),
                change.bytes()));
      }
    }
    return new MirrorEntry.Page(
        entries, page.isEmpty() ? after : page.getLast().position(), page.size() == limit);
  }

  /// Tells another replica what this device has of its changes.
  CompletableFuture<Response> compare(Device device, Body body) {
    return bodies.read(
        device,
        body,
        MAX_QUESTION,
        bytes -> {
          List<MirrorEntry.Change> asked =
              StrictJson.read(bytes, MirrorEntry.Question.class).changes();
          List<ObjectKey> keys =
              asked.stream().map(change -> QueueHandler.read(change.id()).key()).toList();
          return device
              .lane()
              .call(
                  () -> {
                    List<MirrorEntry.Copy> copies = new ArrayList<>();
                    for (int i = 0; i < keys.size(); i++) {
                      ObjectKey entry = keys.get(i);
                      copies.add(
                          new MirrorEntry.Copy(
                              device.store().lookup(entry).map(QueueHandler::id),
                              reached(device.store(), entry.policy(), asked.get(i))));
                    }
                    return Response.json(new MirrorEntry.Answer(copies));
                  });
        });
  }

  private static Timestamp reached(DeviceStore store, int policy, MirrorEntry.Change change)
      throws StoreFault {
    ObjectKey key = ObjectKey.whole(policy, change.record());
    Timestamp latest =
        store.lookup(key).map(found -> found.clocks().newest()).orElse(Timestamp.ZERO);
    if (change.at().isAfter(latest)) {
      // The index does not have the clocks of registers.
      latest =
          Timestamp.max(
              latest,
              QueueHandler.record(store, key)
                  .map(found -> found.state().registers().newest())
                  .orElse(latest));
    }
    return Comparators.min(latest, change.at());
  }
}
