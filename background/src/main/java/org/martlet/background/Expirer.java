package org.martlet.background;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Replica;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.ExpiringObjects.Expiring;
import org.martlet.common.work.Page;

/// Deletes objects whose `X-Delete-At` has passed.
///
/// Every local device reports its expired objects. The first primary of an object that answers and
/// has it as expired does the work. It reads the state of a majority. If its expiry has passed,
/// [JudgedRemovals] ends that very state, with the expiry as the clock.
///
/// An expiry that keeps the version is the work of [ExpiredVersions].
///
/// - Invariant: the tombstone's clock depends only on the object's state. So two devices, or
///   one that repeats its work, make the same tombstone, and listings count it once.
/// - Threads: [#pass] one at a time; it blocks.
public final class Expirer extends DeviceService<ExpiringSource> {
  private static final int PAGE = 1000;

  private final ExpirerConfig config;
  private final Backends backends;
  private final EventNotes events;
  private final Majorities majorities;
  private final ExpiredVersions versions;

  /// The settings of buckets with copies; for one page.
  private final Map<ObjectPath, Headers> buckets = new ConcurrentHashMap<>();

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
    this.majorities = new Majorities(backends);
    this.versions = new ExpiredVersions(majorities, events);
  }

  @Override
  protected void pass(LocalDevice<ExpiringSource> device) throws ReplicaFault {
    long due = WitnessedClock.proven(clock()).minus(config.grace()).getEpochSecond();
    Page.eachPage(
        after -> device.source().expiring(due, after, PAGE),
        objects -> {
          buckets.clear();
          new Workers(config.concurrency()).each(objects, object -> expire(device, object, due));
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
        // Every primary may do this, because a version is hidden only once.
        versions.hide(place, due, head -> mayBeCopiedAgain(object, head), progress());
        return;
      }
      if (!isExecutor(place, self, due)) {
        return;
      }
      Optional<ObjectHead> front =
          majorities.head(object.version().isNull() ? place.current() : place);
      boolean isBehind =
          front.isPresent() && object.version().isNull() && !front.get().version().isNull();
      Optional<ObjectHead> head = isBehind ? majorities.head(place) : front;
      if (head.isEmpty()) {
        progress().left();
      } else if (isDue(head.get(), due) && !mayBeCopiedAgain(object, head.get())) {
        delete(place, head.get(), front.orElseThrow());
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
    Headers settings = buckets.get(bucket);
    if (settings == null) {
      settings = majorities.settings(bucket);
      buckets.put(bucket, settings);
    }
    return inflow.isPresent()
        ? !settings.getOr(inflow.get(), "").isEmpty()
        : ListingAttributes.isOpenImport(ListingAttributes.importIn(settings::get));
  }

  private static boolean isDue(ObjectHead head, long due) {
    return head.isLive() && head.deleteAt() > 0 && head.deleteAt() <= due;
  }

  /// Whether no primary before this one answers and has the object as expired.
  private boolean isExecutor(Place place, int self, long due) throws ReplicaFault {
    for (RingDevice earlier : place.primaries().subList(0, self)) {
      try {
        if (isDue(backends.head(earlier, place), due)) {
          return false;
        }
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw e;
        }
      }
    }
    return true;
  }

  /// With `X-If-Delete-At`, a device leaves a delete marker in the version's place. The place of
  /// the version `null` follows its clock, so that marker would come in front of later versions.
  ///
  /// @param front the current version if the expired one is `null`; otherwise the expired one
  private void delete(Place place, ObjectHead expired, ObjectHead front) throws ReplicaFault {
    boolean isBehind = !front.version().equals(expired.version());
    DeviceChange deletion =
        new DeleteVersion(expired.version(), isBehind, false, false)
            .at(tombstoneClock(expired.data(), expired.deleteAt()))
            .withIfDeleteAt(isBehind ? OptionalLong.empty() : OptionalLong.of(expired.deleteAt()))
            .withEvent(events.of(EventKind.EXPIRED, place.path()));
    JudgedState judged =
        expired.version().isNull() ? JudgedState.of(expired, front, 0) : JudgedState.of(expired);
    switch (majorities.remove(
        place, new JudgedRemovals.Removal(expired, judged, deletion, Optional.empty()))) {
      case REMOVED -> progress().done();
      case POSTPONED -> progress().left();
      case CHANGED, LOCKED -> {}
    }
  }

  /// The expiry itself, so that every device uses the same clock. If the body is newer, because its
  /// proxy's clock was ahead, it is the next moment after the body.
  static Timestamp tombstoneClock(Timestamp data, long deleteAt) {
    Timestamp end = Timestamp.ofTicks(deleteAt * Timestamp.TICKS_PER_SECOND);
    return end.isAfter(data) ? end : data.nextTick();
  }
}
