package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// The ten commonest tasks with the keyboard alone: every key goes to what has the focus.
/// [ClusterIT] has the operator's task.
@Tag("browser")
class KeyboardIT extends TenantCase {
  private static final String SELECT_ALL = Keys.chord(Keys.CONTROL, "a");

  /// Opens a container from the list of all.
  private void open(String container) {
    browser.reload();
    browser.awaitText(container);
    browser.tabTo(container);
    browser.keys(Keys.ENTER);
    browser.awaitText("Upload folder");
  }

  /// A request for a file that is renamed meanwhile would be an error in the browser's log.
  private void awaitDetails() {
    browser.await("document.querySelector('.facts dl') && !document.querySelector('.late')");
  }

  @Test
  void aFileIsFoundLookedAtAndDescribed() throws IOException {
    client.createContainer("look");
    client.put("/look/films/dawn/notes.txt", "One night".getBytes(StandardCharsets.UTF_8));
    client.put("/look/films/dusk.txt", new byte[0]);
    open("look");
    // What was opened has the focus, so arrows work at once.
    browser.awaitText("films/");
    awaitFocus("Files in this folder");
    browser.keys(Keys.ARROW_DOWN, Keys.ENTER);
    browser.awaitText("dusk.txt");
    awaitFocus("Files in this folder");
    browser.keys(Keys.BACK_SPACE);
    browser.awaitNoText("dusk.txt");
    awaitFocus("Files in this folder");
    browser.keys("/");
    browser.keys("notes");
    browser.await("document.activeElement.value === 'notes'");
    browser.awaitText("1 found");
    browser.keys(Keys.ENTER);
    browser.keys(Keys.ARROW_DOWN);
    browser.awaitText("One night");
    press("Edit");
    browser.await("document.querySelector('dialog[open]')");
    browser.keys("place", Keys.TAB, "Oie", Keys.ENTER);
    browser.awaitText("Oie");
    awaitFocus("Edit");
    // The path leads to any name, however many there are.
    browser.keys(Keys.chord(Keys.CONTROL, "l"));
    browser.keys("films/du", Keys.TAB);
    browser.await("document.activeElement.value === 'look/films/dusk.txt'");
    browser.keys(Keys.ENTER);
    browser.awaitText("This file is empty.");
  }

  /// People type the next key before the browser has drawn the page again.
  @Test
  void theNextKeyGoesToThePath() throws IOException {
    client.createContainer("fast");
    open("fast");
    Object next =
        browser.await(
            """
            (dispatchEvent(new KeyboardEvent('keydown', { key: 'l', ctrlKey: true })),
              Promise.resolve().then(() => document.activeElement.ariaLabel ?? 'no field'))""");
    assertThat(next).isEqualTo("Path");
  }

  @Test
  void filesAreUploadedSavedAndShared() throws IOException {
    client.createContainer("share");
    open("share");
    browser.await(
        "(addEventListener('click', event => event.target.type === 'file'"
            + " && (event.preventDefault(), window.asked = true)), true)");
    browser.await(
        "(addEventListener('click', event => event.target.download === ''"
            + " && (event.preventDefault(), window.saved = event.target.href)), true)");
    press("Upload");
    browser.await("window.asked");
    upload("notes.txt");
    browser.awaitText("1 file arrived");
    browser.awaitText("notes.txt");
    browser.tabTo("Files in this folder");
    browser.keys(Keys.ARROW_DOWN);
    browser.awaitText("One night at one station.");
    press("Download");
    browser.await("window.saved?.endsWith('notes.txt')");
    press("Share link");
    browser.await("document.querySelector('.copy input')?.value.includes('temp_url_sig')");
    browser.keys(Keys.ESCAPE);
    awaitFocus("Share link");
    browser.keys(Keys.ESCAPE);
    browser.awaitNoText("Share link");
    awaitFocus("Files in this folder");
  }

  @Test
  void filesAreRenamedAndDeleted() throws IOException {
    client.createContainer("change");
    client.put("/change/a.txt", new byte[1]);
    client.put("/change/old/b.txt", new byte[2]);
    open("change");
    browser.keepNotes();
    browser.awaitText("a.txt");
    awaitFocus("Files in this folder");
    browser.keys(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
    awaitDetails();
    browser.keys(Keys.F2);
    browser.awaitText("Rename or move a.txt");
    browser.keys(SELECT_ALL, "change/c.txt", Keys.ENTER);
    // The list has the new name later than the details.
    browser.await(
        "document.querySelector('[role=row][aria-selected=true]')?.innerText.includes('c.txt')");
    awaitFocus("Files in this folder");
    browser.keys(Keys.DELETE);
    browser.awaitText("Deleted c.txt.");
    browser.keys(Keys.chord(Keys.CONTROL, "z"));
    browser.awaitNoText("Deleted c.txt.");
    browser.awaitText("c.txt");
    browser.keys(Keys.HOME);
    browser.awaitText("1 item chosen");
    browser.keys(Keys.DELETE);
    browser.awaitText("1 file, 2 bytes");
    browser.keys(Keys.ARROW_RIGHT);
    browser.awaitText("To confirm");
    browser.keys(Keys.TAB, "1", Keys.ENTER);
    browser.awaitNoText("old/");
    assertThat(client.list("change")).containsExactly("c.txt");
  }

  @Test
  void aContainerIsCreated() throws IOException {
    press("New bucket");
    browser.keys("limits", Keys.ENTER);
    browser.awaitText("Drop files or folders here");
    press("Settings");
    browser.awaitText("Who may read now");
    assertThat(client.get("/limits").statusCode()).isEqualTo(204);
    browser.await("!document.querySelector('.late')");
    // A setting that is not set is an error to a browser's log.
    assertThat(browser.complaints()).allMatch(line -> line.matches(".*/s3/.* 404 .*"));
  }
}
