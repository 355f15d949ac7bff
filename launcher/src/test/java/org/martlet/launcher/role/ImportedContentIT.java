package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.Waiting;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.MemorySource;
import org.martlet.remote.Source;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.Hasher;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.content.ContentRepair;
import org.martlet.storageservice.copy.ByteSample;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;

/// The bytes of imported versions: as they arrive, as a verification judges them, and after a loss.
class ImportedContentIT extends ImportCase {
  private static final String NO_MD5 = "1".repeat(32);

  private static byte[] hash(ChecksumAlgorithm algorithm, byte[]... pieces) {
    Hasher hasher = Hasher.of(algorithm);
    Stream.of(pieces).map(ByteBuffer::wrap).forEach(hasher::update);
    return hasher.value();
  }

  private static String base64(byte[] value) {
    return Base64.getEncoder().encodeToString(value);
  }

  private static SourceVersion.S3 encrypted(String how, Map<String, String> checksums) {
    return new SourceVersion.S3(
        checksums,
        OptionalInt.of(0),
        Optional.empty(),
        false,
        "STANDARD",
        Optional.of(how),
        Optional.empty());
  }

  private void assertOnlyRightBytesArrive(String name, MemorySource.Stored stored)
      throws Exception {
    stored.body[5]++;
    assertThatThrownBy(() -> copy(name), name).hasMessageContaining("bytes from the source");
    assertThat(s3("HEAD", "/" + name, "").statusCode()).isEqualTo(404);
    stored.body[5]--;
    assertThat(copy(name).content().unchecked()).as(name).isZero();
    assertCompares(name, stored.etag.equals(NO_MD5) ? Kind.ALTERED : Kind.EQUAL);
  }

