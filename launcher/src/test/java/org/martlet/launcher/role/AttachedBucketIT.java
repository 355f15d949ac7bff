package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.runtime.Waiting;
import org.martlet.remote.RemoteAccess;
import org.martlet.storageservice.ObjectRenames;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.remote.Remotes;

/// Both APIs on an attached bucket. Its source is another bucket of the same cluster, which is read
/// by either API.
@Tag("import")
class AttachedBucketIT extends CopyCase {
  private static final List<String> SHOWN =
      List.of(
          "ETag",
          "Content-Length",
          "Content-Range",
          "Content-Type",
          "x-amz-version-id",
          "x-amz-meta-a",
          "x-amz-tagging-count",
          "x-amz-mp-parts-count",
          "X-Object-Meta-A",
          "X-Object-Version-Id",
          "X-Backend-From-Source");

  private ObjectPath old;
  private String remote;
  private int buckets;

  @BeforeAll
  void addRemotes() throws Exception {
    send("PUT", "/AUTH_test/first", "");
    service
        .remotes()
        .add(
            "s3",
            RemoteAccess.s3(url, "test:admin", "a key of the test"),
            Remotes.Replacing.NONE,
            name -> Optional.empty());
    service
        .remotes()
        .add(
            "swift",
            RemoteAccess.tempAuth(url, "test:admin", "a key of the test"),
            Remotes.Replacing.NONE,
            name -> Optional.empty());
  }

  private void create(String... settings) throws Exception {
    old = bucket;
    bucket = ObjectPath.container("AUTH_test", "bucket" + buckets++);
    send("PUT", bucket, "", settings);
  }

  private void attach(String name, BucketImport.State state) throws Exception {
    remote = name;
    service.imports().begin(caller(), bucket, name, "", old.container(), state);
  }

  private void copy(String... names) throws Exception {
    for (String name : names) {
      service.copies().into(caller(), bucket, service.remotes().source(remote)).copy(name);
    }
  }

  private void finish(String... names) throws Exception {
    copy(names);
    service.imports().change(caller(), bucket, BucketImport.State.ENDED);
  }

  private HttpResponse<String> swift(String method, String target, String... fields) {
    return request(method, "/v1" + bucket + target, "", fields);
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }

  /// Without dates: those of this source are late, so copies may get others.
  private static String shown(HttpResponse<String> response) {
    return response.request()
        + " "
        + response.statusCode()
        + SHOWN.stream().map(response.headers()::allValues).toList()
        + (response.statusCode() < 300
            ? response.body().replaceAll("[-0-9]{10}T[0-9:.]+", "")
            : "");
  }

  /// A copy of the object goes by the same fact, and so is encrypted.
  @Test
  void anObjectThatItsSourceEncryptsCountsAsEncrypted() throws Exception {
    create();
    s3("PUT", "/o", BODY);
    create();
    attach("s3", BucketImport.State.ATTACHED);

    assertThat(header(s3("GET", "/o", ""), "x-amz-server-side-encryption")).isEqualTo("AES256");
  }

