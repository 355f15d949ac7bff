package org.martlet.background.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.martlet.background.FakeCluster;
import org.martlet.background.FakeListings;
import org.martlet.background.FakeObject;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Transport;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.common.work.FoundContainers;
import org.martlet.common.work.Page;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Mover;

/// A cluster of machines with clocks of their own, one container with rules, and time that a test
/// moves.
final class LifecycleWorld implements Transport {
  static final ObjectPath CONTAINER = ObjectPath.container("AUTH_a", "c");
  static final List<Integer> PRIMARIES = List.of(0, 1, 2);

  final FakeCluster cluster = new FakeCluster();
  private final FakeListings listings = new FakeListings(cluster);
  final FakeVersions versions = new FakeVersions(cluster);
  private final Map<Integer, LifecycleExpirer> services = new HashMap<>();
  private final NavigableSet<String> names = new TreeSet<>();

  /// How far each machine's clock is ahead.
  final Map<Integer, Duration> ahead = new HashMap<>();

  private Predicate<Request> isAwaited = request -> false;
  private Runnable meanwhile = () -> {};

  Instant now = Instant.parse("2026-12-01T12:00:00Z");

  /// Each transition, as a name and a class.
  final List<String> moved = new ArrayList<>();

  boolean refusesMoves;
  int requests;

  /// The replicas of the container that had no room for its rules.
  final Set<Integer> full = new HashSet<>();

  /// What devices were asked for.
  final List<AgedSource.Wanted> asked = new ArrayList<>();

  LifecycleWorld(String rules) {
    listings.containers.put("AUTH_a", new HashSet<>(Set.of("c")));
    rules(rules);
  }

  /// A further container with the same rules, which lists the same names.
  void addContainer(String name) {
    listings.containers.get("AUTH_a").add(name);
    listings.attributes.put(name, listings.attributes.get("c"));
  }

  /// Opens an upload to `tmp/big`.
  ObjectPath upload() {
    listings.containers.put(".uploads_AUTH_a", new HashSet<>(Set.of("c~uploads")));
    Timestamp at = Timestamp.of(now);
    String name = "tmp/big\1\1%016x%016x".formatted(at.ticks(), 7);
    ObjectPath record = ObjectPath.object(".uploads_AUTH_a", "c~uploads", name);
    cluster.put(PRIMARIES, 0, record, at, 0);
    return record;
  }

  void rules(String rules) {
    listings.attributes.put("c", Headers.of(ListingAttributes.LIFECYCLE, rules));
    cluster.endLeases();
  }

  /// What a client does before the first of such requests of the service.
  void before(Predicate<Request> first, Runnable change) {
    isAwaited = first;
    meanwhile = change;
  }

  /// Swift's API has another container keep earlier versions.
  void archive() {
    listings.attributes.get("c").set("X-Container-Sysmeta-Versions-Location", "kept");
  }

  static ObjectPath path(String name) {
    return ObjectPath.object("AUTH_a", "c", name);
  }

  Timestamp put(String name, List<Integer> devices) {
    Timestamp at = Timestamp.of(now);
    names.add(name);
    cluster.put(devices, 0, path(name), at, 0);
    return at;
  }

  void pass(int machine) {
    services.computeIfAbsent(machine, this::service).pass();
  }

  LifecycleExpirer service(int machine) {
    return new LifecycleExpirer(
        new LifecycleConfig(Duration.ofHours(1), 1),
        cluster.backends(this),
        EventNotes.NONE,
        this::move,
        List.of(cluster.local(machine, new Source(machine))),
        () -> now.plus(ahead.getOrDefault(machine, Duration.ZERO)));
  }

  LifecycleTransitions transitions(int machine) {
    return new LifecycleTransitions(
        new LifecycleConfig(Duration.ofHours(1), 1),
        cluster.backends(this),
        this::move,
        List.of(cluster.local(machine, new Source(machine))),
        () -> now);
  }

