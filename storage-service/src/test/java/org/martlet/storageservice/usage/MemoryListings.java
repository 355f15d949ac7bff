package org.martlet.storageservice.usage;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.UploadNames;
import tools.jackson.databind.json.JsonMapper;

/// Listing servers with the rows that multipart uploads leave.
public final class MemoryListings implements ListingServers {
  /// The sizes of objects by their names.
  private final Map<ObjectPath, NavigableMap<String, Long>> containers = new HashMap<>();

  private final Map<ObjectPath, Integer> policies = new HashMap<>();
  private int tokens;
  private int requests;
  private boolean away;

  public void create(ObjectPath container, int policy) {
    rows(container);
    policies.put(container, policy);
  }

  public void add(ObjectPath container, String object) {
    rows(container).put(object, 0L);
  }

  void delete(ObjectPath container) {
    containers.remove(container);
  }

  void goAway() {
    away = true;
  }

  public int requests() {
    return requests;
  }

  /// @return the upload's id
  public String begin(ObjectPath container, String key) {
    String id = token();
    rows(UploadNames.uploads(container)).put(key + UploadNames.END_OF_KEY + id, 0L);
    return id;
  }

  public void part(ObjectPath container, String id, int number, long size) {
    Map<String, Long> parts = rows(UploadNames.parts(container, policies.get(container)));
    parts.put("%s/bytes/%05d/%s".formatted(id, number, token()), size);
    parts.put("%s/part/%05d".formatted(id, number), 0L);
  }

  /// Completes or aborts an upload; its parts stay.
  public void end(ObjectPath container, String id) {
    rows(UploadNames.uploads(container)).keySet().removeIf(name -> name.endsWith(id));
  }

  private String token() {
    return "%016x%016x".formatted(++tokens, 0);
  }

  private NavigableMap<String, Long> rows(ObjectPath container) {
    return containers.computeIfAbsent(container, path -> new TreeMap<>());
  }

  @Override
  public Response read(Ask ask, boolean newest) {
    requests++;
    ObjectPath path = ask.path();
    boolean isAccount = path.container() == null;
    NavigableMap<String, Long> all = isAccount ? counts(path.account()) : containers.get(path);
    if (away || all == null || (isAccount && all.isEmpty())) {
      return Response.empty(away ? 503 : 404);
    }
    QueryString query = QueryString.parse(ask.query());
    int limit = Integer.parseInt(requireNonNullElse(query.get("limit"), "0"));
    String end = requireNonNullElse(query.get("end_marker"), "\uffff");
    List<Map<String, Object>> rows = new ArrayList<>();
    for (var row :
        all.subMap(requireNonNullElse(query.get("marker"), ""), false, end, false).entrySet()) {
      if (rows.size() == limit) {
        break;
      }
      rows.add(Map.of("name", row.getKey(), isAccount ? "count" : "bytes", row.getValue()));
    }
    Headers facts =
        new Headers()
            .set(BackendHeaders.POLICY_INDEX, policies.getOrDefault(path, 0))
            .set("X-Container-Bytes-Used", all.values().stream().mapToLong(size -> size).sum());
    return new Response(200, facts, Body.of(JsonMapper.shared().writeValueAsBytes(rows)));
  }

  private NavigableMap<String, Long> counts(String account) {
    NavigableMap<String, Long> counts = new TreeMap<>();
    containers.forEach(
        (path, rows) -> {
          if (path.account().equals(account)) {
            counts.put(path.container(), (long) rows.size());
          }
        });
    return counts;
  }

  @Override
  public List<Response> readAll(Ask ask) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Response change(Ask ask) {
    throw new UnsupportedOperationException();
  }
}
