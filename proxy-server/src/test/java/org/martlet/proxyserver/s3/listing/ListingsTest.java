package org.martlet.proxyserver.s3.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.Failure;

/// The documents to the letter; which keys they hold is `BucketListIT`'s.
class ListingsTest {
  private static final String HEAD = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  private static final String SPACE = " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">";
  private static final String OWNER =
      "<Owner><ID>AUTH_a</ID><DisplayName>Ann &amp; Co</DisplayName></Owner>";
  private static final S3Row A = object("a +\u0001/é");
  private static final long VERSION_TIME = Instant.parse("2026-12-18T01:02:03Z").getEpochSecond();
  private static final S3Row FOLDER = S3Row.prefix("b b/");

  private final ListingFixture fixture = new ListingFixture(10_000);

  @Test
  void theFirstVersionTellsOfOwnersAndItsNextMarkerMayBeAPrefix() throws Exception {
    fixture.rows(A, FOLDER, A);
    assertThat(fixture.objects("delimiter=/&max-keys=2&prefix=&marker=A%26"))
        .isEqualTo(
            HEAD
                + "<ListBucketResult"
                + SPACE
                + "<Name>b</Name><Prefix></Prefix><Marker>A&amp;</Marker>"
                + "<NextMarker>b b/</NextMarker><MaxKeys>2</MaxKeys><Delimiter>/</Delimiter>"
                + "<IsTruncated>true</IsTruncated>"
                + "<Contents><Key>a +&#x1;/é</Key>"
                + "<LastModified>2026-12-18T01:03:00.000Z</LastModified>"
                + "<ETag>&quot;0cc1&quot;</ETag><Size>12</Size>"
                + OWNER
                + "<StorageClass>STANDARD</StorageClass></Contents>"
                + "<CommonPrefixes><Prefix>b b/</Prefix></CommonPrefixes></ListBucketResult>");
    assertThat(fixture.servers.lastAsked().query())
        .isEqualTo("format=json&limit=3&marker=A%26&delimiter=%2F");
  }

  @Test
  void anEmptyStartOrPrefixComesBackIfItWasSent() throws Exception {
    fixture.rows().rows();
    assertThat(fixture.objects("list-type=2&start-after=")).contains("<StartAfter></StartAfter>");
    assertThat(fixture.objects("list-type=2")).doesNotContain("StartAfter");
    assertThat(fixture.buckets("prefix=")).contains("<Prefix></Prefix>");
  }

  @Test
  void theSecondVersionEncodesNamesButNotTokens() throws Exception {
    fixture.rows(A, FOLDER, A).rows(A);
    String query = "list-type=2&encoding-type=url&delimiter=/&prefix=&start-after=%2B%20";
    String first = fixture.objects(query + "&max-keys=2");
    String token = between(first, "NextContinuationToken");
    assertThat(first.replace(token, "TOKEN"))
        .isEqualTo(
            HEAD
                + "<ListBucketResult"
                + SPACE
                + "<Name>b</Name><Prefix></Prefix><StartAfter>%2B%20</StartAfter>"
                + "<NextContinuationToken>TOKEN</NextContinuationToken><KeyCount>2</KeyCount>"
                + "<MaxKeys>2</MaxKeys><Delimiter>/</Delimiter><EncodingType>url</EncodingType>"
                + "<IsTruncated>true</IsTruncated>"
                + "<Contents><Key>a%20%2B%01/%C3%A9</Key>"
                + "<LastModified>2026-12-18T01:03:00.000Z</LastModified>"
                + "<ETag>&quot;0cc1&quot;</ETag><Size>12</Size>"
                + "<StorageClass>STANDARD</StorageClass></Contents>"
                + "<CommonPrefixes><Prefix>b%20b/</Prefix></CommonPrefixes></ListBucketResult>");
    String second = fixture.objects(query + "&fetch-owner=true&continuation-token=" + token);
    assertThat(second).contains("<ContinuationToken>" + token + "<", OWNER);
    assertThat(fixture.servers.lastAsked().query())
        .isEqualTo("format=json&limit=1001&marker=b%20b%2F&delimiter=%2F");
  }

  @Test
  void anEmptyTokenIsSentBack() throws Exception {
    fixture.rows();
    assertThat(fixture.objects("list-type=2&continuation-token="))
        .contains("<ContinuationToken></ContinuationToken>");
  }

