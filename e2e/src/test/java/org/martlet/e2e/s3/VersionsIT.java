package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.UploadPartCopyResponse;
import software.amazon.awssdk.services.s3.paginators.ListObjectVersionsIterable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Buckets that keep versions, with Amazon's SDK for Java; Swift's API shows the same ones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class VersionsIT {
  private Tenant tenant;
  private S3Client s3;

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    s3 = tenant.s3();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private void set(String bucket, BucketVersioningStatus status) {
    s3.putBucketVersioning(
        request -> request.bucket(bucket).versioningConfiguration(to -> to.status(status)));
  }

  private void bucketWithVersions(String bucket) {
    s3.createBucket(request -> request.bucket(bucket));
    set(bucket, BucketVersioningStatus.ENABLED);
  }

  private String put(String bucket, String key, String content) {
    return s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(content))
        .versionId();
  }

  private String get(String bucket, String key, String version) {
    return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key).versionId(version))
        .asUtf8String();
  }

  private static void refused(String code, Consumer<S3Exception> more, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> {
              assertThat(problem.awsErrorDetails().errorCode()).isEqualTo(code);
              more.accept(problem);
            });
  }

  private static void refused(String code, ThrowingCallable request) {
    refused(code, problem -> {}, request);
  }

  @Test
  void bothApisCopyTheSourceAndVersionThatTheRequestNames() throws IOException {
    bucketWithVersions("sources");
    String first = put("sources", "a b", "one");
    put("sources", "a b", "two");
    put("sources", "a+b", "other");
    tenant
        .client()
        .put("/sources/swift?version-id=" + first, new byte[0], "X-Copy-From", "sources/a%20b");
    assertThat(get("sources", "swift", null)).isEqualTo("one");
    s3.copyObject(
        request ->
            request
                .sourceBucket("sources")
                .sourceKey("a+b")
                .destinationBucket("sources")
                .destinationKey("s3"));
    assertThat(get("sources", "s3", null)).isEqualTo("other");
  }

  @Test
  void aDeletedObjectLeavesAMarkerAndComesBackWithoutIt() {
    bucketWithVersions("markers");
    String first = put("markers", "a", "one");
    String second = put("markers", "a", "two");
    DeleteObjectResponse deleted = s3.deleteObject(request -> request.bucket("markers").key("a"));
    assertThat(deleted.deleteMarker()).isTrue();
    String marker = deleted.versionId();
    refused(
        "NoSuchKey",
        problem ->
            assertThat(problem.awsErrorDetails().sdkHttpResponse().headers())
                .containsEntry("x-amz-delete-marker", List.of("true"))
                .containsEntry("x-amz-version-id", List.of(marker)),
        () -> get("markers", "a", null));
    refused("MethodNotAllowed", () -> get("markers", "a", marker));
    assertThat(get("markers", "a", first)).isEqualTo("one");
    DeleteObjectResponse back =
        s3.deleteObject(request -> request.bucket("markers").key("a").versionId(marker));
    assertThat(back.deleteMarker()).isTrue();
    assertThat(get("markers", "a", null)).isEqualTo("two");
    s3.deleteObject(request -> request.bucket("markers").key("a").versionId(second));
    assertThat(get("markers", "a", null)).isEqualTo("one");
    refused("NoSuchVersion", () -> get("markers", "a", second));
    refused("InvalidArgument", () -> get("markers", "a", "a-version"));
  }

  @Test
  void anEarlierVersionIsCopiedTaggedAndFoundByItsId() {
    bucketWithVersions("copies");
    String first = put("copies", "a", "one");
    String second = put("copies", "a", "two");
    CopyObjectResponse copied =
        s3.copyObject(
            request ->
                request
                    .sourceBucket("copies")
                    .sourceKey("a")
                    .sourceVersionId(first)
                    .destinationBucket("copies")
                    .destinationKey("a"));
    assertThat(copied.copySourceVersionId()).isEqualTo(first);
    assertThat(get("copies", "a", copied.versionId())).isEqualTo("one");
    List<Tag> tags = List.of(Tag.builder().key("state").value("old").build());
    s3.putObjectTagging(
        request ->
            request.bucket("copies").key("a").versionId(second).tagging(t -> t.tagSet(tags)));
    assertThat(s3.getObjectTagging(request -> request.bucket("copies").key("a")).tagSet())
        .isEmpty();
    assertThat(
            s3.getObjectTagging(request -> request.bucket("copies").key("a").versionId(second))
                .tagSet())
        .isEqualTo(tags);
    List<DeletedObject> deleted =
        s3.deleteObjects(
                request ->
                    request
                        .bucket("copies")
                        .delete(
                            all ->
                                all.objects(
                                    ObjectIdentifier.builder().key("a").versionId(second).build(),
                                    ObjectIdentifier.builder().key("b").build())))
            .deleted();
    assertThat(deleted).extracting(DeletedObject::key).containsExactly("a", "b");
    assertThat(deleted.getFirst().versionId()).isEqualTo(second);
    assertThat(deleted.getFirst().deleteMarker()).isNull();
    assertThat(deleted.getLast().deleteMarker()).isTrue();
    assertThat(deleted.getLast().deleteMarkerVersionId()).isNotEmpty();
  }

  @Test
  void partsAreCopiedFromAnEarlierVersion() {
    bucketWithVersions("parts");
    String first = put("parts", "a", "one");
    put("parts", "a", "two");
    String marker = s3.deleteObject(request -> request.bucket("parts").key("a")).versionId();
    String upload =
        s3.createMultipartUpload(request -> request.bucket("parts").key("b")).uploadId();
    UploadPartCopyResponse copied = copyPart(upload, first);
    assertThat(copied.copySourceVersionId()).isEqualTo(first);
    refused("NoSuchKey", () -> copyPart(upload, null));
    refused("InvalidRequest", () -> copyPart(upload, marker));
    refused("NoSuchVersion", () -> copyPart(upload, first.replaceFirst("^.", "2")));
    CompletedPart part =
        CompletedPart.builder().partNumber(1).eTag(copied.copyPartResult().eTag()).build();
    s3.completeMultipartUpload(
        request ->
            request
                .bucket("parts")
                .key("b")
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(part)));
    assertThat(get("parts", "b", null)).isEqualTo("one");
  }

  private UploadPartCopyResponse copyPart(String upload, String version) {
    return s3.uploadPartCopy(
        request ->
            request
                .sourceBucket("parts")
                .sourceKey("a")
                .sourceVersionId(version)
                .destinationBucket("parts")
                .destinationKey("b")
                .uploadId(upload)
                .partNumber(1));
  }

  @Test
  void conditionsAreOnTheCurrentVersion() {
    bucketWithVersions("conditions");
    PutObjectRequest create =
        PutObjectRequest.builder().bucket("conditions").key("lock").ifNoneMatch("*").build();
    String first = s3.putObject(create, RequestBody.fromString("mine")).versionId();
    refused("PreconditionFailed", () -> s3.putObject(create, RequestBody.fromString("no")));
    s3.deleteObject(request -> request.bucket("conditions").key("lock"));
    String second = s3.putObject(create, RequestBody.fromString("yours")).versionId();
    assertThat(get("conditions", "lock", first)).isEqualTo("mine");
    assertThat(get("conditions", "lock", second)).isEqualTo("yours");
  }

  @Test
  void listingsArePagedWithinTheVersionsOfOneKey() {
    bucketWithVersions("pages");
    List<String> written = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      written.addFirst(put("pages", "dir/a b", "content " + i));
    }
    put("pages", "dir/c", "");
    put("pages", "other/d", "");
    ListObjectVersionsIterable pages =
        s3.listObjectVersionsPaginator(
            request -> request.bucket("pages").prefix("dir/").maxKeys(2));
    assertThat(
            pages.versions().stream()
                .filter(version -> version.key().equals("dir/a b"))
                .map(version -> version.versionId())
                .toList())
        .isEqualTo(written);
    ListObjectVersionsResponse rolled =
        s3.listObjectVersions(request -> request.bucket("pages").delimiter("/"));
    assertThat(rolled.versions()).isEmpty();
    assertThat(rolled.commonPrefixes())
        .extracting(prefix -> prefix.prefix())
        .containsExactly("dir/", "other/");
  }

  /// One version, as both listings tell it.
  private record Kept(String id, boolean isMarker) {}

  /// Whatever is done in whatever order: both APIs list the versions that there must be, and the
  /// plain listing has the names whose newest is no marker.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void allListingsTellTheSameStory(int seed) {
    Random random = new Random(seed);
    String bucket = "story-" + seed;
    s3.createBucket(request -> request.bucket(bucket));
    Map<String, List<Kept>> wanted =
        new TreeMap<>(Map.of("a", new ArrayList<>(), "b/c", new ArrayList<>()));
    wanted.get("a").add(new Kept("null", false));
    put(bucket, "a", "before there were versions");
    boolean isOn = true;
    set(bucket, BucketVersioningStatus.ENABLED);
    for (int i = 0; i < 40; i++) {
      String key = random.nextBoolean() ? "a" : "b/c";
      List<Kept> versions = wanted.get(key);
      switch (random.nextInt(6)) {
        case 0, 1 -> {
          String id = put(bucket, key, "content " + i);
          add(versions, new Kept(isOn ? id : "null", false));
        }
        case 2 -> {
          DeleteObjectResponse deleted =
              s3.deleteObject(request -> request.bucket(bucket).key(key));
          assertThat(deleted.deleteMarker()).isTrue();
          assertThat(deleted.versionId().equals("null")).isEqualTo(!isOn);
          add(versions, new Kept(deleted.versionId(), true));
        }
        case 3, 4 -> {
          if (!versions.isEmpty()) {
            Kept gone = versions.remove(random.nextInt(versions.size()));
            s3.deleteObject(request -> request.bucket(bucket).key(key).versionId(gone.id));
          }
        }
        default -> {
          isOn = random.nextBoolean();
          set(bucket, isOn ? BucketVersioningStatus.ENABLED : BucketVersioningStatus.SUSPENDED);
        }
      }
    }
    List<String> all = new ArrayList<>();
    List<String> names = new ArrayList<>();
    wanted.forEach(
        (key, versions) -> {
          versions.forEach(
              version -> all.add(key + " " + version + (version == versions.getFirst())));
          if (!versions.isEmpty() && !versions.getFirst().isMarker) {
            names.add(key);
          }
        });
    assertThat(listedByS3(bucket)).isEqualTo(all.stream().sorted().toList());
    assertThat(listedBySwift(bucket)).isEqualTo(all);
    assertThat(s3.listObjectsV2(request -> request.bucket(bucket)).contents())
        .extracting(S3Object::key)
        .isEqualTo(names);
  }

  /// There is one version `null` at most.
  private static void add(List<Kept> versions, Kept added) {
    versions.removeIf(version -> version.id.equals("null") && added.id.equals("null"));
    versions.addFirst(added);
  }

  /// The SDK parts versions from markers, so their order is lost.
  private List<String> listedByS3(String bucket) {
    List<String> found = new ArrayList<>();
    for (ListObjectVersionsResponse page :
        s3.listObjectVersionsPaginator(request -> request.bucket(bucket).maxKeys(3))) {
      page.versions()
          .forEach(
              version ->
                  found.add(
                      version.key()
                          + " "
                          + new Kept(version.versionId(), false)
                          + version.isLatest()));
      page.deleteMarkers()
          .forEach(
              marker ->
                  found.add(
                      marker.key() + " " + new Kept(marker.versionId(), true) + marker.isLatest()));
    }
    found.sort(Comparator.naturalOrder());
    return found;
  }

  private List<String> listedBySwift(String bucket) {
    List<String> found = new ArrayList<>();
    try {
      byte[] listing = tenant.client().get("/" + bucket + "?versions").body();
      for (JsonNode row :
          JsonMapper.shared().readTree(new String(listing, StandardCharsets.UTF_8))) {
        boolean isMarker = row.path("content_type").asString("").contains("x-deleted");
        Kept kept = new Kept(row.path("version_id").asString(""), isMarker);
        found.add(row.path("name").asString("") + " " + kept + row.path("is_latest").asBoolean());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }
}
