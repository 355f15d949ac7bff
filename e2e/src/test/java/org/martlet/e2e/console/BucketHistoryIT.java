package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/// A bucket as it was at a time, and its restore.
@Tag("browser")
class BucketHistoryIT extends AdminCase {

  private void put(String body, String... names) throws IOException {
    for (String name : names) {
      client.put("/bad-day/" + name, body.getBytes(UTF_8));
    }
  }

  @Test
  void aFolderIsSeenAsItWasRestoredAndPutBack() throws Exception {
    client.put("/bad-day", new byte[0], "X-Versions-Enabled", "true");
    put(
        "good",
        "papers/report.txt",
        "papers/%3Cb%3Ea+b%20&.txt",
        "papers/2026/tax.pdf",
        "papers/same.txt",
        "outside");
    Instant good = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    try (S3Client s3 = tenant.s3()) {
      LifecycleRule rule =
          LifecycleRule.builder()
              .status("Enabled")
              .filter(all -> all.prefix(""))
              .expiration(after -> after.days(9))
              .build();
      s3.putBucketLifecycleConfiguration(
          of -> of.bucket("bad-day").lifecycleConfiguration(rules -> rules.rules(rule)));
    }
    asTester("#/files/bad-day/");
    Waiting.await("the next second", () -> Instant.now().isAfter(good));
    put("bad", "papers/report.txt", "papers/ransom.txt", "outside");
    client.delete("/bad-day/papers/%3Cb%3Ea+b%20&.txt");

    assertThat(
            browser.run(
                "return import('./js/words.js').then(({ when }) => when('2020-06-15T12:00Z'))"))
        .asString()
        .containsPattern("2020, \\d\\d:\\d\\d");
    keyboard.press("History");
    browser.awaitText("Nothing was here at that time.");
    browser.run(
        """
        const field = document.querySelector('[type=datetime-local]');
        field.valueAsNumber = arguments[0] - new Date().getTimezoneOffset() * 60000;
        field.dispatchEvent(new Event('input'));""",
        good.toEpochMilli());
    browser.await("document.querySelector('.past form .main').disabled");
    keyboard.press("Show");
    keyboard.press("papers/");
    browser.awaitText("<b>a+b &.txt");
    assertThat(browser.run("return document.querySelector('.past table').innerText"))
        .asString()
        .contains("2026/", "deleted", "replaced", "unchanged")
        .doesNotContain("ransom");
    browser.run("HTMLAnchorElement.prototype.click = function () { window.saved = this.href; }");
    keyboard.press("Download report.txt");
    assertThat(browser.await("window.saved && fetch(saved).then(file => file.text())"))
        .isEqualTo("good");

    keyboard.press("Restore this folder");
    browser.awaitText("Plan: 1 reverted, 1 undeleted, 1 hidden, of 5 names.");
    look("history-plan");
    keyboard.press("Restore");
    browser.awaitText("done: 1 reverted");
    browser.awaitNoText("replaced");
    assertThat(client.get("/bad-day/papers/report.txt").body()).asString().isEqualTo("good");
    assertThat(client.get("/bad-day/outside").body()).asString().isEqualTo("bad");

    keyboard.press("Report of restore 1");
    browser.awaitText("papers/ransom.txt");
    keyboard.press("Close");
    keyboard.press("Undo restore 1");
    browser.awaitText("of 3 names.");
    keyboard.press("Undo");
    browser.awaitText("replaced");
    assertThat(client.get("/bad-day/papers/report.txt").body()).asString().isEqualTo("bad");
    browser.await("/papers\\/ as of (today|yesterday), \\d/.test(document.body.innerText)");
    look("history");
    browser.size(390, 800);
    look("history-phone");

    browser.go(url + "#/container/bad-day/");
    browser.awaitText("Settings of");
    keyboard.press("Resume the rules");
    keyboard.press("Resume");
    browser.awaitNoText("has paused");

    browser.size(1440, 900);
    asOperator("#/files/");
    browser.press("Cluster");
    browser.press("Jobs");
    browser.await(
        "/Finished jobs.*restore\\/%s\\/bad-day.*Services/s.test(document.body.innerText)"
            .formatted(tenant.account()));
    look("jobs-finished");
  }
}
