package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.cli.where.WhereCommand;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;
import org.martlet.replicator.sweep.HandoverCollector;
import org.martlet.replicator.sweep.HttpHandoverReports;
import picocli.CommandLine;

/// The storage node has no key.
class KeylessNodeIT extends NodeCase {
  KeylessNodeIT() {
    super("");
  }

  /// Writes the stored bytes once more, later, to a place where they do not belong.
  private Timestamp misplace(Place object, RingDevice device, Place wrong) throws ReplicaFault {
    Response read =
        sendTo(object.primaries().getFirst(), object, "GET", new Headers(), Body.empty());
    ObjectHead head = ObjectHead.of(read.headers());
    Transfer sums =
        Transfer.known(
            new Transfer.Checksums(
                head.etag(), HexFormat.fromHexDigits(head.crc32c().orElseThrow())));
    Optional<CodedBody> coded = CodedBody.in(head.attributes());
    if (coded.isPresent()) {
      head.attributes().set(Attributes.CODED, ofRecordIn(wrong, coded.get()).text());
      sums = Transfer.known(new Transfer.Checksums(head.etag(), 0));
    }
    DeviceCommand put =
        new DeviceCommand.Put(
            Versioning.NEVER, Optional.empty(), head.attributes(), Map.of(), sums);
    Timestamp at = now();
    assertThat(changeOn(device, wrong, put.at(at), read.body()).status()).isEqualTo(201);
    return at;
  }

  private static CodedBody ofRecordIn(Place place, CodedBody body) {
    return new CodedBody(
        body.id(),
        body.policy(),
        place.policy(),
        body.scheme(),
        body.size(),
        body.crc32c(),
        body.fragmentCrcs(),
        body.commitBy());
  }

  private void mustReturn(Place object, Timestamp written) throws Exception {
    Waiting.await("the later copy in its place", () -> !written.isAfter(head(object).data()));
    HttpResponse<String> read = send("GET", object.path(), "");
    assertThat(read.body()).isEqualTo(BODY);
    assertThat(read.headers().firstValue("X-Object-Meta-Color")).contains("blue");
  }

  @Test
  void everyListingHasTrueHashesAndSizes() throws Exception {
    store("AUTH_listed");
    String c = "/AUTH_listed/c";
    String whole = Md5.hex(MD5.getBytes(UTF_8));
    send("PUT", c + "/static?multipart-manifest=put", "[{\"path\":\"c/o\"}]");
    send("PUT", c + "/link", "", "X-Symlink-Target", "c/o", "X-Symlink-Target-Etag", MD5);
    send("PUT", c + "/dynamic", "", "X-Object-Manifest", "c/o");
    send("POST", c, "", "X-Versions-Enabled", "true");
    send("PUT", c + "/o", BODY);
    for (String query : List.of("", "&versions", "&details=true")) {
      assertThat(get(c + "?format=json" + query))
          .contains("\"o\",\"bytes\":7,\"hash\":\"" + MD5, "\"symlink_etag\":\"" + MD5, whole)
          .doesNotContain("sealed", "withheld");
    }
    assertThat(get(c + "?format=xml")).contains("<hash>" + MD5 + "</hash><bytes>7<");
    assertThat(send("GET", c + "/dynamic", "").headers().firstValue("ETag"))
        .contains('"' + whole + '"');
    assertThat(send("GET", c, "").headers().firstValue(BackendHeaders.SEALED_HASHES)).isEmpty();
    Place rows = devices.place(ObjectPath.container("AUTH_listed", "c"));
    assertThat(
            devices
                .ask(rows.primaries().getFirst(), rows, "GET", "format=json", new Headers())
                .body())
        .asString(UTF_8)
        .contains("slo_etag", "symlink_path")
        .doesNotContain(MD5, whole);
  }

  @Test
  void theExpirerDeletes() throws Exception {
    Place object = store("AUTH_expired");
    Headers past =
        Headers.of(Attributes.CRYPTO_META, "sealed")
            .set(Attributes.DELETE_AT, Instant.now().getEpochSecond() + 1);
    changeOn(
        object.primaries().getFirst(),
        object,
        new DeviceCommand.Post(Optional.empty(), past).at(head(object).data().nextTick()));
    Waiting.await("a tombstone", () -> !head(object).isLive());
  }

  @Test
  void theReaperDeletesAndTheKeysStay() throws Exception {
    Place object = store("AUTH_reaped");
    assertThat(request("DELETE", "/v1/.encryption", "").statusCode()).isIn(400, 403);
    send("DELETE", "/AUTH_reaped", "");
    Waiting.await("a tombstone", () -> !head(object).isLive());

    String erasure = "{\"account\":\"AUTH_reaped\",\"ids\":[]}";
    assertThat(request("POST", "/api/v1/encryption/erase", erasure).body())
        .contains("may still have locked versions");
    assertThat(request("GET", "/api/v1/encryption/check", "").body())
        .contains("AUTH_reaped")
        .doesNotContain("problem", "\"erased\":true");
  }

  @Test
  void lifecycleRulesGoByTheSizeOfThePlaintext() throws Exception {
    Place object = store("AUTH_ruled");
    send("PUT", "/AUTH_ruled/c/longer", BODY + "!");
    set("AUTH_ruled", ListingAttributes.LIFECYCLE, "id=r&on=true&form=and&more=6&less=8&from=1");
    Waiting.await("a tombstone", () -> !head(object).isLive());
    assertThat(get("/AUTH_ruled/c/longer")).hasSize(8);
  }

