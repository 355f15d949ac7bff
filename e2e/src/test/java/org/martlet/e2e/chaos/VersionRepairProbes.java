package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.chaos.ProbeCluster.Place;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Versions of an object whose servers fail in turn: every replica of the object, and of its
/// container, comes to tell the same of them.
abstract class VersionRepairProbes {
  private static final String OBJECT = "/v/o";
  private static final String VERSION = "X-Object-Version-Id";
  private static final String ASKED = "X-Backend-Object-Version";

  private final JsonMapper json = new JsonMapper();
  private final ProbeCluster cluster;

  VersionRepairProbes(ProbeCluster cluster) {
    this.cluster = cluster;
  }

  private String change(int status, String method, String query, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    HttpResponse<byte[]> answer = cluster.send(method, OBJECT + query, bytes);
    assertThat(answer.statusCode()).as("%s %s", method, query).isEqualTo(status);
    return ObjectReads.header(answer, VERSION);
  }

  private String put(String body) throws IOException {
    return change(201, "PUT", "", body);
  }

  private static String named(String version) {
    return "?version-id=" + version;
  }

  private void lose(Place place) {
    cluster.node(place.node()).kill();
  }

  /// `<version>` or `<version>!` for the current one, in the order of a listing.
  private List<String> listed(HttpResponse<byte[]> answer) {
    List<String> versions = new ArrayList<>();
    for (JsonNode row : json.readTree(answer.body())) {
      boolean isLatest = row.path("is_latest").asBoolean();
      versions.add(row.path("version_id").asString() + (isLatest ? "!" : ""));
    }
    return versions;
  }

  /// Waits until every replica has these versions, and no other.
  ///
  /// @param bodies by versions
  private void awaitEverywhere(
      List<String> versions, Map<String, String> bodies, String current, String gone) {
    for (Place each : cluster.primaries("/v")) {
      cluster.await(
          each,
          "?versions&format=json",
          "the versions",
          answer -> answer.statusCode() == 200 && listed(answer).equals(versions));
    }
    for (Place each : cluster.primaries(OBJECT)) {
      bodies.forEach((version, body) -> awaitBody(each, body, ASKED, version));
      awaitBody(each, current);
      cluster.await(each, "", "no more", answer -> answer.statusCode() == 404, ASKED, gone);
    }
  }

  private void awaitBody(Place place, String body, String... headers) {
    cluster.await(
        place,
        "",
        body,
        answer ->
            answer.statusCode() == 200
                && new String(answer.body(), StandardCharsets.UTF_8).equals(body),
        headers);
  }

  @Test
  void replicasTellTheSameVersionsWhateverEachMissed() throws IOException {
    cluster.awaitVotes();
    cluster.does(201, "PUT", "/v", "X-Versions-Enabled", "true");
    List<Place> primaries = cluster.primaries(OBJECT);
    String one = put("one");
    lose(primaries.getFirst());
    String two = put("two");
    String marker = change(204, "DELETE", "", "");
    assertThat(cluster.send("GET", OBJECT, new byte[0]).statusCode()).isEqualTo(404);
    String three = put("three");
    cluster.startAll();
    lose(primaries.get(1));
    change(201, "PUT", named(one), "");
    change(204, "DELETE", named(two), "");
    cluster.startAll();
    Map<String, String> both = Map.of(one, "one", three, "three");
    awaitEverywhere(List.of(three, marker, one + "!"), both, "one", two);

    lose(primaries.getLast());
    change(204, "DELETE", named(one), "");
    HttpResponse<byte[]> next = cluster.send("GET", OBJECT, new byte[0]);
    assertThat(new String(next.body(), StandardCharsets.UTF_8)).isEqualTo("three");
    cluster.does(409, "DELETE", "/v");
    cluster.startAll();
    awaitEverywhere(List.of(three + "!", marker), Map.of(three, "three"), "three", one);
  }
}
