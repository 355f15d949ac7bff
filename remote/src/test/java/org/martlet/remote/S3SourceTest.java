package org.martlet.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.remote.ScriptedStore.assertFails;

import com.google.common.collect.ObjectArrays;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.ByteRange;
import org.martlet.remote.SourceFault.Kind;

class S3SourceTest {
  private static final ObjectRef OBJECT = ObjectRef.current("b", "o");
  private static final String[] HEAD = {
    "ETag", "\"e\"", "Content-Length", "4", "Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT"
  };

  private final ScriptedStore store = new ScriptedStore();
  private final Source source = store.s3("https://old.test");

  static String page(String token, String... keys) {
    StringBuilder xml = new StringBuilder("<ListBucketResult><EncodingType>url</EncodingType>");
    for (String key : keys) {
      xml.append(
          "<Contents><Key>%s</Key><LastModified>2026-01-01T00:00:00Z</LastModified><Size>1</Size></Contents>"
              .formatted(key));
    }
    return xml
        + "<IsTruncated>%s</IsTruncated><NextContinuationToken>%s</NextContinuationToken></ListBucketResult>"
            .formatted(!token.isEmpty(), token);
  }

  private ObjectPage list() throws SourceFault {
    return source.objects("b", "", "", "", 10);
  }

  private Download open() throws SourceFault {
    return source.open(OBJECT, Optional.empty());
  }

  @Test
  void anEmptyPageIsNotTheEnd() throws Exception {
    store.then(200, page("t+1")).then(200, page("", "a+b", "a%2Bb"));
    assertThat(list().objects()).extracting(ListedVersion::name).containsExactly("a b", "a+b");
    assertThat(store.requests.getLast().target()).contains("continuation-token=t%2B1");
  }

  @Test
  void aListingThatLoopsIsDisorderedOrIsCutOffFails() {
    store.then(200, page("1")).then(200, page("2")).then(200, page("1"));
    assertFails(Kind.NOT_UNDERSTOOD, "does not get past", this::list);
    store.then(200, page("", "b", "a"));
    assertFails(Kind.NOT_UNDERSTOOD, "'a' follows 'b'", this::list);
    store.then(200, page("", "a").replace("</ListBucketResult>", ""));
    assertFails(Kind.NOT_UNDERSTOOD, "cut off", this::list);
    store.then(200, "<Error><Code>InternalError</Code></Error>");
    assertFails(Kind.UNAVAILABLE, "InternalError", this::list);
  }

  @Test
  void aKeyThatSeesNoLocksIsNoticed() throws Exception {
    store
        .then(200, "", HEAD)
        .error(404, "NoSuchObjectLockConfiguration")
        .error(403, "AccessDenied");
    SourceVersion version = source.describe(OBJECT);
    assertFails(Kind.REFUSED, "s3:GetObjectLegalHold", () -> source.mustShowLocks(version));
    store.error(400, "NoSuchObjectLockConfiguration").then(200, "<LegalHold/>");
    source.mustShowLocks(version);
    source.mustShowLocks(version);
    assertThat(store.requests).hasSize(5);
  }

  @Test
  void aKeyThatSeesNoTagsIsNoticedOnceForABucket() throws Exception {
    store.then(200, "abcd", HEAD).error(403, "AccessDenied");
    SourceVersion version;
    try (Download download = open()) {
      version = download.version();
    }
    assertFails(Kind.REFUSED, "AccessDenied", () -> source.tags(version));
    store.then(200, "<Tagging><TagSet/></Tagging>");
    assertThat(source.tags(version)).isEmpty();
    assertThat(source.tags(version)).isEmpty();
    assertThat(store.requests).hasSize(3);
  }

  @Test
  void anEventHoldIsALockUntilItIsReleased() throws Exception {
    String hold = "x-amz-object-lock-event-hold";
    assertThat(otherLocks(hold, "ON", hold + "-duration-years", "7")).hasSize(2).contains(hold);
    assertThat(otherLocks(hold, "OFF", hold + "-duration-years", "7")).isEmpty();
    assertThat(otherLocks("x-amz-object-lock-legal-hold", "ON", "x-amz-object-lock-new", "1"))
        .containsExactly("x-amz-object-lock-new");
  }

