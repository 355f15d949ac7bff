package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.e2e.upgrade.User.must;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/// What the old release stores for two tenants, and the checks that a release still serves it.
final class StoredData {
  private static final Content SMALL = new Content(1, 900);
  private static final Content LARGE = new Content(2, Content.CODED);
  private static final Content OTHER = new Content(3, 1200);
  private static final Instant RETAINED_UNTIL = Instant.parse("2120-01-01T00:00:00Z");

  private StoredData() {}

  static void store(Machine machine, Logins logins) throws IOException {
    Path tenants = MartletProcess.home().resolve("e2e/src/test/resources/upgrade/tenants.toml");
    machine.must("apply", tenants.toString());
    machine.must("keys", "revoke", "revoked");
    try (User ann = logins.at(machine, User.ANN);
        User eve = logins.at(machine, User.EVE)) {
      storeAlbum(ann);
      storeLedger(eve.s3());
    }
  }

  private static void storeAlbum(User ann) throws IOException {
    S3Client s3 = ann.s3();
    must(201, ann.swift().put("/album/small", SMALL.bytes(), "X-Object-Meta-Color", "red"));
    must(201, ann.swift().put("/album/deleted", SMALL.bytes()));
    must(204, ann.swift().delete("/album/deleted"));
    s3.putObject(put -> put.bucket("album").key("coded").tagging("kind=cat"), LARGE.body());
    encryptByDefault(s3, "album");
    must(201, ann.swift().put("/album/encrypted", OTHER.bytes(), "X-Object-Meta-Color", "blue"));
    s3.putObject(put -> put.bucket("album").key("encrypted-coded"), LARGE.body());
    Upload upload = new Upload(s3, "album", "encrypted-parts");
    upload.add(s3, OTHER);
    upload.complete(s3);
  }

  static void encryptByDefault(S3Client s3, String bucket) {
    ServerSideEncryptionRule rule =
        ServerSideEncryptionRule.builder()
            .applyServerSideEncryptionByDefault(by -> by.sseAlgorithm(ServerSideEncryption.AES256))
            .build();
    s3.putBucketEncryption(
        put -> put.bucket(bucket).serverSideEncryptionConfiguration(all -> all.rules(rule)));
  }

  private static void storeLedger(S3Client s3) {
    s3.putObject(put -> put.bucket("ledger").key("draft"), LARGE.body());
    s3.putObject(put -> put.bucket("ledger").key("draft"), SMALL.body());
    s3.deleteObject(delete -> delete.bucket("ledger").key("draft"));
    s3.putObject(
        put -> put.bucket("ledger").key("held").objectLockLegalHoldStatus("ON"), OTHER.body());
    s3.putObject(
        put ->
            put.bucket("ledger")
                .key("retained")
                .objectLockMode("COMPLIANCE")
                .objectLockRetainUntilDate(RETAINED_UNTIL),
        LARGE.body());
  }

  /// Checks denials, locks and bodies through both APIs of one proxy.
  ///
  /// @return what must stay as it was, too: dates, version ids, ETags and metadata
  static List<String> check(Machine proxy, Logins logins) throws IOException {
    try (User ann = logins.at(proxy, User.ANN);
        User bob = logins.at(proxy, User.BOB);
        User eve = logins.at(proxy, User.EVE)) {
      checkKeys(proxy);
      checkIdentityPolicy(bob);
      checkBucketPolicy(ann, new User(eve.s3(), eve.swift().at(proxy.url() + "/v1/AUTH_photos")));
      checkLocks(eve);
      return Stream.concat(readAlbum(ann).stream(), readLedger(eve).stream()).toList();
    }
  }

  private static void checkKeys(Machine proxy) {
    try (S3Client viewer = User.s3(proxy, "viewer");
        S3Client revoked = User.s3(proxy, "revoked")) {
      viewer.headObject(head -> head.bucket("album").key("small"));
      denied(() -> viewer.deleteObject(delete -> delete.bucket("album").key("small")));
      refused("InvalidAccessKeyId", revoked::listBuckets);
    }
  }

