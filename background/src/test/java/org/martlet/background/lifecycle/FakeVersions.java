package org.martlet.background.lifecycle;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.background.FakeCluster;
import org.martlet.background.FakeObject;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.AgedObjects.Aged;

/// Versions of objects in a [FakeCluster], and what each replica of their container has heard.
final class FakeVersions {
  private final FakeCluster cluster;

  /// In the order in which they were written.
  final List<Version> all = new ArrayList<>();

  FakeVersions(FakeCluster cluster) {
    this.cluster = cluster;
  }

  /// One version, and the replicas that list it, or do not any more.
  static final class Version {
    final String name;

    /// `null` if it was written without versioning.
    final String id;

    final Timestamp moment;
    final boolean isMarker;
    final Set<Integer> listed = new HashSet<>();
    final Set<Integer> unlisted = new HashSet<>();

    /// Whether a client removed it.
    boolean isRemoved;

    Version(String name, String id, Timestamp moment, boolean isMarker) {
      this.name = name;
      this.id = id;
      this.moment = moment;
      this.isMarker = isMarker;
    }

    ObjectPath path() {
      return LifecycleWorld.path(FakeCluster.nameOf(name, id));
    }

    @Override
    public String toString() {
      return name + (isMarker ? " marker " : " ") + moment;
    }
  }

  /// @param devices that take it
  /// @param hear which replicas of the container hear of it
  Version write(
      String name, Timestamp at, boolean isMarker, List<Integer> devices, List<Integer> hear) {
    Version version = new Version(name, at.internal(), at, isMarker);
    if (isMarker) {
      cluster.mark(devices, 0, version.path(), at);
    } else {
      cluster.put(devices, 0, version.path(), at, 0);
    }
    version.listed.addAll(hear);
    all.add(version);
    return version;
  }

  /// Writes on all devices, without versioning.
  Version writeNull(String name, Timestamp at) {
    Version version = new Version(name, "null", at, false);
    cluster.put(LifecycleWorld.PRIMARIES, 0, version.path(), at, 0);
    version.listed.addAll(LifecycleWorld.PRIMARIES);
    all.add(version);
    return version;
  }

  /// A client removes a version for good.
  void remove(Version version, Timestamp at, List<Integer> devices, List<Integer> hear) {
    cluster.delete(devices, 0, version.path(), at);
    version.isRemoved = true;
    version.unlisted.addAll(hear);
  }

  /// All replicas of the container hear of all that they missed.
  void catchUp() {
    for (Version version : all) {
      version.listed.addAll(LifecycleWorld.PRIMARIES);
      if (version.isRemoved) {
        version.unlisted.addAll(LifecycleWorld.PRIMARIES);
      }
    }
  }

  /// Whether no replica knows that it was removed.
  boolean isThere(Version version) {
    return LifecycleWorld.PRIMARIES.stream()
        .flatMap(device -> cluster.find(device, 0, version.path()).stream())
        .noneMatch(object -> object.data.isAfter(version.moment));
  }

  /// What a replica lists of a name, the newest last. It hears at once of what services remove.
  private List<Version> listed(int machine, String name) {
    return all.stream()
        .filter(version -> version.name.equals(name) && version.listed.contains(machine))
        .filter(version -> !version.unlisted.contains(machine))
        .filter(version -> version.isRemoved || isThere(version))
        .toList();
  }

  List<Aged> aged(int machine, AgedSource.Wanted wanted) {
    List<Aged> found = new ArrayList<>();
    for (String name : new HashSet<>(all.stream().map(version -> version.name).toList())) {
      List<Version> listed = listed(machine, name);
      if (wanted.part() == AgedSource.Part.MARKERS) {
        if (listed.size() == 1 && listed.getFirst().isMarker) {
          add(listed.getFirst(), listed.getFirst().moment, wanted, found);
        }
        continue;
      }
      int newer = 0;
      for (int i = listed.size() - 2; i >= 0; i--) {
        if (newer >= wanted.newer()) {
          add(listed.get(i), listed.get(i + 1).moment, wanted, found);
        }
        newer += listed.get(i).isMarker ? 0 : 1;
      }
    }
    return found;
  }

  private static void add(
      Version version, Timestamp since, AgedSource.Wanted wanted, List<Aged> to) {
    long day = Days.of(since);
    if (day <= wanted.last()) {
      to.add(new Aged(version.name, version.id, day, 10));
    }
  }

  /// Answers what other servers ask a replica of the container.
  Response answer(RingDevice device, Request request) throws ReplicaFault {
    int machine = device.id().value();
    if (cluster.down.contains(machine)) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, device.device() + " is down");
    }
    QueryString query = QueryString.parse(request.rawQuery());
    String answer = "{\"whole\": true}";
    if (request.method().equals("GET")) {
      boolean isMarker = query.getOr("of", "").equals("markers");
      AgedSource.Wanted wanted =
          new AgedSource.Wanted(
              isMarker ? AgedSource.Part.MARKERS : AgedSource.Part.VERSIONS,
              Integer.parseInt(query.getOr("newer", "0")),
              Long.parseLong(query.getOr("last", "")),
              "",
              0,
              100,
              false,
              0,
              Optional.empty());
      boolean isDue =
          aged(machine, wanted).stream()
              .anyMatch(
                  aged ->
                      aged.name().equals(query.get("prefix"))
                          && aged.version().equals(query.get("version")));
      answer = "{\"due\": " + isDue + "}";
    }
    return new Response(200, new Headers(), Body.of(answer.getBytes(StandardCharsets.UTF_8)));
  }

  /// Has a question for what a name stands for ask for the newest version that a device has.
  Request ofCurrent(RingDevice device, Request request) {
    String[] parts = request.rawPath().split("/", 6);
    if (parts.length < 6 || request.headers().contains(BackendHeaders.OBJECT_VERSION)) {
      return request;
    }
    Headers headers = request.headers().copy();
    current(device, parts[5])
        .ifPresent(version -> headers.set(BackendHeaders.OBJECT_VERSION, version.id));
    return new Request(request.method(), request.target(), headers, request.body());
  }

  /// Whether a device keeps a version because it is the current one.
  boolean isRefused(RingDevice device, Request request) {
    String version = request.headers().getOr(BackendHeaders.OBJECT_VERSION, "");
    return request.headers().contains(BackendHeaders.IF_OLDER)
        && current(device, request.rawPath().split("/", 6)[5])
            .filter(current -> current.id.equals(version))
            .isPresent();
  }

  private Optional<Version> current(RingDevice device, String rawName) {
    String name = PercentCoding.decode(rawName);
    return all.stream()
        .filter(version -> version.name.equals(name) && has(device.id().value(), version))
        .reduce((older, newer) -> newer);
  }

  private boolean has(int machine, Version version) {
    return cluster
        .find(machine, 0, version.path())
        .map((FakeObject object) -> object.data.equals(version.moment))
        .orElse(false);
  }
}
