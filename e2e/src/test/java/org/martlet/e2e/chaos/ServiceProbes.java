package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.chaos.ProbeCluster.Place;
import org.martlet.e2e.machine.RoleMachine;

/// What storage nodes do by themselves, over real HTTP to each other: delete what has expired,
/// empty deleted accounts, move objects out of a wrong storage policy. Always some of them are down
/// meanwhile.
abstract class ServiceProbes {
  private static final byte[] NOTHING = new byte[0];
  private static final byte[] BODY = "content".getBytes(StandardCharsets.UTF_8);

  private final ProbeCluster cluster;

  /// @param cluster with two policies, and separate processes for objects and listings
  ServiceProbes(ProbeCluster cluster) {
    this.cluster = cluster;
  }

  private static byte[] content(String of, int size) {
    byte[] bytes = new byte[size];
    new Random(of.hashCode()).nextBytes(bytes);
    return bytes;
  }

  private static boolean has(HttpResponse<byte[]> answer, byte[] body) {
    return answer.statusCode() == 200 && Arrays.equals(answer.body(), body);
  }

  private static boolean isTombstone(HttpResponse<byte[]> answer) {
    return answer.statusCode() == 404
        && !ObjectReads.header(answer, "X-Backend-Timestamp").isEmpty();
  }

  private static TreeSet<String> names(HttpResponse<byte[]> answer) {
    return new TreeSet<>(new String(answer.body(), StandardCharsets.UTF_8).lines().toList());
  }

  private void awaitAll(
      List<Place> places, String what, Predicate<HttpResponse<byte[]>> wanted, String... headers) {
    for (Place each : places) {
      cluster.await(each, "", what, wanted, headers);
    }
  }

  /// Every replica of the container lists exactly these, and every replica of the account has them
  /// counted once.
  private void awaitListed(String container, long bytes, String... names) {
    awaitAll(
        cluster.primaries(container),
        "exactly " + List.of(names),
        answer ->
            answer.statusCode() / 100 == 2
                && names(answer).equals(new TreeSet<>(List.of(names)))
                && ObjectReads.header(answer, "X-Container-Object-Count").equals("" + names.length)
                && ObjectReads.header(answer, "X-Container-Bytes-Used").equals("" + bytes));
    for (Place account : cluster.primaries("")) {
      cluster.await(
          account,
          "?format=json",
          names.length + " objects, " + bytes + " bytes in " + container,
          answer -> {
            long[] counts =
                new Listing(new Findings(System.out))
                    .containers(answer.body())
                    .get(container.substring(1));
            return counts != null && counts[0] == names.length && counts[1] == bytes;
          });
    }
  }

  private static long secondsFromNow(int seconds) {
    return Instant.now().getEpochSecond() + seconds;
  }

  private static void awaitSecond(long second) {
    long millis = Duration.between(Instant.now(), Instant.ofEpochSecond(second)).toMillis();
    Waiting.pause(Duration.ofMillis(Math.max(0, millis) + 1));
  }

  /// Whoever deletes it makes the same tombstone.
  private static boolean endedAt(HttpResponse<byte[]> answer, long end) {
    return isTombstone(answer)
        && ObjectReads.header(answer, "X-Backend-Timestamp").startsWith(end + ".");
  }

  @Test
  void anExtensionThatAPrimaryMissedIsHonouredAndWhatExpiredIsUnreadableAtOnce()
      throws IOException {
    cluster.does(201, "PUT", "/extending");
    String extended = "/extending/extended";
    Place late = cluster.primaries(extended).getFirst();
    String ended = cluster.firstOn(late.node(), "/extending/ended");
    long end = secondsFromNow(25);
    cluster.does(201, "PUT", extended, BODY, "X-Delete-At", "" + end);
    cluster.does(201, "PUT", ended, BODY, "X-Delete-At", "" + end);
    cluster.node(late.node()).process(RoleMachine.OBJECTS).kill();
    cluster.does(202, "POST", extended, "X-Delete-After", "3600", "X-Object-Meta-V", "longer");
    awaitSecond(end);
    assertThat(cluster.send("GET", ended, NOTHING).statusCode()).as("at once").isEqualTo(404);
    awaitAll(cluster.primaries(ended).subList(1, 3), "a tombstone", answer -> endedAt(answer, end));
    // Now it comes back with an object that is due by what it knows, and is the one to act.
    cluster.startAll();
    awaitAll(cluster.primaries(ended), "a tombstone", answer -> endedAt(answer, end));
    awaitServicePass(late);
    awaitAll(
        cluster.primaries(extended),
        "the extended object",
        answer ->
            has(answer, BODY) && ObjectReads.header(answer, "X-Object-Meta-V").equals("longer"));
    assertThat(has(cluster.send("GET", extended, NOTHING), BODY)).isTrue();
    awaitListed("/extending", BODY.length, "extended");
  }

