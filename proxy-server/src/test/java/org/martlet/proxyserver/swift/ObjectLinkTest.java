package org.martlet.proxyserver.swift;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.rights.Senders;

class ObjectLinkTest {
  private static final String HELLO = FakeDevice.md5("hello".getBytes(UTF_8));
  private static final String NOTHING = FakeDevice.md5(new byte[0]);

  private final ObjectFixture fixture = new ObjectFixture();

  @BeforeEach
  void putTarget() throws Exception {
    assertThat(put("d/t", "hello", "Content-Type", "text/plain").status()).isEqualTo(201);
  }

  private Response put(String path, String body, String... headers) throws Exception {
    return fixture.call("PUT", path, Body.of(body.getBytes(UTF_8)), headers);
  }

  private Response link(String path, String target, String... more) throws Exception {
    Headers headers = Headers.of(more).set("X-Symlink-Target", target);
    String[] all = new String[2 * (more.length / 2 + 1)];
    int[] i = {0};
    headers.forEach(
        (name, value) -> {
          all[i[0]++] = name;
          all[i[0]++] = value;
        });
    return put(path, "", all);
  }

  private Response get(String path, String... headers) throws Exception {
    return fixture.call("GET", path, Body.empty(), headers);
  }

  private static void assertAnswer(Response response, int status, String text) throws Exception {
    assertThat(response.status()).isEqualTo(status);
    assertThat(ObjectFixture.text(response)).isEqualTo(text);
  }

  @Test
  void isFollowedWhereItIsRead() throws Exception {
    assertThat(link("c/l", "d/t").status()).isEqualTo(201);
    Response got = get("c/l");
    assertThat(got.headers().get("Content-Location")).isEqualTo("/v1/a/d/t");
    assertThat(got.headers().get("X-Symlink-Target")).isNull();
    assertAnswer(got, 200, "hello");
    assertAnswer(get("c/l", "Range", "bytes=1-2"), 206, "el");
    assertThat(get("c/l", "If-None-Match", HELLO).status()).isEqualTo(304);
    assertAnswer(get("c/l", "If-None-Match", NOTHING), 200, "hello");
    assertAnswer(get("c/l", "If-Match", HELLO), 200, "hello");
  }

  @Test
  void isShownItselfWhereItIsAskedFor() throws Exception {
    link("c/l", "d/%C3%A9%20t", "X-Symlink-Target-Account", "b");
    Response got = get("c/l?symlink=get");
    assertThat(got.headers().get("X-Symlink-Target")).isEqualTo("d/%C3%A9%20t");
    assertThat(got.headers().get("X-Symlink-Target-Account")).isEqualTo("b");
    assertThat(got.headers().get("Content-Type")).isEqualTo("application/symlink");
    assertThat(got.headers().get("Content-Location")).isNull();
    assertAnswer(got, 200, "");
  }

  @Test
  void listingsHearOfTheTarget() throws Exception {
    link("c/o", "d/t", "X-Symlink-Target-Etag", '"' + HELLO + '"');
    FakeDevice.Kept kept = fixture.primaries().getFirst().kept(ObjectFixture.PATH).orElseThrow();
    assertThat(kept.headers().get("X-Object-Sysmeta-Container-Update-Override-Etag"))
        .isEqualTo(
            NOTHING
                + "; symlink_target=d/t; symlink_target_etag="
                + HELLO
                + "; symlink_target_bytes=5");
    assertThat(kept.headers().get("Content-Type")).isEqualTo("text/plain");
  }

  @ParameterizedTest
  @CsvSource({
    "c, '', 412, X-Symlink-Target header must be of the form <container name>/<object name>",
    "/c/o, '', 412, X-Symlink-Target header must be of the form <container name>/<object name>",
    "c/, '', 412, X-Symlink-Target header must be of the form <container name>/<object name>",
    "%ff/o, '', 412, X-Symlink-Target header must be of the form <container name>/<object name>",
    "c/l, '', 400, Symlink cannot target itself",
    "d/t, a;b, 400, Bad X-Symlink-Target-Etag format",
    "d/none, abc, 409, X-Symlink-Target does not exist",
    "e/none, abc, 409, X-Symlink-Target does not exist",
  })
  void badOnesAreRefused(String target, String etag, int status, String text) throws Exception {
    assertAnswer(link("c/l", target, "X-Symlink-Target-Etag", etag), status, text);
    assertThat(get("c/l?symlink=get").status()).isEqualTo(404);
  }

  @Test
  void hasNoBody() throws Exception {
    String text = "Symlink requests require a zero byte body";
    assertAnswer(put("c/l", "x", "X-Symlink-Target", "d/t"), 400, text);
    Body body = new SlowBody("x".getBytes(UTF_8), -1, null);
    assertAnswer(fixture.call("PUT", "c/l", body, "X-Symlink-Target", "d/t"), 400, text);
  }

