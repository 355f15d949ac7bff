package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.ShownState;

/// Reads by a majority from real devices that have missed changes, without a replicator.
class AgreedReadsIT {
  private static final String VERSIONED = BackendHeaders.VERSIONED;
  private static final String VERSION = BackendHeaders.OBJECT_VERSION;
  private static final long START = Instant.now().getEpochSecond() - 1000;
  private static final Duration NEVER = Duration.ofHours(1);
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private static ObjectDevices devices;
  private ObjectPath path;

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    devices = new ObjectDevices(root);
  }

  @AfterAll
  static void stop() {
    devices.close();
  }

  @BeforeEach
  void name(TestInfo test) {
    devices.reset();
    path = ObjectPath.object("a", "c", test.getDisplayName());
  }

  @Test
  void aThirdPrimaryOutvotesAStaleOneWithoutACopy() throws Exception {
    put(ALL, 1, "old");
    put(List.of(1, 2), 2, "new");
    for (int i = 0; i < 10; i++) {
      assertThat(text(get())).isEqualTo("new");
    }
    assertThat(devices.replication).isEmpty();
    assertThat(devices.hints).doesNotContain("d0");
  }

  @Test
  void whatOneReadHasReturnedIsOnAMajority() throws Exception {
    put(ALL, 1, "old");
    String large = "half written".repeat(200_000);
    put(List.of(0), 2, large);
    assertThat(text(getWithout(2))).isEqualTo(large);
    assertThat(text(getWithout(0))).isEqualTo(large);
  }

  @Test
  void anEncryptedRecordIsWrittenBack() throws Exception {
    put(ALL, 1, "old");
    put(List.of(0), 2, "ciphertext", Attributes.CRYPTO, "key");
    assertThat(text(getWithout(2))).isEqualTo("ciphertext");
    assertThat(header(getWithout(0), Attributes.CRYPTO)).isEqualTo("key");
  }

  @Test
  void metadataOfALargeBodyIsCopiedWithoutIt() throws Exception {
    put(ALL, 1, "x".repeat(1_100_000));
    change(List.of(0), "POST", 2, "X-Object-Meta-Color", "blue");
    assertThat(header(getWithout(2), "X-Object-Meta-Color")).isEqualTo("blue");
    assertThat(devices.replication).contains("POST fetch").doesNotContain("GET record");
  }

  @Test
  void bodyAndMetadataMeetThoughNoDeviceHadBoth() throws Exception {
    put(ALL, 1, "old");
    put(List.of(0, 2), 2, "new");
    change(List.of(1, 2), "POST", 3, "X-Object-Meta-Color", "blue", "Content-Type", "a/b");
    BackendAnswer answer = getWithout(2);
    assertThat(answer.headers().get("X-Object-Meta-Color")).isEqualTo("blue");
    assertThat(answer.headers().get("Content-Type")).isEqualTo("a/b");
    assertThat(text(answer)).isEqualTo("new");
  }

  @Test
  void conditionsRangesAndExpiryAreThoseOfTheAgreedState() throws Exception {
    put(ALL, 1, "old", "X-Delete-At", "" + (START + 500));
    put(List.of(1, 2), 2, "a longer one");
    assertThat(text(getWithout(2, "Range", "bytes=9-"))).isEqualTo("one");
    String etag = header(get(), "ETag");
    put(List.of(0, 2), 3, "z");
    assertThat(status(getWithout(2, "If-Match", etag))).isEqualTo(412);
    change(List.of(1), "POST", 4, "X-Delete-At", "" + (START + 500));
    assertThat(status(getWithout(2))).isEqualTo(404);
  }

  @Test
  void registersAreMergedByTheDevices() throws Exception {
    put(ALL, 1, "body");
    String tags = Register.TAGS.header();
    String acl = Register.ACL.header();
    change(List.of(0, 2), "POST", 2, "X-Backend-If-Data-Timestamp", at(1), tags, "a=1");
    change(List.of(1, 2), "POST", 3, "X-Backend-If-Data-Timestamp", at(1), acl, "open");
    BackendAnswer answer = getWithout(2);
    assertThat(answer.headers().get(tags)).isEqualTo("a=1");
    assertThat(header(answer, acl)).isEqualTo("open");
  }

  /// Both show nothing, but the deletion could still be lost.
  @Test
  void aDeletionThatWasSeenStays() throws Exception {
    put(List.of(0, 2), 1, "body");
    change(List.of(0), "DELETE", 2);
    assertThat(status(getWithout(2))).isEqualTo(404);
    assertThat(status(getWithout(0))).isEqualTo(404);
  }

  @Test
  void aTombstoneThatOthersHaveReclaimedIsNoObstacle() throws Exception {
    change(List.of(0), "DELETE", -10_000_000);
    assertThat(status(getWithout(2))).isEqualTo(404);
  }

  @Test
  void aVeryOldBodyThatAMajorityHasForgottenStaysDeleted() throws Exception {
    put(List.of(0), -10_000_000, "deleted long ago");
    assertThat(status(get())).isEqualTo(404);
    assertThat(read(Consistency.AVAILABLE, false)).as("left to the replicas").isEmpty();
    assertThat(devices.replication).doesNotContain("PUT record");
    assertThat(devices.hints).isEmpty();
  }

  @Test
  void aVeryOldVersionOnAHandoffStaysRemoved() throws Exception {
    put(ALL, -20_000_000, "kept", VERSIONED, "true");
    put(List.of(3), -10_000_000, "removed long ago", VERSIONED, "true");
    read(Consistency.AVAILABLE, true, VERSIONED, "true").ifPresent(BackendAnswer::discard);
    assertThat(text(get(VERSIONED, "true"))).isEqualTo("kept");
  }

  @Test
  void aRingChangeBringsNoVeryOldBodyBackFromAHandoff() throws Exception {
    put(List.of(3), -10_000_000, "deleted long ago");
    devices.move(2, 1, 0);
    read(Consistency.AVAILABLE, false).ifPresent(BackendAnswer::discard);
    assertThat(status(get())).isEqualTo(404);
  }

  @Test
  void aYoungVersionOnAHandoffIsCopied() throws Exception {
    put(ALL, 1, "first", VERSIONED, "true");
    put(List.of(3), 2, "second", VERSIONED, "true");
    read(Consistency.AVAILABLE, true, VERSIONED, "true").orElseThrow().discard();
    assertThat(text(get(VERSIONED, "true"))).isEqualTo("second");
  }

  /// Repeated, because the read looks again while its write-back brings the choice.
  @RepeatedTest(value = 20, name = "choice {currentRepetition}")
  void aVersionThatWasMadeCurrentWinsAgainstNewerOnes() throws Exception {
    put(List.of(1, 2), 1, "first", VERSIONED, "true");
    put(ALL, 2, "second", VERSIONED, "true");
    put(List.of(0, 2), 3, "", VERSION, at(1), BackendHeaders.MAKE_CURRENT, "true");
    assertThat(text(getWithout(2, VERSIONED, "true"))).isEqualTo("first");
    assertThat(text(getWithout(1, VERSIONED, "true"))).isEqualTo("first");
  }

  /// One device has removed the second version, and the other never had it.
  @Test
  void theRemovalOfAVersionThatWasSeenStays() throws Exception {
    put(ALL, 1, "first", VERSIONED, "true");
    put(List.of(0, 2), 2, "second", VERSIONED, "true");
    change(List.of(0), "DELETE", 3, VERSION, at(2));
    assertThat(text(getWithout(2, VERSIONED, "true"))).isEqualTo("first");
    assertThat(text(getWithout(0, VERSIONED, "true"))).isEqualTo("first");
  }

  @Test
  void aMissedRemovalIsFoundBehindManyOthers() throws Exception {
    put(ALL, 1, "first", VERSIONED, "true");
    put(ALL, 2, "second", VERSIONED, "true");
    change(List.of(0, 2), "DELETE", 100, VERSION, at(2));
    for (int second = 3; second < ShownState.MAX_VERSIONS + 8; second++) {
      change(List.of(0, 1), "DELETE", 100, VERSION, at(second));
    }
    assertThat(text(getWithout(2, VERSIONED, "true"))).isEqualTo("first");
  }

  @Test
  void onlyTheVersionsThatDecideAreCopied() throws Exception {
    for (int second = 1; second <= 3; second++) {
      put(List.of(0, 2), second, "version " + second, VERSIONED, "true");
    }
    change(List.of(0, 2), "DELETE", 4, VERSIONED, "true");
    assertThat(getWithout(2, VERSIONED, "true").head().isMarker()).isTrue();
    assertThat(devices.replication).containsOnlyOnce("PUT record");
    assertThat(text(getWithout(2, VERSIONED, "true", VERSION, at(2)))).isEqualTo("version 2");
  }

  @Test
  void aRingChangeNeedsTheMajoritiesOfBothRings() throws Exception {
    put(ALL, 1, "old");
    put(List.of(0, 1), 2, "new");
    devices.move(0, 1, 3);
    assertThat(text(getWithout(0))).isEqualTo("new");
    assertThat(text(getWithout(1))).isEqualTo("new");
  }

  @Test
  void aFormerPrimaryDoesNotGetBackWhatItHasHandedOver() throws Exception {
    devices.place(0);
    devices.move(3);
    put(List.of(3), 1, "moved");
    assertThat(text(get())).isEqualTo("moved");
    assertThat(devices.replication).isEmpty();
  }

  /// The former primary has dropped the second version by the time it answers.
  @Test
  void aHandoverBetweenTwoAnswersHidesNoVersion() throws Exception {
    devices.place(0);
    devices.move(3);
    put(List.of(0, 3), 1, "first", VERSIONED, "true");
    devices.afterAnswer.put(
        3,
        () -> {
          put(List.of(3), 2, "second", VERSIONED, "true");
          return null;
        });

    assertThat(text(get(VERSIONED, "true"))).isEqualTo("second");
  }

  @Test
  void theStoragePolicyDecidesWithoutAMajority() throws Exception {
    put(ALL, 1, "body");
    devices.away.addAll(List.of(0, 1));
    assertThat(status(get())).isEqualTo(503);
    assertThat(read(Consistency.AVAILABLE, false)).isEmpty();
  }

  @Test
  void whatHandoffsHaveTakenIsFoundIfTheStoragePolicyLetsThem() throws Exception {
    put(List.of(2, 3), 1, "first");
    assertThat(status(get())).isEqualTo(404);
    assertThat(text(read(Consistency.AVAILABLE, false).orElseThrow())).isEqualTo("first");
    put(List.of(2, 3), 2, "second");
    assertThat(text(read(Consistency.AVAILABLE, false).orElseThrow())).isEqualTo("first");
    assertThat(text(read(Consistency.AVAILABLE, true).orElseThrow())).isEqualTo("second");
    assertThat(text(getWithout(2))).isEqualTo("second");
  }

  private static String at(int second) {
    return (START + second) + ".00000";
  }

  private void put(List<Integer> to, int second, String body, String... more) throws Exception {
    send(to, "PUT", second, body, Headers.of(more).set("Content-Type", "text/plain"));
  }

  private void change(List<Integer> to, String method, int second, String... more)
      throws Exception {
    send(to, method, second, "", Headers.of(more));
  }

  private void send(List<Integer> to, String method, int second, String body, Headers headers)
      throws Exception {
    headers.set("X-Timestamp", at(second)).set("X-Backend-No-Listing-Update", "yes");
    BackendRequest request =
        BackendRequest.of(method, path, headers, "tx")
            .withBody(() -> Body.of(body.getBytes(StandardCharsets.UTF_8)));
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    devices.away.clear();
    for (int device : to) {
      Response response = proxy.client().send(devices.node(device), 0, request).response().get();
      UnwantedBody.discard(response.body());
      assertThat(response.status()).isIn(201, 202, 204, 404);
    }
  }

  private BackendAnswer getWithout(int device, String... headers) throws Exception {
    devices.away.add(device);
    BackendAnswer answer = get(headers);
    devices.away.clear();
    return answer;
  }

  private BackendAnswer get(String... headers) throws Exception {
    return read(Consistency.STRONG, false, headers).orElseThrow();
  }

  private Optional<BackendAnswer> read(Consistency consistency, boolean newest, String... headers)
      throws Exception {
    StorageCluster proxy = devices.proxy(consistency);
    Headers all = Headers.of(headers).set("X-Timestamp", Timestamp.of(Instant.now()).internal());
    BackendRequest request = BackendRequest.read(true, all, path, 0, "tx");
    Hedging hedging = new Hedging(NEVER, NEVER);
    return proxy
        .agreedReads()
        .read(new ObjectQuery(proxy.place(path, 0), 0, request, hedging), newest);
  }

  private static String text(BackendAnswer answer) throws Exception {
    assertThat(answer.status()).isIn(200, 206);
    return new String(Bodies.readAll(answer.body(), 1 << 24).get(), StandardCharsets.UTF_8);
  }

  private static int status(BackendAnswer answer) {
    answer.discard();
    return answer.status();
  }

  private static String header(BackendAnswer answer, String name) {
    answer.discard();
    return answer.headers().get(name);
  }
}
