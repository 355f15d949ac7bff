package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/// The commonest tasks at the console.
@Tag("browser")
class ConsoleIT extends TenantCase {
  private static String fetch(String address) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(address)).build();
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).isEqualTo(200);
      return answer.body();
    }
  }

  @Test
  void aSessionOutlivesAReloadAndAWrongKeyDoesNotOpen() {
    browser.reload();
    browser.awaitText("New bucket");
    browser.press("Sign out");
    enter();
    browser.awaitText("New bucket");
    assertThat((String) browser.await("document.cookie + '.' + localStorage.length"))
        .isEqualTo(".0");
  }

  /// People press a button before the browser has drawn the page.
  @Test
  void aButtonAsksAsSoonAsItIsThere() {
    browser.press("Sign out");
    browser.awaitSignIn();
    browser.await(
        """
        (new MutationObserver((changes, observer) => {
          const create = [...document.querySelectorAll('button')]
            .find(one => one.innerText.trim() === 'New bucket');
          if (!create) return;
          observer.disconnect();
          create.click();
        }).observe(document.body, { childList: true, subtree: true }), true)""");
    enter();
    browser.awaitText("Create bucket");
    browser.press("Cancel");
  }

  @Test
  @Tag("short")
  void filesGoUpAreLookedAtSharedRenamedAndDeleted() throws Exception {
    browser.press("New bucket");
    browser.type("dialog input", "birds", Keys.ENTER);
    browser.awaitText("Drop files or folders here");
    upload("birds.csv", "notes.txt");
    browser.awaitText("2 files arrived");
    assertThat(client.get("/birds/birds.csv").statusCode()).isEqualTo(200);
    browser.press("birds.csv");
    browser.awaitText("Oie, north");
    browser.picture("file");
    assertThat(browser.barriers()).isEmpty();
    browser.press("Share link");
    String link = (String) browser.await("document.querySelector('.copy input')?.value");
    assertThat(fetch(link)).isEqualTo(Files.readString(files.resolve("birds.csv")));
    browser.press("Done");
    browser.press("Rename or move");
    browser.type(
        "dialog input", Keys.chord(Keys.CONTROL, "a"), "birds/2026/stations.csv", Keys.ENTER);
    browser.awaitText("stations.csv");
    browser.await("document.querySelectorAll('.list .row').length === 1");
    assertThat(client.get("/birds/birds.csv").statusCode()).isEqualTo(404);
    browser.keepNotes();
    browser.press("Delete");
    browser.awaitText("Deleted stations.csv");
    browser.press("Undo");
    browser.press("stations.csv");
    assertThat(client.get("/birds/2026/stations.csv").statusCode()).isEqualTo(200);
  }

  @Test
  void aFolderIsCopiedAndMovedToAnotherContainer() throws IOException {
    client.createContainer("here");
    client.createContainer("there");
    for (int i = 0; i < 9; i++) {
      client.put("/here/old/" + i, new byte[i]);
    }
    client.put("/here/older", new byte[1]);
    browser.go(url + "#/files/here/");
    browser.awaitText("old");
    browser.element("document.querySelector('.list .tick')").click();
    browser.press("Copy");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "here/old/copy", Keys.ENTER);
    browser.awaitText("A folder cannot go into itself");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "there/copy", Keys.ENTER);
    browser.await("document.querySelectorAll('.list .row').length === 9");
    assertThat(client.get("/here/old/8").body()).hasSize(8);

    browser.go(url + "#/files/here/");
    browser.awaitText("older");
    browser.element("document.querySelector('.list .tick')").click();
    browser.press("Rename or move");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "there/moved", Keys.ENTER);
    browser.await("document.querySelectorAll('.list .row').length === 9");
    assertThat(client.get("/there/moved/8").body()).hasSize(8);
    assertThat(client.get("/here/old/8").statusCode()).isEqualTo(404);
    assertThat(client.get("/here/older").statusCode()).isEqualTo(200);
  }

  @Test
  void aFolderIsDeletedInSevenDaysUnlessItIsToBeKept() throws IOException {
    client.createContainer("later");
    client.put("/later/old/soon", new byte[1], "X-Delete-After", "1000");
    client.put("/later/old/films/one", new byte[2], "X-Object-Meta-Place", "Oie");
    client.put("/later/old/two", new byte[3], "X-Delete-After", "9999999");
    client.put("/later/other", new byte[4]);
    client.put("/later/old/link", new byte[0], "X-Symlink-Target", "later/other");
    String soon = expiry("/later/old/soon");
    String late = expiry("/later/old/two");
    browser.go(url + "#/files/later/");
    browser.awaitText("old");
    browser.keepNotes();
    browser.element("document.querySelector('.list .tick')").click();
    browser.press("Delete");
    browser.awaitText("4 files, 6 bytes");
    browser.picture("delete");
    browser.press("Delete in 7 days");
    browser.awaitText("4 files will be deleted on");
    long week = Long.parseLong(expiry("/later/old/films/one")) - Instant.now().getEpochSecond();
    assertThat(week).isBetween(6L * 86_400, 7L * 86_400 + 60);
    assertThat(client.get("/later/old/films/one").headers().firstValue("X-Object-Meta-Place"))
        .contains("Oie");
    assertThat(expiry("/later/old/two")).isEqualTo(expiry("/later/old/films/one"));
    assertThat(expiry("/later/old/soon")).isEqualTo(soon);
    assertThat(expiry("/later/old/link?symlink=get")).isEqualTo(expiry("/later/old/two"));
    assertThat(expiry("/later/other")).as("the target of the link").isEmpty();

    browser.press("Undo");
    browser.awaitNoText("will be deleted on");
    browser.awaitNoText("Keeping old");
    assertThat(expiry("/later/old/films/one")).isEmpty();
    assertThat(expiry("/later/old/two")).isEqualTo(late);

    browser.go(url + "#/files/later/old/");
    browser.awaitText("expires ");
    browser.picture("expires");
    assertThat(browser.barriers()).isEmpty();
    browser.go(url + "#/files/later/");
    browser.awaitText("other");
    browser.element("document.querySelector('.list .tick')").click();
    browser.press("Delete");
    browser.press("Never");
    browser.press("Keep them");
    browser.awaitNoText("Keeping old");
    assertThat(expiry("/later/old/soon")).isEmpty();
  }

  private String expiry(String path) throws IOException {
    return client.get(path).headers().firstValue("X-Delete-At").orElse("");
  }

  @Test
  void aFolderIsSavedAsAZip() throws Exception {
    client.createContainer("zip");
    client.put("/zip/films/one.txt", new byte[1]);
    client.put("/zip/films/old/two.txt", new byte[200_000]);
    browser.go(url + "#/files/zip/");
    browser.awaitText("films");
    browser.element("document.querySelector('.list .tick')").click();
    browser.await(
        "(addEventListener('click', event => event.target.download === ''"
            + " && (event.preventDefault(), window.saved = event.target.href)), true)");
    browser.press("Download as ZIP");
    String link = (String) browser.await("window.saved");
    Map<String, Integer> sizes = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(URI.create(link).toURL().openStream())) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        sizes.put(entry.getName(), zip.readAllBytes().length);
      }
    }
    assertThat(sizes).isEqualTo(Map.of("films/one.txt", 1, "films/old/two.txt", 200_000));
  }

  @Test
  void keepingBothOverwritesNothing() throws IOException {
    client.createContainer("both");
    client.put("/both/notes.txt", new byte[1]);
    client.put("/both/notes%20(2).txt", new byte[2]);
    browser.go(url + "#/files/both/");
    browser.awaitText("notes (2).txt");
    upload("notes.txt");
    browser.awaitText("notes.txt exists already");
    // A second question waits for the answer to the first.
    browser.await(
        "([...document.querySelectorAll('button')]"
            + ".find(one => one.innerText.trim() === 'New folder').click(), true)");
    browser.press("Keep both");
    browser.press("Go on");
    browser.awaitText("You can also drop a whole folder here.");
    browser.press("Cancel");
    browser.awaitText("1 file arrived");
    assertThat(client.get("/both/notes.txt").body()).hasSize(1);
    assertThat(client.get("/both/notes%20(2).txt").body()).hasSize(2);
    assertThat(client.get("/both/notes%20(3).txt").body())
        .isEqualTo(Files.readAllBytes(files.resolve("notes.txt")));
    // To ask whether a name is free is an error to a browser's log.
    assertThat(browser.complaints()).allMatch(line -> line.contains("404"));
  }

  @Test
  void nothingIsStoredTwice() throws IOException {
    client.createContainer("once");
    client.post("/once", "X-Versions-Enabled", "true");
    browser.go(url + "#/files/once/");
    browser.awaitText("Drop files or folders here");
    browser.await(
        """
        (() => {
          const input = document.querySelector('input[type=file][multiple]');
          for (let i = 0; i < 2; i++) {
            const chosen = new DataTransfer();
            chosen.items.add(new File(['x'], 'small', { lastModified: 1000 }));
            input.files = chosen.files;
            input.dispatchEvent(new Event('change', { bubbles: true }));
          }
          return true;
        })()""");
    browser.awaitText("1 file arrived");
    assertThat(versions(client, "once", "small")).isEqualTo(1L);

    // The answer to the last request for a large file is lost. This one has the least parts.
    browser.await(
        """
        (() => {
          const real = window.fetch;
          window.fetch = async (path, options) => {
            const answer = await real(path, options);
            if (options?.method !== 'POST' || !path.includes('uploadId=')) return answer;
            window.fetch = real;
            throw new TypeError('lost');
          };
          const file = { name: 'large', type: '', size: 300e6, lastModified: 1000 };
          file.slice = () => new Blob([new Uint8Array(5 << 20)]);
          import('%sjs/uploads.js').then(({ uploads }) => {
            uploads.add({ account: 'AUTH_%s', container: 'once', folder: '' }, [{ file, path: 'large' }]);
          });
          return true;
        })()"""
            .formatted(url, tenant.account()));
    browser.awaitText("2 files arrived");
    assertThat(client.get("/once/large").body().length).isEqualTo(25 << 20);
    assertThat(versions(client, "once", "large")).isEqualTo(1L);
    assertThat(client.head("/once_segments").statusCode()).isEqualTo(404);
  }

  @Test
  void aLargeUploadIsContinuedOnlyWithItsOwnPartsAndStopFreesThem() throws IOException {
    client.createContainer("Long%20Films");
    browser.go(url + "#/files/Long%20Films/");
    browser.awaitText("Drop files or folders here");
    // A file has five parts of 5 MiB. `cut` runs in place of sending the third one.
    browser.await(
        """
        Promise.all(['sending', 'uploads', 'file/multipart', 's3/multipart-upload', 'api']
            .map(name => import(`%sjs/${name}.js`))).then(modules => {
          window.m = Object.assign({}, ...modules);
          window.place = { account: 'AUTH_%s', container: 'Long Films' };
          window.film = (byte, cut) => ({ name: 'film', type: 'video/mp4', size: 300e6, lastModified: 1000,
            slice: start => (start === 128 << 20 && cut?.(), new Blob([new Uint8Array(5 << 20).fill(byte)])) });
          window.unfinished = async () => (await m.uploadsIn(place, 10)).uploads.length;
          const open = XMLHttpRequest.prototype.open;
          XMLHttpRequest.prototype.open = function (...all) { window.puts++; open.apply(this, all); };
          window.sendFilm = async file => {
            window.puts = 0;
            await m.send({ ...place, name: 'a/film', file }, () => {}, new AbortController().signal)
              .catch(fault => { if (fault !== 'cut') throw fault; });
            return `${puts} sent, ${await unfinished()} open`;
          };
          return true;
        })"""
            .formatted(url, tenant.account()));

    assertThat(browser.await("sendFilm(film(1, () => { throw 'cut'; }))"))
        .hasToString("2 sent, 1 open");
    assertThat(browser.await("sendFilm(film(2))")).hasToString("5 sent, 1 open");
    assertThat(browser.await("sendFilm(film(1))")).hasToString("3 sent, 0 open");

    browser.await(
        """
        m.ask('HEAD', m.pathOf(place.account, place.container, 'a/film')).then(({ headers }) => m.copyInParts(
          '/Long%20Films/a%2Ffilm', headers, { account: place.account, bucket: place.container, key: 'copy' }))
          .then(() => true)""");
    for (String name : List.of("a/film", "copy")) {
      var stored = client.get("/Long%20Films/" + name);
      assertThat(stored.body().length).isEqualTo(25 << 20);
      assertThat(stored.body()[(25 << 20) - 1]).isEqualTo((byte) 1);
      assertThat(stored.headers().firstValue("Content-Type")).contains("video/mp4");
      assertThat(stored.headers().firstValue("X-Object-Meta-Mtime")).contains("1.000000");
    }

    browser.await(
        """
        m.uploads.add({ ...place, folder: '' },
          [{ path: 'stopped', file: film(3, () => { window.isCut = true; setTimeout(m.uploads.stopAll); }) }])
          .then(() => true)""");
    browser.await("window.isCut && unfinished().then(count => count === 0)");
    assertThat(client.head("/Long%20Films/stopped").statusCode()).isEqualTo(404);
  }

  @Test
  void filesThatCannotBeReadAreNamed() throws IOException {
    client.createContainer("unread");
    browser.go(url + "#/files/unread/");
    browser.awaitText("Drop files or folders here");
    // Tests may run as root, who can read everything.
    browser.await(
        "(DataTransferItem.prototype.webkitGetAsEntry = () =>"
            + " ({ name: 'secret', createReader: () => ({ readEntries: (done, fail) => fail() }) }), true)");
    browser.drop(files);
    browser.awaitText("Nothing was uploaded, because secret cannot be read.");

    Files.writeString(files.resolve("changing"), "before");
    browser.await(
        "(addEventListener('change', event => { window.file = event.target.files[0]; }, true), true)");
    upload("changing");
    browser.awaitText("1 file arrived");
    // Browsers refuse to read a file that has changed since it was chosen.
    Files.writeString(files.resolve("changing"), "afterwards");
    browser.await(
        """
        (() => {
          const file = { name: 'large', type: '', size: 300e6, lastModified: 1000 };
          file.slice = () => window.file.slice();
          import('%sjs/uploads.js').then(({ uploads }) => {
            uploads.add({ account: 'AUTH_%s', container: 'unread', folder: '' }, [{ file, path: 'large' }]);
          });
          return true;
        })()"""
            .formatted(url, tenant.account()));
    browser.awaitText("This file cannot be read");
    browser.press("Do not upload large");
    assertThat(browser.complaints()).allMatch(line -> line.contains("Failed to load resource"));
  }

  @Test
  void aCopyOfALargeFileOutlivesIt() throws IOException {
    client.createContainer("large");
    client.createContainer("parts");
    client.put("/parts/one", new byte[1 << 20]);
    String parts = "{\"path\":\"/parts/one\"},".repeat(300);
    byte[] manifest =
        ("[" + parts.substring(0, parts.length() - 1) + "]").getBytes(StandardCharsets.UTF_8);
    client.put("/large/copy?multipart-manifest=put", manifest);
    client.put("/large/film?multipart-manifest=put", manifest);
    browser.go(url + "#/files/large/");
    browser.press("film");
    browser.keepNotes();
    browser.press("Delete");
    browser.awaitText("Deleted film.");
    // The rename does not wait for Undo: it has the deletion done first.
    browser.press("copy");
    browser.press("Rename or move");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "large/kept", Keys.ENTER);
    browser.awaitText("kept");
    assertThat(client.get("/large/film").statusCode()).isEqualTo(404);
    assertThat(client.get("/large/kept", "Range", "bytes=0-9").body()).hasSize(10);
  }

  @Test
  void newMetadataLeavesAllElseOfAFile() throws IOException {
    client.createContainer("fields");
    client.put("/fields/parts/1", new byte[3]);
    String[] fields = {
      "X-Object-Manifest", "fields/parts/",
      "Cache-Control", "max-age=60",
      "Content-Disposition", "attachment",
      "Content-Language", "da",
      "Expires", "Thu, 01 Jan 2099 00:00:00 GMT",
      "X-Robots-Tag", "noindex"
    };
    client.put("/fields/film", new byte[0], fields);
    browser.go(url + "#/files/fields/");
    browser.press("film");
    browser.awaitText("No metadata.");
    // Another client changes the file while its details are open.
    fields[3] = "max-age=90";
    client.post("/fields/film", fields);
    browser.press("Edit");
    browser.type("dialog input[aria-label=Name]", "place");
    browser.type("dialog input[aria-label=Value]", "Oie", Keys.ENTER);
    browser.awaitText("Oie");
    HttpResponse<byte[]> film = client.get("/fields/film");
    assertThat(film.body()).hasSize(3);
    assertThat(film.headers().firstValue("X-Object-Meta-Place")).contains("Oie");
    for (int i = 0; i < fields.length; i += 2) {
      assertThat(film.headers().firstValue(fields[i])).as(fields[i]).contains(fields[i + 1]);
    }
  }

  @Test
  void aRefusalSaysWhatWasRefusedAndWhoCanAllowIt() throws IOException {
    client.put("/refused", new byte[0], "X-Container-Read", tenant.guest());
    client.put("/refused/one.txt", new byte[1]);
    client.put("/refused/two.txt", new byte[1]);
    String policy =
        """
        {"Statement": [{"Effect": "Deny", "Principal": {"AWS": "%s"},
          "Action": ["s3:PutObject", "s3:DeleteObject"], "Resource": "arn:aws:s3:::refused/*"}]}"""
            .formatted(tenant.owner());
    try (S3Client s3 = tenant.s3()) {
      s3.putBucketPolicy(to -> to.bucket("refused").policy(policy));
    }
    tryChanges();
    browser.press("Sign out");
    enter(tenant.guest());
    browser.awaitText("Sign out");
    browser.go(url + "#/files/refused/?o=one.txt");
    browser.awaitText("No metadata.");
    assertThat(browser.text())
        .as("for a user who can only read")
        .doesNotContain("Upload", "Edit", "Delete", "Rename");
    assertThat(browser.complaints()).allMatch(complaint -> complaint.contains("403"));
  }

  private void tryChanges() {
    browser.go(url + "#/files/refused/");
    // Removes the notes of the user before.
    browser.reload();
    browser.press("one.txt");
    browser.keepNotes();
    upload("notes.txt");
    awaitRefusal("upload notes.txt");
    browser.press("Close");
    browser.press("Edit");
    browser.type("dialog input[aria-label=Name]", "place");
    browser.type("dialog input[aria-label=Value]", "Oie", Keys.ENTER);
    awaitRefusal("change the metadata of this file");
    browser.press("Cancel");
    browser.press("Delete");
    browser.press("two.txt");
    browser.await("document.querySelector('.facts h2')?.innerText.includes('two.txt')");
    // The next change ends the time for Undo.
    browser.press("Rename or move");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "refused/c", Keys.ENTER);
    awaitRefusal("delete one.txt");
    awaitRefusal(
        "rename two.txt: that takes the rights to read it and to store it under the new name");
    browser.press("Cancel");
  }

  private void awaitRefusal(String what) {
    browser.awaitText("You may not " + what + ". An owner of the account can give you the right");
    browser.picture("refused-" + what.split(" ")[0]);
  }

  @Test
  void aPrivateFileIsPublishedOnlyOnPurpose() throws IOException {
    try (S3Client s3 = tenant.s3()) {
      s3.createBucket(to -> to.bucket("site"));
      client.post("/site", "X-Container-Read", ".r:*,.rlistings");
      s3.putObject(
          to -> to.bucket("site").key("in/secret").acl("private"), RequestBody.fromString("x"));
      LifecycleRule rule =
          LifecycleRule.builder()
              .id("tidy up")
              .status("Enabled")
              .filter(all -> all.prefix(""))
              .expiration(after -> after.days(9))
              .build();
      s3.putBucketLifecycleConfiguration(
          to -> to.bucket("site").lifecycleConfiguration(all -> all.rules(rule)));
    }
    browser.go(url + "#/files/site/");
    browser.awaitText("in/");
    browser.keepNotes();
    browser.element("document.querySelector('.list .tick')").click();
    browser.press("Rename or move");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "site/out", Keys.ENTER);
    browser.awaitText("secret");
    assertThat(client.head("/site/out/secret?details").headers().allValues("X-Object-Readers"))
        .containsExactly("private");
    browser.press("Undo");
    browser.await("location.hash === '#/files/site/in/'");
    browser.press("secret");
    browser.awaitText("not public");
    browser.awaitText("by the lifecycle rule “tidy up”");
    browser.picture("file-rules");
    browser.press("Copy");
    browser.type("dialog input", Keys.chord(Keys.CONTROL, "a"), "site/in/told", Keys.ENTER);
    browser.awaitText("The copy will be public");
    assertThat(client.get("/site/in/told").statusCode()).isEqualTo(404);
    browser.press("Copy and publish");
    browser.awaitText("everybody");
    assertThat(client.get("/site/in/told").headers().allValues("Cache-Control")).isEmpty();
    assertThat(browser.complaints()).singleElement().asString().contains("412");
  }

  @Test
  void aContainerGoesWithItsVersionsUnlessOneIsLocked() throws IOException {
    try (S3Client s3 = tenant.s3()) {
      s3.createBucket(to -> to.bucket("held").objectLockEnabledForBucket(true));
      String policy =
          """
          {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
            "Resource": "arn:aws:s3:::held/*"}]}""";
      s3.putBucketPolicy(to -> to.bucket("held").policy(policy));
      s3.putObject(
          to -> to.bucket("held").key("deed").objectLockLegalHoldStatus("ON"),
          RequestBody.fromString("x"));
    }
    client.put("/drafts", new byte[0], "X-Versions-Enabled", "true");
    for (String name : new String[] {"a", "a", "b", "b"}) {
      client.put("/drafts/" + name, new byte[1]);
    }
    client.delete("/drafts/b");
    browser.reload();
    browser.awaitText("everybody");
    browser.picture("containers");
    browser.go(url + "#/container/held");
    browser.awaitText("Who may read now: everybody");
    browser.picture("access-policy");
    assertThat(browser.barriers()).isEmpty();
    browser.press("Delete bucket");
    browser.awaitText("deed is locked (Object Lock) by a legal hold");
    browser.picture("delete-locked");
    browser.press("Cancel");
    assertThat(client.get("/held/deed").statusCode()).isEqualTo(200);
    browser.go(url + "#/container/drafts");
    browser.awaitText("Who may read now: not public");
    browser.press("Delete bucket");
    browser.awaitText("3 earlier versions");
    browser.picture("delete-versions");
    browser.type("dialog input", "drafts", Keys.ENTER);
    browser.awaitText("New bucket");
    assertThat(client.get("/drafts").statusCode()).isEqualTo(404);
    // A setting that is not set is an error to a browser's log.
    assertThat(browser.complaints()).allMatch(line -> line.matches(".*/s3/.* 404 .*"));
  }

  @Test
  void aLongListIsSeenFromItsEndAndFromAnyName() throws IOException {
    client.createContainer("long");
    for (int i = 0; i < 1100; i++) {
      client.put("/long/item-%04d".formatted(i), new byte[0]);
    }
    browser.go(url + "#/files/long/");
    browser.awaitText("item-0003");
    browser.type("[role=grid]", Keys.END);
    browser.awaitText("item-1099");
    browser.go(url + "#/files/long/?o=item-0050");
    browser.awaitText("item-0051");
    browser.awaitText("item-0049");
  }

  @Test
  void namesAreTextAndNeverMarkup() throws IOException {
    client.createContainer("odd");
    client.put("/odd/%3Cimg%20src=x%20onerror=alert(1)%3E", new byte[1]);
    client.put("/odd/a%E2%80%AEfdp.exe", new byte[1]);
    client.put("/odd/50%25%20%23%3F", new byte[1]);
    browser.go(url + "#/files/odd/");
    browser.awaitText("<img src=x onerror=alert(1)>");
    browser.awaitText("a\\u202efdp.exe");
    browser.press("50% #?");
    browser.awaitText("1 byte");
    browser.await("document.querySelectorAll('.list img').length === 0");
  }

  @Test
  void itFitsAPhone() throws IOException {
    client.createContainer("phone");
    client.put("/phone/picture.txt", new byte[10]);
    client.put("/phone/films/picture.txt", new byte[10]);
    browser.size(360, 740);
    try {
      browser.go(url + "#/files/phone/");
      browser.awaitText("picture.txt");
      browser.element("document.querySelector('.list .tick')").click();
      browser.awaitText("chosen");
      browser.await("document.documentElement.scrollWidth <= document.documentElement.clientWidth");
      browser.picture("phone");
      assertThat(browser.barriers()).isEmpty();
    } finally {
      browser.size(1440, 900);
    }
  }
}