  private void awaitServicePass(Place objects) {
    Place status = new Place(objects.node(), objects.address(), "/recon/martlet/replication", 0);
    cluster.await(
        status,
        "",
        "a pass of the expirer",
        answer ->
            new String(answer.body(), StandardCharsets.UTF_8)
                .matches("(?s).*\"service\":\"expirer\"[^}]*\"last_pass\":\"20.*"));
  }

  @Test
  void aDeletedAccountIsEmptiedAlsoOnANodeThatWasDown() throws IOException {
    String name = "AUTH_reaped";
    ProxyClient admin = new ProxyClient(cluster.url(1), name, "admin:admin", "admin");
    must(201, admin.send("PUT", "", NOTHING));
    List<ObjectPath> objects = new ArrayList<>();
    for (int policy = 0; policy < 2; policy++) {
      String container = "/c" + policy;
      must(
          201,
          admin.send(
              "PUT", container, NOTHING, "X-Storage-Policy", ClusterFiles.policyName(policy)));
      for (int i = 0; i < 5; i++) {
        must(201, admin.send("PUT", container + "/o" + i, content(container, 100 + 40_000 * i)));
        objects.add(ObjectPath.object(name, "c" + policy, "o" + i));
      }
    }
    // Containers go only when no version and no delete marker is left.
    must(204, admin.send("POST", "/c1", NOTHING, "X-Versions-Enabled", "true"));
    must(201, admin.send("PUT", "/c1/o0", BODY));
    must(204, admin.send("DELETE", "/c1/o1", NOTHING));
    ObjectPath account = ObjectPath.account(name);
    Place late = cluster.primaries(account, 0).getFirst();
    cluster.node(late.node()).kill();
    must(204, admin.send("DELETE", "", NOTHING));
    awaitObjectsGone(objects, late.node());
    cluster.startAll();
    awaitObjectsGone(objects, 0);
    awaitContainersGone(account);
    assertThat(admin.send("GET", "", NOTHING).statusCode()).isEqualTo(410);
    assertThat(admin.send("GET", "/c0/o0", NOTHING).statusCode()).isEqualTo(404);
  }

  private static void must(int status, HttpResponse<byte[]> answer) {
    assertThat(answer.statusCode()).as(answer.request().toString()).isEqualTo(status);
  }

  /// @param down a node that is not asked
  private void awaitObjectsGone(List<ObjectPath> objects, int down) {
    for (ObjectPath object : objects) {
      int policy = Integer.parseInt(String.valueOf(object.container()).substring(1));
      awaitAll(
          cluster.primaries(object, policy).stream().filter(at -> at.node() != down).toList(),
          "a tombstone",
          ServiceProbes::isTombstone);
    }
  }

  /// Only when nobody is away, who might know of another object, are containers deleted.
  private void awaitContainersGone(ObjectPath account) {
    for (String container : List.of("c0", "c1")) {
      awaitAll(
          cluster.primaries(ObjectPath.container(account.account(), container), 0),
          "a deleted container",
          answer -> answer.statusCode() == 404);
    }
    awaitAll(
        cluster.primaries(account, 0),
        "a deleted account without containers",
        answer ->
            answer.statusCode() / 100 == 2
                && answer.body().length == 0
                && ObjectReads.header(answer, "X-Account-Status").equals("Deleted")
                && ObjectReads.header(answer, "X-Account-Container-Count").equals("0"),
        "X-Backend-Show-Deleted",
        "true");
  }

  /// Makes a container in the first policy on some of its servers, and again in the second one on
  /// others, which know nothing of that.
  private void makeTwice(String container, Meanwhile first) throws IOException {
    List<Place> left = cluster.primaries(container).subList(0, 2);
    List<Place> right = List.of(cluster.primaries(container).get(2), cluster.handoff(container));
    cluster.does(201, "PUT", "/exists-before-the-account-is-split" + container.substring(1));
    killListings(right);
    make(container, 0);
    first.happens();
    killListings(left);
    right.forEach(place -> cluster.node(place.node()).launch(Map.of()));
    awaitAll(right, "started", answer -> answer.statusCode() == 404);
    make(container, 1);
  }

  private interface Meanwhile {
    void happens() throws IOException;
  }

  private void make(String container, int policy) throws IOException {
    cluster.does(201, "PUT", container, "X-Storage-Policy", ClusterFiles.policyName(policy));
  }

