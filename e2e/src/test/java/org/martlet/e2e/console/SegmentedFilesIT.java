package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// Files whose content lies in segments of another bucket, as Swift's programs store large ones.
@Tag("browser")
class SegmentedFilesIT extends AdminCase {
  private void store(String bucket, String name, String segment, String content)
      throws IOException {
    client.createContainer(bucket);
    client.createContainer(segment.split("/")[0]);
    client.put("/" + segment, content.getBytes(UTF_8));
    byte[] manifest = "[{\"path\": \"/%s\"}]".formatted(segment).getBytes(UTF_8);
    assertThat(
            client
                .put("/" + bucket + "/" + name + "?multipart-manifest=put", manifest)
                .statusCode())
        .isEqualTo(201);
  }

  private HttpResponse<String> open(String link) throws Exception {
    return send("GET", link, "", "Accept", "*/*");
  }

  @Test
  void aLinkReachesTheSegmentsOfItsFileAndNothingElseUntilItIsEnded() throws Exception {
    store("films", "long", "films_segments/long/slo/1/0", "the content");
    client.post("/films/long", "Cache-Control", "max-age=86400");
    asTester("#/files/films/?o=long");
    browser.awaitText("in films_segments");
    keyboard.press("Share link");
    String link = (String) browser.await("document.querySelector('dialog .copy input')?.value");
    keyboard.press("Done");

    HttpResponse<String> shared = open(link);
    assertThat(shared.body()).isEqualTo("the content");
    assertThat(shared.headers().allValues("Cache-Control")).containsExactly("private, no-cache");
    assertThat(shared.headers().firstValue("Expires")).isEmpty();

    store("films", "long", "private/secret", "another content");
    assertThat(open(link).statusCode()).as("for another manifest").isEqualTo(409);
    for (String reference : List.of("X-Object-Manifest", "X-Symlink-Target")) {
      client.put("/films/long", new byte[0], reference, "films_segments/long/slo/1/0");
      assertThat(open(link).statusCode()).as(reference).isEqualTo(401);
    }
    keyboard.press("Share link");
    browser.awaitText("A link cannot read this file");
    keyboard.press("Done");

    client.put("/films/long", "short".getBytes(UTF_8), "Content-Type", "text/plain");
    String tab = browser.newTab();
    String shown = link + "&inline";
    browser.go(shown);
    browser.awaitText("short");
    browser.go(url + "#/container/films/");
    keyboard.press("End all links");
    keyboard.press("End all links");
    browser.awaitText("have ended");
    browser.go(shown);
    browser.awaitText("Temp URL invalid");
    browser.returnTo(tab);
    browser.complaints();
  }

  @Test
  void deletingSegmentsNamesTheFilesThatNeedThemAndACopyNeedsNone() throws Exception {
    store("moved", "away", "old_segments/a/slo/1/0", "the content");
    client.createContainer("earlier");
    client.post("/earlier", "X-Versions-Enabled", "true");
    store("earlier", "replaced", "old_segments/b/slo/1/0", "earlier");
    client.put("/earlier/replaced", new byte[1]);

    asTester("#/files/old_segments/a/slo/1/?o=a/slo/1/0");
    keyboard.within(".facts").press("Delete");
    browser.awaitText("This also destroys 1 large file");
    browser.awaitText("1 file, 11 bytes");
    keyboard.press("Cancel");
    keyboard.press("Rename or move");
    browser.awaitText("This also destroys 1 large file");
    keyboard.press("Cancel");

    browser.go(url + "#/files/moved/?o=away");
    keyboard.within(".facts").press("Copy");
    keyboard.fill("Bucket and name", "moved/whole");
    browser.keys(Keys.ENTER);
    browser.await("location.hash.endsWith('o=whole')");

    browser.go(url + "#/container/old_segments/");
    keyboard.press("Delete bucket");
    browser.awaitText("This also destroys 2 large files");
    assertThat(browser.text())
        .contains("moved/away", "earlier/replaced (an earlier version)")
        .doesNotContain("moved/whole");
    look("delete-segments");
    keyboard.fill("To confirm", "old_segments");
    keyboard.press("Delete bucket");
    browser.awaitText("Deleted old_segments.");
    assertThat(client.get("/moved/whole").body()).asString(UTF_8).isEqualTo("the content");
  }
}