  @Test
  void aTransitionMovesTheBody() throws Exception {
    String large = BODY.repeat(50_000);
    Place object = store("AUTH_cooled");
    send("PUT", object.path(), large);

    set("AUTH_cooled", ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&to=COLD.from.1");

    Waiting.await("its row", () -> get("/AUTH_cooled/c?format=json").contains("COLD"));
    assertThat(head(object).attributes().get(Attributes.CODED)).isNotNull();
    assertThat(get(object.path())).isEqualTo(large);
  }

  @Test
  void theReconcilerMovesAndTheRowStillFollowsATransition() throws Exception {
    Place object = store("AUTH_moved", "X-Object-Meta-Color", "blue");
    Place wrong = devices.place(object.path(), 1);
    mustReturn(object, misplace(object, wrong.primaries().getFirst(), wrong));
    Waiting.await("its row", () -> get("/AUTH_moved/c?format=json").contains(MD5));

    set(
        "AUTH_moved",
        ListingAttributes.LIFECYCLE,
        "id=r&on=true&form=single&more=0&to=COLD.from.1");
    Waiting.await("its class", () -> get("/AUTH_moved/c?format=json").contains("COLD"));
  }

  @Test
  void whereFindsABodyInAnotherPolicyAndTheReconcilerTakesItsBytes() throws Exception {
    Place object = store("AUTH_apart");
    String large = BODY.repeat(50_000);
    send("PUT", object.path(), large, "X-Object-Storage-Class", "COLD");
    assertThat(where(object))
        .contains("1 of 1 replicas of its body are sound", "COLD", "Fragments");

    Place wrong = devices.place(object.path(), 1);
    Timestamp written = misplace(object, wrong.primaries().getFirst(), wrong);

    Waiting.await("the later copy in its place", () -> !written.isAfter(head(object).data()));
    assertThat(get(object.path())).isEqualTo(large);
    Waiting.await(
        "its body in its class", () -> head(object).attributes().contains(Attributes.CODED));
    assertThat(get(object.path())).isEqualTo(large);
  }

  @Test
  void aHandoffHandsOver() throws Exception {
    Place object = store("AUTH_handed", "X-Object-Meta-Color", "blue");
    mustReturn(
        object,
        misplace(
            object,
            object.placement().ring().handoffs(object.placement().partition()).iterator().next(),
            object));
  }

  @Test
  void whereFindsTheReplicaSound() throws Exception {
    assertThat(where(store("AUTH_sought"))).contains("sound", "agrees").doesNotContain(MD5);
  }

  private String where(Place object) {
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new WhereCommand())
            .setOut(new PrintWriter(out))
            .execute(
                "--cluster", root.resolve("cluster.toml").toString(), object.path().toString());
    assertThat(code).as("%s", out).isZero();
    return out.toString();
  }

  @Test
  void aReportFailsRatherThanBeClear() throws Exception {
    Place object = store("AUTH_reported");
    Place note = devices.place(ObjectPath.object(".inventories", "reports", "encrypt-all"), 0);
    Waiting.await("the proxy's note", () -> head(note).isLive());
    set(
        "AUTH_reported",
        InventoryAttributes.of("i"),
        "id=i&on=true&bucket=c&weekly=false&versions=false&fields=ETag%2CEncryptionStatus&by=a%3Ab");
    HttpRequest status =
        HttpRequest.newBuilder(
                URI.create(
                    "http://"
                        + object.primaries().getFirst().address()
                        + "/recon/martlet/replication"))
            .build();
    Waiting.await(
        "an error of the inventory",
        () ->
            new String(
                    devices.askServer(object.primaries().getFirst(), ReplicationReport.PATH).body(),
                    StandardCharsets.UTF_8)
                .contains("must be encrypted"));
    assertThat(http.send(status, HttpResponse.BodyHandlers.ofString()).body())
        .as("without a signature")
        .contains("inventory")
        .doesNotContain("AUTH_reported");
    assertThat(get("/AUTH_reported/c")).isEqualTo("o\n");
  }

  @Test
  void itSumsUpHandoversForOtherServers() throws Exception {
    RingDevice own = devices.place(ObjectPath.object("a", "c", "o"), 0).primaries().getFirst();
    Endpoint server = new Endpoint(own.replicationIp(), own.replicationPort());
    Duration patience = Duration.ofMinutes(1);
    HttpHandoverReports reports =
        new HttpHandoverReports(
            new CallEnvironment(
                runtime.client(),
                cluster.signature(runtime.clock()),
                new Timeouts(patience, patience, patience),
                Budget.unlimited()));
    Waiting.await("a complete pass", () -> reports.of(server, 0).isComplete());

    assertThat(reports.summary(server, 0).servers()).isEmpty();
    Waiting.await("the lap", () -> reports.summary(server, 0).servers().equals("c"));
    assertThat(devices.askServer(own, HandoverCollector.PATH + "?policy=9").status())
        .isEqualTo(404);
    assertThat(devices.askServer(own, HandoverCollector.PATH + "?policy=x").status())
        .isEqualTo(400);
  }
}