  private void keepVersions() throws IOException {
    cluster.does(204, "POST", "/twice", "X-Versions-Enabled", "true");
  }

  private String version(int status, String method, String query, String body) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    HttpResponse<byte[]> answer = cluster.send(method, "/twice/o" + query, bytes);
    must(status, answer);
    return ObjectReads.header(answer, "X-Object-Version-Id");
  }

  @Test
  void versionsOfAContainerThatWasMadeTwiceAreAllThereInOnePolicy() throws IOException {
    List<String> versions = new ArrayList<>();
    makeTwice(
        "/twice",
        () -> {
          keepVersions();
          versions.add(version(201, "PUT", "", "0"));
        });
    keepVersions();
    versions.add(version(201, "PUT", "", "1"));
    versions.add(version(201, "PUT", "", "2"));
    String marker = version(204, "DELETE", "", "");
    version(201, "PUT", "?version-id=" + versions.get(1), "");
    cluster.startAll();
    ObjectPath path = ObjectPath.object(ProxyClient.ACCOUNT, "twice", "o");
    for (int i = 0; i < versions.size(); i++) {
      byte[] body = ("" + i).getBytes(StandardCharsets.UTF_8);
      String version = versions.get(i);
      String asked = "X-Backend-Object-Version";
      awaitAll(cluster.primaries(path, 0), version, answer -> has(answer, body), asked, version);
    }
    for (Place each : cluster.primaries("/twice")) {
      cluster.await(
          each,
          "?versions",
          "all versions",
          answer -> {
            String listed = new String(answer.body(), StandardCharsets.UTF_8);
            return versions.stream().allMatch(listed::contains) && listed.contains(marker);
          });
    }
    cluster.does(204, "POST", "/twice", "X-Container-Meta-Seen", "yes");
    assertThat(cluster.send("GET", "/twice/o", NOTHING).body()).asString().isEqualTo("1");
  }

  @Test
  void objectsOfAContainerThatWasMadeTwiceEndInOnePolicyAndAreCountedOnce() throws IOException {
    makeTwice("/split", this::writeLeft);
    for (String name : List.of("right", "overwritten", "deleted")) {
      cluster.does(201, "PUT", "/split/" + name, rightBody(name));
    }
    cluster.does(202, "POST", "/split/right", "X-Object-Meta-V", "posted");
    cluster.does(204, "DELETE", "/split/deleted");
    cluster.startAll();
    awaitMoved("left", content("left of left", 1000), "");
    awaitMoved("right", rightBody("right"), "posted");
    awaitMoved("overwritten", rightBody("overwritten"), "");
    awaitDeleted();
    awaitListed("/split", 1000 + 2 * 300_000, "left", "overwritten", "right");
    awaitAll(
        cluster.primaries("/split"),
        "nothing in the other policy",
        answer -> answer.statusCode() / 100 == 2 && names(answer).isEmpty(),
        "X-Backend-Storage-Policy-Index",
        "1");
    // This proxy relies for two seconds on what it last knew of a container, unless it changes it.
    cluster.does(204, "POST", "/split", "X-Container-Meta-Seen", "yes");
    for (String name : List.of("left", "right", "overwritten")) {
      assertThat(cluster.send("GET", "/split/" + name, NOTHING).statusCode()).isEqualTo(200);
    }
  }

  private void writeLeft() throws IOException {
    for (String name : List.of("left", "overwritten", "deleted")) {
      cluster.does(201, "PUT", "/split/" + name, content("left of " + name, 1000));
    }
  }

  private void killListings(List<Place> places) {
    places.forEach(place -> cluster.node(place.node()).process(RoleMachine.LISTINGS).kill());
  }

  private static byte[] rightBody(String name) {
    return content("right of " + name, 300_000);
  }

  private static ObjectPath split(String name) {
    return ObjectPath.object(ProxyClient.ACCOUNT, "split", name);
  }

  /// The container was made in the first policy before it was made in the second one.
  private void awaitMoved(String name, byte[] body, String meta) {
    awaitAll(
        cluster.primaries(split(name), 0),
        "the object in the policy of its container",
        answer -> has(answer, body) && ObjectReads.header(answer, "X-Object-Meta-V").equals(meta));
    awaitAll(
        cluster.primaries(split(name), 1),
        "nothing in the other policy",
        answer -> answer.statusCode() == 404);
  }

  private void awaitDeleted() {
    for (int policy = 0; policy < 2; policy++) {
      awaitAll(
          cluster.primaries(split("deleted"), policy), "a tombstone", ServiceProbes::isTombstone);
    }
  }
}