  @Test
  void versionsAndDeleteMarkersStandInTheirOrder() throws Exception {
    fixture.rows(marker("0000000005.00000"), version("k", false), marker("0000000003.00000"));
    assertThat(
            fixture.versions("versions&max-keys=2&key-marker=j&version-id-marker=0000000009.00000"))
        .isEqualTo(
            HEAD
                + "<ListVersionsResult"
                + SPACE
                + "<Name>b</Name><Prefix></Prefix><KeyMarker>j</KeyMarker>"
                + "<VersionIdMarker>0000000009.00000</VersionIdMarker>"
                + "<NextKeyMarker>k</NextKeyMarker>"
                + "<NextVersionIdMarker>0000000003.00000_0000000000000001</NextVersionIdMarker>"
                + "<MaxKeys>2</MaxKeys><IsTruncated>true</IsTruncated>"
                + "<DeleteMarker><Key>k</Key><VersionId>0000000005.00000</VersionId>"
                + "<IsLatest>true</IsLatest><LastModified>2026-12-18T01:02:03.000Z</LastModified>"
                + OWNER
                + "</DeleteMarker><Version><Key>k</Key><VersionId>null</VersionId>"
                + "<IsLatest>false</IsLatest><LastModified>2026-12-18T01:02:03.000Z</LastModified>"
                + "<ETag>&quot;d41d&quot;</ETag><Size>0</Size><StorageClass>STANDARD</StorageClass>"
                + OWNER
                + "</Version></ListVersionsResult>");
    assertThat(fixture.servers.lastAsked().query())
        .isEqualTo("format=json&limit=3&marker=j&versions=true&version_marker=0000000009.00000");
  }

  @Test
  void theMarkerAfterTheVersionNullTellsItsPlace() throws Exception {
    S3Row other = version("b", true);
    fixture.rows(version("a", true), other).rows(version("a", false), other);
    assertThat(between(fixture.versions("max-keys=1"), "NextVersionIdMarker")).isEqualTo("null");
    assertThat(between(fixture.versions("max-keys=1"), "NextVersionIdMarker"))
        .isEqualTo("0000000000.00000_0000000000000001");
  }

  @Test
  void bucketsAreAllThereUnlessPagesAreAskedFor() throws Exception {
    String bucket =
        "{\"name\":\"%s\",\"last_modified\":\"2027-02-03T04:05:06.700000\","
            + "\"created\":\"2026-12-31T23:59:59.900000\"}";
    String both = "[" + bucket.formatted("one") + "," + bucket.formatted("two") + "]";
    for (int i = 0; i < 3; i++) {
      fixture.servers.answer("GET", "/AUTH_a", 200, both);
    }
    String one =
        "<Bucket><Name>one</Name><CreationDate>2027-01-01T00:00:00.000Z</CreationDate></Bucket>";
    String start = HEAD + "<ListAllMyBucketsResult" + SPACE + OWNER + "<Buckets>" + one;
    assertThat(fixture.buckets(""))
        .isEqualTo(start + one.replace("one", "two") + "</Buckets></ListAllMyBucketsResult>");
    String page = fixture.buckets("max-buckets=1&prefix=%26");
    String token = between(page, "ContinuationToken");
    assertThat(page)
        .isEqualTo(
            start
                + "</Buckets><ContinuationToken>"
                + token
                + "</ContinuationToken><Prefix>&amp;</Prefix></ListAllMyBucketsResult>");
    assertThat(fixture.buckets("continuation-token=" + token)).doesNotContain("ContinuationToken");
    assertThat(fixture.servers.lastAsked().query()).isEqualTo("format=json&limit=10000&marker=one");
  }

  @Test
  void whoHasNoAccountHasNoBuckets() throws Exception {
    assertThat(fixture.buckets("")).contains("<Buckets></Buckets>");
  }

