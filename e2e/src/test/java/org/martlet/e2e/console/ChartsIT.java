package org.martlet.e2e.console;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// The charts of capacity and requests. [MachineStepsIT] holds them to real requests.
@Tag("browser")
class ChartsIT extends AdminCase {
  /// Puts a day of requests and a month of capacity into the fields of the server's response.
  static final String LONG_HISTORY =
      """
      const real = window.fetch, now = Date.parse('2030-03-01T12:00') / 1000;
      const row = (length, value) => Array.from({ length }, (_, i) => value(i));
      const fill = (object, fields) => Object.assign(Object.seal(object), fields);
      window.fetch = async (url, options) => {
        const response = await real(url, options);
        if (!url.endsWith('cluster/history')) return response;
        const history = fill(await response.json(), {
          times: row(1440, i => now - (1439 - i) * 60),
          requests: row(1440, i => 500 + i % 400),
          failed: row(1440, i => (i === 1420 ? 7 : 0)),
          read_millis: row(1440, i => (i % 17 ? 20 : 100)),
          read_median_millis: row(1440, () => 5),
          write_millis: row(1440, i => (i % 30 < 20 ? 2000 : null)),
          write_median_millis: row(1440, i => (i % 30 < 20 ? 200 : null)),
        });
        const [trend] = history.capacity;
        trend.samples = row(31, i => fill({ ...trend.samples[0] },
          { time: now - (30 - i) * 86400, stored_bytes: i * 1e11, free_bytes: (70 - i) * 1e11 }));
        fill(trend.forecast, { outlook: 'FILLING', basis_seconds: 30 * 86400,
          bytes_per_day: 1e11, full: now + 40 * 86400 });
        return Response.json(history);
      };
      """;

  private void awaitTold(String text) {
    browser.await("document.activeElement.ariaValueText.endsWith(arguments[0])", text);
  }

  @Test
  void aNewClusterGetsNoDateAndALongHistoryIsReadByKeyboard() {
    asOperator("#/cluster/charts/");
    browser.awaitText("Too early to say when it will be full");
    browser.awaitText("more fit before the first disk is full");

    keyboard.press("Connect");
    browser.awaitText("Connect a program");
    browser.run(LONG_HISTORY);
    browser.go(url + "#/cluster/charts/");
    browser.awaitText("2030, in about 40 days");
    browser.awaitText("7 errors in all");
    look("charts");
    keyboard.press("24 hours");
    browser.keys(Keys.TAB);
    awaitTold("Requests: 739");
    browser.keys(Keys.ARROW_LEFT);
    awaitTold("Requests: 738");
    browser.keys(Keys.HOME);
    awaitTold("Requests: 500");
  }
}
