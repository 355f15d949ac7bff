package org.martlet.proxyserver.swift.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.policy.Limit;

class TempUrlsTest {
  private static final String PATH = "/v1/AUTH_a/c/dir/o.txt";
  private static final String LATER = "4102444800";

  private final FixedInfo info =
      new FixedInfo()
          .account(
              "AUTH_a",
              "X-Account-Meta-Temp-URL-Key",
              "one",
              "X-Account-Meta-Temp-URL-Key-2",
              "two")
          .container(
              "AUTH_a",
              "c",
              "X-Container-Meta-Temp-URL-Key",
              "three",
              "X-Container-Meta-Temp-URL-Key-2",
              "fo\u00c3\u00bcr")
          .container("AUTH_a", "d");
  private final TempUrls filter = filter(List.of("GET", "HEAD", "PUT", "POST", "DELETE"), "sha512");
  private @Nullable RequestContext passed;

  private TempUrls filter(List<String> methods, String digest) {
    TempUrlConfig config =
        new TempUrlConfig(
            methods,
            new HeaderRules(List.of("x-secret-*"), List.of("x-secret-allowed")),
            new HeaderRules(List.of("x-object-meta-*"), List.of("x-object-meta-public-*")),
            SignatureDigest.all(Stream.of("sha1", "sha256", digest).distinct().toList()));
    return new TempUrls(
        config, new TempUrlKeys(info), (user, account) -> false, () -> Requests.NOW);
  }

  private Response send(RequestContext request) throws Exception {
    passed = null;
    return filter.handle(
        request,
        inner -> {
          passed = inner;
          Headers headers = Headers.of("X-Object-Meta-A", "1", "X-Object-Meta-Public-B", "2");
          return new Response(200, headers, Body.of(new byte[] {'x'}));
        });
  }

  private Response get(String query) throws Exception {
    return send(Requests.of("GET", PATH + "?" + query));
  }

  private static String signed(String key, String... lines) {
    return "temp_url_sig=" + Signing.hex(SignatureDigest.SHA256, key, lines);
  }

  private static String url(String key, String method) {
    return signed(key, method, LATER, PATH) + "&temp_url_expires=" + LATER;
  }

  private void assertInvalid(Response response) {
    assertThat(response.status()).isEqualTo(401);
    assertThat(response.headers().get("Www-Authenticate")).isEqualTo("Swift realm=\"unknown\"");
    assertThat(Requests.text(response)).isEqualTo("401 Unauthorized: Temp URL invalid\n");
    assertThat(passed).isNull();
  }

  @Test
  void signsAsTheDocumentationOfSwiftDoes() {
    assertThat(
            Signing.hex(
                SignatureDigest.SHA256,
                "mykey",
                "GET",
                "1512508563",
                "/v1/AUTH_account/container/object"))
        .isEqualTo("732fcac368abb10c78a4cbe95c3fab7f311584532bf779abd5074e13cbe8b88b");
  }