  @Test
  void aBucketThatIsNotThereIsAFailure() {
    for (String query : new String[] {"", "max-keys=0", "prefix=%00"}) {
      assertThatThrownBy(() -> fixture.objects(query))
          .isInstanceOfSatisfying(
              Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.MISSING));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "max-keys=-1",
        "max-keys=a",
        "max-keys=%D9%A1",
        "max-keys=1.0",
        "max-keys=2147483648",
        "max-keys=99999999999999999999",
        "encoding-type=base64",
        "prefix=%FF",
        "list-type=3",
        "list-type=2&continuation-token=x",
        "list-type=2&continuation-token=AAAA",
      })
  void whatIsNotValidIsRefused(String query) {
    String name = query.replaceFirst(".*?([a-z-]+)=[^&]*$", "$1");
    assertThatThrownBy(() -> fixture.rows().objects(query))
        .isInstanceOfSatisfying(
            S3Exception.class,
            refusal -> {
              assertThat(refusal.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
              assertThat(refusal.details()).containsEntry("ArgumentName", name);
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version-id-marker=null",
        "key-marker=k&version-id-marker=x",
        "key-marker=k&version-id-marker=0",
        "key-marker=k&max-keys=x",
      })
  void aVersionToGoOnFromMustBeOne(String query) {
    assertThatThrownBy(() -> fixture.rows().versions(query))
        .isInstanceOfSatisfying(
            S3Exception.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
  }

  @Test
  void aTokenIsGoodOnlyForWhatItWasMadeOf() throws Exception {
    String bucket = "{\"name\":\"b\",\"created\":\"2026-12-31T23:59:59.900000\"}";
    fixture.servers.answer("GET", "/AUTH_a", 200, "[" + bucket + "," + bucket + "]");
    String token = between(fixture.buckets("max-buckets=1"), "ContinuationToken");
    assertThatThrownBy(() -> fixture.objects("list-type=2&continuation-token=" + token))
        .isInstanceOf(S3Exception.class);
    String forged = (token.charAt(5) == 'A' ? "B" : "A") + token.substring(6);
    assertThatThrownBy(
            () -> fixture.buckets("continuation-token=" + token.substring(0, 5) + forged))
        .isInstanceOf(S3Exception.class);
  }

  @Test
  void namesThatNoKeyCanHaveAreRefusedBeforeServersAreAsked() {
    String query = "prefix=" + "a".repeat(4000) + "&marker=" + "b".repeat(4000);
    assertThatThrownBy(() -> fixture.objects(query))
        .isInstanceOfSatisfying(
            S3Exception.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.KEY_TOO_LONG));
    assertThat(fixture.servers.asked).isEmpty();
  }

  @Test
  void whatServersDoNotListAtOnceIsAskedForInPieces() throws Exception {
    ListingFixture small = new ListingFixture(2);
    small.rows(object("a"), object("b")).rows(object("c"));
    assertThat(small.objects("max-keys=3")).contains("<IsTruncated>false<", "<Key>c<");
    assertThat(small.servers.asked.stream().map(ask -> ask.query()))
        .containsExactly("format=json&limit=2", "format=json&limit=2&marker=b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "[", "[{\"name\":1}]", "[{\"name\":\"a\"}]", "[{\"name\":\"a"})
  void anAccountsListingThatIsNoneOrBreaksOffIsNeverTakenForAShortOne(String broken) {
    fixture.servers.answer("GET", "/AUTH_a", 200, broken);
    assertUnavailable(() -> fixture.buckets(""));
  }

  @Test
  void aBucketsListingThatBreaksOffIsNeverTakenForAShortOne() {
    byte[] group = S3Rows.group(List.of(A, FOLDER));
    for (int length = 0; length < group.length + S3Rows.end().length; length++) {
      ListingFixture cut = new ListingFixture(10_000).page(Arrays.copyOf(group, length));
      assertUnavailable(() -> cut.objects(""));
    }
  }

  private static void assertUnavailable(ThrowingCallable listing) {
    assertThatThrownBy(listing)
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));
  }

  @Test
  @Tag("slow")
  void memoryIsGivenBackWhenAnAnswerWasRead() throws Exception {
    S3Row[] rows = Collections.nCopies(1000, A).toArray(S3Row[]::new);
    for (int i = 0; i < 300; i++) {
      fixture.rows(rows);
    }
    for (int i = 0; i < 300; i++) {
      assertThat(fixture.objects("")).contains("<IsTruncated>false<");
    }
  }

  private static S3Row object(String name) {
    long modified = Instant.parse("2026-12-18T01:03:00Z").getEpochSecond();
    return new S3Row(name, false, 12, "\"0cc1\"", modified, "", false, false);
  }

  private static S3Row version(String name, boolean isLatest) {
    return new S3Row(name, false, 0, "\"d41d\"", VERSION_TIME, "null", isLatest, false);
  }

  private static S3Row marker(String id) {
    return new S3Row("k", false, 0, "", VERSION_TIME, id, true, true);
  }

  private static String between(String document, String element) {
    return document.replaceFirst("(?s).*<" + element + ">(.*)</" + element + ">.*", "$1");
  }
}
