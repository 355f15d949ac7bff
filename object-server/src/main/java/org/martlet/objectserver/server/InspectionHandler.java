package org.martlet.objectserver.server;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;

/// `GET /<device>/inspection`: describes a device and its content. With `?path=/a/c/o[&policy=0]`,
/// it describes one object, and verifies every checksum; with `?fragment=NAME`, one fragment.
/// Requests must be signed, since the answer has names and metadata.
///
/// - Bounds: one inspection at a time for each device, on a thread of its own beside those for
///   clients. A few may wait; all others get 503.
/// - Changes nothing.
final class InspectionHandler {
  static final String PATH = "/inspection";

  private static final DeviceLane.Limits LIMITS =
      new DeviceLane.Limits(1, 4, Duration.ofSeconds(60));

  private final PathHasher hasher;
  private final LongSupplier nanos;
  private final Map<String, DeviceLane> lanes = new ConcurrentHashMap<>();

  /// @param nanos counts up from an arbitrary number
  InspectionHandler(PathHasher hasher, LongSupplier nanos) {
    this.hasher = hasher;
    this.nanos = nanos;
  }

  void add(String device) {
    lanes.put(
        device,
        new DeviceLane(
            "inspect-" + device,
            LIMITS,
            nanos,
            () -> new Refused(503, "Too many inspections of the device at once")));
  }

  /// A running inspection ends by itself, because its device is closed.
  void remove(String device) {
    DeviceLane lane = lanes.remove(device);
    if (lane != null) {
      lane.close(Duration.ZERO);
    }
  }

  /// @param policy checks that there is a policy with this index
  CompletableFuture<Response> get(Device device, String rawQuery, PolicyCheck policy) {
    QueryString query = QueryString.parse(rawQuery);
    @Nullable String path = query.get("path");
    if (!query.malformed().isEmpty()) {
      throw new Refused(412, "The query is not UTF-8");
    }
    DeviceLane lane = lanes.get(device.name());
    if (lane == null) {
      throw new Refused(507, "Drive " + device.name() + " is closed");
    }
    @Nullable String fragment = query.get("fragment");
    if (fragment != null) {
      ObjectKey key =
          FragmentRecords.key(policy.check(query.getOr("policy", "0")), fragment(fragment));
      return lane.call(() -> Response.json(device.store().inspect(key)));
    }
    if (path == null) {
      return lane.call(() -> Response.json(device.store().describe()));
    }
    int index = policy.check(query.getOr("policy", "0"));
    ObjectKey own = ObjectKey.whole(index, hasher.hash(object(path)));
    boolean isOfCurrent = "true".equals(query.get("current"));
    return lane.call(
        () ->
            Response.json(device.store().inspect(isOfCurrent ? device.store().current(own) : own)));
  }

  private static FragmentName fragment(String name) {
    try {
      return FragmentName.parse(name);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "Invalid fragment: " + e.getMessage());
    }
  }

  /// Knows the storage policies.
  interface PolicyCheck {
    /// @throws Refused 503 if there is no policy with this index
    int check(String index);
  }

  private static ObjectPath object(String path) {
    String[] names = path.split("/", 4);
    if (names.length == 4 && names[0].isEmpty()) {
      try {
        return ObjectPath.object(names[1], names[2], names[3]);
      } catch (IllegalArgumentException e) {
        throw new Refused(400, "Invalid path: " + e.getMessage());
      }
    }
    throw new Refused(400, "Invalid path: not /account/container/object");
  }

  void refuseOverdue() {
    lanes.values().forEach(DeviceLane::refuseOverdue);
  }

  /// Accepts no more requests, and waits for the running ones. The devices are closed later, which
  /// ends the reading of a large body.
  void close(Duration limit) {
    lanes.values().forEach(lane -> lane.close(limit));
  }
}
