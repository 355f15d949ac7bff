package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.object.WriteCondition;

/// Copies onto three real replicas, with encryption and erasure coding, as both APIs show them.
class NameCopyIT extends ImportCase {
  @Test
  void bothApisShowAndAcceptOldIds() throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    put("o", "null", OLD.minusSeconds(9), "zero");
    put("o", "id-1", OLD, "one").tags = Map.of("k", "v");
    old.putMarker("o", "id-2", OLD);
    put("o", "id-3", OLD, "three").metadata = Map.of("color", "red");
    assertCompares("o", Kind.MISSING, Kind.MISSING, Kind.MISSING, Kind.MISSING);

    assertThat(copy("o").stored()).isEqualTo(4);

    assertThat(copy("o").present()).isEqualTo(4);
    assertCompares("o", Kind.EQUAL, Kind.EQUAL, Kind.EQUAL, Kind.EQUAL);
    var current = s3("GET", "/o", "");
    assertThat(
            Stream.of("x-amz-version-id", "Last-Modified", "x-amz-meta-color")
                .map(name -> header(current, name)))
        .containsExactly("id-3", "Thu, 02 Jan 2020 03:04:05 GMT", "red");
    assertThat(s3("/o?versionId=id-1")).isEqualTo("one");
    assertThat(s3("/o?tagging&versionId=id-1")).contains("<Value>v<");
    assertThat(s3("/o?versionId=id-2")).contains("MethodNotAllowed");
    assertThat(s3("/o?versionId=id-9")).contains("NoSuchVersion", "id-9");
    assertThat(s3("/?versions"))
        .containsSubsequence(">id-3<", "<DeleteMarker>", ">id-2<", ">id-1<", ">null<");
    assertThat(s3("/?versions&key-marker=o&version-id-marker=id-1"))
        .contains(">null<")
        .doesNotContain("id-3");
    assertThat(get(bucket + "?versions&marker=o&version_marker=id-3"))
        .contains("\"id-2\"", "\"id-1\"")
        .doesNotContain("id-3", "foreign");
    assertThat(get(bucket + "/o?version-id=id-1")).isEqualTo("one");
    assertThat(
            header(
                s3("PUT", "/p", "", "x-amz-copy-source", bucket.container() + "/o?versionId=id-1"),
                "x-amz-copy-source-version-id"))
        .isEqualTo("id-1");
    send("PUT", bucket + "/p?version-id=id-1", "", "X-Copy-From", bucket.container() + "/o");
    assertThat(get(bucket + "?versions&prefix=p")).doesNotContain("id-1");
    assertThat(header(s3("DELETE", "/o?versionId=id-3", ""), "x-amz-version-id")).isEqualTo("id-3");
    assertThat(
            s3(
                    "POST",
                    "/?delete",
                    "<Delete><Object><Key>o</Key><VersionId>id-2</VersionId></Object></Delete>")
                .body())
        .contains("<DeleteMarkerVersionId>id-2<");
    send("DELETE", bucket + "/o?version-id=id-1", "");
    assertThat(copy("o").changedHere()).isEqualTo(3);
    assertThat(s3("/o")).isEqualTo("zero");
    assertCompares("o", Kind.CHANGED_HERE, Kind.CHANGED_HERE, Kind.CHANGED_HERE, Kind.EQUAL);
  }

  @Test
  void partsLocksAndAclsArriveWithoutADefaultRetention() throws Exception {
    begin(Source.Api.S3, ListingAttributes.OBJECT_LOCK, "COMPLIANCE 1 DAYS");
    put("o", "whole", OLD, LARGE).acl =
        Optional.of(
            new SourceAcl(
                "me",
                List.of(
                    new SourceAcl.Grant("http://acs.amazonaws.com/groups/global/AllUsers", "READ"),
                    new SourceAcl.Grant("you", "READ"))));
    var parts = put("o", "parts", OLD.plusSeconds(1), LARGE).inParts(400_000, 300_000);
    parts.details =
        new SourceVersion.S3(
            Map.of("CRC32", "26ayDg==-2"),
            OptionalInt.of(0),
            Optional.of(new SourceVersion.Retained(true, Instant.parse("2100-01-01T00:00:00Z"))),
            true,
            "STANDARD",
            Optional.empty(),
            Optional.empty());

    assertThat(copy("o").lost()).singleElement().asString().contains("altered");
    assertCompares("o", Kind.EQUAL, Kind.ALTERED);
    assertThat(compare("o").getLast().detail()).isEqualTo("Its ACL has lost READ for you.");
    var head = s3("HEAD", "/o?partNumber=2", "");
    assertThat(
            Stream.of("ETag", "Content-Length", "x-amz-version-id", "x-amz-object-lock-legal-hold")
                .map(name -> header(head, name)))
        .containsExactly('"' + parts.etag + '"', "300000", "parts", "ON");
    assertThat(
            header(s3("HEAD", "/o", "", "x-amz-checksum-mode", "ENABLED"), "x-amz-checksum-crc32"))
        .isEqualTo("26ayDg==-2");
    assertThat(s3("/?uploads")).contains("ListMultipart").doesNotContain("<Upload>");
    assertThat(s3("/o?acl&versionId=whole")).contains("AllUsers");
    assertThat(s3("DELETE", "/o?versionId=parts", "").statusCode()).isEqualTo(403);
    assertThat(s3("DELETE", "/o?versionId=whole", "").statusCode()).isEqualTo(204);
    assertThat(copy("o").stored()).isZero();
    parts.body[500_000]++;
    assertThat(compare("o").getFirst().detail()).contains("bytes");
    parts.tags = Map.of("k", "v");
    assertThat(compare("o").getFirst().detail()).contains("tags");
  }

  private static SourceVersion.S3 locked(boolean compliance, int year, boolean hold) {
    return new SourceVersion.S3(
        Map.of(),
        OptionalInt.empty(),
        Optional.of(
            new SourceVersion.Retained(compliance, Instant.parse(year + "-01-01T00:00:00Z"))),
        hold,
        "STANDARD",
        Optional.empty(),
        Optional.empty());
  }

  private String lock(String field) throws Exception {
    return header(s3("HEAD", "/o", ""), "x-amz-object-lock-" + field);
  }

  private void catchUp(String name) throws Exception {
    service.copies().into(caller(), bucket, source).copyRegisters(name);
  }

  @Test
  void laterLocksArriveButNoneIsWeakenedAndNoReleaseUndone() throws Exception {
    begin(Source.Api.S3, ListingAttributes.OBJECT_LOCK, "GOVERNANCE 1 DAYS");
    var version = put("o", "v", OLD, BODY);
    copy("o");
    for (var locks :
        List.of(locked(false, 2100, false), locked(false, 2101, true), locked(true, 2101, true))) {
      version.details = locks;
      assertCompares("o", Kind.DIFFERENT);
      catchUp("o");
      assertCompares("o", Kind.EQUAL);
    }
    assertThat(s3("DELETE", "/o?versionId=v", "").statusCode()).isEqualTo(403);

    ObjectPath path = ObjectPath.object("AUTH_test", bucket.container(), "o");
    var longer = new Retention(true, Instant.parse("2102-01-01T00:00:00Z").getEpochSecond());
    service.layers().locks().retain(caller(), path, Optional.empty(), Optional.of(longer), false);
    catchUp("o");
    assertThat(lock("retain-until-date")).startsWith("2102");
    assertCompares("o", Kind.CHANGED_HERE);

    service.layers().locks().hold(caller(), path, Optional.empty(), false);
    version.details = locked(true, 2103, true);
    assertCompares("o", Kind.DIFFERENT);
    catchUp("o");
    assertThat(lock("retain-until-date")).startsWith("2103");
    assertThat(lock("legal-hold")).isNotEqualTo("ON");
    assertCompares("o", Kind.CHANGED_HERE);
  }

  @Test
  void laterTagsAndAclsArriveUnlessAClientHasSetThem() throws Exception {
    begin(Source.Api.S3);
    var object = put("o", "null", OLD, BODY);
    object.acl =
        Optional.of(
            new SourceAcl(
                "me",
                List.of(
                    new SourceAcl.Grant(
                        "http://acs.amazonaws.com/groups/global/AllUsers", "READ"))));
    copy("o");
    object.acl = Optional.of(new SourceAcl("me", List.of()));
    for (String value : List.of("z", "a")) {
      object.tags = Map.of("k", value);
      catchUp("o");
      assertCompares("o", Kind.EQUAL);
    }
    assertThat(s3("/o?acl")).contains("<Grant>").doesNotContain("AllUsers");

    s3("DELETE", "/o?tagging", "");
    catchUp("o");
    assertThat(s3("/o?tagging")).contains("TagSet").doesNotContain("<Tag>");
  }

  @Test
  void whatIsListedButNotServedIsNotPassedOver() throws Exception {
    begin(Source.Api.S3);
    put("a//b", "null", OLD, BODY).unserved = true;
    ListedVersion listed =
        source.versionsOf("old", "a//b", VersionMarker.START, 1).versions().getFirst();
    assertCompares("a//b", Kind.MISSING);
    old.remove("a//b", "null");
    assertThat(
            service
                .copies()
                .into(caller(), bucket, source)
                .compare(listed, Depth.Fixed.RECORD)
                .kind())
        .isEqualTo(Kind.EQUAL);

    begin(Source.Api.SWIFT);
    put("expired", "null", OLD, BODY).unserved = true;
    assertThat(copy("expired").lost()).singleElement().asString().contains("404");
    assertCompares("expired", Kind.UNSERVED);
  }

  @Test
  void aManifestWhoseSegmentsAreNotImportedIsMissing() throws Exception {
    begin(Source.Api.SWIFT);
    source.bucket("left_segments").put("1", "null", OLD, BODY.getBytes(UTF_8));
    put(
                "static",
                "null",
                OLD,
                "[{\"name\": \"/left_segments/1\", \"bytes\": 7, \"hash\": \"%s\"}]".formatted(MD5))
            .details =
        new SourceVersion.Swift(
            Timestamp.of(OLD), Optional.empty(), new SourceVersion.StaticManifest());
    for (String name : List.of("left", "nowhere")) {
      var dynamic = put(name, "null", OLD, "");
      dynamic.details = swift(new SourceVersion.DynamicManifest(name + "_segments/1"));
      dynamic.followed = name.equals("left") ? served(BODY, Md5.hex(MD5.getBytes(UTF_8))) : null;
    }
    for (String name : List.of("static", "left", "nowhere")) {
      copy(name);
      assertCompares(name, name.equals("nowhere") ? Kind.EQUAL : Kind.MISSING);
    }
  }

  @Test
  void aLaterRunCatchesUpButNeverPassesAClient() throws Exception {
    begin(Source.Api.S3);
    List<String> names = List.of("free", "written", "deleted", "posted");
    for (String name : names) {
      put(name, "null", OLD, "first");
      copy(name);
    }
    put("free", "null", OLD, "again");
    assertCompares("free", Kind.DIFFERENT);
    copy("free");
    assertThat(s3("/free")).isEqualTo("again");
    send("PUT", bucket + "/written", "mine");
    send("DELETE", bucket + "/deleted", "");
    send("POST", bucket + "/posted", "", "X-Object-Meta-A", "b");

    for (String name : names) {
      put(name, "null", Instant.now().plusSeconds(5), "newer");
      copy(name);
    }
    assertThat(List.of(s3("/free"), s3("/written"), s3("/posted")))
        .containsExactly("newer", "mine", "first");

    send("POST", bucket, "", "X-Versions-Enabled", "true");
    send("PUT", bucket + "/free", "mine");
    for (String name : List.of("free", "written", "deleted")) {
      put(name, "late", Instant.now().plusSeconds(30), "newest");
      copy(name);
      assertThat(s3("/" + name + "?versionId=late")).isEqualTo("newest");
    }
    assertThat(List.of(s3("/free"), s3("/written"))).containsOnly("mine");
    assertThat(s3("/deleted")).contains("NoSuchKey");
    assertCompares("deleted", Kind.CONFLICT, Kind.CONFLICT);
  }

  @Test
  void aClientThatWritesDuringTheDownloadWins() throws Exception {
    begin(Source.Api.S3);
    for (Instant date : List.of(OLD, Instant.now().plusSeconds(30))) {
      String name = "o" + date.getEpochSecond();
      put(name, "null", date, LARGE.substring(date.equals(OLD) ? 600_000 : 0));
      var listed = source.versionsOf("old", name, VersionMarker.START, 9).versions();
      source.beforeRequest = () -> send("PUT", bucket + "/" + name, "mine");

      service.copies().into(caller(), bucket, source).copy(listed);

      source.beforeRequest = () -> {};
      assertThat(s3("/" + name)).isEqualTo("mine");
    }
  }

  @Test
  void rivalsLeaveOneEncryptedAndCodedCopy() throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    put("o", "a", OLD.minusSeconds(1), LARGE).inParts(400_000, 300_000);
    put("o", "b", OLD, "small");
    put("o", "c", OLD, LARGE);

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.invokeAll(Collections.<Callable<Copied>>nCopies(4, () -> copy("o")));
    }

    assertCompares("o", Kind.EQUAL, Kind.EQUAL, Kind.EQUAL);
    assertThat(s3("/?versions").split("<Version>")).hasSize(4);
    Headers stored =
        service
            .layers()
            .foreign()
            .look(
                caller(), ObjectPath.object("AUTH_test", bucket.container(), "o"), Optional.empty())
            .attributes();
    assertThat(List.of(Attributes.CRYPTO, Attributes.CODED)).allMatch(stored::contains);
  }

  @Test
  void wrongBytesAndLateCopiesAreNotStored() throws Exception {
    begin(Source.Api.S3);
    put("small", "null", OLD, BODY).body[1]++;
    put("large", "null", OLD, LARGE).body[1]++;
    put("parts", "null", OLD, BODY).inParts(3, 4).body[1]++;
    var kms = put("kms", "null", OLD, "123456780");
    kms.details =
        new SourceVersion.S3(
            Map.of("CRC32", "y/Q5Jg=="),
            OptionalInt.of(0),
            Optional.empty(),
            false,
            "STANDARD",
            Optional.of("aws:kms"),
            Optional.empty());
    for (String name : List.of("small", "large", "parts", "kms")) {
      assertThatThrownBy(() -> copy(name)).hasMessageContaining("bytes from the source");
    }
    kms.body[8] = '9';
    assertThat(copy("kms").lost()).singleElement().asString().contains("altered");
    assertCompares("kms", Kind.ALTERED);

    put("late", "null", OLD, BODY);
    service.imports().change(caller(), bucket, BucketImport.State.ENDED);
    assertThatThrownBy(() -> copy("late")).hasMessageContaining("has ended");
    assertThat(get(bucket)).isEqualTo("kms\n");
    assertThat(s3("/?uploads")).doesNotContain("<Upload>");
  }

  @Test
  void theTombstonesOfAnEarlierBucketKeepNothingOut() throws Exception {
    begin(Source.Api.S3);
    put("o", "null", OLD, BODY);
    copy("o");
    send("DELETE", bucket + "/o", "");
    send("DELETE", bucket, "");
    create();

    copy("o");

    assertCompares("o", Kind.EQUAL);
    assertThat(get(bucket)).isEqualTo("o\n");
  }

  @Test
  void swiftsManifestsAndLinksMayComeBeforeTheirTargets() throws Exception {
    begin(Source.Api.SWIFT, ListingAttributes.VERSIONING, "true");
    String target = bucket.container() + "/segment";
    Map<String, SourceVersion.Form> forms =
        Map.of(
            "static",
            new SourceVersion.StaticManifest(),
            "dynamic",
            new SourceVersion.DynamicManifest(target),
            "link",
            new SourceVersion.Symlink(
                target, Optional.empty(), Optional.of(MD5), OptionalLong.of(7)));
    String manifest =
        "[{\"name\": \"/%s\", \"bytes\": 7, \"hash\": \"%s\"}]".formatted(target, MD5);
    for (String name : forms.keySet()) {
      var stored = put(name, "null", OLD, name.equals("static") ? manifest : "");
      stored.followed = served(BODY, name.equals("link") ? MD5 : Md5.hex(MD5.getBytes(UTF_8)));
      stored.details =
          new SourceVersion.Swift(
              Timestamp.of(OLD),
              Optional.of(Instant.ofEpochSecond(9_000_000_000L)),
              forms.get(name));
      copy(name);
    }
    String id = Timestamp.of(OLD).normal();
    put("segment", id, OLD, BODY);
    put("segment", "1600000000.00000", OLD.plusSeconds(1), "not chosen");
    var listed =
        source.versionsOf("old", "segment", VersionMarker.START, 9).versions().stream()
            .map(
                v ->
                    new ListedVersion(
                        v.name(), v.id(), !v.latest(), false, v.modified(), v.etag(), v.size(), ""))
            .toList();
    service.copies().into(caller(), bucket, source).copy(listed);

    for (String name : forms.keySet()) {
      assertThat(get(bucket + "/" + name)).isEqualTo(BODY);
      assertCompares(name, Kind.EQUAL);
    }
    assertThat(header(send("GET", bucket + "/segment?version-id=" + id, ""), "X-Timestamp"))
        .isEqualTo(id);
    assertThat(header(send("GET", bucket + "/static", ""), "X-Delete-At")).isEqualTo("9000000000");
  }

  @Test
  void anUploadThatBeganBeforeANewerCopyIsNeverAcknowledgedAndLost() throws Exception {
    begin(Source.Api.S3);
    put("o", "null", Instant.now().plusSeconds(30), "newer");
    var copying = new FutureTask<>(() -> copy("o"));
    var object =
        new NewObject(
            Headers.of("Content-Type", "a/b"),
            Optional.empty(),
            () -> {
              copying.run();
              return new Headers();
            });
    ObjectPath path = ObjectPath.object("AUTH_test", bucket.container(), "o");

    assertThatThrownBy(
            () ->
                service
                    .layers()
                    .objects()
                    .write(caller(), path, object, Body.of(new byte[100_000])))
        .hasMessageContaining("UNAVAILABLE");

    assertThat(copying.get().stored()).isOne();
  }

  @Test
  void aProxyWhoseClockIsBehindStampsAboveTheFloor() throws Exception {
    begin(Source.Api.S3);
    Timestamp floor = Timestamp.of(Instant.now().plusSeconds(100));
    var record =
        new BucketImport(BucketImport.State.COPYING, "remote", "", "old", now(), floor, false);
    service
        .containers()
        .update(caller(), bucket, Headers.of(ListingAttributes.IMPORT, record.text()));

    s3("PUT", "/plain", BODY);
    service
        .layers()
        .objects()
        .write(
            caller(),
            ObjectPath.object("AUTH_test", bucket.container(), "conditional"),
            new NewObject(Headers.of("Content-Type", "a/b"), Optional.empty())
                .onlyIf(Optional.of(WriteCondition.ABSENT)),
            Body.empty());

    for (String name : List.of("/plain", "/conditional")) {
      assertThat(Timestamp.parse(header(send("GET", bucket + name, ""), "X-Timestamp")))
          .isGreaterThan(floor);
    }
  }

  @Test
  void otherBucketsStillRefuseForeignIds() throws Exception {
    bucket = ObjectPath.container("AUTH_test", "ordinary");
    send("PUT", bucket, "", "X-Versions-Enabled", "true");

    assertThat(List.of(s3("/o?versionId=x"), s3("/?versions&key-marker=o&version-id-marker=x")))
        .allMatch(error -> error.contains("InvalidArgument"));
    assertThat(request("GET", "/v1" + bucket + "/o?version-id=x", "").statusCode()).isEqualTo(400);
  }
}
