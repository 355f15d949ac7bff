package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// Tags, ACLs, locks and versions of files, and how a container is emptied.
@Tag("browser")
class FileDetailsIT extends AdminCase {
  private S3Client s3;

  @BeforeEach
  void openClient() {
    s3 = tenant.s3();
  }

  @AfterEach
  void closeClient() {
    if (s3 != null) {
      s3.close();
    }
  }

  private void confirm(String button) {
    keyboard.press(button);
    browser.await("!document.querySelector('dialog')");
  }

  @Test
  void anOperatorChangesTagsAndAclInAnotherAccount() throws IOException {
    String path = "/File%20Tags%20%C3%A9/a+b%20&%3F";
    client.createContainer("File%20Tags%20%C3%A9");
    client.put(path, new byte[1]);
    asOperator("#/files/File%20Tags%20%C3%A9/?a=AUTH_" + tenant.account() + "&o=a%2Bb%20%26%3F");
    browser.await(
        "document.querySelector('.where')?.innerText.startsWith(arguments[0])", tenant.account());
    keyboard.press("Change tags");
    browser.await("document.querySelector('dialog[open]')");
    browser.keys("team", Keys.TAB, "Vögel", Keys.TAB, Keys.TAB, "team", Keys.ENTER);
    browser.await("document.querySelector('dialog .wrong').innerText !== ''");
    look("file-tags-refused");
    keyboard.press("Remove team");
    confirm("Save tags");
    browser.awaitText("team = Vögel");
    assertThat(s3.getObjectTagging(of -> of.bucket("File Tags é").key("a+b &?")).tagSet())
        .extracting(tag -> tag.key() + "=" + tag.value())
        .containsExactly("team=Vögel");

    keyboard.press("Change ACL");
    keyboard.press("Everybody who");
    keyboard.fill("These users", tenant.guest());
    look("file-acl");
    confirm("Save ACL");
    browser.awaitText("public-read");
    keyboard.press("Change ACL");
    keyboard.press("Everybody who");
    confirm("Save ACL");
    browser.awaitText("not public");
    assertThat(s3.getObjectAcl(of -> of.bucket("File Tags é").key("a+b &?")).grants())
        .extracting(grant -> grant.grantee().id())
        .containsExactly("AUTH_" + tenant.account(), tenant.guest());
  }

  @Test
  void aFileKeepsItsEncryptionAndSaysWhenItsKeyIsAway() throws IOException {
    client.createContainer("file-sealed");
    s3.putObject(
        to -> to.bucket("file-sealed").key("pay.txt").serverSideEncryption("aws:kms"),
        RequestBody.fromString("twelve crowns"));
    asTester("#/files/file-sealed/?o=pay.txt");
    browser.awaitText("SSE-KMS");
    keyboard.press("Edit");
    browser.await("document.querySelector('dialog[open]')");
    browser.keys("team", Keys.TAB, "blue");
    // The next look at the file finds its key manager away.
    browser.run(
        """
        const real = window.fetch;
        window.fetch = async (url, options) => {
          const answer = await real(url, options);
          if (!String(url).endsWith('pay.txt?details') || window.isBack) return answer;
          return new Response(null, { headers: [...answer.headers, ['x-encryption-problem', 'key-unavailable']] });
        };""");
    confirm("Save metadata");
    browser.awaitText("key is not available");
    browser.awaitNoText("Share link");
    look("file-key-away");
    browser.run("window.isBack = true");
    keyboard.press("Try again");
    browser.awaitText("twelve crowns");
    browser.picture("file-encrypted");
    keyboard.press("Rename or move");
    keyboard.fill("Bucket and name", "file-sealed/paid.txt");
    browser.keys(Keys.ENTER);
    browser.awaitText("Moved pay.txt");
    var renamed = s3.headObject(of -> of.bucket("file-sealed").key("paid.txt"));
    assertThat(renamed.serverSideEncryptionAsString()).isEqualTo("aws:kms");
    assertThat(renamed.metadata()).containsEntry("team", "blue");
  }

