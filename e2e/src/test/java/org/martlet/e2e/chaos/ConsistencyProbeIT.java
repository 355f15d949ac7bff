package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.protocol.Consistency;
import org.martlet.e2e.MartletProcess;

/// Schedules of faults after which a cluster that asks single replicas gives old answers.
///
/// Nothing is repaired here behind the tests' backs: replication is shut off, and rows that could
/// not be delivered wait for an hour. One node misses changes before the first test. Tests that
/// only read come first, since a new row lets the old ones follow it. Each test leaves the cluster
/// a little worse.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("repair")
class ConsistencyProbeIT {
  private static final int STALE = 1;
  private static final int OTHER = 2;
  private static final int AVAILABLE = 1;
  private static final byte[] OLD = Content.bytes("old");
  private static final byte[] NEW = Content.bytes("new");
  private static final String[] VERSIONED = {"X-Versions-Enabled", "true"};

  /// So many names of each kind, so that a proxy that asks any one replica meets the stale one.
  private static final int NAMES = 6;

  private final List<String> uploads = new ArrayList<>();
  private ProbeCluster cluster;
  private Gateway one;
  private Gateway two;

  @BeforeAll
  void start(@TempDir Path work) throws IOException {
    GatedNetwork network = new GatedNetwork(ProbeCluster.NODES);
    List<Consistency> policies = List.of(Consistency.STRONG, Consistency.AVAILABLE);
    ClusterShape shape =
        new ClusterShape(ProbeCluster.NODES, 2, policies, false, 7, ClusterShape.PATIENT);
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.put("MARTLET_OBJECT_SERVER__OUTBOX__INTERVAL", "1 h");
    variables.put("MARTLET_OBJECT_SERVER__OUTBOX__RETRY_MAX", "1 h");
    variables.put("MARTLET_PROXY_SERVER__BACKEND__ERROR_SUPPRESSION_INTERVAL", "1 h");
    cluster = ProbeCluster.start(work, network, shape, variables);
    one = Gateway.at(1, cluster.url(1));
    two = Gateway.at(2, cluster.url(2));
    cluster.awaitVotes();
    network.stopReplication();
    writeOnAll();
    cluster.node(STALE).kill();
    writeWithoutOne();
    cluster.startAll();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private void writeOnAll() throws IOException {
    cluster.does(201, "PUT", "/objects");
    for (String path : objects()) {
      cluster.does(201, "PUT", path, OLD);
    }
    for (String bucket : buckets("listed")) {
      cluster.does(201, "PUT", bucket);
      cluster.does(201, "PUT", bucket + "/deleted", OLD);
      String id = s3(one, 200, "POST", bucket + "/parts?uploads").element("UploadId");
      uploads.add(bucket + "/parts?uploadId=" + id);
      s3(one, 200, "PUT", uploads.getLast() + "&partNumber=1", OLD);
    }
    for (String bucket : buckets("set")) {
      cluster.does(201, "PUT", bucket);
    }
    cluster.does(201, "PUT", filled());
    cluster.does(201, "PUT", wiped(), VERSIONED);
    cluster.does(201, "PUT", wiped() + "/o", OLD);
  }

  private void writeWithoutOne() throws IOException {
    List<String> objects = objects();
    for (int i = 0; i < objects.size(); i += 2) {
      cluster.does(201, "PUT", objects.get(i), NEW);
      cluster.does(204, "DELETE", objects.get(i + 1));
    }
    for (String bucket : buckets("listed")) {
      cluster.does(201, "PUT", bucket + "/added", NEW);
      cluster.does(204, "DELETE", bucket + "/deleted");
      s3(one, 200, "POST", bucket + "/later?uploads");
    }
    for (String upload : uploads) {
      s3(one, 200, "PUT", upload + "&partNumber=1", NEW);
    }
    for (String bucket : buckets("set")) {
      cluster.does(204, "POST", bucket, VERSIONED);
    }
    cluster.does(201, "PUT", filled() + "/o", NEW);
  }

  private List<String> objects() {
    return names("/objects/o", 0, on -> on.contains(STALE)).limit(4 * NAMES).toList();
  }

  private List<String> buckets(String prefix) {
    return names("/" + prefix, 0, on -> on.contains(STALE)).limit(NAMES).toList();
  }

  private String filled() {
    return name("/filled", 0, on -> on.containsAll(Set.of(STALE, OTHER)));
  }

  private String wiped() {
    return name("/wiped", 0, on -> on.contains(OTHER));
  }

  private String name(String prefix, int policy, Predicate<Set<Integer>> primaries) {
    return names(prefix, policy, primaries).findFirst().orElseThrow();
  }

  /// Paths whose primaries are on such nodes.
  private Stream<String> names(String prefix, int policy, Predicate<Set<Integer>> primaries) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> prefix + i)
        .filter(path -> primaries.test(cluster.nodesOf(path, policy)));
  }

  private static Answer s3(Gateway via, int status, String method, String path, String... headers)
      throws IOException {
    return s3(via, status, method, path, Call.NOTHING, headers);
  }

  private static Answer s3(
      Gateway via, int status, String method, String path, byte[] body, String... headers)
      throws IOException {
    Answer answer = Answer.of(via.s3().send(method, path, body, headers));
    assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isEqualTo(status);
    return answer;
  }

  private HttpResponse<byte[]> onStaleNode(String path) throws IOException {
    return cluster.ask(
        cluster.primaries(path).stream()
            .filter(at -> at.node() == STALE)
            .findFirst()
            .orElseThrow());
  }

  @Test
  @Order(1)
  void listingsShowWhatAReplicaHasMissed() throws IOException {
    for (String bucket : buckets("listed")) {
      assertThat(onStaleNode(bucket).body()).as("what it has").asString().isEqualTo("deleted\n");
      for (Gateway via : List.of(two, one)) {
        assertThat(s3(via, 200, "GET", bucket).xmlRows("Contents", "Key", "ETag"))
            .isEqualTo(Map.of("added", Content.etag(NEW)));
        assertThat(via.swift().send("GET", bucket, Call.NOTHING).body())
            .asString()
            .isEqualTo("added\n");
      }
    }
  }

  @Test
  @Order(2)
  void listsOfUploadsAndPartsShowWhatAReplicaHasMissed() throws IOException {
    for (String bucket : buckets("listed")) {
      assertThat(s3(two, 200, "GET", bucket + "?uploads").xmlRows("Upload", "Key", "UploadId"))
          .containsOnlyKeys("parts", "later");
    }
    for (String upload : uploads) {
      assertThat(s3(two, 200, "GET", upload).xmlRows("Part", "PartNumber", "ETag"))
          .isEqualTo(Map.of("1", Content.etag(NEW)));
    }
  }

  @Test
  @Order(3)
  void aReplacedPartCompletesNoUpload() throws IOException {
    for (String upload : uploads) {
      assertThat(
              s3(two, 400, "POST", upload, Uploads.completion(Content.etag(OLD))).element("Code"))
          .isEqualTo("InvalidPart");
    }
  }

  @Test
  @Order(4)
  void readsShowWhatAReplicaHasMissed() throws IOException {
    List<String> objects = objects();
    for (int i = 0; i < objects.size(); i += 2) {
      assertThat(onStaleNode(objects.get(i)).body()).as("what it has").isEqualTo(OLD);
      String method = i % 4 == 0 ? "GET" : "HEAD";
      assertThat(s3(two, 200, method, objects.get(i)).etag()).isEqualTo(Content.etag(NEW));
      s3(two, 404, method, objects.get(i + 1));
    }
  }

  /// The first proxy has seen the node fail many times, the second one never.
  @Test
  @Order(5)
  void aNodeThatIsBackHidesNoNewWrite() throws IOException {
    for (String path : objects().subList(0, NAMES)) {
      s3(one, 200, "PUT", path, Content.bytes(path));
      assertThat(s3(two, 200, "GET", path).body()).isEqualTo(path);
    }
  }

  @Test
  @Order(6)
  void aSettingThatAReplicaHasMissedHolds() throws IOException {
    for (String bucket : buckets("set")) {
      assertThat(s3(two, 200, "PUT", bucket + "/o", NEW).version()).isNotIn("", "null");
    }
  }

  @Test
  @Order(7)
  void theOtherProxyFollowsARetentionAndAPolicyAtOnce() throws IOException {
    s3(one, 200, "PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
    s3(two, 200, "PUT", "/locked/o", OLD);
    String lock =
        """
        <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>
        <DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention>
        </Rule></ObjectLockConfiguration>""";
    s3(one, 200, "PUT", "/locked?object-lock", Content.bytes(lock));
    String version = s3(two, 200, "PUT", "/locked/o", NEW).version();
    s3(two, 403, "DELETE", "/locked/o?versionId=" + version);

    s3(one, 204, "PUT", "/locked?policy", Setting.denial("locked", "o"));
    s3(two, 403, "GET", "/locked/o");
  }

  /// One of the two replicas that answer has no row.
  @Test
  @Order(8)
  void aBucketWithAnObjectIsNotDeleted() throws IOException {
    cluster.node(OTHER).kill();
    s3(two, 409, "DELETE", filled());
    assertThat(s3(one, 200, "GET", filled() + "/o").etag()).isEqualTo(Content.etag(NEW));
  }

  @Test
  @Order(9)
  void conditionsGetDefiniteAnswersWhileANodeIsDown() throws IOException {
    cluster.node(OTHER).kill();
    String path = name("/objects/lock", 0, on -> on.contains(OTHER));
    s3(one, 200, "PUT", path, OLD, "If-None-Match", "*");
    s3(two, 412, "PUT", path, NEW, "If-None-Match", "*");
    s3(two, 200, "PUT", path, NEW, "If-Match", Content.etag(OLD));
    s3(one, 412, "DELETE", path, "If-Match", Content.etag(OLD));
    assertThat(s3(one, 200, "GET", path).etag()).isEqualTo(Content.etag(NEW));
  }

  @Test
  @Order(10)
  void anEmptyDiskAndCreateBucketHideNeitherObjectsNorSettings() throws IOException {
    cluster.node(OTHER).wipe();
    cluster.startAll();
    s3(two, 200, "PUT", wiped());
    for (int i = 0; i < NAMES; i++) {
      assertThat(s3(two, 200, "GET", wiped()).xmlRows("Contents", "Key", "ETag"))
          .containsOnlyKeys("o");
    }
    assertThat(s3(two, 200, "PUT", wiped() + "/o", NEW).version()).isNotIn("", "null");
  }

  /// The account follows the default policy, so it keeps a majority here.
  @Test
  @Order(11)
  void withTwoPrimariesAwayStrongRefusesAndAvailableGoesOnAndCounts() throws IOException {
    Set<Integer> away = twoOfWhichTheAccountHasOne();
    Predicate<Set<Integer>> without = on -> on.containsAll(away);
    String strong = name("/strong", 0, without.negate());
    String strongListing = name("/strong", 0, without);
    String available = name("/available", 0, without);
    String strongObject = name(strong + "/o", 0, without);
    String availableObject = name(available + "/o", AVAILABLE, without);
    cluster.does(201, "PUT", strong);
    cluster.does(201, "PUT", strongListing);
    cluster.does(201, "PUT", available, "X-Storage-Policy", ClusterFiles.policyName(AVAILABLE));
    cluster.does(201, "PUT", strongObject, OLD);
    away.forEach(node -> cluster.node(node).kill());

    s3(two, 503, "GET", strongObject);
    cluster.does(503, "HEAD", strongObject);
    s3(two, 503, "PUT", strongObject, NEW);
    cluster.does(503, "DELETE", strongObject);
    s3(two, 503, "GET", strongListing);
    // Its row would be on one replica, and the others would let the bucket be deleted.
    s3(two, 503, "PUT", name(strongListing + "/o", 0, without.negate()), NEW);
    s3(two, 200, "PUT", name(strong + "/o", 0, without.negate()), NEW);
    assertThat(counted("refused")).contains("read", "write");

    s3(two, 200, "PUT", availableObject, NEW);
    assertThat(s3(two, 200, "GET", availableObject).etag()).isEqualTo(Content.etag(NEW));
    s3(two, 200, "GET", available);
    assertThat(counted("continued")).contains("read", "write", "listing", "settings");
  }

  /// The node whose disk is being filled is one of them.
  private Set<Integer> twoOfWhichTheAccountHasOne() {
    Set<Integer> account = cluster.nodesOf("", 0);
    return IntStream.rangeClosed(1, ProbeCluster.NODES)
        .filter(node -> account.contains(node) != account.contains(OTHER))
        .mapToObj(node -> Set.of(node, OTHER))
        .findFirst()
        .orElseThrow();
  }

  /// The kinds of work without a majority that the second proxy has counted with that result.
  private List<String> counted(String result) throws IOException {
    String address = cluster.metricsAddress(2);
    String page = Answer.of(cluster.backend().get(address, "/metrics")).body();
    return Pattern.compile(
            "martlet_proxy_without_majority_total\\{.*result=\"%s\".*work=\"(\\w+)\".*} [1-9]"
                .formatted(result))
        .matcher(page)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