  private static void checkIdentityPolicy(User bob) throws IOException {
    read(bob, "small", SMALL);
    denied(() -> bob.s3().getObjectAsBytes(get -> get.bucket("album").key("encrypted")));
    must(403, bob.swift().get("/album/encrypted"));
    must(403, bob.swift().delete("/album/small"));
  }

  private static void checkBucketPolicy(User owner, User stranger) throws IOException {
    read(stranger, "small", SMALL);
    denied(() -> stranger.s3().getObjectAsBytes(get -> get.bucket("album").key("coded")));
    must(403, stranger.swift().get("/album/coded"));
    denied(() -> owner.s3().deleteObject(delete -> delete.bucket("album").key("coded")));
    must(403, owner.swift().delete("/album/coded"));
  }

  private static void checkLocks(User eve) throws IOException {
    for (String key : List.of("held", "retained")) {
      String id = eve.s3().headObject(head -> head.bucket("ledger").key(key)).versionId();
      denied(() -> eve.s3().deleteObject(delete -> delete.bucket("ledger").key(key).versionId(id)));
      must(403, eve.swift().delete("/ledger/" + key + "?version-id=" + id));
    }
  }

  private static List<String> readAlbum(User ann) throws IOException {
    List<String> seen = new ArrayList<>();
    seen.add(read(ann, "small", SMALL));
    seen.add(read(ann, "coded", LARGE));
    seen.add(read(ann, "encrypted", OTHER));
    seen.add(read(ann, "encrypted-coded", LARGE));
    seen.add(read(ann, "encrypted-parts", OTHER));
    must(404, ann.swift().get("/album/deleted"));
    for (S3Object row : ann.s3().listObjectsV2(list -> list.bucket("album")).contents()) {
      seen.add(line("listed", row.key(), row.size(), row.eTag(), row.lastModified()));
    }
    seen.add(line("listed", ann.swift().list("album")));
    return seen;
  }

  private static String read(User user, String key, Content content) throws IOException {
    content.mustBe(key, must(200, user.swift().get("/album/" + key)).body());
    var read = user.s3().getObjectAsBytes(get -> get.bucket("album").key(key));
    content.mustBe(key, read.asByteArray());
    assertThat(read.response().serverSideEncryption())
        .as(key)
        .isEqualTo(key.startsWith("encrypted") ? ServerSideEncryption.AES256 : null);
    return describe(key, read.response());
  }

  private static List<String> readLedger(User eve) throws IOException {
    var listing = eve.s3().listObjectVersions(list -> list.bucket("ledger"));
    List<Content> contents = List.of(SMALL, LARGE, OTHER, LARGE);
    assertThat(listing.versions())
        .extracting(ObjectVersion::eTag)
        .isEqualTo(contents.stream().map(Content::etag).toList());
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < contents.size(); i++) {
      String key = listing.versions().get(i).key();
      String id = listing.versions().get(i).versionId();
      var read = eve.s3().getObjectAsBytes(get -> get.bucket("ledger").key(key).versionId(id));
      contents.get(i).mustBe(key, read.asByteArray());
      seen.add(describe(key, read.response()));
    }
    must(404, eve.swift().get("/ledger/draft"));
    listing.deleteMarkers().forEach(row -> seen.add(line("marker", row.key(), row.versionId())));
    return seen;
  }

  private static String describe(String key, GetObjectResponse object) {
    return line(
        key,
        object.versionId(),
        object.eTag(),
        object.lastModified(),
        object.contentType(),
        object.metadata(),
        object.tagCount(),
        object.storageClass(),
        object.objectLockMode(),
        object.objectLockRetainUntilDate(),
        object.objectLockLegalHoldStatus());
  }

  private static String line(Object... values) {
    return Stream.of(values).map(v -> Objects.toString(v, "-")).collect(Collectors.joining(" "));
  }

  private static void denied(ThrowingCallable request) {
    refused("AccessDenied", request);
  }

  private static void refused(String code, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class, e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
  }
}
