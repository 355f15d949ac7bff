package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.openqa.selenium.Keys;

/// Folders with more names than the page has loaded.
@Tag("browser")
class LongFolderIT extends AdminCase {
  private static final String ACTIVE = "document.querySelector('.row.active .name > span')?.title";

  private void visit(String bucket, String query) throws IOException {
    client.createContainer(bucket);
    asTester("#/keys/");
    browser.answerListings("/" + bucket, 12_000);
    browser.go(url + "#/files/" + bucket + "/" + query);
    browser.awaitText("item-");
  }

  private static String item(int number) {
    return "item-%07d".formatted(number);
  }

  @Test
  void aFailedPageIsShownAndRepeated() throws IOException {
    visit("failing", "");
    browser.failRequests("marker=");
    browser.run("document.querySelector('.list').scrollTop = 1e6");
    browser.awaitText("This list is not complete.");
    assertThat(browser.text()).doesNotContain("Scroll for more");
    look("list-incomplete");
    browser.endFailures();
    keyboard.press("Try again");
    browser.awaitNoText("This list is not complete.");
    browser.run("document.querySelector('.list').scrollTop += 500");
    browser.awaitText(item(1003));
  }

  @Test
  void theUpKeySkipsNoNameWhenAPageLoadsAbove() throws IOException {
    visit("upwards", "");
    browser.type("[role=grid]", Keys.END);
    browser.await(ACTIVE + " === arguments[0]", item(11_999));
    browser.run("document.querySelector('.list').scrollTop = 90 * 36");
    browser.press(item(11_095));
    for (int number = 11_094; number > 11_070; number--) {
      browser.type("[role=grid]", Keys.ARROW_UP);
      browser.await(ACTIVE + " === arguments[0]", item(number));
    }
    browser.awaitText("From " + item(10_000));
    browser.type("[role=grid]", Keys.chord(Keys.SHIFT, Keys.ARROW_UP));
    browser.awaitText("2 items chosen");
  }

  @Test
  void thePreviewGoesBeyondTheLoadedNames() throws IOException {
    visit("previews", "");
    browser.type("[role=grid]", Keys.END);
    browser.await(ACTIVE + " === arguments[0]", item(11_999));
    // The list loads nothing while it does not scroll.
    browser.run("addEventListener('scroll', event => event.stopPropagation(), true)");
    browser.type("[role=grid]", Keys.PAGE_UP.toString().repeat(100));
    browser.await("location.hash.endsWith(arguments[0])", item(11_000));
    browser.type("[role=grid]", Keys.SPACE);
    keyboard.press("Previous");
    browser.await("document.querySelector('dialog h2').innerText === arguments[0]", item(10_999));
  }

  @Test
  void aZipTakesManyNamesAndKeepsThoseThatDifferInCaseInTheirFolder(@TempDir Path saved)
      throws IOException {
    client.createContainer("zipped");
    List<String> names = new ArrayList<>(List.of("d/Case.txt", "d/case.txt"));
    for (int i = 0; i < 40; i++) {
      names.add(i + "-a+b c" + "n".repeat(200));
    }
    for (String name : names) {
      client.put("/zipped/" + name.replace("+", "%2B").replace(" ", "%20"), new byte[1]);
    }
    asTester("#/files/zipped/");
    browser.saveDownloadsIn(saved);
    keyboard.press("Choose all");
    keyboard.press("Download as ZIP");
    Path zip = saved.resolve("zipped.zip");
    Waiting.await("the download", () -> Files.exists(zip) && Files.size(zip) > 0);
    names.set(1, "d/case (2).txt");
    try (ZipFile file = new ZipFile(zip.toFile())) {
      assertThat(file.stream().map(ZipEntry::getName)).containsExactlyInAnyOrderElementsOf(names);
    }
  }
}
