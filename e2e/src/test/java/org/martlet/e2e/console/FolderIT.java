package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// How folders are sorted and searched, small ones and those of ten million names.
@Tag("browser")
class FolderIT extends TenantCase {
  private void awaitNames(String... names) {
    browser.await(
        "[...document.querySelectorAll('.list .row')]"
            + ".sort((a, b) => parseInt(a.style.top) - parseInt(b.style.top))"
            + ".map(row => row.querySelector('.name span').firstChild.data.trim())"
            + ".join('|') === arguments[0]",
        String.join("|", names));
  }

  /// What the page finds from now on has the whole text in its name.
  private void search(String text) {
    browser.type("input[type=search]", Keys.chord(Keys.CONTROL, "a"), text);
    browser.await("document.querySelector('input[type=search]').value === arguments[0]", text);
  }

  @Test
  void itIsSortedByNameSizeAndTime() throws IOException {
    client.createContainer("sorted");
    client.put("/sorted/b", new byte[3]);
    client.put("/sorted/c", new byte[1]);
    client.put("/sorted/a", new byte[2]);
    client.put("/sorted/z/a", new byte[9]);
    client.put("/sorted/z/b", new byte[10]);
    browser.go(url + "#/files/sorted/");
    browser.awaitText("z/");
    awaitNames("z/", "a", "b", "c");
    browser.press("Size");
    awaitNames("z/", "b", "a", "c");
    browser.press("Changed");
    awaitNames("z/", "a", "c", "b");
    browser.press("Changed");
    awaitNames("z/", "b", "c", "a");
    // The next folder has the same order.
    browser.press("Size");
    browser.press("z/");
    awaitNames("b", "a");
    browser.press("Name");
    awaitNames("a", "b");
  }

  @Test
  void aSearchFindsFilesAndFoldersBelow() throws IOException {
    client.createContainer("search");
    for (String name :
        List.of("Old/Cat.jpg", "new/my%20cats/1.jpg", "new/my%20cats/2.jpg", "x-cafe%CC%81")) {
      client.put("/search/" + name, new byte[1]);
    }
    browser.go(url + "#/files/search/");
    browser.awaitText("Old/");
    search("cat");
    browser.awaitText("2 found");
    awaitNames("new/my cats/", "Old/Cat.jpg");
    browser.picture("search");
    assertThat(browser.barriers()).isEmpty();
    search("café");
    awaitNames("x-cafe\u0301");
    search("fish");
    browser.awaitText("No name here contains");
    browser.type("input[type=search]", Keys.ESCAPE);
    browser.awaitText("Old/");
    search("my cats");
    browser.press("new/my cats/");
    browser.awaitText("2.jpg");
  }

  @Test
  void tenMillionNamesAreNeverLoadedAtOnce() throws IOException {
    client.createContainer("million");
    client.put("/million/item-9999999", new byte[1]); // The page asks for what is chosen.
    browser.answerListings("/million", 10_000_000);
    browser.go(url + "#/files/million/");
    browser.awaitText("item-0000003");
    browser.type("[role=grid]", Keys.END);
    browser.awaitText("item-9999999");
    browser.await("document.querySelectorAll('*').length < 600");
    browser.press("Size");
    browser.awaitText("Only folders with fewer than 10,000 names can be sorted.");
    browser.awaitText("item-0000003");
    browser.picture("many");
    search("99999");
    browser.awaitText("in the first 50,000 names");
    browser.press("Search on");
    browser.awaitText("in the first 100,000 names");
    search("item-99999");
    browser.awaitText("item-9999998");
    assertThat((Long) browser.await("window.listed")).isLessThan(1_000_000);
    browser.press("Name");
  }
}
