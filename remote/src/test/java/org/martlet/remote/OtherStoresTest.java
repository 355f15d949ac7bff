package org.martlet.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.remote.S3SourceTest.page;
import static org.martlet.remote.ScriptedStore.assertFails;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Request;
import org.martlet.common.json.Json;
import org.martlet.remote.SourceFault.Kind;

/// Stores that cannot run in a test, as their documents and their users describe them.
class OtherStoresTest {
  private static final String URL = "https://old.test";
  private static final String DATE = "Thu, 01 Jan 2026 00:00:00 GMT";

  private final ScriptedStore store = new ScriptedStore();
  private final Source source = store.s3(URL);

  /// @param rows each with its name and its second, which is also its id. `-` begins a delete
  ///     marker, and `!` ends the latest
  private static String versions(String next, String... rows) {
    var xml = new StringBuilder("<ListVersionsResult><EncodingType>url</EncodingType>");
    for (String row : rows) {
      String[] words = row.replaceAll("^-|!$", "").split(" ");
      xml.append(
          """
          <%1$s><Key>%2$s</Key><VersionId>%3$s</VersionId><IsLatest>%4$s</IsLatest><Size>1</Size>
          <LastModified>2026-01-01T00:00:0%3$sZ</LastModified></%1$s>"""
              .formatted(
                  row.startsWith("-") ? "DeleteMarker" : "Version",
                  words[0],
                  words[1],
                  row.endsWith("!")));
    }
    return xml
        + "<IsTruncated>%s</IsTruncated><NextKeyMarker>%s</NextKeyMarker></ListVersionsResult>"
            .formatted(!next.isEmpty(), next);
  }

  private List<ListedVersion> history() throws SourceFault {
    return source.versions("b", "", "", VersionMarker.START, 10).versions();
  }

  @Test
  void versityListsDeleteMarkersApartFromVersions() throws Exception {
    store.then(200, versions("", "-b 4!", "-b 2", "a 5!", "b 3", "b 1"));
    store.then(200, versions("", "a 5!", "b 3", "b 1", "-b 4!", "-b 2"));
    for (int i = 0; i < 2; i++) {
      assertThat(history())
          .map(one -> one.id().orElseThrow())
          .containsExactly("5", "4", "3", "2", "1");
    }
  }

  @ParameterizedTest
  @CsvSource({"100%25cacao, 100%cacao", "a%257Eb, a%7Eb", "a%2Bb, a+b", "a%2Bb, a%2Bb"})
  void cephDoesNotEncodeItsMarker(String encoded, String marker) throws Exception {
    store.then(200, versions(marker, encoded + " 1!")).then(200, versions("", "z 1!"));
    assertThat(history()).hasSize(2);
    assertThat(store.requests.getLast().target()).contains("key-marker=" + encoded + "&");
  }

  @Test
  void googleGivesItsCurrentObjectsAsTheyAreStored() throws Exception {
    store.then(200, page("")).then(200, "<VersioningConfiguration/>").then(200, page("", "o"));
    ObjectRef listed = history().getFirst().in("b");
    store.then(200, "unpacked", "x-goog-stored-content-encoding", "gzip");
    store.then(
        200,
        "gz",
        "x-goog-stored-content-encoding",
        "gzip",
        "Content-Encoding",
        "gzip",
        "Content-Length",
        "2",
        "ETag",
        "e",
        "Last-Modified",
        DATE,
        "x-amz-version-id",
        "1763573194345500");

    assertThat(source.open(listed, Optional.empty()).version().size()).isEqualTo(2);
    Request last = store.requests.getLast();
    assertThat(last.target()).isEqualTo("/b/o");
    assertThat(last.headers().get("Accept-Encoding")).isEqualTo("gzip");
    assertThat(last.headers().get("Authorization")).doesNotContain("accept-encoding");
  }

  @Test
  void googlesHistoryDoesNotStayBehindWithoutAWord() {
    store
        .then(200, page(""))
        .then(200, "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
    assertFails(Kind.NOT_UNDERSTOOD, "Suspend its versioning", this::history);
  }

  @Test
  void cloudflareTakesNoLimitOfBuckets() throws Exception {
    store.error(501, "NotImplemented").then(200, ScriptedStore.BUCKETS);
    Remote remote = store.connector.discover(RemoteAccess.s3(URL, "key", "secret"));
    store.error(501, "NotImplemented").then(200, ScriptedStore.BUCKETS);
    assertThat(store.connector.open(remote).buckets("")).hasSize(1);
  }

  @Test
  void aKeyForOneBucketNeedsNoList() throws Exception {
    store.error(403, "AccessDenied");
    assertFails(
        Kind.REFUSED,
        "--bucket",
        () -> store.connector.discover(RemoteAccess.s3(URL, "key", "secret")));

    store.error(403, "AccessDenied").then(200, page(""), "Server", "MinIO").then(200, page(""));
    Remote remote = store.connector.discover(ScriptedStore.s3(URL, "", List.of("own"), false));
    assertThat(remote.kind()).isEqualTo(RemoteKind.MINIO);
    assertThat(store.connector.open(remote).buckets(""))
        .map(SourceBucket::name)
        .containsExactly("own");
    assertThat(store.connector.open(remote).buckets("own")).isEmpty();
  }

  @Test
  void temporaryKeysAndVirtualHostsAreSigned() throws Exception {
    store.then(200, ScriptedStore.BUCKETS).then(200, "").then(200, "");
    Source hosted =
        store.connector.open(
            store.connector.discover(ScriptedStore.s3(URL, "t0ken", List.of(), true)));
    hosted.bucketHeaders("photos");
    hosted.bucketHeaders("other.test/");

    assertThat(store.hosts).containsExactly("old.test", "photos.old.test", "old.test");
    Request sent = store.requests.get(1);
    assertThat(sent.target()).isEqualTo("/");
    assertThat(sent.headers().get("Host")).isEqualTo("photos.old.test");
    assertThat(sent.headers().get("X-Amz-Security-Token")).isEqualTo("t0ken");
    assertThat(sent.headers().get("Authorization")).contains("x-amz-security-token");
    store.error(403, "SecondLevelDomainForbidden");
    assertFails(Kind.REFUSED, "--virtual-hosts", this::history);
  }

  @Test
  void earlierReleasesGetNoFieldThatIsNotUsed() {
    assertThat(Json.text(RemoteAccess.s3(URL, "key", "secret")))
        .doesNotContain("session_token", "buckets", "virtual_hosts");
  }

  @ParameterizedTest
  @CsvSource({
    "http://10.0.0.1, t, b, host name",
    "https://old_store, t, b, underscore",
    "http://me_@old, t, b, without a user",
    "http://old_store:0, t, b, must look like",
    "http://old, a b, b, session token",
    "http://old, t, a/b, buckets"
  })
  void whatCannotWorkIsRefused(String url, String token, String bucket, String words) {
    assertThatThrownBy(ScriptedStore.s3(url, token, List.of(bucket), true)::check)
        .hasMessageContaining(words);
  }
}
