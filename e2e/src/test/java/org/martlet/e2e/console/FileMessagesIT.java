package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.openqa.selenium.Keys;

/// What the pages say about files is what has happened to them.
@Tag("browser")
class FileMessagesIT extends AdminCase {
  private String put(String path, String text) throws IOException {
    return client
        .put(path, text.getBytes(UTF_8))
        .headers()
        .firstValue("X-Object-Version-Id")
        .orElse("");
  }

  private String read(String path) throws IOException {
    return new String(client.get(path).body(), UTF_8);
  }

  private void versioned(String bucket) throws IOException {
    client.createContainer(bucket);
    client.post("/" + bucket, "X-Versions-Enabled", "true");
  }

  @Test
  void aDeletedFileComesBackAsItWasLast() throws IOException {
    versioned("back");
    for (String name : List.of("once", "twice")) {
      String good = put("/back/" + name, "good");
      put("/back/" + name, "the bad one");
      if (name.equals("twice")) {
        client.delete("/back/twice");
      }
      client.put("/back/" + name + "?version-id=" + good, new byte[0]);
      client.delete("/back/" + name);
    }
    client.delete("/back/twice");
    asTester("#/files/back/");
    keyboard.press("Deleted files");
    for (String name : List.of("once", "twice")) {
      browser.awaitText("4 bytes, deleted");
      keyboard.press("Restore " + name);
      Waiting.await("the restore", () -> client.head("/back/" + name).statusCode() == 200);
      assertThat(read("/back/" + name)).isEqualTo("good");
    }
  }

  @Test
  void aSearchForDeletedFilesSaysWhereItStopsAndGoesOn() throws IOException {
    versioned("far");
    put("/far/zebra", "late");
    client.delete("/far/zebra");
    asTester("#/files/far/");
    // Ten full pages of other versions come before the real ones.
    browser.run(
        """
        const real = window.fetch;
        let pages = 0;
        const row = (_, i) => ({ name: `a${pages}-${i}`, is_latest: true, version_id: '1.0', content_type: '' });
        window.fetch = (url, options) => !url.includes('versions=') ? real(url, options)
          : pages++ < 10 ? Promise.resolve(Response.json(Array.from({ length: 1000 }, row)))
          : real(url.replace(/&marker=.*/, ''), options);
        """);
    keyboard.press("Deleted files");
    browser.awaitText("The search has stopped after 10,000 versions");
    assertThat(browser.text()).doesNotContain("Nothing that was deleted");
    browser.failRequests("versions=");
    keyboard.press("Search on");
    browser.awaitText("(502)");
    browser.endFailures();
    keyboard.press("Try again");
    keyboard.press("Restore zebra");
    Waiting.await("the restore", () -> read("/far/zebra").equals("late"));
  }

  private void awaitRows(String... names) {
    browser.await(
        "[...document.querySelectorAll('.list .name > span')].map(one => one.title).join() === arguments[0]",
        String.join(",", names));
  }

  @Test
  void undoBringsBackOnlyItsOwnFile() throws IOException {
    client.createContainer("undo");
    for (String name : List.of("first", "second", "third")) {
      put("/undo/" + name, name);
    }
    asTester("#/files/undo/");
    for (String name : List.of("first", "second")) {
      browser.press(name);
      keyboard.within(".facts").press("Delete");
      browser.awaitText("Deleted " + name);
    }
    awaitRows("third");
    browser.press("Undo");
    awaitRows("second", "third");
    keyboard.press("Connect");
    browser.go(url + "#/files/undo/");
    awaitRows("second", "third");
    browser.run("return import('./js/dialogs.js').then(dialogs => dialogs.settle())");
    assertThat(client.list("undo")).containsExactly("second", "third");
    awaitRows("second", "third");
  }

  @Test
  void anUploadCountsOnlyWhatIsStored(@TempDir Path files) throws IOException {
    client.createContainer("clash");
    put("/clash/a.txt", "stored");
    Path one = Files.writeString(files.resolve("a.txt"), "another");
    asTester("#/files/clash/");
    browser.type("input[type=file][multiple]", one.toString());
    browser.awaitText("Its content is different");
    keyboard.press("Skip it");
    keyboard.press("Go on");
    browser.awaitText("1 file not uploaded, as you chose.");
    assertThat(browser.text()).doesNotContain("already stored");
    keyboard.press("Close");

    Path first = Files.writeString(files.resolve("b.txt"), "first");
    Path second =
        Files.writeString(Files.createDirectory(files.resolve("d")).resolve("b.txt"), "second");
    browser.type("input[type=file][multiple]", first + "\n" + second);
    browser.awaitText("Another file of that name is being uploaded");
    keyboard.press("Keep both");
    keyboard.press("Go on");
    browser.awaitText("2 files arrived and verified");
    assertThat(List.of(read("/clash/b.txt"), read("/clash/b%20(2).txt")))
        .containsExactly("first", "second");
    keyboard.press("Close");

    client.delete("/clash/b.txt");
    browser.type("input[type=file][multiple]", first + "\n" + second);
    keyboard.press("Go on");
    browser.awaitText("1 file arrived and verified");
    assertThat(read("/clash/b.txt")).isEqualTo("second");
  }

  @Test
  void aCopySaysThatItExpiresAndAMoveOffersOnlyAnUndoThatWorks() throws IOException {
    client.put("/opened", new byte[0], "X-Container-Read", ".r:*");
    client.createContainer("closed");
    client.put("/opened/brief", new byte[1], "X-Delete-After", "86400");
    asTester("#/files/opened/?o=brief");
    keyboard.within(".facts").press("Copy");
    browser.awaitText("The copy is deleted automatically tomorrow");
    keyboard.press("Cancel");
    keyboard.press("Rename or move");
    keyboard.fill("Bucket and name", "closed/brief");
    browser.keys(Keys.ENTER);
    browser.awaitText("Moved brief. It cannot be moved back");
    assertThat(browser.text()).doesNotContain("Undo");
  }
}
