package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.chaos.ProbeCluster.Place;
import org.martlet.e2e.machine.RoleMachine;

/// Listings and counts after a failure: every replica of a container and of the account comes to
/// say the same, whatever it missed. Objects are processes of their own here, so that they go on.
///
/// The nested probes run afterwards on the same cluster.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(4)
@Tag("repair")
class ListingRepairProbeIT {
  private static final byte[] BODY = "content".getBytes(StandardCharsets.UTF_8);

  private ProbeCluster cluster;
  private ProxyClient otherProxy;

  @BeforeAll
  void start(@TempDir Path work) throws IOException {
    cluster = ProbeCluster.start(work, 2, 2, true);
    otherProxy = new ProxyClient(cluster.url(2));
  }

  /// A device without a vote gets none while another is away.
  @BeforeEach
  void awaitVotes() {
    cluster.awaitVotes();
  }

  @AfterEach
  void mend() {
    cluster.startAll();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Nested
  class OfServices extends ServiceProbes {
    OfServices() {
      super(cluster);
    }
  }

  private void killListings(Place place) {
    cluster.node(place.node()).process(RoleMachine.LISTINGS).kill();
  }

  private static TreeSet<String> names(HttpResponse<byte[]> answer) {
    return new TreeSet<>(new String(answer.body(), StandardCharsets.UTF_8).lines().toList());
  }

  private void awaitNames(Place place, String what, String... names) {
    cluster.await(
        place,
        "",
        what,
        answer ->
            answer.statusCode() / 100 == 2
                && names(answer).equals(new TreeSet<>(List.of(names)))
                && ObjectReads.header(answer, "X-Container-Object-Count")
                    .equals("" + names.length));
  }

  private void awaitGone(Place place) {
    cluster.await(place, "", "deleted", answer -> answer.statusCode() == 404);
  }

  @Test
  void objectsThatNoContainerServerHeardOfAreListedOnceTheyAreBack() throws IOException {
    cluster.does(201, "PUT", "/later");
    cluster.does(201, "PUT", "/later/before", BODY);
    for (Place each : cluster.primaries("/later")) {
      killListings(each);
    }
    cluster.does(201, "PUT", "/later/meanwhile", BODY);
    cluster.does(204, "DELETE", "/later/before");
    cluster.startAll();
    for (Place each : cluster.primaries("/later")) {
      awaitNames(each, "what is there now", "meanwhile");
    }
  }

  @Test
  void rowsThatWentToDisjointReplicasAreListedByAll() throws IOException {
    cluster.does(201, "PUT", "/brain");
    List<Place> replicas = cluster.primaries("/brain");
    cluster.does(201, "PUT", "/brain/both", BODY);
    killListings(replicas.get(0));
    cluster.does(201, "PUT", "/brain/left", BODY);
    cluster.does(204, "POST", "/brain", "X-Container-Meta-Side", "left");
    cluster.startAll();
    killListings(replicas.get(1));
    killListings(replicas.get(2));
    cluster.does(201, "PUT", "/brain/right", BODY);
    cluster.does(204, "DELETE", "/brain/both");
    cluster.startAll();
    for (Place each : replicas) {
      awaitNames(each, "the union", "left", "right");
      cluster.await(
          each,
          "",
          "metadata",
          answer -> ObjectReads.header(answer, "X-Container-Meta-Side").equals("left"));
    }
  }

  @Test
  void aContainerThatWasMadeWithoutAPrimaryIsThereToo() throws IOException {
    Place late = cluster.primaries("/made").getFirst();
    killListings(late);
    cluster.does(201, "PUT", "/made", "X-Container-Meta-V", "one");
    cluster.does(201, "PUT", "/made/o", BODY);
    cluster.startAll();
    for (Place each : cluster.primaries("/made")) {
      awaitNames(each, "the container and its row", "o");
      cluster.await(
          each,
          "",
          "metadata",
          answer -> ObjectReads.header(answer, "X-Container-Meta-V").equals("one"));
    }
  }

  @Test
  void aContainerThatWasDeletedWithoutAPrimaryIsGoneThereTooAndLeavesTheAccount()
      throws IOException {
    cluster.does(201, "PUT", "/gone");
    cluster.does(201, "PUT", "/gone/o", BODY);
    for (Place each : cluster.primaries("/gone")) {
      awaitNames(each, "its row", "o");
    }
    Place late = cluster.primaries("/gone").getLast();
    killListings(late);
    cluster.does(204, "DELETE", "/gone/o");
    cluster.does(204, "DELETE", "/gone");
    cluster.startAll();
    for (Place each : cluster.primaries("/gone")) {
      awaitGone(each);
    }
    for (Place each : cluster.primaries("")) {
      cluster.await(
          each,
          "",
          "an account without it",
          answer -> answer.statusCode() / 100 == 2 && !names(answer).contains("gone"));
    }
    assertThat(cluster.send("GET", "/gone", new byte[0]).statusCode()).isEqualTo(404);
  }

  /// One node misses a change. Later its disk is replaced, and a client creates the containers
  /// again.
  @Test
  void aReplicaThatMissedASettingOrLostItsDiskDecidesNothing() throws IOException {
    int node = cluster.primaries("/kept-0").getFirst().node();
    List<String> containers =
        IntStream.range(0, 40)
            .mapToObj(i -> "/kept-" + i)
            .filter(name -> cluster.primaries(name).stream().anyMatch(at -> at.node() == node))
            .limit(4)
            .toList();
    for (String container : containers) {
      cluster.does(201, "PUT", container);
      cluster.does(201, "PUT", container + "/o", BODY);
      cluster.primaries(container).forEach(each -> awaitNames(each, "its row", "o"));
    }
    cluster.node(node).kill();
    for (String container : containers) {
      cluster.does(204, "POST", container, "X-Versions-Enabled", "true");
    }
    cluster.startAll();
    for (String container : containers) {
      mustKeepVersions(container);
    }

    cluster.node(node).wipe();
    cluster.startAll();
    for (String container : containers) {
      assertThat(otherProxy.send("PUT", container, new byte[0]).statusCode()).isEqualTo(202);
      for (int i = 0; i < 6; i++) {
        assertThat(names(otherProxy.send("GET", container, new byte[0]))).containsExactly("o");
      }
      mustKeepVersions(container);
    }
    cluster.primaries("").forEach(account -> awaitListed(account, "kept-0", true));
  }

  private void mustKeepVersions(String container) throws IOException {
    HttpResponse<byte[]> answer = otherProxy.send("PUT", container + "/o", BODY);
    assertThat(answer.statusCode()).isEqualTo(201);
    assertThat(ObjectReads.header(answer, "X-Object-Version-Id")).isNotIn("", "null");
  }

  @Test
  void accountsListWhatWasMadeAndForgetWhatWasDeletedWithoutThem() throws IOException {
    cluster.does(201, "PUT", "/orphan-old");
    for (Place each : cluster.primaries("")) {
      awaitListed(each, "orphan-old", true);
    }
    Place late = cluster.primaries("").getFirst();
    killListings(late);
    cluster.does(201, "PUT", "/orphan-new");
    cluster.does(201, "PUT", "/orphan-new/o", BODY);
    cluster.does(204, "DELETE", "/orphan-old");
    cluster.startAll();
    for (Place each : cluster.primaries("")) {
      awaitListed(each, "orphan-new", true);
      awaitListed(each, "orphan-old", false);
      cluster.await(
          each,
          "?format=json",
          "its count",
          answer -> {
            long[] counts =
                new Listing(new Findings(System.out)).containers(answer.body()).get("orphan-new");
            return counts != null && counts[0] == 1 && counts[1] == BODY.length;
          });
    }
  }

  private void awaitListed(Place account, String container, boolean listed) {
    cluster.await(
        account,
        "",
        container + (listed ? " listed" : " not listed"),
        answer -> answer.statusCode() / 100 == 2 && names(answer).contains(container) == listed);
  }
}
