package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
/// Changes of policy and storage classes where they meet other features.
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.runtime.Waiting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class PolicyChangeIT extends NodeCase {
  private static final String LARGE = BODY.repeat(50_000);

  private final Queue<String> events = new ConcurrentLinkedQueue<>();
  private HttpServer receiver;

  PolicyChangeIT() {
    super("");
  }

  @Override
  void adapt() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          events.add(
              JsonMapper.shared()
                  .readTree(exchange.getRequestBody())
                  .at("/Records/0/eventName")
                  .asString());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
    Files.writeString(
        root.resolve("cluster.toml"),
        """
        [[event_receiver]]
        name = "audit"
        url = "http://127.0.0.1:%d/"
        """
            .formatted(receiver.getAddress().getPort()),
        StandardOpenOption.APPEND);
  }

  @AfterAll
  void stopReceiver() {
    receiver.stop(0);
  }

  /// @return how many bodies have moved
  private int change(String account) {
    send("POST", "/" + account + "/c", "", "X-Change-Storage-Policy", "silver");
    Waiting.await("the job's end", () -> job(account).path("state").asString().equals("done"));
    assertThat(job(account).path("failures")).isEmpty();
    return job(account).at("/moved/objects").asInt();
  }

  private JsonNode job(String account) {
    return JsonMapper.shared().readTree(request("GET", moves(account), "").body());
  }

  private static String moves(String account) {
    return "/api/v1/moves?bucket=c&account=" + account;
  }

  @Test
  void neitherAMoveNorATransitionSendsAnEvent() throws Exception {
    ObjectPath object = store("AUTH_heard").path();
    send("PUT", object, LARGE);
    set(
        "AUTH_heard",
        ListingAttributes.EVENT_RULES,
        "id=e&receiver=audit&event=s3:ObjectCreated:*&event=s3:ObjectRemoved:*");

    assertThat(change("AUTH_heard")).isEqualTo(1);
    set("AUTH_heard", ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&to=COLD.from.1");
    Waiting.await("its row", () -> get("/AUTH_heard/c?format=json").contains("COLD"));

    send("DELETE", object, "");
    Waiting.await("the deletion's event", () -> events.contains("ObjectRemoved:Delete"));
    assertThat(events).hasSize(1);
  }

  @Test
  void linksManifestsMarkersAndExpiringObjectsStayWhatTheyAre() throws Exception {
    String c = "/AUTH_mixed/c";
    send("PUT", store("AUTH_mixed").path(), LARGE, "X-Delete-At", "9000000000");
    send("PUT", c + "/static?multipart-manifest=put", "[{\"path\":\"c/o\"}]");
    send(
        "PUT",
        c + "/link",
        "",
        "X-Symlink-Target",
        "c/o",
        "X-Symlink-Target-Etag",
        Md5.hex(LARGE.getBytes(UTF_8)));
    send("PUT", c + "/dynamic", "", "X-Object-Manifest", "c/o");
    send("PUT", c + "/hidden", LARGE);
    send("POST", c, "", "X-Versions-Enabled", "true");
    send("PUT", c + "/hidden", LARGE);
    send("DELETE", c + "/hidden", "");
    String listed = get(c + "?versions");

    assertThat(change("AUTH_mixed")).isEqualTo(3);

    assertThat(get(c + "?versions")).isEqualTo(listed);
    set(
        "AUTH_mixed",
        ListingAttributes.LIFECYCLE,
        "id=r&on=true&form=single&less=999999&to=COLD.from.1");
    // No size filter matches the link and the dynamic manifest.
    Waiting.await("two transitions", () -> get(c + "?format=json").split("COLD").length == 3);

    assertThat(List.of("/o", "/static", "/link", "/dynamic", "/hidden?version-id=null"))
        .allMatch(name -> get(c + name).equals(LARGE));
    assertThat(List.of("link", "dynamic"))
        .noneMatch(name -> get(c + "?format=json&prefix=" + name).contains("COLD"));
    assertThat(request("GET", "/v1" + c + "/hidden", "").statusCode()).isEqualTo(404);
    assertThat(send("HEAD", c + "/o", "").headers().firstValue("X-Delete-At"))
        .contains("9000000000");
  }

  @Test
  void aRenameTakesNoBodyOutOfTheCountOfItsPolicysQuota() throws Exception {
    String counted = "/AUTH_limited/counted";
    store("AUTH_limited", "X-Object-Storage-Class", "COLD");
    send("POST", "/AUTH_limited", "", "X-Account-Quota-Bytes-Policy-silver", "1000000");
    send("PUT", counted, "", "X-Storage-Policy", "silver");
    send("PUT", counted + "/o", LARGE, "X-Object-Storage-Class", "COLD");

    assertThat(request("COPY", "/v1" + counted + "/o", "", "X-Rename-To", "c/free").body())
        .contains("has a quota");
    send("COPY", "/AUTH_limited/c/o", "", "X-Rename-To", "c/within");
  }

  @Test
  void anArchiveTakesNoBodyOutOfTheCountOfItsPolicysQuota() throws Exception {
    String counted = "/AUTH_archived/counted";
    store("AUTH_archived");
    send("POST", "/AUTH_archived", "", "X-Account-Quota-Bytes-Policy-silver", "9000000");
    send("PUT", counted, "", "X-Storage-Policy", "silver", "X-Versions-Location", "c");
    send("PUT", counted + "/o", LARGE, "X-Object-Storage-Class", "COLD");
    send("PUT", counted + "/o", BODY);

    Waiting.await("the version's row", () -> get("/AUTH_archived/c").contains("001o/"));
    assertThat(get("/AUTH_archived/c?format=json")).doesNotContain("COLD");
    send("DELETE", counted + "/o", "");
    assertThat(get(counted + "/o")).isEqualTo(LARGE);
  }

  @Test
  void aBucketThatIsMadeAgainHasItsFirstPolicyAndChangesOverTheExpiredJob() throws Exception {
    String c = "/AUTH_again/c";
    send("PUT", c, "");
    change("AUTH_again");
    Place job =
        devices.place(ObjectPath.object(".moves", "jobs", Sha256.hex(c.getBytes(UTF_8))), 0);
    DeviceCommand expire =
        new DeviceCommand.Post(Optional.empty(), Headers.of(Attributes.DELETE_AT, "1000000000"));
    assertThat(changeOn(job.primaries().getFirst(), job, expire.at(now())).status()).isEqualTo(202);
    send("DELETE", c, "");

    send("PUT", store("AUTH_again").path(), LARGE);
    assertThat(change("AUTH_again")).isEqualTo(1);
  }

  @Test
  void aQuotaRefusesAnOperatorsChangeForGood() throws Exception {
    store("AUTH_refused");
    send("POST", "/AUTH_refused", "", "X-Account-Quota-Bytes-Policy-silver", "1");
    assertThat(request("PUT", moves("AUTH_refused"), "{\"policy\":\"silver\"}").statusCode())
        .isEqualTo(403);
  }
}
