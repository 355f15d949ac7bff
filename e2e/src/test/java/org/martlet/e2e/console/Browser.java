package org.martlet.e2e.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.martlet.common.runtime.Waiting;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;

/// Debian's Chromium without a screen. What it is to find may still be on its way: every look waits
/// for it.
final class Browser implements AutoCloseable {
  private static final Path BINARY = Path.of("/usr/bin/chromium");
  private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
  private static final Path SCREENS = Path.of("target", "console");
  private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("browser.seconds", 120));

  private final ChromeDriver driver;

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  static Browser open(Path profile) {
    assumeTrue(
        Files.isExecutable(BINARY) && Files.isExecutable(DRIVER),
        "chromium-driver is not installed (Debian has it): this test is skipped");
    ChromeOptions options = new ChromeOptions().setBinary(BINARY.toFile());
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--lang=en-GB",
        "--window-size=1440,900",
        "--user-data-dir=" + profile);
    options.setAcceptInsecureCerts(true);
    options.setCapability("goog:loggingPrefs", Map.of("browser", "ALL"));
    // With its path given, nothing is looked for elsewhere.
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(new File(DRIVER.toString()))
            .build();
    return new Browser(new ChromeDriver(service, options));
  }

  void go(String url) {
    driver.get(url);
  }

  /// Leaves the page, and drops the cookies of all sites and the complaints.
  void forget() {
    go("about:blank");
    driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    complaints();
  }

  /// Opens another tab, and goes on there.
  ///
  /// @return the tab that it has left
  String newTab() {
    String left = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.TAB);
    return left;
  }

  /// Closes this tab, and goes on in another one.
  void returnTo(String tab) {
    driver.close();
    driver.switchTo().window(tab);
  }

  void saveDownloadsIn(Path directory) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
  }

  /// Answers the page's requests whose URLs match with 502, until the page is left or
  /// [#endFailures] is called.
  void failRequests(String pattern) {
    run(
        """
        const real = window.fetch, failing = new RegExp(arguments[0]);
        window.endFailures = () => { window.fetch = real; };
        window.fetch = (url, options) =>
          failing.test(url) ? Promise.resolve(new Response('', { status: 502 })) : real(url, options);
        """,
        pattern);
  }

  void endFailures() {
    run("window.endFailures()");
  }

  /// Clicks the corner of the page, which lies beside any dialog.
  void clickBeside() {
    new Actions(driver).moveToLocation(3, 3).click().perform();
  }

  /// The text of the page as it is now.
  String text() {
    return (String) run("return document.body.innerText");
  }

  void reload() {
    driver.navigate().refresh();
  }

  /// The size of the page. Windows cannot be as narrow as phones.
  void size(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /// Runs statements in the page, and gives what they return.
  Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /// Waits until a script's expression is true, and gives its value.
  Object await(String expression, Object... arguments) {
    return awaitFor(PATIENCE, expression, arguments);
  }

  /// The same for what takes longer.
  Object awaitFor(Duration patience, String expression, Object... arguments) {
    AtomicReference<Object> found = new AtomicReference<>();
    BooleanSupplier isTrue =
        () -> {
          found.set(driver.executeScript("return " + expression, arguments));
          return found.get() != null && !found.get().equals(false);
        };
    if (Waiting.until(patience, isTrue)) {
      return found.get();
    }
    throw new AssertionError(
        "never true: " + expression + "\n" + run("return document.body.innerText"));
  }

  void awaitText(String text) {
    await("document.body.innerText.includes(arguments[0])", text);
  }

  /// The form takes the focus when it knows which ways to sign in there are.
  void awaitSignIn() {
    await("document.activeElement.closest('.door')");
  }

  void awaitNoText(String text) {
    await("!document.body.innerText.includes(arguments[0])", text);
  }

  /// Notes that would go after some seconds stay for minutes from now on: on a busy machine Undo
  /// would be gone before it is pressed.
  void keepNotes() {
    driver.executeScript(
        """
        const real = window.setTimeout;
        window.setTimeout = (act, millis, ...more) =>
          real(act, millis > 5000 && millis < 15000 ? millis * 20 : millis, ...more);
        """);
  }

  /// Answers listings of one container as if it had `item-0000000` and so on, and counts in
  /// `window.listed` how many names the page gets.
  void answerListings(String container, int names) {
    driver.executeScript(
        """
        const [container, names] = arguments, real = window.fetch;
        const item = i => `item-${String(i).padStart(7, '0')}`;
        window.listed = 0;
        window.fetch = (url, options) => {
          const query = new URLSearchParams(String(url).split('?')[1]);
          if (!url.includes(container + '?') || !query.has('format')) return real(url, options);
          const at = name => {
            let low = 0, high = names;
            while (low < high) {
              const middle = (low + high) >> 1;
              if (item(middle) < name) low = middle + 1; else high = middle;
            }
            return low;
          };
          const prefix = query.get('prefix'), marker = query.get('marker') ?? '';
          let from = at(prefix), to = at(prefix + '\\uffff');
          if (query.has('reverse')) {
            if (marker) to = Math.min(to, at(marker));
            from = Math.max(from, to - Number(query.get('limit')));
          } else {
            if (marker) from = Math.max(from, at(marker + '\\0'));
            to = Math.min(to, from + Number(query.get('limit')));
          }
          const rows = [];
          for (let i = from; i < to; i++) {
            rows.push({ name: item(i), bytes: i, last_modified: '2026-12-24T12:00:00.000000' });
          }
          if (query.has('reverse')) rows.reverse();
          window.listed += rows.length;
          return Promise.resolve(new Response(JSON.stringify(rows)));
        };
        """,
        container,
        names);
  }

  /// What people press: by the word on it, or its name for who cannot see it. It waits for what is
  /// still loading, which would move the rest under the pointer.
  void press(String name) {
    element(
            "!document.querySelector('.late') &&"
                + " [...document.querySelectorAll('button,a,label,summary,[role=row]')]"
                + ".findLast(one => !one.disabled && (one.innerText.trim().startsWith(arguments[0])"
                + " || one.getAttribute('aria-label') === arguments[0]))",
            name)
        .click();
  }

  WebElement element(String expression, Object... arguments) {
    return (WebElement) await(expression, arguments);
  }

  void type(String selector, CharSequence... keys) {
    element("document.querySelector(arguments[0])", selector).sendKeys(keys);
  }

  /// Drops a file or a folder on the middle of the page, as from a file manager.
  void drop(Path path) {
    Map<String, Object> data =
        Map.of("items", List.of(), "files", List.of(path.toString()), "dragOperationsMask", 1);
    for (String type : List.of("dragEnter", "dragOver", "drop")) {
      driver.executeCdpCommand(
          "Input.dispatchDragEvent", Map.of("type", type, "x", 700, "y", 400, "data", data));
    }
  }

  /// Keys for whatever has the focus.
  void keys(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
  }

  /// Text for the field that has the focus, all at once.
  void paste(String text) {
    driver.executeCdpCommand("Input.insertText", Map.of("text", text));
  }

  /// Goes on with Tab until something of that name has the focus.
  void tabTo(String name) {
    for (int i = 0; i < 60; i++) {
      String found =
          (String)
              driver.executeScript(
                  "const one = document.activeElement; return one.getAttribute('aria-label')"
                      + " || one.innerText || one.name || one.labels?.[0]?.innerText || ''");
      if (found != null && found.strip().startsWith(name)) {
        return;
      }
      keys(Keys.TAB);
    }
    throw new AssertionError("Tab does not lead to " + name);
  }

  /// What axe finds wrong with the page, in both themes. Text that fades in would have too little
  /// contrast for a moment.
  List<?> barriers() {
    run(
        """
        const still = new CSSStyleSheet();
        still.replaceSync('* { animation: none !important }');
        document.adoptedStyleSheets = [still];
        """);
    String script;
    try (InputStream in = Browser.class.getResourceAsStream("/axe.min.js")) {
      script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (run("return !window.axe").equals(true)) {
      run(script);
    }
    return (List<?>)
        driver.executeAsyncScript(
            """
            const done = arguments[0], root = document.documentElement, found = [];
            (async () => {
              for (const theme of ['light', 'dark']) {
                root.dataset.theme = theme;
                const result = await axe.run({ resultTypes: ['violations'] });
                for (const one of result.violations) {
                  found.push(theme + ' ' + one.id + ': ' + one.nodes.map(node => node.html).join(' '));
                }
              }
              delete root.dataset.theme;
            })().then(() => done(found), fault => done([String(fault)]));
            """);
  }

  /// For people to look at.
  void picture(String name) {
    try {
      Files.createDirectories(SCREENS);
      Files.write(SCREENS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// What the browser has complained of since the last time.
  List<String> complaints() {
    return driver.manage().logs().get("browser").getAll().stream()
        .map(LogEntry::getMessage)
        .toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
