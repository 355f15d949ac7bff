package org.martlet.background;

import static java.time.ZoneOffset.UTC;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.background.backend.Transport;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.ring.RingDevice;
import tools.jackson.databind.json.JsonMapper;

/// Containers in front of a [FakeCluster]: replicas share their rows, but not what
/// they know of themselves.
public final class FakeListings implements Transport {
  final FakeCluster cluster;

  /// Containers by account, as all account servers list them.
  public final Map<String, Set<String>> containers = new HashMap<>();

  /// The policy that each device has for containers.
  final Map<Integer, Integer> policies = new HashMap<>(Map.of(0, 0, 1, 0, 2, 0));

  /// What all replicas of containers say besides, by the containers' names.
  public final Map<String, Headers> attributes = new HashMap<>();

  private final JsonMapper json = new JsonMapper();

  public FakeListings(FakeCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Response send(RingDevice device, Request request) throws ReplicaFault {

    if (request.rawPath().contains("/replication/")) {
      return Response.empty(501);
    }
    String[] parts = request.rawPath().split("/", 6);
    if (parts.length == 6) {
      return cluster.send(device, request);
    }
    cluster.before.request(device, request);
    int id = device.id().value();
    if (cluster.down.contains(id)) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, device.device() + " is down");
    }
    if (request.method().equals("UPDATE")) {
      return update(request);
    }
    cluster.log.add(device.device() + " " + request.method() + " " + request.target());
    String account = PercentCoding.decode(parts[3]);
    synchronized (cluster) {
      return container(id, account, PercentCoding.decode(parts[4]), request);
    }
  }

  private Response update(Request request) {
    byte[] body = Bodies.readAll(request.body(), UpdateBatch.MAX_BYTES).join();
    List<Integer> statuses = new ArrayList<>();
    for (UpdateBatch.RowUpdate update : UpdateBatch.decodeRows(body)) {
      for (ListingRow row : update.rows()) {
        ObjectPath path =
            ObjectPath.object(
                update.container().account(),
                update.container().container(),
                FakeCluster.nameOf(row.name(), version(row)));
        synchronized (cluster) {
          cluster.rows.tell(path, row);
        }
      }
      statuses.add(201);
    }
    return new Response(200, new Headers(), Body.of(UpdateBatch.encodeResults(statuses)));
  }

  private static String version(ListingRow row) {
    Timestamp moment = row.version().moment();
    return moment.equals(Timestamp.ZERO) ? "null" : moment.internal();
  }

  private Response container(int device, String account, String name, Request request) {
    Set<String> known = containers.getOrDefault(account, Set.of());
    Headers headers =
        Headers.of("X-Backend-Timestamp", Timestamp.ofTicks(1).internal())
            .set("X-Backend-Storage-Policy-Index", policies.getOrDefault(device, 0));
    if (!known.contains(name)) {
      return Response.empty(404);
    }
    attributes.getOrDefault(name, new Headers()).forEach(headers::set);
    switch (request.method()) {
      case "HEAD":
        return Response.empty(204, headers);

      default:
        int policy =
            Integer.parseInt(request.headers().getOr("X-Backend-Storage-Policy-Index", "0"));
        Set<String> names = live(account, name, row -> row.policy() == policy);

        return page(names, object -> row(ObjectPath.object(account, name, object)), request);
    }
  }

  private Set<String> live(String account, String name, Predicate<ListingRow> wanted) {
    Set<String> names = new TreeSet<>();
    cluster.rows.forEach(
        (path, row) -> {
          if (path.account().equals(account)
              && String.valueOf(path.container()).equals(name)
              && !row.deleted()
              && wanted.test(row)) {
            names.add(String.valueOf(path.object()));
          }
        });
    return names;
  }

  private Map<String, Object> row(ObjectPath path) {
    ListingRow row = cluster.rows.get(path);
    Map<String, Object> json = new HashMap<>();
    String[] called = String.valueOf(path.object()).split("\n", 2);
    json.put("name", called[0]);
    json.put("version_id", called.length == 1 ? "null" : called[1]);
    json.put("bytes", 10);
    json.put("last_modified", LocalDateTime.ofInstant(row.data().toInstant(), UTC).toString());

    return json;
  }

  private Response page(Set<String> all, Function<String, Map<String, ?>> row, Request request) {
    QueryString query = QueryString.parse(request.rawQuery());
    String version = query.getOr("version_marker", "");
    String marker =
        FakeCluster.nameOf(query.getOr("marker", ""), version.isEmpty() ? "null" : version);
    List<Map<String, ?>> page = new ArrayList<>();
    new TreeSet<>(all)
        .stream()
            .filter(name -> name.compareTo(marker) > 0)
            .limit(2)
            .forEach(name -> page.add(row.apply(name)));
    byte[] body = json.writeValueAsString(page).getBytes(StandardCharsets.UTF_8);
    return new Response(200, new Headers(), Body.of(body));
  }
}