  @Test
  @Tag("short")
  void readsShowTheSameBeforeAndAfterTheCopy() throws Exception {
    create("X-Versions-Enabled", "true");
    String id = header(s3("PUT", "/o", "earlier", "x-amz-tagging", "k=v"), "x-amz-version-id");
    String marker = header(s3("DELETE", "/o", ""), "x-amz-version-id");
    s3("PUT", "/o", BODY, "x-amz-meta-a", "b");
    String upload = all("<UploadId>(.*?)<", s3("POST", "/parts?uploads", "").body()).getFirst();
    s3("PUT", "/parts?partNumber=1&uploadId=" + upload, BODY);
    s3(
        "POST",
        "/parts?uploadId=" + upload,
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
            + MD5
            + "</ETag></Part></CompleteMultipartUpload>");
    create("X-Versions-Enabled", "true");
    attach("s3", BucketImport.State.STARTED);
    Callable<List<String>> reads =
        () -> {
          List<HttpResponse<String>> all = new ArrayList<>();
          for (String target :
              List.of(
                  "/o",
                  "/none",
                  "/o?versionId=" + id,
                  "/o?versionId=" + marker,
                  "/o?versionId=x",
                  "/o?tagging&versionId=" + id,
                  "/o?partNumber=1",
                  "/parts",
                  "/parts?partNumber=1",
                  "/parts?partNumber=2")) {
            all.add(s3("GET", target, ""));
          }
          assertThat(all.remove(3).statusCode()).isEqualTo(405);
          all.addAll(
              List.of(
                  s3("HEAD", "/parts?partNumber=1", ""),
                  swift("HEAD", "/o"),
                  swift("GET", "/o?version-id=" + id),
                  swift("GET", "/o", "Range", "bytes=-3"),
                  swift("GET", "/o", "Range", "bytes=9-"),
                  swift("GET", "/o", "If-None-Match", MD5),
                  swift("GET", "/o", "If-Match", "other"),
                  swift("GET", "/none", "If-Match", "*")));
          return all.stream().map(AttachedBucketIT::shown).toList();
        };
    List<String> before = reads.call();
    assertThat(swift("GET", "/o", "Range", "bytes=0-1,4-5").body())
        .containsSubsequence("\nco\r", "\nen\r");
    assertThat(header(swift("HEAD", ""), "X-Container-Object-Count")).isEqualTo("0");
    for (String target : List.of("", "/o", "/none")) {
      assertThat(
              http.send(
                      HttpRequest.newBuilder(URI.create(url + "/v1" + bucket + target)).build(),
                      HttpResponse.BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(401);
    }
    s3("PUT", "/copy", "", "x-amz-copy-source", bucket.container() + "/parts");
    assertThat(s3("/copy")).isEqualTo(BODY);
    finish("o", "parts");
    assertThat(before).containsExactlyElementsOf(reads.call());
  }

  @Test
  void swiftsSegmentsAndLinksReadThrough() throws Exception {
    create();
    String next = "bucket" + buckets;
    send("PUT", bucket + "/s/1", "one", "Content-Type", "a/b");
    send("PUT", bucket + "/s/2", "two");
    send(
        "PUT",
        bucket + "/static?multipart-manifest=put",
        "[{\"path\":\"%s/s/1\"},{\"path\":\"%<s/s/2\"}]".formatted(bucket.container()));
    send("PUT", bucket + "/dynamic", "", "X-Object-Manifest", next + "/s/");
    send("PUT", bucket + "/link", "", "X-Symlink-Target", next + "/static");
    create();
    attach("swift", BucketImport.State.STARTED);
    String listing = get(bucket + "?format=json");
    for (String name : List.of("/static", "/dynamic", "/link")) {
      assertThat(s3(name)).isEqualTo("onetwo");
      assertThat(swift("GET", name, "Range", "bytes=2-3").body()).isEqualTo("et");
      assertThat(header(swift("HEAD", name), "Content-Length")).isEqualTo("6");
    }
    String forS3 = s3("/");
    finish("s/1", "s/2", "static", "dynamic", "link");
    assertThat(Json.MAPPER.readTree(listing))
        .isEqualTo(Json.MAPPER.readTree(get(bucket + "?format=json")));
    assertThat(forS3).isEqualTo(s3("/"));
  }

  @Test
  @Tag("short")
  void changesSeeTheSourceAndDeletionsLast() throws Exception {
    String[] names = {
      "bulk", "conditional", "deleted", "null", "posted", "renamed", "tagged", "taken"
    };
    create();
    for (String name : names) {
      send("PUT", bucket + "/" + name, BODY);
    }
    create();
    swift("DELETE", "/taken");
    send("DELETE", bucket, "");
    send("PUT", bucket, "");
    attach("s3", BucketImport.State.ATTACHED);
    String tags = "<Tagging><TagSet><Tag><Key>k</Key><Value>v</Value></Tag></TagSet></Tagging>";
    assertThat(
            List.of(
                s3("PUT", "/new", ""),
                s3("DELETE", "/null", ""),
                s3("DELETE", "/null?versionId=null", ""),
                s3("PUT", "/tagged?tagging", tags)))
        .allMatch(refusal -> refusal.body().contains("SlowDown"));
    assertThat(swift("POST", "/posted").statusCode()).isEqualTo(503);
    assertThat(s3("DELETE", "/", "").body()).contains("BucketNotEmpty", "being imported");
    assertThat(get(bucket).lines()).containsExactly(names);

    service.imports().change(caller(), bucket, BucketImport.State.STARTED);
    assertThat(
            Stream.of(
                    swift("PUT", "/taken", "If-None-Match", "*"),
                    swift("DELETE", "/deleted"),
                    swift("DELETE", "/deleted"),
                    swift("DELETE", "/none"),
                    swift("DELETE", "/conditional", "If-Match", MD5),
                    swift("POST", "/posted", "X-Object-Meta-A", "b"),
                    s3("PUT", "/tagged?tagging", tags),
                    s3("DELETE", "/null?versionId=null", ""),
                    s3("POST", "/?delete", "<Delete><Object><Key>bulk</Key></Object></Delete>"))
                .map(HttpResponse::statusCode))
        .containsExactly(412, 204, 404, 404, 204, 202, 200, 204, 200);
    var layers = service.layers();
    new ObjectRenames(
            layers.stored(),
            layers.objects(),
            service.access(),
            service.containers(),
            layers.classes())
        .rename(
            caller(),
            ObjectPath.object("AUTH_test", bucket.container(), "renamed"),
            ObjectPath.object("AUTH_test", bucket.container(), "to"));
    send("PUT", bucket + "/bulk", "short-lived", "X-Delete-After", "2");
    Waiting.await("the expiry", () -> !get(bucket).contains("bulk"));
    for (int round = 0; round < 2; round++) {
      assertThat(get(bucket).lines()).containsExactly("posted", "tagged", "taken", "to");
      assertThat(Stream.of(names).filter(name -> swift("GET", "/" + name).statusCode() != 404))
          .containsExactly("posted", "tagged", "taken");
      assertThat(s3("/tagged?tagging")).contains("<Value>v<");
      copy(names);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClientCanRemoveAllVersionsPageByPage(boolean isLockable) throws Exception {
    create();
    for (String body : List.of("1", "2", "3")) {
      s3("PUT", "/o", body);
      send("POST", bucket, "", "X-Versions-Enabled", "true");
    }
    create("X-Versions-Enabled", "true");
    if (isLockable) {
      service
          .containers()
          .update(caller(), bucket, Headers.of(ListingAttributes.OBJECT_LOCK, "COMPLIANCE 1 DAYS"));
    }
    attach("s3", BucketImport.State.STARTED);
    String marker = header(s3("DELETE", "/o", ""), "x-amz-version-id");
    assertThat(get(bucket)).isEmpty();
    s3("DELETE", "/o?versionId=" + marker, "");
    for (String body : List.of("3", "2", "1")) {
      assertThat(s3("/o")).isEqualTo(body);
      String page = s3("/?versions&key-marker=o&max-keys=1&version-id-marker=" + marker);
      marker = all("<NextVersionIdMarker>(.*?)<", page).stream().findFirst().orElse("");
      String version = "/o?versionId=" + all("<VersionId>(.*?)<", page).getFirst();
      assertThat(s3("DELETE", version, "").statusCode()).isEqualTo(204);
      assertThat(s3(version)).contains("NoSuchVersion");
    }
    copy("o");
    assertThat(s3("/o")).contains("NoSuchKey");
    assertThat(List.of(s3("/?versions"), s3("/"))).noneMatch(page -> page.contains("<Key>"));
  }

  @ParameterizedTest
  @CsvSource({"s3,1", "swift,2"})
  void listingsShowTheSameBeforeAndAfterTheCopy(String api, long seed) throws Exception {
    String[] names = {"a", "a/", "a/b", "a/c", "b/a/a", "b/b", "c", "d/a", "e", "f", "g/a"};
    Random random = new Random(seed);
    create();
    for (int step = 0; step < 46; step++) {
      if (step == 5 || step == 15 || step == 20 || step == 41) {
        send("POST", bucket, "", "X-Versions-Enabled", "true");
        send("POST", bucket, "", "X-Versions-Enabled", String.valueOf(step != 15 && step != 41));
      } else if (step == 28) {
        create("X-Versions-Enabled", "true");
        attach(api, BucketImport.State.STARTED);
      }
      String name = names[random.nextInt(names.length)];
      switch (random.nextInt(step < 28 ? 2 : 4) + (step < 20 ? 4 : 0)) {
        case 1 -> s3("DELETE", "/" + name, "");
        case 2 -> copy(name);
        case 3 -> {
          for (String id :
              all(
                  "<VersionId>([0-9].*?)<",
                  s3("/?versions&key-marker=&max-keys=1&prefix=" + name))) {
            s3("DELETE", "/" + name + "?versionId=" + id, "");
          }
        }
        default -> s3("PUT", "/" + name, "body " + step);
      }
    }
    List<String> before = listings();
    finish(names);
    assertThat(before).containsExactlyElementsOf(listings());
  }

  private List<String> listings() throws Exception {
    List<String> lines = new ArrayList<>();
    for (String query :
        List.of(
            "",
            "delimiter=/",
            "delimiter=/&marker=a/b&end_marker=d/a",
            "prefix=b/&delimiter=/",
            "path=",
            "path=a",
            "limit=2&marker=a",
            "reverse=true&marker=f&limit=3",
            "versions",
            "versions&delimiter=/",
            "versions&reverse=true&marker=c")) {
      lines.add(
          query
              + all(
                  "\"(?:name|subdir|hash|is_latest)\":([^,}]*)",
                  get(bucket + "?format=json&" + query)));
    }
    for (String next = "&key-marker="; !next.isEmpty(); ) {
      String page = s3("/?versions" + next + "&max-keys=1");
      lines.add(all("<(?:Key|ETag|IsLatest)>(.*?)<", page).toString());
      List<String> markers = all("<Next\\w+>(.*?)<", page);
      next =
          markers.isEmpty()
              ? ""
              : "&key-marker=%s&version-id-marker=%s".formatted(markers.toArray());
      assertThat(lines).hasSizeLessThan(100);
    }
    return lines;
  }

  @Test
  void aBucketThatIsBeingCopiedIsNotAttached() throws Exception {
    create();
    create();
    attach("s3", BucketImport.State.COPYING);
    assertThatThrownBy(() -> attach("s3", BucketImport.State.ATTACHED))
        .hasMessageContaining("would hide later changes");
    send("PUT", bucket + "/o", BODY);
    finish();
    assertThatThrownBy(() -> attach("s3", BucketImport.State.ATTACHED))
        .hasMessageContaining("would hide later changes");
    send("DELETE", bucket + "/o", "");
    attach("s3", BucketImport.State.ATTACHED);
    assertThatThrownBy(() -> copy("o")).hasMessageContaining("import start");
  }

  @Test
  void aDeletionRestoresFromAnArchiveAtTheSource() throws Exception {
    create();
    ObjectPath archive = bucket;
    create("X-Versions-Location", archive.container());
    ObjectPath objects = bucket;
    for (String body : List.of("1", "2", "3")) {
      send("PUT", bucket + "/o", body);
    }
    create();
    old = archive;
    attach("swift", BucketImport.State.STARTED);
    create("X-Versions-Location", bucket.container());
    old = objects;
    attach("swift", BucketImport.State.STARTED);
    send("PUT", bucket + "/o", "4");
    for (String body : List.of("4", "3", "2", "1")) {
      assertThat(get(bucket + "/o")).isEqualTo(body);
      send("DELETE", bucket + "/o", "");
    }
    assertThat(swift("GET", "/o").statusCode()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3", "swift", "missing"})
  void aSourceWithoutTheBucketGives503(String name) throws Exception {
    create();
    old = ObjectPath.container("AUTH_test", "missing");
    attach(name, BucketImport.State.STARTED);
    assertThat(
            List.of(
                s3("GET", "/o", ""),
                s3("GET", "/", ""),
                s3("GET", "/o?versionId=x", ""),
                swift("HEAD", "/o"),
                swift("GET", ""),
                swift("POST", "/o"),
                swift("PUT", "/o", "If-None-Match", "*")))
        .allMatch(response -> response.statusCode() == 503 && !response.body().contains(url));
    send("PUT", bucket + "/o", BODY);
    send("DELETE", bucket + "/p", "");
    assertThat(s3("/o")).isEqualTo(BODY);
    assertThat(s3("/p")).contains("NoSuchKey");
  }

  private HttpResponse<String> anonymous(String target) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(url + target)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  @Tag("short")
  void strangersReadOnlyWhatItsAclOpensAtTheSource() throws Exception {
    create();
    s3("PUT", "/public", BODY, "x-amz-acl", "public-read");
    s3("PUT", "/private", BODY);
    create();
    attach("s3", BucketImport.State.ATTACHED);
    String named = "/" + bucket.container();
    assertThat(anonymous(named + "/public").body()).isEqualTo(BODY);
    assertThat(anonymous("/v1" + bucket + "/public").body()).isEqualTo(BODY);
    for (String target :
        List.of(
            "/", "/private", "/none", "/private?versionId=x", "/none?versionId=x", "/public?acl")) {
      assertThat(anonymous(named + target).body()).as(target).contains("AccessDenied");
    }
    for (String block : List.of("1000", "0100", "")) {
      service
          .containers()
          .update(caller(), bucket, Headers.of(ListingAttributes.PUBLIC_ACCESS_BLOCK, block));
      assertThat(anonymous("/v1" + bucket + "/public").statusCode())
          .isEqualTo(block.isEmpty() ? 200 : 401);
    }
    assertThat(service.names().claimants(bucket.container())).isNotEmpty();
    finish();
    assertThat(service.names().claimants(bucket.container())).isEmpty();
  }

  @Test
  @Tag("short")
  void anObjectsAclThatTheSourceIgnoresOpensNothing() throws Exception {
    create();
    s3("PUT", "/public", BODY, "x-amz-acl", "public-read");
    service
        .containers()
        .update(caller(), bucket, Headers.of(ListingAttributes.PUBLIC_ACCESS_BLOCK, "0100"));
    create();
    attach("s3", BucketImport.State.STARTED);
    assertThat(anonymous("/v1" + bucket + "/public").statusCode()).isEqualTo(401);
    finish("public");
    assertThat(s3("/public")).isEqualTo(BODY);
    assertThat(anonymous("/v1" + bucket + "/public").statusCode()).isEqualTo(401);
  }

  @Test
  @Tag("short")
  void aPrivateObjectInAPublicContainerOfSwiftStaysPrivate() throws Exception {
    create("X-Container-Read", ".r:*");
    s3("PUT", "/public", BODY);
    s3("PUT", "/private", BODY, "x-amz-acl", "private");
    create("X-Container-Read", ".r:*");
    attach("swift", BucketImport.State.STARTED);
    assertThat(anonymous("/v1" + bucket + "/private").statusCode()).isEqualTo(401);
    finish("private", "public");
    assertThat(s3("/private")).isEqualTo(BODY);
    assertThat(anonymous("/v1" + bucket + "/private").statusCode()).isEqualTo(401);
    assertThat(anonymous("/v1" + bucket + "/public").body()).isEqualTo(BODY);
  }

  /// Whoever reaches this source gets 503.
  @ParameterizedTest
  @CsvSource({"s3,503", "swift,401"})
  void strangersReachOnlyASourceWithAcls(String name, int status) throws Exception {
    create("X-Versions-Enabled", "true");
    old = ObjectPath.container("AUTH_test", "missing");
    attach(name, BucketImport.State.STARTED);
    s3("PUT", "/public", BODY, "x-amz-acl", "public-read");
    assertThat(anonymous("/v1" + bucket + "/public").body()).isEqualTo(BODY);
    assertThat(anonymous("/v1" + bucket + "/o").statusCode()).isEqualTo(status);
    assertThat(anonymous("/v1" + bucket + "/o?version-id=x").statusCode()).isEqualTo(status);
  }
}
