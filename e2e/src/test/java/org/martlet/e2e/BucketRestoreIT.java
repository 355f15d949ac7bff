package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.model.Md5;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/// Restores of buckets whose objects are encrypted and erasure-coded.
@Encrypted
@ExtendWith(SharedCluster.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BucketRestoreIT {

  private String cluster;
  private Tenant tenant;
  private S3Client s3;

  @BeforeAll
  void connect(Machine machine, Tenant own) {
    cluster = machine.clusterOption();
    tenant = own;
    s3 = own.s3();
  }

  @AfterAll
  void disconnect() {
    s3.close();
  }

  private RestoredBucket bucket(String name) throws IOException {
    return RestoredBucket.create(cluster, tenant, "restore-" + name);
  }

  private List<ObjectVersion> versions(RestoredBucket bucket) {
    return s3.listObjectVersions(of -> of.bucket(bucket.name())).versions();
  }

  private List<ObjectVersion> current(RestoredBucket bucket) {
    return versions(bucket).stream().filter(ObjectVersion::isLatest).toList();
  }

  @Test
  void aBadDayIsPlannedRestoredAndUndone() throws Exception {
    RestoredBucket bucket = bucket("day");
    List.of("docs/a", "docs/b", "docs/same", "other").forEach(name -> bucket.put(name, "good"));
    String restore = "--prefix docs/ --to " + Instant.now();
    s3.putObject(to -> to.bucket(bucket.name()).key("docs/a"), RequestBody.fromString("bad"));
    s3.deleteObject(of -> of.bucket(bucket.name()).key("docs/b"));
    List.of("docs/new", "other").forEach(name -> bucket.put(name, "bad"));
    List<ObjectVersion> bad = versions(bucket);

    assertThat(bucket.restore(0, restore + " --dry-run --yes"))
        .startsWith("reverted docs/a\nundeleted docs/b\nhidden docs/new\n");
    assertThat(bucket.restore(2, restore)).contains("add --yes");
    assertThat(versions(bucket)).isEqualTo(bad);

    assertThat(bucket.restore(0, restore + " --yes"))
        .contains("done: 1 reverted, 1 undeleted, 1 hidden, of 4 names.");
    assertThat(s3.getObjectAsBytes(of -> of.bucket(bucket.name()).key("docs/a")).asUtf8String())
        .isEqualTo("good");
    assertThat(List.of(bucket.get("docs/b"), bucket.get("docs/new"), bucket.get("other")))
        .containsExactly("good", "404", "bad");
    assertThat(bucket.swift().list(bucket.name()))
        .containsExactly("docs/a", "docs/b", "docs/same", "other");

    bucket.restore(0, "--undo --yes");
    assertThat(versions(bucket)).isEqualTo(bad);
    assertThat(bucket.restore(0, "--undo")).contains("no change");
  }

  @Test
  @Tag("features")
  void everyEarlierStateComesBackOnRealDevices() throws Exception {
    RestoredBucket.create(cluster, tenant, "restore-random", "X-Container-Meta-Plain", "yes")
        .put("0", "before versioning");
    RestoredBucket bucket = bucket("random");
    Random random = new Random(1);
    List<Map.Entry<Instant, List<ObjectVersion>>> past = new ArrayList<>();
    for (int step = 0; step < 60; step++) {
      past.add(Map.entry(Instant.now(), current(bucket)));
      String name = "" + random.nextInt(4);
      switch (random.nextInt(4)) {
        case 0 -> bucket.swift().delete(bucket.path(name));
        case 1 -> {
          var then = past.get(random.nextInt(past.size()));
          bucket.restore(0, "--yes --to " + then.getKey());
          assertThat(current(bucket)).isEqualTo(then.getValue());
          if (random.nextBoolean()) {
            bucket.restore(0, "--undo --yes");
            assertThat(current(bucket)).isEqualTo(past.getLast().getValue());
          }
        }
        default -> bucket.put(name, "body " + step);
      }
    }
  }

  @Test
  @Tag("features")
  void locksPartsAndCustomerKeysComeBackAsTheyWere() throws Exception {
    String name = "restore-locked";
    s3.createBucket(of -> of.bucket(name).objectLockEnabledForBucket(true));
    RestoredBucket bucket = bucket("locked");
    String removed = bucket.put("removed", "good");
    s3.putObjectLockConfiguration(
        of ->
            of.bucket(name)
                .objectLockConfiguration(
                    lock ->
                        lock.objectLockEnabled("Enabled")
                            .rule(
                                rule ->
                                    rule.defaultRetention(
                                        kept -> kept.mode("COMPLIANCE").days(1)))));
    String large = "coded".repeat(400_000);
    String upload = s3.createMultipartUpload(to -> to.bucket(name).key("parts")).uploadId();
    String etag =
        s3.uploadPart(
                to -> to.bucket(name).key("parts").uploadId(upload).partNumber(1),
                RequestBody.fromString(large))
            .eTag();
    s3.completeMultipartUpload(
        to ->
            to.bucket(name)
                .key("parts")
                .uploadId(upload)
                .multipartUpload(
                    all -> all.parts(CompletedPart.builder().partNumber(1).eTag(etag).build())));
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    String md5 = Base64.getEncoder().encodeToString(Md5.digest().digest(new byte[32]));
    s3.putObject(
        to ->
            to.bucket(name)
                .key("secret")
                .sseCustomerAlgorithm("AES256")
                .sseCustomerKey(key)
                .sseCustomerKeyMD5(md5)
                .overrideConfiguration(more -> more.putHeader("X-Forwarded-Proto", "https")),
        RequestBody.fromString("good"));
    var head = s3.headObject(of -> of.bucket(name).key("parts"));
    ObjectVersion secret = current(bucket).getLast();
    Instant good = Instant.now();
    List.of("parts", "removed", "secret", "new").forEach(object -> bucket.put(object, "bad"));
    bucket.swift().delete(bucket.path("removed?version-id=" + removed));

    assertThat(bucket.restore(1, "--yes --to " + good)).contains("2 reverted, 1 hidden, 1 gone");
    assertThat(bucket.restore(0, "--report")).contains("gone removed");
    assertThat(bucket.get("removed")).isEqualTo("bad");
    assertThat(bucket.get("parts")).isEqualTo(large);
    assertThat(s3.headObject(of -> of.bucket(name).key("parts")).equalsBySdkFields(head)).isTrue();
    assertThat(current(bucket)).contains(secret);
    assertThat(versions(bucket)).hasSize(6);
    assertThatThrownBy(
            () -> s3.deleteObject(of -> of.bucket(name).key("parts").versionId(head.versionId())))
        .hasMessageContaining("object lock");

    s3.putObject(
        to -> to.bucket(name).key("parts").ifMatch(head.eTag()), RequestBody.fromString("later"));
    assertThat(bucket.restore(1, "--undo --yes")).contains("1 changed since");
    assertThat(bucket.get("parts")).isEqualTo("later");
  }

  private void policy(RestoredBucket bucket, String more) {
    String text =
        """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", WHO, "Action": "s3:*", "Resource": "ARN/mine/*"},
          {"Effect": "Allow", WHO, "Action": "s3:ListBucketVersions", "Resource": "ARN",
           "Condition": {"StringLike": {"s3:prefix": "mine/*"}}}%s]}"""
            .formatted(more)
            .replace("ARN", "arn:aws:s3:::" + bucket.name())
            .replace(
                "WHO",
                "\"Principal\": {\"AWS\": \"arn:aws:iam::"
                    + tenant.guest().replace(":", ":user/")
                    + "\"}");
    s3.putBucketPolicy(of -> of.bucket(bucket.name()).policy(text));
  }

  @Test
  @Tag("features")
  void aMemberRestoresOnlyWhatItMayChangeByHand() throws Exception {
    RestoredBucket bucket = bucket("rights");
    SwiftClient guest = SwiftClient.login(tenant.url(), tenant.guest(), Tenant.KEY);
    bucket.put("mine/a", "good");
    bucket.put("private", "good");
    bucket.put("mine/near", "", "X-Symlink-Target", bucket.name() + "/mine/a");
    bucket.put("mine/far", "", "X-Symlink-Target", bucket.name() + "/private");
    Instant good = Instant.now();
    List.of("mine/a", "mine/near", "mine/far").forEach(name -> bucket.put(name, "bad"));
    String mine = "{\"to\": \"" + good + "\", \"prefix\": \"mine/\"}";
    String all = mine.replace("mine/", "");

    assertThat(bucket.api(guest, "POST", "restores", mine)).startsWith("403");
    for (String action : List.of("GetObject", "GetObjectVersion", "PutObject", "DeleteObject")) {
      policy(
          bucket,
          ", {\"Effect\": \"Deny\", WHO, \"Action\": \"s3:"
              + action
              + "\", \"Resource\": \"ARN/mine/a\"}");
      assertThat(bucket.api(guest, "POST", "restores", mine)).startsWith("403").contains(action);
    }
    policy(bucket, "");
    assertThat(bucket.api(guest, "POST", "restores", all)).startsWith("403");
    assertThat(bucket.api(guest, "POST", "restores", mine)).startsWith("202");
    assertThat(bucket.awaitEnd()).contains("by " + tenant.guest(), "2 reverted, 1 failed");
    assertThat(bucket.get("mine/far")).isEqualTo("bad");

    assertThat(bucket.api(bucket.swift(), "POST", "restores", all)).startsWith("202");
    bucket.awaitEnd();
    assertThat(bucket.get("mine/far")).isEqualTo("good");
    assertThat(bucket.api(guest, "GET", "restores?prefix=mine/", "")).containsOnlyOnce("number");
    for (String target :
        List.of(
            "past?at=" + good,
            "restore-plan?to=" + good,
            "restores",
            "restores/2",
            "restores/9",
            "restores/2/report",
            "restores/2/undo-plan")) {
      assertThat(bucket.api(guest, "GET", target, "")).as(target).startsWith("403");
    }
    s3.putBucketLifecycleConfiguration(
        of ->
            of.bucket(bucket.name())
                .lifecycleConfiguration(rules -> rules.rules(BucketRestoreProbeIT.DAILY)));
    for (String target :
        List.of("restores/1/undo", "restores/2/undo", "restores/2/cancel", "resume-lifecycle")) {
      assertThat(bucket.api(guest, "POST", target, "")).as(target).startsWith("403");
    }
  }

  @Test
  @Tag("features")
  void mistakesAreRefused() throws Exception {
    RestoredBucket bucket =
        new RestoredBucket(cluster, tenant, tenant.client(), "restore-mistakes");
    assertThat(bucket.restore(1, "--to 1h")).contains("no such bucket");
    bucket.swift().createContainer(bucket.name());
    assertThat(bucket.restore(1, "--to 1h --yes")).contains("never had versioning");
    bucket("mistakes");
    assertThat(bucket.restore(0, "--to 400d")).contains("no longer knows which versions");
    assertThat(bucket.restore(2, "--to 2020-01-01T12:00")).contains("zone");
    assertThat(bucket.restore(1, "--to 2999-01-01T12:00Z")).contains("and now");
    assertThat(bucket.restore(1, "--undo")).contains("no such restore");
    assertThat(bucket.restore(2, "--to 1h --undo")).contains("one of");
    assertThat(bucket.restore(2, "--cancel --dry-run")).contains("goes with");
    for (String query :
        List.of(
            "at=noon",
            "at=1900-01-01T00:00Z",
            "at=2020-01-01T00:00Z&prefix=%00",
            "at=2020-01-01T00:00Z&after=%00",
            "to=1")) {
      assertThat(bucket.api(bucket.swift(), "GET", "past?" + query, ""))
          .as(query)
          .startsWith("400");
    }
    assertThat(
            bucket.api(
                bucket.swift(),
                "POST",
                "restores",
                "{\"to\": \"2020-01-01T00:00Z\", \"dry_run\": true}"))
        .startsWith("400");
    bucket.swift().post("/" + bucket.name(), "X-Versions-Enabled", "false");
    assertThat(bucket.restore(1, "--to 1h --yes")).contains("suspended");
  }
}