  @Test
  void leadsToTheContentThatItNamesOnly() throws Exception {
    link("c/static", "d/t", "X-Symlink-Target-Etag", HELLO);
    link("c/second", "c/static", "X-Symlink-Target-Etag", HELLO);
    assertAnswer(get("c/second"), 200, "hello");
    link("c/soft", "d/t");
    assertAnswer(
        link("c/third", "c/soft", "X-Symlink-Target-Etag", HELLO),
        409,
        "Object Etag '%s' does not match X-Symlink-Target-Etag header '%s'"
            .formatted(NOTHING, HELLO));
    put("d/t", "other");
    Response changed = get("c/static");
    assertThat(changed.headers().get("Content-Location")).isEqualTo("/v1/a/d/t");
    assertAnswer(
        changed,
        409,
        "Object Etag '%s' does not match X-Symlink-Target-Etag header '%s'"
            .formatted(FakeDevice.md5("other".getBytes(UTF_8)), HELLO));
    assertAnswer(get("c/soft"), 200, "other");
  }

  @Test
  void isFollowedTwiceAtMost() throws Exception {
    link("c/1", "d/t");
    link("c/2", "c/1");
    link("c/3", "c/2");
    assertAnswer(get("c/2"), 200, "hello");
    assertAnswer(get("c/3"), 409, "Too many levels of symbolic links, maximum allowed is 2");
  }

  @Test
  void leadsNowhereWhereNothingIs() throws Exception {
    link("c/l", "d/none");
    Response got = get("c/l");
    assertThat(got.status()).isEqualTo(404);
    assertThat(got.headers().get("Content-Location")).isEqualTo("/v1/a/d/none");
  }

  @Test
  void postChangesItAndNamesTheTarget() throws Exception {
    link("c/l", "d/t", "X-Symlink-Target-Etag", HELLO);
    Response posted =
        fixture.call("POST", "c/l", Body.empty(), "X-Object-Meta-New", "x", "Content-Type", "a/b");
    assertThat(posted.status()).isEqualTo(307);
    assertThat(posted.headers().get("Location")).isEqualTo("/v1/a/d/t");
    assertThat(posted.headers().get("X-Symlink-Target-Etag")).isEqualTo(HELLO);
    assertThat(get("c/l?symlink=get").headers().get("X-Object-Meta-New")).isEqualTo("x");
    assertThat(get("d/t").headers().get("X-Object-Meta-New")).isNull();
    assertAnswer(
        fixture.call("POST", "c/l", Body.empty(), "X-Symlink-Target", "c/x"),
        400,
        "A PUT request is required to set a symlink target");
  }

  @Test
  void isCopiedWhereItIsAskedFor() throws Exception {
    link("c/l", "d/t", "X-Symlink-Target-Etag", HELLO);
    fixture.call("COPY", "c/l", Body.empty(), "Destination", "c/content");
    fixture.call("COPY", "c/l?symlink=get", Body.empty(), "Destination", "c/copy");
    assertThat(get("c/content?symlink=get").headers().get("X-Symlink-Target")).isNull();
    assertAnswer(get("c/content"), 200, "hello");
    Response copy = get("c/copy?symlink=get");
    assertThat(copy.headers().get("X-Symlink-Target")).isEqualTo("d/t");
    assertThat(copy.headers().get("X-Symlink-Target-Bytes")).isEqualTo("5");
    put("d/t", "other");
    assertThat(
            fixture.call("COPY", "c/l?symlink=get", Body.empty(), "Destination", "c/late").status())
        .isEqualTo(409);
    assertThat(fixture.call("COPY", "c/l?symlink=get", Body.empty(), "Destination", "d/t").status())
        .isEqualTo(400);
  }

  @Test
  void eachHeaderOfACopyReplacesOnlyTheSameFactOfTheLink() throws Exception {
    String account = "X-Symlink-Target-Account";
    link("c/l", "d/t");
    fixture.call("COPY", "c/l?symlink=get", Body.empty(), "Destination", "c/far", account, "b");
    assertThat(get("c/far?symlink=get").headers().get(account)).isEqualTo("b");
    assertThat(get("c/far?symlink=get").headers().get("X-Symlink-Target")).isEqualTo("d/t");
    String[] other = {"X-Copy-From", "c/far", "X-Symlink-Target", "d/u"};
    fixture.call("PUT", "c/other?symlink=get", Body.empty(), other);
    assertThat(get("c/other?symlink=get").headers().get(account)).isEqualTo("b");
    assertThat(get("c/other?symlink=get").headers().get("X-Symlink-Target")).isEqualTo("d/u");
    String[] pinned = {"Destination", "c/pinned", "X-Symlink-Target-Etag", HELLO};
    fixture.call("COPY", "c/l?symlink=get", Body.empty(), pinned);
    assertThat(get("c/pinned?symlink=get").headers().get("X-Symlink-Target-Bytes")).isEqualTo("5");
  }

  @Test
  void theRightToReadIsAskedOfTheTarget() throws Exception {
    link("c/l", "d/t");
    RequestContext request =
        fixture.context(new Request("GET", "/v1/a/c/l", new Headers(), Body.empty()), "c/l");
    request.authenticated(
        null,
        (who, effect, container, facts) ->
            "d".equals(effect.path().container()) ? Senders.DENIED : Senders.OWNER);
    Response denied = fixture.handle(request);
    assertThat(denied.status()).isEqualTo(401);
    assertThat(denied.headers().get("Content-Location")).isEqualTo("/v1/a/d/t");
  }
}
