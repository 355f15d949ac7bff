package org.martlet.background;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerReplicas;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.ObjectReader;
import org.martlet.background.backend.ObjectView;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.ReplicaState;
import org.martlet.background.backend.Reply;
import org.martlet.common.event.EventKind;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.ExpiringObjects.Expiring;
import org.martlet.common.work.Page;

/// Deletes objects whose `X-Delete-At` has passed.
///
/// Every local device reports its expired objects. The first primary of an object that answers and
/// has it as expired does the work. It reads the states of a majority and merges them. If the
/// merged expiry has passed, it sends a DELETE to every primary that has the same expiry, with this
/// expiry as its condition and as its clock.
///
/// An expiry that keeps the version is the work of [ExpiredVersions].
///
/// - Invariant: the tombstone's clock depends only on the object's merged state. So two devices, or
///   one that repeats its work, make the same tombstone, and listings count it once.
/// - Races: a later PUT has a later clock (409). An extension changes the condition (412), or is
///   already in the merged state. If an extension reached less than a majority, it was never
///   acknowledged: it loses against the tombstone, or wins if the object still exists.
/// - Threads: [#pass] one at a time; it blocks.
public final class Expirer extends DeviceService<ExpiringSource> {
  private static final int PAGE = 1000;

  private final ExpirerConfig config;
  private final Backends backends;
  private final EventNotes events;
  private final ObjectReader reader;
  private final ExpiredVersions versions;

  /// The settings of buckets with copies; for one page.
  private final Map<ObjectPath, ContainerReplicas> buckets = new ConcurrentHashMap<>();

  /// @param events makes the events of deletions
  /// @param devices of this node with objects
  public Expirer(
      ExpirerConfig config,
      Backends backends,
      EventNotes events,
      Iterable<LocalDevice<ExpiringSource>> devices,
      InstantSource clock) {
    super("expirer", config.interval(), devices, clock);
    this.config = config;
    this.backends = backends;
    this.events = events;
    this.reader = new ObjectReader(backends);
    this.versions = new ExpiredVersions(backends, events);
  }

  @Override
  protected void pass(LocalDevice<ExpiringSource> device) throws ReplicaFault {
    long due = clock().instant().minus(config.grace()).getEpochSecond();
    Page.eachPage(
        after -> device.source().expiring(due, after, PAGE),
        objects -> {
          buckets.clear();
          backends
              .workers(config.concurrency())
              .each(objects, object -> expire(device, object, due));
        });
  }

  private void expire(LocalDevice<?> device, Expiring object, long due) {
    try {
      Place place = backends.place(object.path(), object.policy()).of(object.version());
      int self = place.indexOf(device.isIt());
      if (self < 0) {
        return;
      }
      if (object.hides()) {
        // Every primary does this: an earlier one may be of a release that does not.
        versions.hide(place, due, head -> mayBeCopiedAgain(object, head), progress());
        return;
      }
      List<ReplicaState> before = new ArrayList<>();
      if (!isExecutor(place, self, due, before)) {
        return;
      }
      ObjectReader.Reading reading = reader.readAll(place, before, self);
      if (reading.view().known() < place.majority()) {
        progress().left();
        return;
      }
      Optional<ObjectHead> live = reading.view().live();
      long deleteAt = live.map(ObjectHead::deleteAt).orElse(0L);
      if (live.isPresent()
          && deleteAt > 0
          && deleteAt <= due
          && !mayBeCopiedAgain(object, live.get())) {
        delete(place, reading.view(), live.get().data(), deleteAt);
      }
    } catch (ReplicaFault e) {
      progress().failed(object.path().toString(), e);
    }
  }

  /// The source of an open import may write the name anew, and a tombstone would keep that out as a
  /// client's deletion. A delete marker would hide what it has written before the expiry.
  private boolean mayBeCopiedAgain(Expiring object, ObjectHead live) throws ReplicaFault {
    Optional<String> inflow =
        Replica.of(live)
            .filter(any -> object.hides())
            .map(replica -> ListingAttributes.INFLOW + replica.from());
    if (!ForeignClock.is(live.data()) && inflow.isEmpty()) {
      return false;
    }
    ObjectPath bucket =
        ObjectPath.container(object.path().account(), String.valueOf(object.path().container()));
    ContainerReplicas settings = buckets.get(bucket);
    if (settings == null) {
      settings = ContainerReplicas.ask(backends, bucket);
      buckets.put(bucket, settings);
    }
    return settings.any(
        told ->
            inflow.isPresent()
                ? !told.getOr(inflow.get(), "").isEmpty()
                : ListingAttributes.isOpenImport(told.getOr(ListingAttributes.IMPORT, "")));
  }

  /// Whether no primary before this one answers and has the object as expired.
  ///
  /// @param states receives the states from those that answer
  private boolean isExecutor(Place place, int self, long due, List<ReplicaState> states)
      throws ReplicaFault {
    for (RingDevice earlier : place.primaries().subList(0, self)) {
      try {
        ReplicaState state = reader.read(earlier, place);
        if (state.isDueBy(due)) {
          return false;
        }
        states.add(state);
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw e;
        }
      }
    }
    return true;
  }

  /// Sends the tombstone to every primary that has the object with this expiry. The others get it
  /// from them: they have older data, and replication updates them.
  private void delete(Place place, ObjectView view, Timestamp data, long deleteAt)
      throws ReplicaFault {
    Timestamp at = tombstoneClock(data, deleteAt);
    DeviceChange deletion =
        new DeleteVersion(place.version().orElseThrow())
            .at(at)
            .withIfDeleteAt(OptionalLong.of(deleteAt))
            .withEvent(events.of(EventKind.EXPIRED, place.path()));
    int deleted = 0;
    boolean failed = false;
    for (ReplicaState state : view.states()) {
      boolean takesIt = state.head().isLive() && state.head().deleteAt() == deleteAt;
      if (!takesIt || !place.primaries().contains(state.device())) {
        continue;
      }
      try {
        Reply reply = backends.change(state.device(), place, deletion);
        if (changed(reply, at)) {
          break;
        }
        deleted += reply.isSuccess() ? 1 : 0;
      } catch (ReplicaFault e) {
        progress().failed(place.path().toString(), e);
        failed = true;
      }
    }
    if (deleted > 0) {
      progress().done();
    } else if (failed) {
      progress().left();
    }
  }

  /// The expiry itself, so that every device uses the same clock. If the body is newer, because its
  /// proxy's clock was ahead, it is the next moment after the body.
  static Timestamp tombstoneClock(Timestamp data, long deleteAt) {
    Timestamp end = Timestamp.ofTicks(deleteAt * Timestamp.TICKS_PER_SECOND);
    return end.isAfter(data) ? end : data.nextTick();
  }

  /// Whether somebody extended the expiry, or wrote the object again, since it was read.
  private static boolean changed(Reply reply, Timestamp at) {
    if (reply.status() == 412) {
      return true;
    }
    @Nullable Timestamp stored = reply.stored();
    return reply.status() == 409 && stored != null && stored.isAfter(at);
  }
}