  @Test
  void theCopyOfALargeFileGetsItsContentEncrypted() throws IOException {
    client.createContainer("file-clear");
    client.createContainer("file-safe");
    s3.putBucketEncryption(
        to ->
            to.bucket("file-safe")
                .serverSideEncryptionConfiguration(
                    all ->
                        all.rules(
                            rule ->
                                rule.applyServerSideEncryptionByDefault(
                                    by -> by.sseAlgorithm("AES256")))));
    client.put("/file-clear/segment", new byte[77]);
    client.put(
        "/file-clear/film?multipart-manifest=put",
        "[{\"path\": \"file-clear/segment\"}]".getBytes(UTF_8));
    asTester("#/files/file-clear/?o=film");
    keyboard.press("Copy");
    keyboard.fill("Bucket and name", "file-safe/film");
    browser.keys(Keys.ENTER);
    Waiting.await("the copy", () -> client.list("file-safe").contains("film"));
    assertThat(client.get("/file-safe/film?multipart-manifest=get").body()).isEqualTo(new byte[77]);
    browser.run("location.hash = '#/files/file-safe/?o=film'");
    browser.awaitText("SSE-S3");
    browser.awaitText("1 file, 77 bytes");
  }

  @Test
  void anEarlierVersionIsUnlockedAndDeleted() throws IOException {
    s3.createBucket(to -> to.bucket("file-locks").objectLockEnabledForBucket(true));
    client.put("/file-locks/deed", new byte[30]);
    asTester("#/files/file-locks/?o=deed");
    keyboard.press("Change retention");
    browser.await("document.activeElement.matches('dialog :checked')");
    confirm("Save retention");
    keyboard.press("Change legal hold");
    confirm("Place the hold");
    var locked = s3.headObject(of -> of.bucket("file-locks").key("deed"));
    assertThat(locked.objectLockModeAsString()).isEqualTo("GOVERNANCE");
    assertThat(locked.objectLockLegalHoldStatusAsString()).isEqualTo("ON");

    client.put("/file-locks/deed", new byte[11]);
    browser.reload();
    keyboard.press("30 bytes");
    browser.awaitText("Governance, until");
    look("file-versions");
    keyboard.press("Change legal hold");
    confirm("Release the hold");
    keyboard.press("Change retention");
    keyboard.press("None");
    keyboard.press("Save retention");
    browser.await("document.querySelector('dialog .wrong').innerText !== ''");
    look("file-retention-refused");
    keyboard.press("Bypass");
    confirm("Save retention");
    keyboard.press("Delete version");
    confirm("Delete for good");
    assertThat(ConsoleCase.versions(client, "file-locks", "")).isOne();
  }

  @Test
  void pagesOfVersionsAreTurnedWithoutLosingTheFocus() throws IOException {
    client.put("/file-pages", new byte[0], "X-Versions-Enabled", "true");
    for (int size = 100; size <= 120; size++) {
      client.put("/file-pages/draft", new byte[size]);
    }
    asTester("#/files/file-pages/?o=draft");
    browser.awaitText("101 bytes");
    browser.awaitNoText("100 bytes");
    keyboard.press("Older");
    browser.awaitText("100 bytes");
    browser.awaitNoText("101 bytes");
    browser.keys(Keys.chord(Keys.SHIFT, Keys.TAB));
    browser.keys(Keys.ENTER);
    browser.awaitText("101 bytes");
    assertThat(browser.await("document.activeElement.innerText")).isEqualTo("Newer");
  }

