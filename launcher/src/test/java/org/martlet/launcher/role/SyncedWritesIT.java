package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.remote.RealmCommand;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.Waiting;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.remote.SourceFault;
import org.martlet.remote.sync.SyncSignature;
import org.martlet.remote.sync.SyncTo;
import org.martlet.remote.sync.SyncedContainer;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import picocli.CommandLine;

/// Both ends of container sync, step by step. Most mirrors are not stored, so no queue sends for
/// them.
@Tag("sites")
class SyncedWritesIT extends CopyCase {
  private static final String KEY = "X-Container-Sync-Key";
  private static final String TO = "X-Container-Sync-To";
  private static final String OLD = "1500000000.00000";
  private static final String LATER = "1500000001.00000";

  private int containers;
  private ObjectPath far;

  @BeforeAll
  void addRealms() throws Exception {
    // Commands find the proxy in its file.
    Path file = root.resolve("proxy-server.toml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("bind_port = 0", "bind_port = " + url.replaceAll(".*:", "")));
    Files.writeString(root.resolve("key"), "first\nsecond\n");
    realm(0, "add r here=URL --secret-file KEY --allow-http --current here --max-file-size 1MiB");
    realm(0, "add strict here=" + url.replace("http", "https") + "/v1 --secret-file KEY");
    realm(0, "add closed here=URL --secret-file KEY --allow-http --account other");
  }

  @BeforeEach
  void createContainers() {
    bucket = ObjectPath.container("AUTH_test", "near" + ++containers);
    far = ObjectPath.container("AUTH_test", "far" + containers);
    send("PUT", bucket, "", KEY, "shared");
    send("PUT", far, "", KEY, "shared");
  }

  private String realm(int exitCode, String line) {
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    String all =
        line.replace("URL", url + "/v1").replace("KEY", root + "/key")
            + " --cluster "
            + root
            + "/cluster.toml --auth "
            + url
            + "/auth/v1.0";
    assertThat(
            new CommandLine(new RealmCommand()).setOut(both).setErr(both).execute(all.split(" ")))
        .as("%s", output)
        .isEqualTo(exitCode);
    return output.toString();
  }

  /// The reseller admin's token comes along, and counts for nothing.
  private int signed(
      String realm,
      String key,
      String method,
      String target,
      String at,
      String body,
      String... more) {
    var text = new SyncSignature.Signed(method, "/v1" + target.split("\\?")[0], at, "shared");
    String[] own = {"X-Timestamp", at, SyncSignature.HEADER, text.by(realm, key, "nonce").header()};
    return request(method, "/v1" + target, body, ObjectArrays.concat(own, more, String.class))
        .statusCode();
  }

  private int receive(String method, String at, String body, String... more) {
    return signed("R", "first", method, bucket + "/o", at, body, more);
  }

  private int status(String method, Object path, String... fields) {
    return request(method, "/v1" + path, "", fields).statusCode();
  }

  private static Subject subject(ObjectPath from, ObjectPath to, int round) {
    Mirror mirror =
        new Mirror(
            "0".repeat(16),
            0,
            SyncTo.parse("//r/here" + to).target(),
            "",
            List.of(),
            now(),
            now(),
            round,
            false,
            Timestamp.ZERO);
    return new Subject(
        mirror,
        ObjectPath.object(from.account(), from.container(), "o"),
        Optional.of(VersionId.NULL),
        false);
  }

  private Sent.Kind sync(Subject subject) throws Exception {
    return service.mirroring().to(subject.mirror()).send(caller(), subject).kind();
  }

  private Sent.Kind sync(ObjectPath from, ObjectPath to) throws Exception {
    return sync(subject(from, to, 0));
  }

  private Compared.Kind compare() throws Exception {
    Subject subject = subject(bucket, far, 0);
    return service.mirroring().to(subject.mirror()).compare(caller(), subject).kind();
  }

  @Test
  void operatorsManageRealms() {
    assertThat(realm(0, "list --json"))
        .contains("\"AUTH_other\"")
        .doesNotContain("first", "second");
    assertThat(request("GET", "/info", "").body())
        .contains("\"R\":{\"clusters\":{\"HERE\":{\"current\":true}}}");
    assertThat(realm(2, "add x here=URL --secret-file KEY")).contains("--allow-http");
    assertThat(realm(2, "add x URL --secret-file KEY")).contains("each cluster once");
    assertThat(realm(2, "add x here=URL/AUTH_a --secret-file KEY")).contains("looks like");
    assertThat(realm(1, "add R here=URL --secret-file KEY --allow-http")).contains("--replace");
    assertThat(realm(1, "remove x")).contains("no such realm");
  }

  @Test
  void aSignatureOpensOnlyTheObjectsOfAContainerWithTheKey() {
    String object = bucket + "/o";
    assertThat(signed("r", "second", "PUT", object, OLD, BODY)).isEqualTo(201);
    assertThat(signed("r", "third", "DELETE", object, LATER, "")).isEqualTo(401);
    assertThat(signed("closed", "first", "DELETE", object, LATER, "")).isEqualTo(401);
    assertThat(signed("strict", "first", "DELETE", object, LATER, "")).isEqualTo(403);
    assertThat(signed("r", "first", "HEAD", bucket.toString(), LATER, "")).isEqualTo(401);
    assertThat(signed("r", "first", "PUT", object + "?extract-archive=tar", LATER, ""))
        .isEqualTo(400);
    assertThat(receive("GET", LATER, "")).isEqualTo(405);
    send("POST", bucket, "", KEY, "another");
    assertThat(receive("PUT", LATER, "")).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostObjectCountsAsMissingAndIsStoredAgain(boolean isCoded) throws Exception {
    // The short one lies in the log, but is still streamed to the devices.
    String body = BODY.repeat(isCoded ? 400_000 : 15_000);
    assertThat(receive("PUT", OLD, body)).isEqualTo(201);
    // Each copy gets a random offset, which must not decide.
    for (int round = 0; round < 3; round++) {
      if (isCoded) {
        damageBlobs();
      } else {
        damageRecords();
      }
      Waiting.await(
          "the loss",
          () -> {
            // The download finds the damage, and may break off.
            var _ = catchThrowable(() -> status("GET", bucket + "/o"));
            return receive("HEAD", OLD, "") == 404;
          });

      assertThat(receive("PUT", OLD, body)).isEqualTo(201);
      assertThat(request("GET", "/v1" + bucket + "/o", "").body()).isEqualTo(body);
    }
    assertThat(receive("PUT", OLD, body)).isEqualTo(202);
  }

  /// Bodies are encrypted here, so this hits the name in each record.
  private void damageRecords() throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path volumes : all.filter(path -> path.endsWith("volumes")).toList()) {
        OpenSite.damage(volumes.getParent(), bucket.container());
      }
    }
  }

  @Test
  void theLaterTimestampWinsInAnyOrder() {
    assertThat(receive("DELETE", OLD, "")).isEqualTo(404);
    assertThat(receive("DELETE", OLD, "")).isEqualTo(409);
    assertThat(receive("PUT", OLD, BODY.repeat(300_000))).isEqualTo(202);
    assertThat(receive("PUT", LATER, BODY, Attributes.SYMLINK_TARGET, "c/o")).isEqualTo(201);
    assertThat(receive("PUT", LATER, "again")).isEqualTo(202);
    assertThat(receive("DELETE", OLD, "")).isEqualTo(409);
    assertThat(get(bucket + "/o")).isEqualTo(BODY);
    assertThat(get(bucket + "?format=json")).contains("2017-07-14T02:40:01.000000", MD5);
    assertThat(receive("DELETE", LATER, "")).isEqualTo(204);
    assertThat(get(bucket)).isEmpty();

    assertThat(receive("PUT", Timestamp.of(Instant.now().plusSeconds(600)).normal(), ""))
        .isEqualTo(503);
    assertThat(receive("PUT", "soon", "")).isEqualTo(400);
  }

  @Test
  void whatArrivesIsCheckedLikeAnUpload() throws Exception {
    assertThat(receive("PUT", OLD, "other", "ETag", MD5)).isEqualTo(422);
    assertThat(receive("PUT", OLD, "[[]]", Attributes.SLO_FLAG, "True")).isEqualTo(400);
    send("POST", bucket, "", "X-Container-Meta-Quota-Bytes", "3");
    assertThat(receive("PUT", OLD, BODY)).isEqualTo(413);
    send("POST", bucket, "", "X-Container-Meta-Quota-Bytes", "");
    String policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*",
         "Action": ["s3:GetObject", "s3:DeleteObject"], "Resource": "arn:aws:s3:::%s/*"}]}"""
            .formatted(bucket.container());
    assertThat(s3("PUT", "/?policy", policy).statusCode()).isEqualTo(204);
    assertThat(receive("DELETE", OLD, "")).isEqualTo(401);
    String manifest = "[{\"name\": \"/%s/secret\", \"bytes\": 1}]";
    assertThat(
            receive(
                "PUT", OLD, manifest.formatted(bucket.container()), Attributes.SLO_FLAG, "True"))
        .isEqualTo(401);
    assertThat(receive("PUT", OLD, manifest.formatted("later"), Attributes.SLO_FLAG, "True"))
        .isEqualTo(201);
    assertThat(status("POST", bucket, TO, "//r/here" + far)).isEqualTo(403);
  }

  @Test
  void theHeaderIsAMirrorAndExcludesVersioning() throws Exception {
    for (String wrong :
        List.of(
            url + "/v1/a/c",
            "//r/here/a",
            "//r/there/a/c",
            "//closed/here/a/c",
            "//r/here/../c",
            "//r/here/a/c%2Fo")) {
      assertThat(status("POST", bucket, TO, wrong)).as(wrong).isEqualTo(400);
    }
    send("POST", bucket, "", TO, "//r/here" + far);
    String id = service.mirrors().of(bucket).getFirst().id();
    send("PUT", bucket, "", TO, "//R/Here" + far);
    assertThat(service.mirrors().of(bucket)).extracting(Mirror::id).containsExactly(id);
    assertThat(header(send("GET", bucket, ""), TO)).isEqualTo("//R/Here" + far);
    assertThat(status("POST", bucket, "X-Versions-Enabled", "true")).isEqualTo(400);
    assertThat(
            s3(
                    "PUT",
                    "/?versioning",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>")
                .body())
        .contains("container syncing");
    service.mirrors().breakOff(caller(), bucket, service.mirrors().of(bucket).getFirst());
    assertThat(header(send("HEAD", bucket, ""), "X-Container-Sync-State")).isEqualTo("broken");

    send("POST", bucket, "", "X-Remove-Container-Sync-To", "x");
    assertThat(service.mirrors().of(bucket)).isEmpty();
    send("POST", bucket, "", "X-Versions-Enabled", "true");
    assertThat(status("POST", bucket, TO, "//r/here" + far)).isEqualTo(400);
    assertThat(receive("DELETE", OLD, "")).isEqualTo(403);
  }

  @Test
  void eachChangeTravelsOnceAndDoesNotComeBack() throws Exception {
    for (String method : List.of("PUT", "POST", "DELETE")) {
      send(method, bucket + "/o", method.equals("PUT") ? BODY : "", "X-Object-Meta-By", method);
      assertThat(compare()).isIn(Compared.Kind.MISSING, Compared.Kind.DIFFERENT);
      assertThat(sync(bucket, far)).isEqualTo(Sent.Kind.CHANGED);
      assertThat(List.of(sync(bucket, far), sync(far, bucket))).containsOnly(Sent.Kind.NOTHING);
      assertThat(compare()).isEqualTo(Compared.Kind.EQUAL);
      assertThat(
              request("HEAD", "/v1" + far + "/o", "")
                  .headers()
                  .firstValue("X-Object-Meta-By")
                  .orElse("DELETE"))
          .isEqualTo(method);
    }
  }

  /// The long bodies are cut on their way.
  @ParameterizedTest
  @CsvSource({"false, 1", "true, 1", "false, 300000", "true, 300000"})
  void aPostAtEitherSideKeepsTagsAndEtags(boolean inParts, int repeats) throws Exception {
    String body = "four".repeat(repeats);
    String[] more = {"x-amz-meta-long", "x".repeat(1500)};
    if (inParts) {
      String id =
          s3("POST", "/o?uploads", "", more)
              .body()
              .replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");
      String part = header(s3("PUT", "/o?partNumber=1&uploadId=" + id, body), "ETag");
      s3(
          "POST",
          "/o?uploadId=" + id,
          "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
              + part
              + "</ETag></Part></CompleteMultipartUpload>");
    } else {
      s3("PUT", "/o", body, more);
    }
    s3(
        "PUT",
        "/o?tagging",
        "<Tagging><TagSet><Tag><Key>k</Key><Value>v</Value></Tag></TagSet></Tagging>");
    String etag = header(s3("HEAD", "/o", ""), "ETag");
    assertThat(etag).matches(inParts ? ".*-1\"" : "\"\\w{32}\"");
    send("POST", bucket, "", TO, "//r/here" + far);
    Subject outward =
        new Subject(
            service.mirrors().of(bucket).getFirst(),
            subject(bucket, far, 0).path(),
            Optional.of(VersionId.NULL),
            true);
    sync(outward);
    assertThat(header(send("HEAD", far + "/o", ""), "X-Object-Meta-Long")).isEqualTo(more[1]);
    assertThat(compare()).isEqualTo(Compared.Kind.LEFT_OUT);

    int posts = 0;
    for (ObjectPath at : List.of(far, bucket, far, far)) {
      send("POST", at + "/o", "", "X-Object-Meta-Post", "" + ++posts, "Content-Type", "a/" + posts);
      sync(at.equals(far) ? subject(far, bucket, 0) : outward);
      assertThat(header(send("HEAD", far + "/o", ""), "X-Object-Meta-Post")).isEqualTo("" + posts);
      assertThat(header(s3("HEAD", "/o", ""), "ETag")).isEqualTo(etag);
      assertThat(header(s3("HEAD", "/o", ""), "Content-Type")).isEqualTo("a/" + posts);
      assertThat(s3("/o?tagging")).contains("<Key>k</Key>");
    }
    assertThat(header(send("HEAD", bucket + "/o", ""), "X-Timestamp"))
        .isEqualTo(header(send("HEAD", far + "/o", ""), "X-Timestamp"));
    assertThat(get(bucket + "/o").equals(body)).isTrue();

    send("PUT", far + "/o", body.substring(0, 4));
    sync(far, bucket);
    assertThat(s3("/o?tagging")).as("a PUT replaces all").doesNotContain("<Key>");
  }

  @Test
  void aPostOfOtherBytesBringsThem() {
    receive("PUT", OLD, "other");
    assertThat(receive("PUT", LATER, BODY, "ETag", MD5, SyncedContainer.BODY_TIMESTAMP, "soon"))
        .isEqualTo(400);
    assertThat(receive("PUT", LATER, BODY, "ETag", MD5, SyncedContainer.BODY_TIMESTAMP, OLD))
        .isEqualTo(201);
    assertThat(get(bucket + "/o")).isEqualTo(BODY);
  }

  @Test
  void aResyncNamesWhatWasDeletedThereAndFillsAContainerThatIsMadeAgain() throws Exception {
    s3("PUT", "/o", BODY, "x-amz-tagging", "k=v");
    sync(bucket, far);
    send("DELETE", far + "/o", "");
    assertThat(sync(subject(bucket, far, 1))).isEqualTo(Sent.Kind.REFUSED);

    send("DELETE", far, "");
    send("PUT", far, "", KEY, "shared");
    assertThat(sync(subject(bucket, far, 1))).isEqualTo(Sent.Kind.CHANGED);
    assertThat(get(far)).isEqualTo("o\n");
    sync(far, bucket);
    assertThat(s3("/o?tagging")).contains("<Key>k</Key>");
    assertThat(compare()).isEqualTo(Compared.Kind.LEFT_OUT);
  }

  @ParameterizedTest
  @CsvSource({
    "X-Object-Meta-A, b",
    "Content-Type, a/b",
    "X-Delete-At, 4000000000",
    "X-Object-Manifest, c/p"
  })
  void theSameTimestampAndBytesAreNotEnoughToBeEqual(String name, String value) throws Exception {
    receive("PUT", OLD, BODY);
    signed("r", "first", "PUT", far + "/o", OLD, BODY, name, value);
    assertThat(compare()).isEqualTo(Compared.Kind.DIFFERENT);
  }

  @Test
  void aTombstoneThatIsOlderThanAPostStillDeletesThere() throws Exception {
    receive("PUT", OLD, BODY);
    send("POST", bucket + "/o", "");
    sync(bucket, far);
    assertThat(receive("DELETE", LATER, "")).isEqualTo(204);
    assertThat(sync(far, bucket)).isEqualTo(Sent.Kind.NOTHING);
    assertThat(sync(bucket, far)).isEqualTo(Sent.Kind.CHANGED);
    assertThat(get(far)).isEmpty();
  }

  @Test
  void twoWritesOfOneTickAreReported() throws Exception {
    receive("PUT", OLD, "one");
    signed("r", "first", "PUT", far + "/o", OLD, "two");
    assertThat(sync(bucket, far)).isEqualTo(Sent.Kind.NOTHING);
    assertThat(compare()).isEqualTo(Compared.Kind.DIFFERENT);
  }

  @Test
  void whatTheOtherSideHasForgottenIsSentOnlyByAResync() throws Exception {
    receive("PUT", OLD, BODY);
    sync(bucket, far);
    ObjectPath forgetful = ObjectPath.container("AUTH_test", "forgetful");
    send("PUT", forgetful, "", KEY, "shared");
    assertThat(sync(bucket, forgetful)).isEqualTo(Sent.Kind.NOTHING);
    assertThat(sync(subject(bucket, forgetful, 1))).isEqualTo(Sent.Kind.CHANGED);
  }

  @Test
  void theExpiryOfAnOutdatedCopyDoesNotComeBack() throws Exception {
    send("POST", far, "", KEY, "another");
    send("POST", bucket, "", TO, "//r/here" + far);
    send("PUT", bucket + "/o", BODY);
    String expiry = Long.toString(now().secondsRoundedUp() + 1);
    assertThat(receive("DELETE", expiry, "")).isEqualTo(409);

    send("POST", far, "", KEY, "shared");
    Subject object = subject(bucket, far, 0);
    sync(
        new Subject(
            service.mirrors().of(bucket).getFirst(), object.path(), object.version(), true));
    assertThat(receive("DELETE", expiry, "")).isEqualTo(204);
  }

  @Test
  void aWrongKeyHoldsTheMirrorUpAndAQuotaOnlyItsObject() throws Exception {
    send("PUT", bucket + "/o", BODY);
    send("POST", far, "", "X-Container-Meta-Quota-Bytes", "3");
    assertThat(sync(bucket, far)).isEqualTo(Sent.Kind.REFUSED);
    send("POST", far, "", KEY, "another");
    assertThatThrownBy(() -> sync(bucket, far))
        .isInstanceOf(SourceFault.class)
        .hasMessageContaining(KEY);
  }

  @Test
  void aBodyThatIsTooLargeTravelsInSegmentsWhichEndWithIt() throws Exception {
    for (String text : List.of("first", "other")) {
      send("PUT", bucket + "/o", text.repeat(220_000));
      sync(bucket, far);
      send("POST", bucket + "/o", "");
      sync(bucket, far);
      assertThat(get(far + "/o").equals(text.repeat(220_000))).isTrue();
      assertThat(get(far).lines()).hasSize(3);
    }
    send("DELETE", bucket + "/o", "");
    sync(bucket, far);
    assertThat(get(far)).isEmpty();
  }
}
