package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/// Each role is offered what it may do, and no more.
@Tag("browser")
class RolesIT extends AdminCase {
  private static final String FOLDER_FOR_EACH =
      """
      {'Version': '2012-10-17', 'Statement': [
        {'Effect': 'Allow', 'Action': ['s3:GetObject', 's3:PutObject'], 'Resource': 'arn:aws:s3:::homes/${aws:username}/*'},
        {'Effect': 'Allow', 'Action': 's3:ListBucket', 'Resource': 'arn:aws:s3:::homes',
          'Condition': {'StringLike': {'s3:prefix': '${aws:username}/*'}}}]}""";

  private static final String OTHERS_WRITE =
      """
      {'Statement': {'Effect': 'Allow', 'Principal': {'AWS': 'roles:boss'}, 'Action': 's3:*',
        'Resource': ['arn:aws:s3:::papers', 'arn:aws:s3:::papers/*']}}""";

  @BeforeAll
  void fill() throws Exception {
    proxyUrl = tenant.url();
    SwiftClient owner = user("roles:boss", ".admin");
    owner.createContainer("homes");
    owner.put("/papers", new byte[0], "X-Versions-Enabled", "true");
    owner.put("/papers/a.txt", "text".getBytes(UTF_8));
    user("roles:reader");
    api("POST", "policies/readonly/attach?account=roles", "{'users': ['roles:reader']}");
    user("roles:eve");
    JsonNode key = api("POST", "keys", "{'user': 'roles:boss'}");
    try (S3Client s3 =
        new Tenant(proxyUrl, "roles")
            .s3(key.path("access_key_id").asString(), key.path("secret_access_key").asString())) {
      s3.putBucketPolicy(put -> put.bucket("papers").policy(OTHERS_WRITE.replace('\'', '"')));
    }
    api("PUT", "policies/homes?account=roles", FOLDER_FOR_EACH);
    api("POST", "policies/homes/attach?account=roles", "{'users': ['roles:eve']}");
    user("watch:ann", ".reseller_reader");
  }

  /// The names of the controls on a page, once it shows a text.
  private List<String> controls(String place, String text) {
    browser.go(url + place);
    browser.awaitText(text);
    browser.await("!document.querySelector('.late')");
    List<?> names =
        (List<?>)
            browser.run(
                "return [...document.querySelectorAll('a, button')].map(one => one.innerText.trim())");
    return names.stream().map(String::valueOf).toList();
  }

  private void seesFilesOnly(String account) {
    assertThat(controls("#/files/?a=" + account, "papers")).doesNotContain("New bucket");
    assertThat(controls("#/files/papers/?o=a.txt&a=" + account, "MD5"))
        .contains("Download")
        .doesNotContain(
            "Upload",
            "New folder",
            "Delete",
            "Share link",
            "Rename or move",
            "Edit",
            "Change",
            "Set a date");
    assertThat(controls("#/container/papers/?a=" + account, "Versioning"))
        .doesNotContain("Empty bucket", "Delete bucket", "End all links");
    assertThat(browser.text()).doesNotContain("Cannot be shown", "You may not");
    keyboard.press("Versioning");
    browser.await("document.querySelector('.setting input:disabled')");
    assertThat(browser.text()).doesNotContain("Save");
  }

  @Test
  void aMemberWhoReads() {
    signIn("roles:reader", KEY, "#/keys/");
    assertThat(controls("#/keys/", "Your access keys"))
        .doesNotContain("Users", "Cluster", "This account");
    seesFilesOnly("AUTH_roles");
    look("settings-of-a-member");
  }

  @Test
  void aReadOnlyOperator() {
    signIn("watch:ann", KEY, "#/keys/");
    assertThat(controls("#/keys/", "Your access keys"))
        .doesNotContain("This account", "All accounts");
    seesFilesOnly("AUTH_roles");
    assertThat(controls("#/cluster/jobs/", "scrubbing")).doesNotContain("Pause", "Rate");
    assertThat(controls("#/cluster/machines/", "3 machines")).doesNotContain("Add a machine");
  }

  @Test
  void aMemberFindsTheOwnFolderAndUploadsThere(@TempDir Path files) throws Exception {
    signIn("roles:eve", KEY, "#/files/homes/");
    keyboard.press("Open your folder eve/");
    browser.awaitText("Drop files or folders here");
    Path file = Files.writeString(files.resolve("mine.txt"), "mine");
    browser.type("input[type=file][multiple]", file.toString());
    browser.awaitText("1 file arrived and verified");

    keyboard.press("Connect");
    keyboard.press("rclone");
    keyboard.press("Create a key and fill it in");
    browser.awaitText("Copy the secret now");
    String lines = Pasted.block(browser, "rclone config").replaceFirst("rclone lsf .*", "");
    Pasted.run(
        "unset AWS_CA_BUNDLE; export RCLONE_CONFIG=%s\n%s\nrclone copyto %s martlet:homes/eve/sent.txt"
            .formatted(files.resolve("rclone.conf"), lines, file));
    assertThat(SwiftClient.login(proxyUrl, "roles:boss", KEY).list("homes"))
        .containsExactly("eve/mine.txt", "eve/sent.txt");
  }

  @Test
  void anOperatorRemovesARateLimitAlsoOnAPhone() {
    asOperator("#/cluster/jobs/");
    browser.size(375, 800);
    keyboard.press("Rate scrubbing");
    keyboard.fill("MiB a second", "7");
    keyboard.press("Set the rate");
    browser.awaitText("7 MiB");
    look("jobs-narrow");
    keyboard.press("Rate scrubbing");
    keyboard.fill("MiB a second", "");
    keyboard.press("Set the rate");
    browser.await("!document.querySelector('dialog')");
    browser.awaitNoText("7 MiB");
    assertThat(browser.text()).doesNotContainPattern("\\b1 (disks|items|partitions|fragments)");
  }
}