  private List<String> otherLocks(String... fields) throws SourceFault {
    store.then(200, "", ObjectArrays.concat(HEAD, fields, String.class));
    return ((SourceVersion.S3) source.describe(OBJECT).details()).otherLocks();
  }

  @Test
  void documentsAreBounded() {
    store
        .then(200, " ".repeat((8 << 20) + 1))
        .then(200, "<a>".repeat(99))
        .then(200, "<!DOCTYPE a [<!ENTITY e 'x'>]>" + page("", "&e;"));
    for (String words : List.of("longer than", "too many elements", "not S3's XML")) {
      assertFails(Kind.NOT_UNDERSTOOD, words, this::list);
    }
  }

  @Test
  void waitsAsLongAsAThrottlingSourceAsksButNotForever() throws Exception {
    store.error(503, "SlowDown").then(429, "", "Retry-After", "4").then(200, page(""));
    list();
    assertThat(store.pauses).extracting(Duration::toSeconds).containsExactly(0L, 4L);
    store.error(503, "SlowDown", "Retry-After", "3600");
    assertFails(Kind.UNAVAILABLE, "SlowDown", this::list);
    assertFails(Kind.UNAVAILABLE, "the script has ended", this::list);
    assertThat(store.requests).hasSize(3 + 1 + 4);
  }

  @Test
  void onlyS3sOwnCodeMakesAKeyMissing() {
    store
        .then(404, "404 page not found")
        .error(404, "NoSuchKey")
        .error(403, "AccessDenied")
        .error(403, "InvalidObjectState");
    for (Kind kind : List.of(Kind.UNAVAILABLE, Kind.NO_SUCH_KEY, Kind.REFUSED, Kind.UNREADABLE)) {
      assertFails(kind, "GET https://old.test/b/o", this::open);
    }
  }

  @Test
  void followsNoRedirect() {
    store.then(307, "", "Location", "https://other.test/");
    assertFails(Kind.REFUSED, "redirects are not followed", this::open);
    assertThat(store.hosts).containsExactly("old.test");
  }

  @Test
  void remembersTheRegionOfEachOfAmazonsBuckets() throws Exception {
    Source amazon = store.s3("https://s3.amazonaws.com");
    store
        .error(301, "PermanentRedirect", "x-amz-bucket-region", "eu-west-1")
        .then(200, "")
        .then(200, "")
        .then(200, "");
    for (String bucket : List.of("far", "far", "near")) {
      amazon.bucketHeaders(bucket);
    }
    assertThat(store.hosts)
        .containsExactly(
            "s3.amazonaws.com",
            "s3.eu-west-1.amazonaws.com",
            "s3.eu-west-1.amazonaws.com",
            "s3.amazonaws.com");
    assertThat(store.requests.get(2).headers().get("Authorization")).contains("/eu-west-1/s3/");
  }

  @Test
  void noticesASourceThatIgnoresRangeConditionOrVersion() {
    store.then(200, "text", HEAD).then(200, "text", HEAD).then(200, "text", HEAD);
    assertFails(
        Kind.NOT_UNDERSTOOD,
        "other bytes",
        () -> source.open(OBJECT, Optional.of(new ByteRange(0, 2))));
    assertFails(
        Kind.CHANGED,
        "overwritten",
        () ->
            source.open(
                new ObjectRef("b", "o", Optional.empty(), Optional.of("older")), Optional.empty()));
    assertFails(
        Kind.NO_SUCH_KEY,
        "another version",
        () -> source.open(ObjectRef.version("b", "o", "v1"), Optional.empty()));
  }

  @Test
  void asksForNoAclWhereTheBucketHasThemDisabled() throws Exception {
    store
        .then(200, "text", HEAD)
        .then(
            200,
            "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule></OwnershipControls>");
    SourceVersion version = open().version();
    assertThat(source.acl(version)).isEmpty();
    assertThat(source.acl(version)).isEmpty();
    assertThat(store.requests).hasSize(2);
  }
}
