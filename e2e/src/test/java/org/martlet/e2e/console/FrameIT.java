package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// What all pages have around them.
@Tag("browser")
class FrameIT extends AdminCase {
  private static final String OVERFLOWS =
      "return [...document.querySelectorAll('html, main')]"
          + ".some(one => one.scrollWidth > one.clientWidth)";

  /// [Keyboard] jumps to its controls, and would not notice a trap.
  @Test
  void tabReachesEveryControl() throws IOException {
    client.createContainer("tabbed");
    asOperator("");
    Map.of(
            "#/container/tabbed/?a=AUTH_" + tenant.account(),
            "No multipart upload is open",
            "#/keys/",
            "New access key",
            "#/connect/",
            "S3 endpoint",
            "#/users/",
            "New user",
            "#/cluster/machines/",
            "d2")
        .forEach(
            (place, text) -> {
              browser.go("about:blank");
              browser.go(url + place);
              browser.awaitText(text);
              browser.await("!document.querySelector('.late')");
              assertThat(missedByTab()).as(place).isEmpty();
            });
  }

  /// Leaves a picture of each page, wide and narrow, light and dark.
  @Test
  void noPageIsWiderThanTheScreen() throws IOException {
    String name = "a-name-without-spaces-".repeat(4) + ".txt";
    client.put("/toured", new byte[0], "X-Versions-Enabled", "true");
    client.put("/toured/" + name, new byte[2000]);
    client.put("/toured/folder/short.txt", new byte[1]);
    String account = "/?a=AUTH_" + tenant.account();
    asOperator("");
    List<String> places =
        List.of(
            "files" + account,
            "files/toured" + account,
            "container/toured" + account,
            "past/toured" + account,
            "keys/",
            "connect/",
            "users/users/",
            "users/groups/",
            "users/policies/",
            "users/accounts/",
            "users/providers/",
            "users/audit/",
            "cluster/",
            "cluster/machines/",
            "cluster/rings/",
            "cluster/jobs/",
            "cluster/mirrors/",
            "cluster/charts/",
            "cluster/where/",
            "cluster/log/");
    SoftAssertions all = new SoftAssertions();
    for (String place : places) {
      browser.go("about:blank");
      browser.go(url + "#/" + place);
      browser.await("document.querySelector('main h1') && !document.querySelector('.late')");
      browser.awaitNoText("Asking all servers");
      for (int width : List.of(1440, 360)) {
        browser.size(width, 900);
        for (String theme : List.of("light", "dark")) {
          browser.run("document.documentElement.dataset.theme = arguments[0]", theme);
          browser.picture("page-%02d-%d-%s".formatted(places.indexOf(place), width, theme));
        }
        all.assertThat(browser.run(OVERFLOWS)).as("%s at %d", place, width).isEqualTo(false);
      }
    }
    all.assertAll();
  }

  private List<?> missedByTab() {
    long controls =
        (Long)
            browser.run(
                """
                const kinds = 'a, button, summary, select, textarea, input:not([type=radio]), :checked';
                window.missed = new Set([...document.querySelectorAll(kinds)]
                  .filter(one => one.checkVisibility() && !one.matches(':disabled, option')));
                addEventListener('focusin', event => missed.delete(event.target));
                document.querySelector('a').focus();
                return missed.size;
                """);
    assertThat(controls).isGreaterThan(7);
    // Parts that scroll are stops, too.
    browser.keys(Keys.TAB.toString().repeat((int) controls + 10));
    return (List<?>)
        browser.run("return [...missed].filter(one => one.isConnected).map(one => one.outerHTML)");
  }

  @Test
  void darkColoursSurviveAReloadUntilThoseOfTheSystemAreChosen() {
    asTester("");
    keyboard.press("Dark colours");
    browser.reload();
    browser.await("document.documentElement.dataset.theme === 'dark'");
    keyboard.press("Light colours");
    assertThat(browser.run("return document.cookie")).isEqualTo("");
  }
}
