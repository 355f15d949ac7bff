package org.martlet.storageservice.container;

import com.google.common.base.Splitter;
import com.google.common.base.Ticker;
import com.google.common.collect.Maps;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LeaseTable;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.Standing;

/// Three replicas of one container in memory, which grant leases as container servers do.
final class LeasingReplicas implements ListingReplicas {
  private record Value(Timestamp clock, String text) {}

  private static final BinaryOperator<Value> LATER =
      BinaryOperator.maxBy(Comparator.comparing(Value::clock).thenComparing(Value::text));

  final class Replica {
    final String name;
    long rows;
    boolean omitsWait;
    Standing standing = Standing.VOTER;

    /// Whether each object is live; a deletion is never undone.
    final Map<String, Boolean> objects = new HashMap<>();

    private Timestamp created = Timestamp.ZERO;
    private Timestamp put = Timestamp.ZERO;
    private Timestamp deleted = Timestamp.ZERO;
    private final Map<String, Value> entries = new TreeMap<>();
    private LeaseTable<String> leases = new LeaseTable<>(10, ticker);

    Replica(String name) {
      this.name = name;
    }

    boolean exists() {
      return put.isAfter(deleted);
    }

    void restart() {
      leases = new LeaseTable<>(10, ticker);
    }

    void wipe() {
      created = Timestamp.ZERO;
      put = Timestamp.ZERO;
      deleted = Timestamp.ZERO;
      rows = 0;
      entries.clear();
      objects.clear();
      standing = Standing.FILLING;
      restart();
    }

    void replicateFrom(Replica other) {
      create(other.created);
      put = Timestamp.max(put, other.put);
      deleted = Timestamp.max(deleted, other.deleted);
      rows = Math.max(rows, other.rows);
      other.objects.forEach(this::row);
      other.entries.forEach((key, value) -> entries.merge(key, value, LATER));
    }

    void row(String object, boolean isLive) {
      objects.merge(object, isLive, Boolean::logicalAnd);
    }

    private void create(Timestamp at) {
      if (created.equals(Timestamp.ZERO) || (created.isAfter(at) && at.isAfter(Timestamp.ZERO))) {
        created = at;
      }
    }

    Response answer(Ask ask) {
      Response response =
          Set.of("HEAD", "GET").contains(ask.method()) ? head(ask.headers()) : change(ask);
      standing.write(response.headers());
      if (omitsWait) {
        response.headers().remove(BackendHeaders.LEASE_WAIT);
      }
      return response;
    }

    private Response head(Headers request) {
      Headers head = Headers.of(BackendHeaders.PUT_TIMESTAMP, put.internal());
      head.set(BackendHeaders.DELETE_TIMESTAMP, deleted.internal());
      if (!exists()) {
        return Response.empty(404, head);
      }
      if (request.contains(BackendHeaders.LEASE_HOLDER)) {
        leases.grant("c", request.getOr(BackendHeaders.LEASE_HOLDER, ""));
      }
      head.set(BackendHeaders.TIMESTAMP, created.normal()).set(BackendHeaders.POLICY_INDEX, policy);
      head.set("X-Container-Object-Count", rows).set(BackendHeaders.ROWS_WEIGHT, rows);
      Map<String, Timestamp> clocks = new HashMap<>();
      entries.forEach(
          (key, value) -> {
            clocks.put(Leases.key(key), value.clock);
            if (!value.text.isEmpty()) {
              head.set(key, value.text);
            }
          });
      return Response.empty(
          204,
          head.set(
              BackendHeaders.CLOCKS,
              Splitter.on(',')
                  .splitToStream(request.getOr(BackendHeaders.CLOCKS_OF, ""))
                  .map(key -> clocks.getOrDefault(key, Timestamp.ZERO).internal())
                  .collect(Collectors.joining(","))));
    }

    private Response change(Ask ask) {
      Timestamp at = Timestamp.parse(ask.headers().getOr(BackendHeaders.TIMESTAMP, ""));
      boolean existed = exists();
      Headers told = new Headers();
      if (ask.method().equals("PUT")) {
        create(at);
        if (!existed) {
          told.set(BackendHeaders.CREATED, "true");
        }
      } else if (created.equals(Timestamp.ZERO) || (!existed && ask.method().equals("POST"))) {
        return Response.empty(404);
      }
      if (ask.method().equals("DELETE")) {
        deleted = Timestamp.max(deleted, at);
        entries.replaceAll((key, value) -> LATER.apply(value, new Value(at, "")));
      } else if (!ask.headers().contains(BackendHeaders.NO_TIMESTAMP_UPDATE)) {
        put = Timestamp.max(put, at);
      }
      for (String name : ask.headers().names()) {
        String key = name.toLowerCase(Locale.ROOT);
        if (key.startsWith("x-container-")) {
          Value value = new Value(at, ask.headers().getOr(name, ""));
          Value before = entries.getOrDefault(key, new Value(deleted, ""));
          Timestamp latest = Timestamp.max(deleted, before.clock);
          if (!at.isAfter(latest)) {
            told.set(BackendHeaders.SUPERSEDED, latest.internal());
          }
          entries.merge(key, value, LATER);
        }
      }
      String holder = ask.headers().getOr(BackendHeaders.LEASE_HOLDER, "");
      told.set(BackendHeaders.LEASE_WAIT, leases.othersRemaining("c", holder).toMillis());
      return Response.empty(ask.method().equals("PUT") && !existed ? 201 : 204, told);
    }
  }

