package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Client;
import org.martlet.launcher.store.world.World;
import org.martlet.remote.s3.S3Signer;
import tools.jackson.databind.JsonNode;

/// A lone server has lost one of the cluster's own objects.
@Tag("store")
@Tag("short")
@Isolated
class LostOwnObjectsIT {
  private final World world = new World();
  private final OpenSite site = new OpenSite(world, "disks=1x1");

  LostOwnObjectsIT() throws IOException {
    site.must(Call.s3("PUT", "/files"));
    site.must(Call.s3("PUT", "/files/a").document("a"));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  private void restart() throws IOException {
    site.stop();
    site.start();
  }

  /// Damages the records with this text, and has the damage found before another start.
  private void lose(String text) throws IOException {
    site.stop();
    assertThat(OpenSite.damage(site.disks().getFirst(), text)).isPositive();
    site.start();
    site.fsck("--bytes");
    restart();
  }

  private void assertNamed(String path) {
    assertThat(site.complaints())
        .anyMatch(line -> line.startsWith("OBJECTS_LOST") && line.contains(path));
  }

  private Answer as(JsonNode key, String target) {
    Map<String, String> headers = new TreeMap<>();
    new S3Signer(
            key.path("access_key_id").asString(),
            key.path("secret_access_key").asString(),
            world.time)
        .sign(
            "GET",
            URI.create(Client.url(site.site.first()) + target),
            S3Signer.DEFAULT_REGION,
            new Headers(),
            Optional.empty())
        .remove("Host")
        .forEach(headers::put);
    return site.send(Call.of(Call.Api.UNSIGNED, "GET", target).with(headers));
  }

  private JsonNode ann() {
    site.must(Call.admin("POST", "/users").document("{'user': 'main:ann', 'groups': ['.admin']}"));
    return site.must(Call.admin("POST", "/keys").document("{'user': 'main:ann'}")).json();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostKeyOrUserIsAnErrorUntilItIsGivenUp(boolean isUser) throws IOException {
    JsonNode key = ann();
    String path =
        isUser
            ? "/.users/users/main/ann"
            : "/.users/keys/id/" + key.path("access_key_id").asString();
    assertThat(as(key, "/files/a").status()).isEqualTo(200);

    lose(path);

    assertThat(as(key, "/files/a").status()).isEqualTo(503);
    assertNamed(path);
    site.must(Call.s3("GET", "/files/a"));
    site.must(Call.admin("GET", "/users"));
    assertThat(site.fsck("--give-up", "/.users/keys/id/" + site.site.client().key.id()).errors())
        .contains("the last check");
    assertThat(site.fsck("--give-up", path).output()).contains("No damage.");
    assertThat(as(key, "/files/a").status()).isEqualTo(403);
    assertThat(site.complaints()).isEmpty();
  }

  @Test
  void aLostDenyGivesNoRights() throws IOException {
    JsonNode key = ann();
    site.must(
        Call.admin("PUT", "/policies/none?account=main")
            .document(
                "{'Version': '2012-10-17', 'Statement': [{'Effect': 'Deny', 'Action': 's3:*', 'Resource': '*'}]}"));
    site.must(
        Call.admin("POST", "/policies/none/attach?account=main")
            .document("{'users': ['main:ann']}"));
    assertThat(as(key, "/files/a").status()).isEqualTo(403);

    lose("/.users/policies/main");

    assertThat(as(key, "/files/a").status()).isEqualTo(503);
    assertNamed("/.users/policies/main");
    site.must(Call.admin("DELETE", "/policies?account=main"));
    assertThat(as(key, "/files/a").status()).isEqualTo(200);
    assertThat(site.fsck().code()).isZero();
  }

  @Test
  void aLostScopeKeyIsNotReplacedButRestored() throws IOException {
    Call put =
        Call.s3("PUT", "/files/b").with("x-amz-server-side-encryption", "AES256").document("b");
    site.must(put);
    JsonNode backup =
        site.must(Call.admin("POST", "/encryption/backup")).json().findValue("document");

    lose("/.encryption/keys/");

    assertThat(site.send(Call.s3("GET", "/files/b")).status()).isEqualTo(503);
    assertThat(site.send(put).status()).isEqualTo(503);
    assertNamed("/.encryption/keys/");
    site.must(Call.admin("POST", "/encryption/restore").document("{'document': %s}", backup));
    assertThat(site.must(Call.s3("GET", "/files/b")).text()).isEqualTo("b");
    assertThat(site.fsck().code()).isZero();
  }

  /// The volume has the layout, a ledger, and the record of the last check.
  @Test
  void workingStateBeginsAnewAndNoWarningStays() throws IOException {
    restart();
    String id =
        Answer.element(site.must(Call.s3("POST", "/files/open?uploads")).text(), "UploadId");
    site.fsck();
    site.stop();
    Files.delete(Collections.max(MoreFiles.listFiles(site.disks().getFirst().resolve("volumes"))));
    site.start();

    List<String> lost =
        site.fsck("--json")
            .results()
            .path("findings")
            .valueStream()
            .map(one -> Json.MAPPER.treeToValue(one, FsckFinding.class))
            .filter(one -> one.kind().isDamage())
            .map(FsckFinding::path)
            .toList();

    assertThat(lost).as("the upload %s, and its ledger", id).hasSize(2);
    assertThat(site.complaints()).anyMatch(line -> line.contains("whose name has the hash"));
    assertThat(site.fsck("--give-up", lost.getFirst(), "--give-up", lost.getLast()).output())
        .contains("No damage.");
    restart();
    assertThat(site.complaints()).isEmpty();
  }

  @Test
  void statusCountsOnlyTheLossesThatItCannotName() throws IOException {
    site.fsck();
    // Until it is forgotten, the promise for the check's last write is a record of the same name.
    site.live(Duration.ofDays(12));
    world.awaitQuiet();
    assertThat(OpenSite.damage(site.disks().getFirst(), "/.fsck/")).isPositive();
    assertThat(OpenSite.damage(site.disks().getFirst(), "/AUTH_main/files/a")).isPositive();

    site.live(Duration.ofDays(12));
    site.runServices();

    assertThat(site.site.first().status().repairs().getFirst().lost()).isEqualTo(2);
    assertThat(site.complaints()).anyMatch(line -> line.startsWith("OBJECTS_LOST 1 damaged"));
  }

  @Test
  void aLostLayoutComesBackFromTheHome() throws IOException {
    long revision = world.call("a read", () -> site.site.layouts().change(same -> same)).revision();

    lose("/.users/cluster/layout");

    assertThat(world.call("a read", () -> site.site.layouts().change(same -> same)).revision())
        .isGreaterThanOrEqualTo(revision);
    assertThat(site.fsck().code()).isZero();
  }

  @Test
  void aClientsObjectIsNotGivenUp() throws IOException {
    lose("/AUTH_main/files/a");

    assertThat(site.fsck("--give-up", "/main/files/a").errors()).contains("with a client");
    assertThat(site.send(Call.s3("GET", "/files/a")).status()).isEqualTo(503);
  }
}
