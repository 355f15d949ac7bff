package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.ClassOrder;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// What the pages say of objects that have lost a part, a segment or their fragments.
@Tag("browser")
@ResourceLock(value = ClassOrder.INTERFACES, mode = ResourceAccessMode.READ)
class LostContentPagesIT {
  private static final byte[] BYTES = new byte[3 << 20];
  private static final String SEGMENT = "/films_segments/static/slo/1700000000.5/3145728/00000000";

  private static final Map<String, String> HEADINGS =
      ImmutableMap.of(
          "parts", "It cannot be read: one of its parts is lost.",
          "static", "It cannot be read: one of its segments is lost.",
          "coded", "Its body cannot be read: it needs 2 of its fragments, and has 0.");

  private Machine server;
  private Browser browser;
  private String url;

  @AfterEach
  void stop() {
    if (browser != null) {
      browser.close();
    }
    if (server != null) {
      server.close();
    }
  }

  @Test
  void lostObjectsHaveTheirOwnNamesAndSizes(@TempDir Path root) throws IOException {
    server = ConsoleMachine.of(root, 61, 3);
    server.init().awaitReady();
    browser = Browser.open(root.resolve("profile"));
    browser.size(1440, 900);
    server.must("cluster apply --yes --erasure 2+1");
    SwiftClient owner = server.client();
    store(owner);
    url = server.console();
    browser.go(url + "#/cluster/where?p=films/static");
    browser.awaitSignIn();
    Keyboard keyboard = new Keyboard(browser, "body");
    keyboard.fill("User", Machine.USER);
    keyboard.fill("Password", Machine.SECRET);
    browser.keys(Keys.ENTER);
    browser.awaitText("Its manifest and all its parts are in place and sound.");

    damageAllBlobs();
    SoftAssertions all = new SoftAssertions();
    HEADINGS.forEach((name, heading) -> find(name, "where-damaged-", all));

    // Only reads and scrubbing put damaged files into quarantine.
    Waiting.await(
        "the quarantine",
        () -> {
          for (String name : HEADINGS.keySet()) {
            Throwable unused = catchThrowable(() -> owner.get("/films/" + name));
          }
          return blobs("d1").size() + blobs("d2").size() + blobs("d3").size() <= 1;
        });
    HEADINGS.forEach((name, heading) -> find(name, "where-lost-", all));
    browser.go(url + "#/cluster/");
    browser.awaitText("these objects have no sound replica");
    look("health-lost", all);
    all.assertThat(text())
        .contains(
            "Some objects cannot be read.",
            "These shares leave out damage",
            "/films/parts",
            "/films/static",
            "/films/coded")
        .doesNotContain("Every object", ".uploads");
    all.assertAll();
    checkAgain(keyboard);
  }

  private void checkAgain(Keyboard keyboard) {
    assertThat(server.run("fsck").exitCode()).isEqualTo(1);
    long first = beginOfLastCheck();
    keyboard.press("Jobs");
    keyboard.press("Try again fsck");
    browser.awaitText("fsck starts again");
    assertThat(beginOfLastCheck()).isGreaterThan(first);
  }

  private long beginOfLastCheck() {
    Matcher begun =
        Pattern.compile("\"begun\" ?: ?(\\d+)").matcher(server.run("fsck --last --json").output());
    assertThat(begun.find()).isTrue();
    return Long.parseLong(begun.group(1));
  }

  private void find(String name, String picture, SoftAssertions all) {
    browser.go(url + "#/cluster/where?p=films/" + name);
    browser.awaitText("/films/" + name + ": partition");
    look(picture + name, all);
    all.assertThat(browser.run("return document.querySelector('h1').innerText"))
        .isEqualTo(HEADINGS.get(name));
    all.assertThat(text()).contains("3 MiB").doesNotContain("nothing to do", "--all");
  }

  private void look(String picture, SoftAssertions all) {
    browser.picture(picture);
    all.assertThat(browser.barriers()).isEmpty();
  }

  private String text() {
    return String.valueOf(browser.run("return document.body.innerText"));
  }

  private void store(SwiftClient owner) throws IOException {
    owner.createContainer("films");
    owner.createContainer("films_segments");
    Waiting.await(
        "the storage class",
        () ->
            owner.put("/films/coded", BYTES, "X-Object-Storage-Class", "STANDARD_IA").statusCode()
                == 201);
    owner.put(SEGMENT, BYTES);
    byte[] manifest = "[{\"path\": \"%s\"}]".formatted(SEGMENT).getBytes(UTF_8);
    assertThat(owner.put("/films/static?multipart-manifest=put", manifest).statusCode())
        .isEqualTo(201);
    try (S3Client s3 = new Tenant(server.url(), "").s3(Machine.ACCESS_KEY, Machine.SECRET)) {
      String id = s3.createMultipartUpload(it -> it.bucket("films").key("parts")).uploadId();
      String etag =
          s3.uploadPart(
                  it -> it.bucket("films").key("parts").uploadId(id).partNumber(1),
                  RequestBody.fromBytes(BYTES))
              .eTag();
      CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
      s3.completeMultipartUpload(
          it ->
              it.bucket("films").key("parts").uploadId(id).multipartUpload(all -> all.parts(part)));
    }
  }

  /// Each of three disks has a replica of the part, one of the segment, and a fragment.
  private void damageAllBlobs() throws IOException {
    for (String disk : List.of("d1", "d2", "d3")) {
      Waiting.await("the blobs of " + disk, () -> blobs(disk).size() == 3);
      for (Path blob : blobs(disk)) {
        byte[] stored = Files.readAllBytes(blob);
        stored[0] ^= 1;
        Files.write(blob, stored);
      }
    }
  }

  private List<Path> blobs(String disk) throws IOException {
    try (Stream<Path> files = Files.walk(server.disk(disk).resolve("blobs"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
