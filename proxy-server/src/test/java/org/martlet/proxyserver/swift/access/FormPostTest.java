package org.martlet.proxyserver.swift.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;

class FormPostTest {
  private static final String PATH = "/v1/AUTH_a/c/up/";

  private final FixedInfo info =
      new FixedInfo()
          .account("AUTH_a", "X-Account-Meta-Temp-URL-Key", "key")
          .container("AUTH_a", "c", "X-Container-Meta-Temp-URL-Key", "of c");
  private final FormPost filter =
      new FormPost(
          SignatureDigest.all(List.of("sha1", "sha256")), new TempUrlKeys(info), Runnable::run);
  private final List<String> stored = new ArrayList<>();
  private final List<RequestContext> uploads = new ArrayList<>();
  private int answer = 201;

  /// Fields in their order; the signature is made of them unless one is given.
  private static Map<String, String> fields(String path, String key, String... namesAndValues) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("redirect", "");
    fields.put("max_file_size", "10");
    fields.put("max_file_count", "2");
    fields.put("expires", "4102444800");
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    fields.putIfAbsent(
        "signature",
        Signing.hex(
            SignatureDigest.SHA256,
            key,
            path,
            fields.get("redirect"),
            fields.get("max_file_size"),
            fields.get("max_file_count"),
            fields.get("expires")));
    return fields;
  }

  private static String field(String name, String value) {
    return "--XX\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
  }

  private static String file(String name, String content) {
    return "--XX\r\nContent-Disposition: form-data; name=\"f\"; filename=\""
        + name
        + "\"\r\nContent-Type: text/x\r\n\r\n"
        + content
        + "\r\n";
  }

  private Response post(String path, Map<String, String> fields, String... files) throws Exception {
    StringBuilder form = new StringBuilder();
    fields.forEach((name, value) -> form.append(field(name, value)));
    return send(path, form + String.join("", files) + "--XX--\r\n");
  }

  private Response send(String path, String form) throws Exception {
    Body body = Body.of(form.getBytes(StandardCharsets.UTF_8));
    RequestContext request =
        Requests.of("POST", path, body, "Content-Type", "multipart/form-data; boundary=XX");
    return filter.handle(request, this::store);
  }

  private Response store(RequestContext upload) {
    uploads.add(upload);
    try {
      byte[] content = new BlockingBody(upload.body()).readAll(1000);
      stored.add(upload.target() + "=" + new String(content, StandardCharsets.UTF_8));
    } catch (HttpFault e) {
      throw new ApiException(499);
    }
    return Response.empty(
        answer, Headers.of("Access-Control-Allow-Origin", "http://a.example", "ETag", "x"));
  }

  @Test
  void eachFileOfASignedFormIsStored() throws Exception {
    Response response =
        post(PATH, fields(PATH, "key"), file("a.txt", "hello"), file("b \u00e9%/", ""));
    assertThat(response.status()).isEqualTo(201);
    assertThat(Requests.text(response)).isEqualTo("201 Created");
    assertThat(response.headers().get("Access-Control-Allow-Origin")).isEqualTo("http://a.example");
    assertThat(response.headers().contains("ETag")).isFalse();
    assertThat(stored).containsExactly(PATH + "a.txt=hello", PATH + "b%20%C3%A9%25/=");
    RequestContext upload = uploads.getFirst();
    assertThat(upload.method()).isEqualTo("PUT");
    assertThat(upload.headers().get("Content-Type")).isEqualTo("text/x");
    assertThat(upload.grant().orElseThrow().account()).isEqualTo("AUTH_a");
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/AUTH_a/c, /v1/AUTH_a/c/f",
    "/v1/AUTH_a/c/, /v1/AUTH_a/c/f",
    "/v1/AUTH_a/c/pre, /v1/AUTH_a/c/pref",
    "/v1/AUTH_a/c/50%252, /v1/AUTH_a/c/50%252f",
    "/v1/AUTH_a/c/50%2, /v1/AUTH_a/c/50%252f",
  })
  void theFilesNameFollowsThePath(String path, String target) throws Exception {
    String decoded = path.replace("%25", "%");
    assertThat(post(path, fields(decoded, "of c"), file("f", "x")).status()).isEqualTo(201);
    assertThat(stored).containsExactly(target + "=x");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "signature | 00 | 401 | FormPost: Invalid Signature",
        "expires | 1000 | 401 | FormPost: Form Expired",
        "expires | '' | 401 | FormPost: Form Expired",
        "expires | soon | 400 | FormPost: expired not an integer",
        "max_file_size | many | 400 | FormPost: max_file_size not an integer",
        "max_file_size | 4 | 400 | FormPost: max_file_size exceeded",
        "max_file_size | -1 | 400 | FormPost: max_file_size exceeded",
        "max_file_count | 0 | 400 | '400 Bad Request\r\nFormPost: Max File Count Exceeded'",
        "max_file_count | many | 400 | '400 Bad Request\r\nFormPost: Max File Count Exceeded'",
        "x_delete_at | soon | 400 "
            + "| FormPost: x_delete_at not an integer: Unix timestamp required.",
        "x_delete_after | soon | 400 "
            + "| FormPost: x_delete_after not an integer: Number of seconds required.",
      })
  void aFormThatIsWrongStoresNothing(String name, String value, int status, String text)
      throws Exception {
    Response response = post(PATH, fields(PATH, "key", name, value), file("f", "hello"));
    assertThat(response.status()).isEqualTo(status);
    assertThat(Requests.text(response)).isEqualTo(text);
    assertThat(stored).isEmpty();
  }

  @Test
  void aKeyIsGoodWhereItBelongs() throws Exception {
    String elsewhere = "/v1/AUTH_a/d/";
    info.container("AUTH_a", "d");
    assertThat(post(elsewhere, fields(elsewhere, "of c"), file("f", "x")).status()).isEqualTo(401);
    assertThat(post(elsewhere, fields(elsewhere, "key"), file("f", "x")).status()).isEqualTo(201);
    for (String path : List.of("/v1/AUTH_a/", "/v1/AUTH_a", "/auth/v1.0", "/v2/AUTH_a/c/")) {
      assertThat(post(path, fields(path, "key"), file("c/f", "x")).status()).isEqualTo(401);
    }
  }

  @Test
  void whatFollowsAFileIsSignedAgain() throws Exception {
    Response response =
        post(
            PATH,
            fields(PATH, "key", "max_file_count", "1"),
            file("a", "1"),
            field("max_file_count", "9"),
            file("b", "2"));
    assertThat(response.status()).isEqualTo(401);
    assertThat(stored).containsExactly(PATH + "a=1");
  }

  @Test
  void browsersAreSentWhereASignedFormSays() throws Exception {
    Response response =
        post(PATH, fields(PATH, "key", "redirect", "http://r.example/?a=b"), file("a", "1"));
    assertThat(response.status()).isEqualTo(303);
    assertThat(response.headers().get("Location"))
        .isEqualTo("http://r.example/?a=b&status=201&message=");
    Response tooMany =
        post(
            PATH,
            fields(PATH, "key", "redirect", "/done", "max_file_count", "1"),
            file("a", "1"),
            file("b", "1"));
    assertThat(tooMany.headers().get("Location"))
        .isEqualTo("/done?status=400&message=max%20file%20count%20exceeded");
  }

  @Test
  void nobodyIsSentElsewhereWithoutASignature() throws Exception {
    Map<String, String> unsigned =
        fields(PATH, "key", "redirect", "http://evil.example/", "signature", "0".repeat(40));
    assertThat(post(PATH, unsigned).status()).isEqualTo(401);
    Response later =
        post(PATH, fields(PATH, "key"), file("a", "1"), field("redirect", "http://evil.example/"));
    assertThat(later.status()).isEqualTo(401);
  }

  @Test
  void textOfUsersEndsNoHeaderAndNoTag() throws Exception {
    String redirect = "http://r.example/\"><script>'\r\nX-Evil: 1\u00e9";
    Response response = post(PATH, fields(PATH, "key", "redirect", redirect), file("a", "1"));
    String safe =
        "http://r.example/%22%3E%3Cscript%3E%27%0D%0AX-Evil:%201%C3%A9?status=201&message=";
    assertThat(response.headers().get("Location")).isEqualTo(safe);
    assertThat(Requests.text(response))
        .isEqualTo(
            "<html><body><p><a href=\"" + safe + "\">Click to continue...</a></p></body></html>");
  }

  @Test
  void aFileThatIsNotStoredEndsTheForm() throws Exception {
    answer = 404;
    Response response = post(PATH, fields(PATH, "key"), file("a", "1"), file("b", "2"));
    assertThat(response.status()).isEqualTo(404);
    assertThat(Requests.text(response)).isEqualTo("404 Not Found");
    assertThat(stored).hasSize(1);
  }

  @Test
  void aFormThatEndsTooEarlyIsNotTakenForAWholeOne() throws Exception {
    StringBuilder form = new StringBuilder();
    fields(PATH, "key").forEach((name, value) -> form.append(field(name, value)));
    Response response = send(PATH, form + file("a", "123"));
    assertThat(response.status()).isEqualTo(400);
    assertThat(Requests.text(response)).isEqualTo("FormPost: incomplete form");
    assertThat(stored).isEmpty();
    assertThat(Requests.text(send(PATH, "no form")))
        .isEqualTo("FormPost: invalid starting boundary");
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, multipart/form-data; boundary=XX",
    "POST, multipart/form-data",
    "POST, multipart/form-data; boundary=",
    "POST, text/plain; boundary=XX",
  })
  void whatIsNoFormIsNotTouched(String method, String type) throws Exception {
    RequestContext request = Requests.of(method, PATH, "Content-Type", type);
    List<RequestContext> passed = new ArrayList<>();
    filter.handle(
        request,
        inner -> {
          passed.add(inner);
          return Response.empty(200);
        });
    assertThat(passed).containsExactly(request);
  }
}