  final List<Replica> all = new ArrayList<>();

  /// The primaries by the ring in force, then by earlier ones.
  List<Set<String>> rings = List.of(Set.of("x", "y", "z"));

  /// The replicas that the next request reaches, in this order.
  Supplier<List<Replica>> reached = () -> all;

  /// Those of them that the next change reaches.
  UnaryOperator<List<Replica>> changed = some -> some;

  /// Runs between the requests to single replicas.
  Runnable meanwhile = () -> {};

  /// The index of the container's storage policy.
  int policy;

  /// What a majority of the account's replicas answers to a row.
  int accountStatus = 201;

  /// Replicas that must take each change, because the others share a machine.
  Set<String> needed = Set.of();

  private final Ticker ticker;
  private Timestamp listedPut = Timestamp.ZERO;
  private Timestamp listedDeletion = Timestamp.ZERO;

  LeasingReplicas(Ticker ticker) {
    this.ticker = ticker;
    List.of("x", "y", "z").forEach(name -> all.add(new Replica(name)));
  }

  @Override
  public Electorate electorate(ObjectPath path) {
    return new Electorate(rings);
  }

  @Override
  public Changed changeInAccount(Ask row) {
    Timestamp put = Timestamp.parse(row.headers().getOr("X-Put-Timestamp", ""));
    Timestamp deleted = Timestamp.parse(row.headers().getOr("X-Delete-Timestamp", ""));
    meanwhile.run();
    if (accountStatus < 300) {
      listedPut = Timestamp.max(listedPut, put);
      listedDeletion = Timestamp.max(listedDeletion, deleted);
    }
    return new Changed(Response.empty(accountStatus), Map.of());
  }

  boolean isListed() {
    return listedPut.isAfter(listedDeletion);
  }

  /// The replicas that are not needed are always too slow.
  @Override
  public Map<String, Response> survey(Ask ask, Predicate<Map<String, Response>> enough) {
    return ask(reached.get(), ask, enough);
  }

  private Map<String, Response> ask(
      List<Replica> some, Ask ask, Predicate<Map<String, Response>> enough) {
    Map<String, Response> responses = new LinkedHashMap<>();
    for (Replica replica : some) {
      responses.put(replica.name, replica.answer(ask));
      meanwhile.run();
      if (enough.test(responses)) {
        break;
      }
    }
    return responses;
  }

  @Override
  public Changed changeEach(Ask ask) {
    Map<String, Response> responses = ask(changed.apply(reached.get()), ask, some -> false);
    Map<String, Headers> headers = new HashMap<>();
    responses.forEach((device, response) -> headers.put(device, response.headers()));
    List<Response> done = responses.values().stream().filter(Response::isSuccess).toList();
    long refused = responses.values().stream().filter(one -> one.status() == 409).count();
    Response failure = Response.empty(refused >= 2 ? 409 : 503);
    boolean isApart =
        Maps.filterValues(responses, Response::isSuccess).keySet().containsAll(needed);
    return new Changed(done.size() >= 2 && isApart ? done.getLast() : failure, headers);
  }

  @Override
  public Response change(Ask ask) {
    return changeEach(ask).result();
  }

  @Override
  public Response read(Ask ask, boolean newest) {
    if (ask.query().contains("versions")) {
      return firstRow();
    }
    return reached.get().stream()
        .map(replica -> replica.answer(ask))
        .filter(Response::isSuccess)
        .findFirst()
        .orElseGet(() -> Response.empty(503));
  }

  /// From the merged rows of a majority.
  private Response firstRow() {
    Map<String, Boolean> merged = new HashMap<>();
    List<Replica> some = reached.get();
    if (some.size() < 2) {
      return Response.empty(503);
    }
    for (Replica replica : some.subList(0, 2)) {
      replica.objects.forEach((name, isLive) -> merged.merge(name, isLive, Boolean::logicalAnd));
      meanwhile.run();
    }
    String page = merged.containsValue(true) ? "[{}]" : "[]";
    return new Response(200, new Headers(), Body.of(page.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Response readAny(Ask ask) {
    return read(ask, false);
  }
}