  @Test
  void aRequestWithoutSignatureIsNotTouched() throws Exception {
    RequestContext request = Requests.of("GET", PATH + "?filename=x");
    send(request);
    assertThat(passed).isSameAs(request);
    RequestContext question = Requests.of("OPTIONS", PATH + "?temp_url_sig=x&temp_url_expires=1");
    send(question);
    assertThat(passed).isSameAs(question);
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "two", "three", "fo\u00fcr"})
  void eachKeyOfAccountAndContainerSigns(String key) throws Exception {
    assertThat(get(url(key, "GET")).status()).isEqualTo(200);
    assertThat(passed.isGranted()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void eachDigestIsTakenInHexadecimalAndBase64(SignatureDigest digest) throws Exception {
    String end = "&temp_url_expires=" + LATER;
    String hex = Signing.hex(digest, "one", "GET", LATER, PATH);
    String base64 = Signing.base64(digest, "one", "GET", LATER, PATH);
    String urlSafe = base64.replace('+', '-').replace('/', '_').replace("=", "");
    assertThat(get("temp_url_sig=" + hex + end).status()).isEqualTo(200);
    assertThat(get("temp_url_sig=" + base64.replace("+", "%2B") + end).status()).isEqualTo(200);
    assertThat(get("temp_url_sig=" + urlSafe + end).status()).isEqualTo(200);
    assertInvalid(get("temp_url_sig=" + hex.toUpperCase(java.util.Locale.ROOT) + end));
    assertInvalid(get("temp_url_sig=" + digest.word() + ":" + hex + end));
  }

  @Test
  void aDigestThatIsNotAllowedSignsNothing() throws Exception {
    String query =
        "?temp_url_sig="
            + Signing.hex(SignatureDigest.SHA512, "one", "GET", LATER, PATH)
            + "&temp_url_expires="
            + LATER;
    TempUrls strict = filter(List.of("GET"), "sha256");
    Response response =
        strict.handle(Requests.of("GET", PATH + query), inner -> Response.empty(200));
    assertInvalid(response);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "temp_url_sig=",
        "temp_url_expires=4102444800",
        "temp_url_sig=&temp_url_expires=",
        "temp_url_sig=zz&temp_url_expires=4102444800",
        "temp_url_sig=sha256:&temp_url_expires=1",
        "temp_url_sig=md5:AAAA&temp_url_expires=4102444800",
        "temp_url_sig=sha256:!&temp_url_expires=4102444800",
        "temp_url_sig=%00&temp_url_expires=%ff"
      })
  void whatIsNoSignatureIsRefused(String query) throws Exception {
    assertInvalid(get(query));
  }

  @ParameterizedTest
  @CsvSource({
    "GET, GET HEAD",
    "HEAD, HEAD",
    "PUT, PUT HEAD",
    "POST, POST HEAD",
    "DELETE, DELETE",
    "COPY, ''",
  })
  void aSignatureIsForItsMethodAndToSeeThatItIsThere(String signed, String allowed)
      throws Exception {
    for (String method : List.of("GET", "HEAD", "PUT", "POST", "DELETE", "COPY")) {
      Response response = send(Requests.of(method, PATH + "?" + url("one", signed)));
      assertThat(response.status() == 200)
          .as(method)
          .isEqualTo(List.of(allowed.split(" ")).contains(method));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "4102444800, 4102444800, true",
    "2100-01-01T00:00:00Z, 4102444800, true",
    "2100-1-1T0:0:0Z, 4102444800, true",
    "%2B4102444800, 4102444800, true",
    "2100-01-01, 4102444800, false",
    "2100-02-30T00:00:00Z, 4107628800, false",
    "4102444800.0, 4102444800, false",
    "4102444801, 4102444800, false",
    "1000, 1000, false",
    "253402300800, 253402300800, false",
    "99999999999999999999, 99999999999999999999, false",
    "-1, -1, false",
  })
  void theMomentIsSignedInSeconds(String given, String signed, boolean good) throws Exception {
    Response response = get(signed("one", "GET", signed, PATH) + "&temp_url_expires=" + given);
    assertThat(response.status()).isEqualTo(good ? 200 : 401);
  }

  @Test
  void itIsGoodUntilItsLastSecond() throws Exception {
    long now = Requests.NOW.getEpochSecond();
    for (long end : new long[] {now, now - 1}) {
      String query = signed("one", "GET", "" + end, PATH) + "&temp_url_expires=" + end;
      assertThat(get(query).status()).isEqualTo(end == now ? 200 : 401);
    }
  }

  @Test
  void aPrefixIsForAllObjectsUnderIt() throws Exception {
    String query =
        signed("one", "GET", LATER, "prefix:/v1/AUTH_a/c/dir/") + "&temp_url_expires=" + LATER;
    assertThat(get(query + "&temp_url_prefix=dir/").status()).isEqualTo(200);
    assertInvalid(get(query));
    assertInvalid(get(query + "&temp_url_prefix=di"));
    assertInvalid(send(Requests.of("GET", "/v1/AUTH_a/c/else?" + query + "&temp_url_prefix=dir/")));
  }

  @Test
  void aRangeOfAddressesIsPartOfWhatIsSigned() throws Exception {
    String end = "&temp_url_expires=" + LATER + "&temp_url_ip_range=";
    String here = signed("one", "ip=127.0.0.0/8", "GET", LATER, PATH);
    String elsewhere = signed("one", "ip=10.0.0.0/8", "GET", LATER, PATH);
    assertThat(get(here + end + "127.0.0.0/8").status()).isEqualTo(200);
    assertInvalid(get(here + end + "127.0.0.1"));
    assertInvalid(get(here + end));
    assertInvalid(get(elsewhere + end + "10.0.0.0/8"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/AUTH_a", "/v1/AUTH_a/c", "/v1/AUTH_a/c/", "/v1.0/AUTH_a/c/o", "/v1"})
  void onlyObjectsHaveSignedUrls(String path) throws Exception {
    String query = signed("one", "GET", LATER, path) + "&temp_url_expires=" + LATER;
    assertInvalid(send(Requests.of("GET", path + "?" + query)));
  }

  @Test
  void aKeyReachesAsFarAsItsAccountOrContainer() throws Exception {
    get(url("one", "GET"));
    assertThat(passed.grant()).contains(new Limit.KeyScope("AUTH_a", null));
    get(url("three", "GET"));
    assertThat(passed.grant()).contains(new Limit.KeyScope("AUTH_a", "c"));
  }

  @Test
  void aContainersKeySignsNothingElsewhere() throws Exception {
    String path = "/v1/AUTH_a/d/o";
    String query = signed("three", "GET", LATER, path) + "&temp_url_expires=" + LATER;
    assertInvalid(send(Requests.of("GET", path + "?" + query)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Object-Manifest", "X-Symlink-Target", "X-Copy-From"})
  void whoMayWriteOneObjectCannotPointToOthers(String name) throws Exception {
    for (String method : List.of("PUT", "POST", "DELETE")) {
      Response refused = send(Requests.of(method, PATH + "?" + url("one", method), name, ""));
      assertThat(refused.status()).isEqualTo(400);
      assertThat(Requests.text(refused))
          .isEqualTo("The header '" + name + "' is not allowed in this tempurl");
    }
    assertThat(send(Requests.of("GET", PATH + "?" + url("one", "GET"), name, "")).status())
        .isEqualTo(200);
  }

  @Test
  void nothingElseInTheQueryIsPassedOnAndHeadersByTheRules() throws Exception {
    send(
        Requests.of(
            "GET",
            PATH + "?" + url("one", "GET") + "&multipart-manifest=get",
            "X-Secret-A",
            "1",
            "X-Secret-Allowed",
            "2"));
    assertThat(passed.target()).isEqualTo(PATH);
    assertThat(passed.headers().names()).containsExactly("X-Secret-Allowed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''| attachment; filename=\"o.txt\"; filename*=UTF-8''o.txt",
        "&filename=a%20%22b%22%C3%A9/c| "
            + "attachment; filename=\"a %22b%22%C3%A9/c\"; filename*=UTF-8''a%20%22b%22%C3%A9/c",
        "&filename=a%0D%0AX:b| "
            + "attachment; filename=\"a%0D%0AX%3Ab\"; filename*=UTF-8''a%0D%0AX%3Ab",
        "&inline| inline",
        "&inline=0&filename=| inline",
        "&filename=a&inline| inline; filename=\"a\"; filename*=UTF-8''a",
      })
  void aDownloadHasANameAndAnEnd(String query, String disposition) throws Exception {
    Headers headers = get(url("one", "GET") + query).headers();
    assertThat(headers.get("Content-Disposition")).isEqualTo(disposition);
    assertThat(headers.get("Expires")).isEqualTo("Fri, 01 Jan 2100 00:00:00 GMT");
    assertThat(headers.contains("X-Object-Meta-A")).isFalse();
    assertThat(headers.get("X-Object-Meta-Public-B")).isEqualTo("2");
  }

  @Test
  void keysThatCannotBeKnownAreNotTakenForWrongOnes() {
    info.goDown();
    assertThatThrownBy(() -> get(url("one", "GET")))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(503));
  }

  @Test
  void aChangeIsRefusedIfItWouldLoseItsSelector() {
    RequestContext request = Requests.of("DELETE", PATH + "?version-id=1&" + url("one", "DELETE"));

    assertThatThrownBy(() -> send(request)).hasMessageContaining("version-id does not apply");
    assertThat(passed).isNull();
  }
}
