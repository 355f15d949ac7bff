package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.model.Sha256;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// What [Source] promises of stores with the S3 API.
abstract class S3Contract extends SourceContract {
  S3Client s3;

  void connect(RealS3 started, RemoteKind expected) throws SourceFault {
    store = started;
    s3 = started.s3();
    connect(started.access(), expected);
    assertThat(remote.region()).isEqualTo(started.region);
  }

  @Override
  void create(String bucket) {
    s3.createBucket(b -> b.bucket(bucket));
  }

  @Override
  void put(String bucket, String name, String text) {
    s3.putObject(
        b ->
            b.bucket(bucket).key(name).contentType("text/plain").metadata(Map.of("colour", "blue")),
        RequestBody.fromString(text));
  }

  @Override
  void delete(String bucket, String name) {
    s3.deleteObject(b -> b.bucket(bucket).key(name));
  }

  @Override
  boolean enableVersions(String bucket) {
    s3.putBucketVersioning(b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
    return true;
  }

  @Test
  void tellsTheSizesOfParts() throws Exception {
    create("parts");
    List<Long> sizes = List.of((5L << 20) + 1, 5L << 20, 7L);
    String id = s3.createMultipartUpload(b -> b.bucket("parts").key("o")).uploadId();
    List<CompletedPart> parts = new ArrayList<>();
    for (long size : sizes) {
      int number = parts.size() + 1;
      String etag =
          s3.uploadPart(
                  b -> b.bucket("parts").key("o").uploadId(id).partNumber(number),
                  RequestBody.fromBytes(new byte[(int) size]))
              .eTag();
      parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
    }
    s3.completeMultipartUpload(
        b -> b.bucket("parts").key("o").uploadId(id).multipartUpload(m -> m.parts(parts)));
    SourceVersion version = source.describe(history("parts", "o", 9).getFirst().in("parts"));
    assertThat(source.parts(version))
        .extracting(SourcePart::size)
        .isEqualTo(knowsParts() ? sizes : List.of());
  }

  boolean knowsParts() {
    return true;
  }

  @Test
  void aCompressedObjectComesAsItWasStoredWithItsChecksum() throws Exception {
    create("packed");
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write(new byte[5000]);
    }
    String sum = Base64.getEncoder().encodeToString(Sha256.digest().digest(packed.toByteArray()));
    String kept =
        s3.putObject(
                b -> b.bucket("packed").key("o").contentEncoding("gzip").checksumSHA256(sum),
                RequestBody.fromBytes(packed.toByteArray()))
            .checksumSHA256();
    Download download = source.open(ObjectRef.current("packed", "o"), Optional.empty());
    assertThat(new BlockingBody(download.body()).readAll(9999)).isEqualTo(packed.toByteArray());
    assertThat(download.version().headers()).containsEntry("content-encoding", "gzip");
    assertThat(((SourceVersion.S3) download.version().details()).checksums().get("SHA256"))
        .isEqualTo(kept);
  }

  @Test
  void aFolderThatAClientMadeIsAnObject() throws Exception {
    create("folders");
    for (String name : List.of("empty/", "full/", "full/o")) {
      s3.putObject(
          b -> b.bucket("folders").key(name).contentType("httpd/unix-directory"),
          RequestBody.empty());
    }
    List<ListedVersion> all = source.versions("folders", "", "", VersionMarker.START, 9).versions();
    assertThat(all).extracting(ListedVersion::name).containsExactly("empty/", "full/", "full/o");
    assertThat(source.objects("folders", "", "", "", 9).objects()).hasSize(3);
    for (ListedVersion listed : all) {
      assertThat(text(listed.in("folders"))).isEmpty();
      assertThat(history("folders", listed.name(), 9)).containsExactly(listed);
    }
  }

  @Test
  void settingsThatAreUnsetOrUnknownAreEmpty() throws Exception {
    create("settings");
    s3.putBucketLifecycleConfiguration(
        b ->
            b.bucket("settings")
                .lifecycleConfiguration(
                    c ->
                        c.rules(
                            r ->
                                r.id("old")
                                    .status("Enabled")
                                    .filter(f -> f.prefix("logs/"))
                                    .expiration(e -> e.days(30)))));
    Map<BucketSetting, String> found = new TreeMap<>();
    for (BucketSetting setting : BucketSetting.values()) {
      source.setting("settings", setting).ifPresent(text -> found.put(setting, text));
    }
    // Ceph sends documents without any text.
    found.values().removeIf(text -> text.replaceAll("<[^>]*>", "").isBlank());
    assertThat(found.get(BucketSetting.LIFECYCLE)).contains("logs/");
    assertThat(found)
        .doesNotContainKeys(
            BucketSetting.POLICY,
            BucketSetting.CORS,
            BucketSetting.WEBSITE,
            BucketSetting.REPLICATION);
  }

  void assertTagsAndLocks() throws Exception {
    s3.createBucket(b -> b.bucket("locked").objectLockEnabledForBucket(true));
    Instant until = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
    String id =
        s3.putObject(
                b ->
                    b.bucket("locked")
                        .key("o")
                        .contentMD5("eB5eJF1ptWaXm4bijSPyxw==")
                        .tagging("a=b%20c")
                        .objectLockMode("GOVERNANCE")
                        .objectLockRetainUntilDate(until)
                        .objectLockLegalHoldStatus("ON"),
                RequestBody.fromString("0123456789"))
            .versionId();
    put("locked", "o", "newer");
    try (Download download = source.open(ObjectRef.version("locked", "o", id), Optional.empty())) {
      for (SourceVersion version :
          List.of(download.version(), source.describe(download.version().ref()))) {
        SourceVersion.S3 details = (SourceVersion.S3) version.details();
        assertThat(details.retention()).contains(new SourceVersion.Retained(false, until));
        assertThat(details.legalHold()).isTrue();
        assertThat(source.tags(version)).isEqualTo(Map.of("a", "b c"));
      }
    }
  }

  /// Only some stores take a client's key without TLS.
  void assertCustomerKeyIsUnreadable() {
    create("secret");
    s3.putObject(
        b ->
            b.bucket("secret")
                .key("o")
                .sseCustomerAlgorithm("AES256")
                .sseCustomerKey(Base64.getEncoder().encodeToString(new byte[32]))
                .sseCustomerKeyMD5("cLyPS3KoaSFGi/joRB3OUQ=="),
        RequestBody.fromString("text"));
    assertReadFails(SourceFault.Kind.UNREADABLE, ObjectRef.current("secret", "o"));
  }
}
