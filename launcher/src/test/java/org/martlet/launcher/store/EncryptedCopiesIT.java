package org.martlet.launcher.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.config.ConfigRole;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;

/// No kind of copy puts encrypted bytes on a disk in plain text. No bucket here has a default.
@Tag("store")
@Isolated
class EncryptedCopiesIT {
  private static final String SSE = "x-amz-server-side-encryption";
  private static final String SECRET = "the salaries";

  private final World world = new World();
  private OpenSite site;

  EncryptedCopiesIT() throws IOException {}

  @BeforeEach
  void open() throws IOException {
    site = new OpenSite(world, "disks=1x1");
    site.must(Call.s3("PUT", "/from"));
    site.must(Call.s3("PUT", "/copies"));
    site.must(Call.s3("PUT", "/from/s/1").document("public, "));
    site.must(Call.s3("PUT", "/from/s/2").with(SSE, "AES256").document(SECRET));
  }

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  @Test
  void everyCopyOfEveryFormIsEncrypted() throws IOException {
    site.must(Call.s3("PUT", "/from/kms").with(SSE, "aws:kms").document(SECRET));
    site.upload("/from/parts", Map.of(SSE, "AES256"), Map.of(), SECRET.getBytes(UTF_8));
    manifest("/from/static", "[{'path': '/from/s/1'}, {'path': '/from/s/2'}]");
    manifest("/from/nested", "[{'path': '/from/static'}]");
    site.must(Call.swift("PUT", "/from/dynamic").with("X-Object-Manifest", "from/s/"));
    site.must(Call.swift("PUT", "/from/link").with("X-Symlink-Target", "from/s/2"));
    manifest("/from/by-link", "[{'path': '/from/link'}]");

    for (String name :
        List.of("s/2", "kms", "parts", "static", "nested", "dynamic", "link", "by-link")) {
      for (String copy : copies(name)) {
        Answer read = site.must(Call.s3("GET", copy));
        assertThat(read.text()).as(copy).endsWith(SECRET);
        assertThat(read.header(SSE)).as(copy).isPresent();
      }
    }
    assertNoPlainText();
  }

  @Test
  void theCopyOfAnExpiredLargeObjectIsEncrypted() throws IOException {
    site.stop();
    site.site
        .first()
        .home
        .edit(ConfigRole.PROXY_SERVER, toml -> toml.set("client_api", "allow_open_expired", true));
    site.start();
    site.must(
        Call.swift("PUT", "/from/expired")
            .with("X-Object-Manifest", "from/s/")
            .with("X-Delete-After", 5));
    world.leap(Duration.ofSeconds(6));

    site.must(
        Call.swift("COPY", "/from/expired")
            .with("Destination", "/copies/rescued")
            .with("X-Open-Expired", true)
            .with("X-Delete-After", 3600));

    assertThat(site.must(Call.s3("GET", "/copies/rescued")).header(SSE)).isPresent();
  }

  @Test
  void copiesOfUnencryptedObjectsNeedNoKey() {
    manifest("/from/static", "[{'path': '/from/s/1'}]");
    site.must(Call.swift("PUT", "/from/dynamic").with("X-Object-Manifest", "from/s/1"));
    for (String name : List.of("s/1", "static", "dynamic")) {
      for (String copy : copies(name)) {
        assertThat(site.must(Call.s3("GET", copy)).header(SSE)).as(copy).isEmpty();
      }
    }
  }

  @Test
  void anObjectWithUnencryptedPartsClaimsNoEncryptionButItsCopyHasIt() throws IOException {
    site.must(Call.s3("PUT", "/from/long").body(new byte[5 << 20]));

    assertThat(copyParts("/from/mixed", "/from/long", "/from/s/2").header(SSE)).isEmpty();

    Answer mixed = site.must(Call.s3("GET", "/from/mixed"));
    assertThat(mixed.text().endsWith(SECRET)).isTrue();
    assertThat(mixed.header(SSE)).isEmpty();
    Call again = Call.s3("PUT", "/copies/again").with("x-amz-copy-source", "/from/mixed");
    assertThat(site.must(again).header(SSE)).contains("AES256");
    assertNoPlainText();
  }

  private void manifest(String path, String segments) {
    site.must(Call.swift("PUT", path + "?multipart-manifest=put").document(segments));
  }

  /// Copies an object in each way, and returns the paths of the copies.
  private List<String> copies(String name) {
    String from = "/from/" + name;
    String to = "/copies/" + name;
    site.must(Call.s3("PUT", to + "-s3").with("x-amz-copy-source", from));
    site.must(Call.swift("PUT", to + "-put").with("X-Copy-From", from));
    site.must(Call.swift("COPY", from).with("Destination", to + "-copy"));
    assertThat(copyParts(to + "-parts", from).header(SSE))
        .isEqualTo(site.must(Call.s3("HEAD", to + "-parts")).header(SSE));
    return List.of(to + "-s3", to + "-put", to + "-copy", to + "-parts");
  }

  private Answer copyParts(String to, String... sources) {
    String id = Answer.element(site.must(Call.s3("POST", to + "?uploads")).text(), "UploadId");
    String upload = to + "?uploadId=" + id;
    StringBuilder parts = new StringBuilder();
    for (int number = 1; number <= sources.length; number++) {
      Call part = Call.s3("PUT", upload + "&partNumber=" + number);
      Answer copied = site.must(part.with("x-amz-copy-source", sources[number - 1]));
      parts.append(
          "<Part><PartNumber>%s</PartNumber><ETag>%s</ETag></Part>"
              .formatted(number, Answer.element(copied.text(), "ETag")));
    }
    return site.must(
        Call.s3("POST", upload)
            .document("<CompleteMultipartUpload>%s</CompleteMultipartUpload>", parts));
  }

  private void assertNoPlainText() throws IOException {
    site.stop();
    for (Path disk : site.disks()) {
      assertThat(OpenSite.damage(disk, SECRET)).isZero();
      assertThat(OpenSite.damage(disk, "public, ")).isPositive();
    }
  }
}
