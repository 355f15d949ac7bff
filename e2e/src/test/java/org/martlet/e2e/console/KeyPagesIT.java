package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Access keys, and the lines that connect programs.
@Tag("browser")
class KeyPagesIT extends AdminCase {
  private static final String ID = "Access key ID";

  @TempDir Path home;

  private String shown(String name) {
    return (String)
        browser.await("document.querySelector(`input[aria-label='${arguments[0]}']`)?.value", name);
  }

  private S3Client withShownKey() {
    return tenant.s3(shown(ID), shown("Secret access key"));
  }

  private MartletProcess.Finished paste(Object lines) throws IOException {
    Files.writeString(home.resolve("pasted"), (String) lines);
    return MartletProcess.run(
        List.of(
            "env",
            "-i",
            "HOME=" + home,
            "PATH=" + System.getenv("PATH"),
            "AWS_EC2_METADATA_DISABLED=true",
            "bash",
            "-e",
            "pasted"),
        home);
  }

  private Object awaitListed(String id, String field) {
    return browser.await(
        """
        import('./js/keys/calls.js').then(calls => calls.listKeys(arguments[2], '')).then(page =>
          page.keys.find(key => key.access_key_id === arguments[0])[arguments[1]])""",
        id,
        field,
        tenant.account());
  }

  @Test
  void thePastedLinesListTheBuckets() throws IOException {
    assumeTrue(
        paste("command -v aws").exitCode() == 0,
        "aws is not there (Debian has it): this test is skipped");
    client.createContainer("keys-connect");
    asTester("#/connect/");
    keyboard.press("Create a key");
    String id = shown(ID);
    look("connect");
    assertThat(paste(browser.await("document.querySelector('.terminal pre').innerText")).output())
        .contains(" keys-connect");
    awaitListed(id, "last_used");

    String secret = shown("Secret access key");
    keyboard.press("Access keys");
    browser.await("document.querySelector('.keys-table')");
    keyboard.press("Connect");
    browser.awaitText("YOUR_SECRET_ACCESS_KEY");
    browser.awaitNoText(secret);
  }

  @Test
  void aShellTakesEveryQuotedNameAsOneWord() throws IOException {
    List<String> parts =
        List.of("'", "\"", "$HOME", "`", "\\", " ", "\n", "\t", "!", "*", "~", "#", ";", "a", "=");
    Random random = new Random(35);
    List<String> names =
        Stream.generate(
                () ->
                    random
                        .ints(random.nextInt(5), 0, parts.size())
                        .mapToObj(parts::get)
                        .collect(Collectors.joining()))
            .limit(300)
            .toList();
    browser.go(url);
    Object words =
        browser.await(
            "import('./js/page/shell.js').then(shell => arguments[0].map(shell.quoted).join(' '))",
            names);
    assertThat(paste("printf '<%s>' " + words).output().strip())
        .isEqualTo("<" + String.join("><", names) + ">");
  }

  @Test
  void aKeyKeepsToItsLimitsUntilItIsRevoked() throws IOException {
    client.createContainer("keys-mine");
    client.createContainer("keys-other");
    asTester("#/keys/");
    keyboard.press("New access key");
    keyboard.fill("What it is for", "<b>reports</b>");
    keyboard.press("In 7 days");
    keyboard.press("Read only");
    keyboard.press("One bucket");
    keyboard.fill("Bucket", "keys-mine");
    keyboard.press("Create key");
    String id = shown(ID);
    try (S3Client s3 = withShownKey()) {
      browser.awaitText("read only, bucket keys-mine");
      browser.awaitText("<b>reports</b>");
      look("keys-made");
      assertThat(Instant.parse((String) awaitListed(id, "expires")))
          .isCloseTo(Instant.now().plus(Duration.ofDays(7)), within(Duration.ofHours(1)));
      s3.listObjectsV2(list -> list.bucket("keys-mine"));
      assertThatThrownBy(() -> s3.listObjectsV2(list -> list.bucket("keys-other")))
          .hasMessageContaining("Code: 403");
      assertThatThrownBy(
              () -> s3.putObject(put -> put.bucket("keys-mine").key("a"), RequestBody.empty()))
          .hasMessageContaining("Code: 403");
      keyboard.press("Revoke " + id);
      keyboard.press("Revoke key");
      browser.await("document.activeElement.innerText === 'New access key'");
      assertThatThrownBy(() -> s3.listObjectsV2(list -> list.bucket("keys-mine")))
          .hasMessageContaining("Code: 403");
    }
  }

  @Test
  void anOwnerMakesAKeyForAUserWhoSeesOnlyTheirOwn() {
    asTester("#/keys/account/");
    keyboard.press("New access key");
    keyboard.fill("User", tenant.guest());
    keyboard.press("A policy");
    keyboard.fill("Policy", "{");
    keyboard.press("Create key");
    browser.await("!!document.querySelector('form [role=alert]').innerText");
    look("keys-refused");
    keyboard.press("Upload only");
    keyboard.press("Create key");
    browser.awaitText("Put your own name in place of BUCKET.");
    String template = (String) browser.run("return document.querySelector('textarea').value");
    keyboard.fill("Policy", template.replace("BUCKET", "inbox").replace("FOLDER", "scans"));
    keyboard.press("Create key");
    String id = shown(ID);
    assertThat((String) awaitListed(id, "policy")).contains("s3:PutObject");

    signIn(tenant.guest(), Tenant.KEY, "#/keys/");
    browser.awaitText(id);
    assertThat(browser.text()).doesNotContain("This account");
  }
}