  private Mover.Result move(ObjectPath path, ObjectHead head, String to) {
    if (refusesMoves) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "devices are away");
    }
    ObjectPath stored =
        versions.all.stream()
            .filter(version -> version.moment.equals(head.data()))
            .map(FakeVersions.Version::path)
            .findAny()
            .orElse(path);
    PRIMARIES.forEach(
        device -> cluster.on(device, 0, stored).headers.put(Attributes.STORAGE_CLASS, to));
    moved.add(stored.object() + " " + to);
    return Mover.Result.MOVED;
  }

  /// A mirror of the container that sends delete markers.
  void mirror(Timestamp completeUntil) {
    var mirror =
        new Mirror(
            "1".repeat(16),
            0,
            new MirrorTarget(MirrorTarget.Kind.MARTLET, "far", "", "", "b"),
            "",
            List.of(MirrorRule.forAll(MirrorRule.Option.MARKERS)),
            Timestamp.ZERO,
            Timestamp.ZERO,
            0,
            false,
            completeUntil);
    MirrorSettings.order(mirror).forEach(listings.attributes.get("c")::set);
    MirrorSettings.progress(mirror).forEach(listings.attributes.get("c")::set);
  }

  void keepVersions() {
    listings.attributes.get("c").set(ListingAttributes.VERSIONING, "true");
  }

  /// Forgets what a machine's service knew.
  void restart(int machine) {
    services.remove(machine);
  }

  boolean isThere(String name) {
    return newest(name).filter(object -> isLive(object, name)).isPresent();
  }

  private boolean isLive(FakeObject object, String name) {
    return PRIMARIES.stream()
        .anyMatch(
            device ->
                cluster.isLive(device, 0, path(name))
                    && cluster.on(device, 0, path(name)).data.equals(object.data));
  }

  /// What replicas know together.
  Optional<FakeObject> newest(String name) {
    return PRIMARIES.stream()
        .map(device -> cluster.on(device, 0, path(name)))
        .max((a, b) -> a.data.compareTo(b.data));
  }

  @Override
  public Response send(RingDevice device, Request request) throws ReplicaFault {
    requests++;
    if (isAwaited.test(request)) {
      isAwaited = other -> false;
      meanwhile.run();
    }
    Response response =
        request.target().contains("/replication/aged?")
            ? versions.answer(device, request)
            : versions.isRefused(device, request)
                ? Response.empty(409)
                : listings.send(device, versions.ofCurrent(device, request));
    if (full.contains(device.id().value())) {
      response.headers().remove(ListingAttributes.LIFECYCLE);
      if (request.headers().contains(BackendHeaders.TELL_FULL)) {
        Reserves.markFull(response.headers());
      }
    }
    Instant there = now.plus(ahead.getOrDefault(device.id().value(), Duration.ZERO));
    response.headers().set("Date", HttpDate.format(there.getEpochSecond()));
    return response;
  }

  /// A listing that is never late.
  private final class Source implements AgedSource {
    private final int machine;

    Source(int machine) {
      this.machine = machine;
    }

    @Override
    public Page<FoundContainers.Found> containers(Optional<String> from, int limit) {
      List<FoundContainers.Found> all = new ArrayList<>();
      for (String name : new TreeSet<>(listings.containers.get("AUTH_a"))) {
        long there = names.stream().filter(LifecycleWorld.this::isThere).count();
        String digest =
            "%s %d %d"
                .formatted(
                    listings.attributes.get(name).toString()
                        + listings.attributes.get(name).get(ListingAttributes.LIFECYCLE),
                    there,
                    versions.all.stream()
                        .mapToInt(one -> one.listed.size() + one.unlisted.size())
                        .sum());
        all.add(new FoundContainers.Found("AUTH_a", name, digest));
      }
      return Page.of(all, Optional.empty());
    }

    @Override
    public boolean index(ObjectPath container) {
      return true;
    }

    @Override
    public Page<Aged> aged(ObjectPath container, Wanted wanted, Optional<String> from, int limit) {
      asked.add(wanted);
      if (wanted.part() != Part.OBJECTS) {
        return Page.of(versions.aged(machine, wanted), Optional.empty());
      }
      List<Aged> found = new ArrayList<>();
      for (String name : names.tailSet(from.orElse(""), false)) {
        if (found.size() == limit) {
          return Page.of(found, Optional.of(found.getLast().name()));
        }
        long day = newest(name).map(object -> Days.of(object.data)).orElse(0L);
        if (isThere(name) && day <= wanted.last() && name.startsWith(wanted.prefix())) {
          found.add(new Aged(name, "", day, 10));
        }
      }
      return Page.of(found, Optional.empty());
    }
  }
}