  @Test
  void aDeleteMarkerIsRemovedAndAVersionRestored() throws IOException {
    client.put("/file-versions", new byte[0], "X-Versions-Enabled", "true");
    client.put("/file-versions/draft", new byte[30]);
    client.put("/file-versions/draft", new byte[11]);
    client.delete("/file-versions/draft");
    asTester("#/files/file-versions/");
    keyboard.press("Deleted files");
    keyboard.press("Versions of draft");
    keyboard.press("Marked as deleted");
    keyboard.press("Delete this marker");
    browser.awaitText("Another version may become current");
    browser.picture("file-marker");
    confirm("Delete for good");
    browser.awaitText("11 bytes, current");
    keyboard.press("30 bytes");
    keyboard.press("Restore");
    browser.awaitText("30 bytes, current");
    assertThat(client.get("/file-versions/draft").body()).hasSize(30);
  }

  @Test
  void anUploadIsAbortedAndAContainerEmptied() throws IOException {
    String bucket = "file-empty";
    client.createContainer(bucket);
    client.put("/file-empty/a", new byte[1]);
    client.post("/file-empty", "X-Versions-Enabled", "true");
    client.put("/file-empty/a", new byte[1]);
    client.put("/file-empty/%20%3C&%01%0D", new byte[1]);
    client.delete("/file-empty/a");
    for (String key : List.of("film", "other")) {
      String id = s3.createMultipartUpload(to -> to.bucket(bucket).key(key)).uploadId();
      s3.uploadPart(
          to -> to.bucket(bucket).key(key).uploadId(id).partNumber(1),
          RequestBody.fromString("part"));
    }
    asTester("#/container/file-empty");
    browser.awaitText("1 part, 4 bytes");
    keyboard.press("Abort the upload of film");
    confirm("Abort upload");
    keyboard.press("Empty bucket");
    browser.awaitText("1 file, 2 earlier versions, 1 delete marker and 1 unfinished upload");
    keyboard.fill("To confirm", bucket);
    look("file-empty");
    confirm("Empty bucket");
    browser.awaitText("No multipart upload is open.");
    assertThat(ConsoleCase.versions(client, bucket, "")).isZero();
    assertThat(s3.listMultipartUploads(of -> of.bucket(bucket)).uploads()).isEmpty();

    client.put("/file-archived", new byte[0], "X-History-Location", bucket);
    client.put("/file-archived/a", new byte[1]);
    browser.go(url + "#/container/file-archived");
    browser.await("document.querySelector('h1')?.innerText.includes('file-archived')");
    keyboard.press("Empty bucket");
    keyboard.fill("To confirm", "file-archived");
    confirm("Empty bucket");
    assertThat(client.list("file-archived")).isEmpty();
    assertThat(client.head("/file-archived").headers().firstValue("X-History-Location"))
        .contains(bucket);
  }

  @Test
  void xmlIsReadAsItWasWrittenAndDamageIsASyntaxError() {
    browser.go(url);
    Object failed =
        browser.await(
            """
        import(arguments[0]).then(({ element, parse, write }) => {
          let seed = 1;
          const random = n => (seed = seed * 48271 % 2147483647) % n;
          const pieces = [...'<>&;"/=?#x1 \\r\\x01é😀', '&amp;', '&#x110000;', '</a>'];
          const some = make => Array.from({ length: random(5) }, make);
          const text = () => some(() => pieces[random(pieces.length)]).join('');
          const tree = depth => ({
            ...element('ab'[random(2)], random(depth) ? some(() => tree(depth - 1)) : text()),
            attributes: { 'xsi:type': text() } });
          const isRefused = xml => {
            try { return !parse(xml); } catch (e) { if (e instanceof SyntaxError) return true; throw e; }
          };
          for (let i = 0; i < 3000; i++) {
            const node = tree(4), xml = write(node), at = random(xml.length);
            if (JSON.stringify(parse(xml)) !== JSON.stringify(node) || !isRefused(xml.slice(0, at))) return xml;
            isRefused(xml.slice(0, at) + text() + xml.slice(at + random(3)));
          }
          return '';
        })""",
            url + "js/s3/xml.js");
    assertThat(failed).isEqualTo("");
  }
}