  @Test
  void oversizedFieldsAreRefusedBeforeAnythingIsStored() throws Exception {
    for (Source.Api api : Source.Api.values()) {
      begin(api);
      put("kept", "null", OLD, "old");
      copy("kept");
      var type = put("kept", "null", OLD.plusSeconds(9), BODY);
      type.headers = Map.of("content-type", "a/" + "b".repeat(8191));
      put("large", "null", OLD, LARGE).headers = Map.of("content-disposition", "v".repeat(17_000));
      put("metadata", "null", OLD, BODY).metadata = Map.of("a", "v".repeat(70_000));
      var parts = put("parts", "null", OLD, BODY);
      (api == Source.Api.S3 ? parts.inParts(3, 4) : parts).headers = type.headers;

      for (String name : List.of("kept", "large", "metadata", "parts")) {
        assertThatThrownBy(() -> copy(name), name).hasMessageContaining("Shorten it");
      }

      assertThat(s3("GET", "/kept", "").body()).isEqualTo("old");
      assertThat(s3("GET", "", "").body()).containsOnlyOnce("<Key>");
      assertThat(s3("GET", "?uploads", "").body()).doesNotContain("<Upload>");
      assertThat(s3("HEAD", "/parts", "").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void everyAlgorithmStopsAWrongByte() throws Exception {
    begin(Source.Api.S3);
    for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
      String name = algorithm.name();
      var whole = put(name, "null", OLD, BODY);
      String full = base64(hash(algorithm, whole.body));
      whole.etag = NO_MD5;
      whole.details = encrypted("aws:kms", Map.of(name, full));
      assertOnlyRightBytesArrive(name, whole);

      byte[] composite =
          hash(
              algorithm,
              hash(algorithm, "con".getBytes(UTF_8)),
              hash(algorithm, "tent".getBytes(UTF_8)));
      var parts = put(name + "-2", "null", OLD, BODY).inParts(3, 4);
      parts.etag = NO_MD5 + "-2";
      parts.details =
          encrypted(
              "aws:kms",
              Map.of(
                  name,
                  algorithm == ChecksumAlgorithm.CRC64NVME ? full : base64(composite) + "-2"));
      assertOnlyRightBytesArrive(name + "-2", parts);
    }
  }

  @Test
  void theChecksumsOfPartsCountUnlessTheyRepeatThatOfTheWhole() throws Exception {
    begin(Source.Api.S3);
    Function<String, Map<String, String>> crc =
        text ->
            Map.of("CRC64NVME", base64(hash(ChecksumAlgorithm.CRC64NVME, text.getBytes(UTF_8))));
    var own = put("own", "null", OLD, BODY);
    own.parts = List.of(new SourcePart(3, crc.apply("con")), new SourcePart(4, crc.apply("tent")));
    own.details = encrypted("aws:kms", Map.of());
    own.etag = NO_MD5 + "-2";
    var repeated = put("repeated", "null", OLD, BODY);
    repeated.parts =
        List.of(new SourcePart(3, crc.apply(BODY)), new SourcePart(4, crc.apply(BODY)));
    repeated.details = encrypted("aws:kms", crc.apply(BODY));
    repeated.etag = own.etag;

    assertOnlyRightBytesArrive("own", own);
    assertOnlyRightBytesArrive("repeated", repeated);
  }

  @Test
  void onlyKmsAndMinioExcuseAnEtagAndThenTheCopyIsCounted() throws Exception {
    begin(Source.Api.S3);
    var amazon = put("amazon", "null", OLD, BODY).inParts(3, 4);
    amazon.details = encrypted("AES256", Map.of());
    assertOnlyRightBytesArrive("amazon", amazon);

    var kms = put("kms", "null", OLD, BODY);
    kms.details = encrypted("aws:kms", Map.of("FUTURE", "AAAA"));
    kms.etag = NO_MD5;
    put("sizeless", "null", OLD, BODY).inParts(3, 4).parts = List.of();
    var minio = put("minio", "null", OLD, BODY).inParts(3, 4);
    minio.details = amazon.details;
    minio.etag = NO_MD5 + "-2";
    source.isMinio = true;
    for (String name : List.of("kms", "sizeless", "minio")) {
      assertThat(copy(name).content().unchecked()).as(name).isOne();
    }
  }

  private ListedVersion listed(String name) throws Exception {
    return source.versionsOf("old", name, VersionMarker.START, 1).versions().getFirst();
  }

  private Comparison compare(String name, Depth depth) throws Exception {
    return service.copies().into(caller(), bucket, source).compare(listed(name), depth);
  }

  private Copied repair(String name) throws Exception {
    return service.copies().into(caller(), bucket, source).repair(listed(name), true);
  }

  private Headers stored(ObjectPath path) throws Exception {
    return service.copies().writes().look(caller(), path, Optional.empty()).attributes();
  }

  private ObjectPath losePart(int number) throws Exception {
    ObjectPath parts = UploadNames.parts(bucket, 0);
    String name =
        service
            .containers()
            .read(caller(), parts, Optional.of(ListingPart.first(100)), false)
            .parsed()
            .stream()
            .map(ListedRow::name)
            .filter(one -> one.contains("/bytes/0000" + number))
            .findAny()
            .orElseThrow();
    ObjectPath part = ObjectPath.object(parts.account(), parts.container(), name);
    service.copies().objects().delete(caller(), part);
    return part;
  }

  @Test
  void aLostPartIsFoundAndFetchedAlsoUnderAClientsTags() throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    var original = put("o", "id", OLD, LARGE).inParts(100_001, 400_000, 199_999);
    copy("o");
    assertThat(
            stored(ObjectPath.object(bucket.account(), bucket.container(), "o"))
                .get(Attributes.UPLOAD_LEDGER))
        .isNotNull();
    tag("o");
    ObjectPath part = losePart(2);
    assertThat(compare("o", new ByteSample()).detail()).contains("lacks 1 of its 3 parts");

    original.body[200_000]++;
    assertThatThrownBy(() -> repair("o")).hasMessageContaining("bytes from the source");
    original.body[200_000]--;
    assertThat(repair("o").bytes()).isEqualTo(400_000);

    assertThat(s3("/o?versionId=id")).isEqualTo(LARGE);
    assertThat(s3("/o?tagging")).contains("mine");
    assertThat(List.of(Attributes.CRYPTO, Attributes.CODED)).allMatch(stored(part)::contains);
    assertCompares("o", Kind.CHANGED_HERE);
    assertThat(repair("o").stored()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lostFragmentsAreFoundAndFetched(boolean isInParts) throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    String body = LARGE.repeat(3);
    var original = put("o", "id", OLD, body);
    if (isInParts) {
      original.inParts(100, body.length() - 100);
    }
    copy("o");
    tag("o");
    ObjectPath path = ObjectPath.object(bucket.account(), bucket.container(), "o");
    damageBlobs();
    Waiting.await(
        "the loss",
        () -> {
          // The download finds the damage, and may break off.
          var _ = catchThrowable(() -> s3("/o"));
          return !service
              .layers()
              .repair()
              .lostPieces(
                  caller(), path, service.copies().writes().look(caller(), path, Optional.empty()))
              .isEmpty();
        });

    assertThat(compare("o", new ByteSample()).kind()).isEqualTo(Kind.MISSING);
    assertThat(repair("o").stored()).isOne();

    assertThat(s3("/o?versionId=id")).isEqualTo(body);
    assertThat(s3("/o?tagging")).contains("mine");
    assertThat(repair("o").stored()).isZero();
  }

  @Test
  void aRepairReadsNoManifestWithoutMemoryForIt() throws Exception {
    begin(Source.Api.S3);
    put("o", "null", OLD, BODY).inParts(3, 4);
    copy("o");
    ObjectPath path = ObjectPath.object(bucket.account(), bucket.container(), "o");
    ObjectHead head = service.copies().writes().look(caller(), path, Optional.empty());
    ContentRepair usual = service.layers().repair();
    var starved =
        new ContentRepair(
            usual.cluster(),
            usual.access(),
            usual.versions(),
            usual.unmetered(),
            new SharedMemory(16));

    usual.store(caller(), path, head, 1, Body.empty());
    assertThatThrownBy(() -> starved.store(caller(), path, head, 1, Body.empty()))
        .hasMessageContaining("no memory");
  }

  private void tag(String name) throws Exception {
    String tags = "<Tagging><TagSet><Tag><Key>k</Key><Value>mine</Value></Tag></TagSet></Tagging>";
    assertThat(s3("PUT", "/" + name + "?tagging", tags).statusCode()).isEqualTo(200);
  }

  @Test
  void aPlainHeadShowsWhatTheCopyHasMissed() throws Exception {
    begin(Source.Api.SWIFT);
    put("o", "null", OLD, "").followed = served(LARGE, NO_MD5);
    copy("o");
    assertThat(compare("o", new ByteSample()).detail()).contains("0 bytes here, and 700000");
    tag("o");
    assertCompares("o", Kind.DIFFERENT);
  }

  @Test
  void aHeaderThatTheCopyDropsIsNotPassedOver() throws Exception {
    begin(Source.Api.S3);
    put("redirect", "null", OLD, BODY).headers = Map.of("x-amz-website-redirect-location", "/a");
    put("other", "null", OLD, BODY).headers = Map.of("x-other", "a");
    copy("redirect");
    copy("other");

    assertCompares("redirect", Kind.ALTERED);
    assertThat(compare("redirect").getFirst().detail()).contains("redirect");
    assertCompares("other", Kind.DIFFERENT);
    assertThat(compare("other").getFirst().detail()).contains("x-other");
  }

  @Test
  void theSampleHasEveryKindAndKeepsItsChoice() throws Exception {
    begin(Source.Api.S3);
    ByteSample sample = new ByteSample();
    long read = 0;
    for (int n = 0; n < 10; n++) {
      put("small" + n, "null", OLD, BODY);
      copy("small" + n);
      read += compare("small" + n, sample).content().bodies();
    }
    assertThat(read).isEqualTo(4);

    var rare =
        Map.of(
            "coded",
            put("coded", "null", OLD, LARGE),
            "parts",
            put("parts", "null", OLD, BODY).inParts(3, 4));
    for (String name : rare.keySet()) {
      copy(name);
      rare.get(name).body[6]++;
      for (int attempt = 0; attempt < 3; attempt++) {
        assertThat(compare(name, sample).content().damaged()).as(name).isOne();
      }
    }
  }

  @Test
  void aSegmentIsMissingUnlessTheSourceHasLostItOrAClientHasDeletedIt() throws Exception {
    begin(Source.Api.SWIFT);
    String target = bucket.container() + "/segment";
    String joined = Md5.hex(MD5.getBytes(UTF_8));
    var manifest =
        put(
            "static",
            "null",
            OLD,
            "[{\"name\": \"/%s\", \"bytes\": 7, \"hash\": \"%s\"}]".formatted(target, MD5));
    manifest.details = swift(new SourceVersion.StaticManifest());
    manifest.followed = served(BODY, joined);
    var dynamic = put("dynamic", "null", OLD, "");
    dynamic.details = swift(new SourceVersion.DynamicManifest(target));
    dynamic.followed = manifest.followed;
    var link = put("link", "null", OLD, "");
    link.details =
        swift(
            new SourceVersion.Symlink(
                target, Optional.empty(), Optional.empty(), OptionalLong.empty()));
    link.followed = served(BODY, MD5);
    for (String name : List.of("static", "dynamic", "link")) {
      copy(name);
      assertThat(compare(name, Depth.Fixed.RECORD).kind()).as(name).isEqualTo(Kind.EQUAL);
    }
    var segment =
        source.bucket(bucket.container()).put("segment", "null", OLD, BODY.getBytes(UTF_8));
    segment.unserved = true;
    assertCompares("static", Kind.UNSERVED);
    assertCompares("dynamic", Kind.UNSERVED);

    segment.unserved = false;
    assertReferrers(Kind.MISSING);
    put("segment", "null", OLD, BODY);
    copy("segment");
    assertReferrers(Kind.EQUAL);
    dynamic.followed.body[1]++;
    assertThat(compare("dynamic", new ByteSample()).content().damaged()).isOne();
    send("DELETE", bucket + "/segment", "");
    assertReferrers(Kind.CHANGED_HERE);
  }

  private void assertReferrers(Kind kind) throws Exception {
    for (String name : List.of("static", "dynamic", "link")) {
      assertCompares(name, kind);
    }
  }

  @Test
  void anInventedEtagGivesWayToAChecksumOrInMinioToASecondRead() throws Exception {
    begin(Source.Api.S3);
    put("plain", "null", OLD, BODY).etag = NO_MD5;
    put("one", "null", OLD, BODY).inParts(7).etag = NO_MD5 + "-1";
    put("found", "null", OLD, BODY).inParts(7).etag = "0".repeat(32) + "-1";
    var summed = put("summed", "null", OLD, BODY);
    summed.etag = NO_MD5;
    summed.details =
        encrypted("AES256", Map.of("SHA256", base64(hash(ChecksumAlgorithm.SHA256, summed.body))));
    copy("found");
    copy("summed");
    for (String name : List.of("plain", "one")) {
      assertThatThrownBy(() -> copy(name)).hasMessageContaining("ETag");
    }

    source.isMinio = true;
    for (String name : List.of("plain", "one")) {
      var unsteady = put("unsteady-" + name, "null", OLD, BODY).inParts(7);
      unsteady.etag = listed(name).etag();
      source.beforeRequest = () -> unsteady.body[0]++;
      assertThatThrownBy(() -> copy("unsteady-" + name)).hasMessageContaining("ETag");
      copy(name);
    }

    for (String name : List.of("plain", "one", "found", "summed")) {
      assertThat(s3("/" + name)).isEqualTo(BODY);
      assertCompares(name, listed(name).etag().contains("-") ? Kind.EQUAL : Kind.ALTERED);
    }
  }
}
