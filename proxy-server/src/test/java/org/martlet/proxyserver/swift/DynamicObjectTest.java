package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.proxyserver.swift.ObjectFixture.text;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.rights.Verdict;

@Timeout(20)
class DynamicObjectTest {
  private final ObjectFixture fixture = new ObjectFixture();

  @BeforeEach
  void putSegments() throws Exception {
    put("c/big/1", "one,");
    put("c/big/2", "");
    put("c/big/3", "three,");
    put("c/big/4", "four");
    put("c/bigger", "not a segment");
    fixture.call("PUT", "d/large", Body.empty(), "X-Object-Manifest", "c/big%2F");
  }

  @Test
  void showsAllSegmentsAsOne() throws Exception {
    Response answer = get();

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.body().length()).isEqualTo(14);
    assertThat(text(answer)).isEqualTo("one,three,four");
    String hashes = md5("one,") + md5("") + md5("three,") + md5("four");
    assertThat(answer.headers().get("ETag")).isEqualTo("\"" + md5(hashes) + "\"");
    assertThat(answer.headers().get("X-Object-Manifest")).isEqualTo("c/big%2F");
  }

  @Test
  void theSegmentsAreThoseOfAMajority() throws Exception {
    fixture.listingsLackMajority = true;
    assertThat(get().status()).isEqualTo(503);
  }

  @Test
  void headTellsTheLengthOfAll() throws Exception {
    Response answer = fixture.call("HEAD", "d/large", Body.empty());
    assertThat(answer.headers().get("Content-Length")).isEqualTo("14");
  }

  @ParameterizedTest
  @CsvSource({
    "bytes=0-1, 206, on",
    "bytes=2-5, 206, 'e,th'",
    "bytes=4-9, 206, 'three,'",
    "bytes=12-, 206, ur",
    "bytes=-6, 206, 'e,four'",
    "bytes=-5, 206, ',four'",
    "bytes=0-99, 206, 'one,three,four'",
    "bytes=5-2, 200, 'one,three,four'",
    "'bytes=0-1,3-4', 200, 'one,three,four'",
  })
  void givesASingleRange(String range, int status, String expected) throws Exception {
    Response answer = get("Range", range);
    assertThat(answer.status()).isEqualTo(status);
    assertThat(text(answer)).isEqualTo(expected);
  }

  @Test
  void aRangeBehindTheEndCannotBeMet() throws Exception {
    Response answer = get("Range", "bytes=14-20");
    assertThat(answer.status()).isEqualTo(416);
    assertThat(answer.headers().get("Content-Range")).isEqualTo("bytes */14");
  }

  @Test
  void conditionsAreOnTheEtagOfTheWhole() throws Exception {
    String etag = get().headers().get("ETag");
    assertThat(get("If-None-Match", etag).status()).isEqualTo(304);
    assertThat(get("If-Match", "\"other\"").status()).isEqualTo(412);
    assertThat(get("If-Match", etag).status()).isEqualTo(200);
  }

  @Test
  void aPartIsOnlyForWhoHasTheRestOfTheSameWhole() throws Exception {
    String etag = get().headers().get("ETag");
    assertThat(get("Range", "bytes=4-", "If-Range", etag).status()).isEqualTo(206);
    put("c/big/1", "ONE,");
    Response whole = get("Range", "bytes=4-", "If-Range", etag);
    assertThat(whole.status()).isEqualTo(200);
    assertThat(text(whole)).isEqualTo("ONE,three,four");
    String modified = whole.headers().get("Last-Modified");
    assertThat(get("Range", "bytes=4-", "If-Range", modified).status()).isEqualTo(200);
  }

  @Test
  void theManifestItselfIsShownOnDemand() throws Exception {
    Response answer = fixture.call("GET", "d/large?multipart-manifest=get", Body.empty());
    assertThat(answer.status()).isEqualTo(200);
    assertThat(text(answer)).isEmpty();
    assertThat(answer.headers().get("X-Object-Manifest")).isEqualTo("c/big%2F");
  }

  @Test
  void aMissingFirstSegmentIsAConflictAndALaterOneBreaksOff() throws Exception {
    fixture.fake.servers.freezeListings();
    for (FakeDevice device : fixture.fake.servers.all()) {
      device.lose("/a/c/big/3");
    }
    Response answer = get();
    assertThatThrownBy(() -> text(answer)).isInstanceOf(HttpFault.class);
    for (FakeDevice device : fixture.fake.servers.all()) {
      device.lose("/a/c/big/1");
    }
    assertThat(get().status()).isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, X-Newest, false",
    "HEAD, X-Newest, false",
    "GET, Range, bytes=0-1",
    "GET, If-None-Match, *",
    "GET, If-Match, *",
    "HEAD, If-Modified-Since, 'Fri, 01 Jan 2100 00:00:00 GMT'",
    "GET, If-Unmodified-Since, 'Fri, 01 Jan 1960 00:00:00 GMT'",
    "COPY, Destination, d/copy",
  })
  void segmentsWhoseContainerIsGoneAreNotNone(String method, String name, String value)
      throws Exception {
    fixture.call("PUT", "d/orphan", Body.empty(), "X-Object-Manifest", "gone/x");
    assertThat(fixture.call(method, "d/orphan", Body.empty(), name, value).status()).isEqualTo(404);

    fixture.fake.servers.refuseListings(404, false);
    assertThat(fixture.call(method, "d/large", Body.empty(), name, value).status()).isEqualTo(404);

    fixture.fake.servers.refuseListings(500, false);
    assertThat(fixture.call(method, "d/large", Body.empty(), name, value).status()).isEqualTo(503);
    assertThat(fixture.call("GET", "d/copy", Body.empty()).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD"})
  void itTakesTheRightToListSegmentsToHaveAllOfThem(String method) throws Exception {
    Request request = new Request(method, "/v1/a/d/large", new Headers(), Body.empty());
    RequestContext context = fixture.context(request, "d/large");
    context.authenticated(
        null,
        (who, effect, container, facts) ->
            effect.path().object() == null ? Senders.DENIED : Verdict.Rule.ACL.verdict());
    assertThat(fixture.handle(context).status()).isEqualTo(401);
  }

  @Test
  void aManifestIsShownAlsoWhereItsSegmentsAreGone() throws Exception {
    fixture.fake.servers.refuseListings(404, false);
    assertThat(fixture.call("HEAD", "d/large?multipart-manifest=get", Body.empty()).status())
        .isEqualTo(200);
  }

  @Test
  void aContainerWithoutSegmentsGivesAnEmptyObject() throws Exception {
    fixture.call("PUT", "d/none", Body.empty(), "X-Object-Manifest", "c/none/");
    Response answer = fixture.call("GET", "d/none", Body.empty());
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.headers().get("ETag")).isEqualTo("\"" + md5("") + "\"");
    assertThat(text(answer)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {404, 500})
  void aPageThatFailsInTheMiddleIsNotTheEnd(int status) throws Exception {
    for (int i = 0; i < 1001; i++) {
      fixture.fake.servers.all().getFirst().keep(String.format("/a/c/lots/%04d", i), 5, "");
    }
    fixture.call("PUT", "d/lots", Body.empty(), "X-Object-Manifest", "c/lots/");
    fixture.fake.servers.refuseListings(status, true);

    assertThat(fixture.call("HEAD", "d/lots", Body.empty()).status())
        .isEqualTo(status == 404 ? 404 : 503);

    ObjectFixture paged = new ObjectFixture(fixture.fake, 2);
    Response answer = paged.call("GET", "d/large", Body.empty());
    assertThat(answer.status()).isEqualTo(200);
    assertThatThrownBy(() -> text(answer)).isInstanceOf(HttpFault.class);
  }

  @Test
  void aCopyHoldsTheWholeContent() throws Exception {
    Response copied = fixture.call("COPY", "d/large", Body.empty(), "Destination", "d/flat");
    assertThat(copied.status()).as(text(copied)).isEqualTo(201);
    Response flat = fixture.call("GET", "d/flat", Body.empty());
    assertThat(flat.headers().contains("X-Object-Manifest")).isFalse();
    assertThat(text(flat)).isEqualTo("one,three,four");
  }

  @Test
  void aManifestCanBeCopiedAsOne() throws Exception {
    fixture.call("COPY", "d/large?multipart-manifest=get", Body.empty(), "Destination", "d/link");
    Response link = fixture.call("GET", "d/link", Body.empty());
    assertThat(link.headers().get("X-Object-Manifest")).isEqualTo("c/big%2F");
    assertThat(text(link)).isEqualTo("one,three,four");
  }

  @Test
  void manySegmentsAreListedPageByPage() throws Exception {
    StringBuilder expected = new StringBuilder();
    for (int i = 0; i < 11; i++) {
      put(String.format("c/many/%02d", i), "part " + i + ";");
      expected.append("part ").append(i).append(';');
    }
    ObjectFixture paged = new ObjectFixture(fixture.fake, 4);
    paged.call("PUT", "d/many", Body.empty(), "X-Object-Manifest", "c/many/");

    Response answer = paged.call("GET", "d/many", Body.empty());

    assertThat(answer.body().length()).isEqualTo(-1);
    assertThat(answer.headers().contains("ETag")).isFalse();
    assertThat(text(answer)).isEqualTo(expected.toString());
  }

  @Test
  void headTellsNoLengthWhereItIsNotKnown() throws Exception {
    ObjectFixture paged = new ObjectFixture(fixture.fake, 4);

    Response answer = paged.call("HEAD", "d/large", Body.empty());

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.headers().contains("Content-Length")).isFalse();
    assertThat(answer.body().length()).isEqualTo(-1);
  }

  @Test
  @Timeout(120)
  @Tag("slow")
  void lengthAndEtagAreKnownForMoreSegmentsThanAPageHas() throws Exception {
    StringBuilder hashes = new StringBuilder();
    for (int i = 0; i < 1003; i++) {
      put(String.format("c/lots/%04d", i), i < 1000 ? "" : "part " + i + ";");
      hashes.append(md5(i < 1000 ? "" : "part " + i + ";"));
    }
    fixture.call("PUT", "d/lots", Body.empty(), "X-Object-Manifest", "c/lots/");

    Response answer = fixture.call("GET", "d/lots", Body.empty());

    assertThat(answer.body().length()).isEqualTo(30);
    assertThat(answer.headers().get("ETag")).isEqualTo("\"" + md5(hashes.toString()) + "\"");
    assertThat(text(answer)).isEqualTo("part 1000;part 1001;part 1002;");
  }

  private Response get(String... headers) throws Exception {
    return fixture.call("GET", "d/large", Body.empty(), headers);
  }

  private void put(String path, String content) throws Exception {
    fixture.call("PUT", path, Body.of(content.getBytes(StandardCharsets.UTF_8)));
  }

  private static String md5(String content) {
    return FakeDevice.md5(content.getBytes(StandardCharsets.UTF_8));
  }
}
