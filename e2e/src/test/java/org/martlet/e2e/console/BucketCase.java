package org.martlet.e2e.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.util.Base64;
import org.junit.jupiter.api.AutoClose;

/// A bucket of the tenant, its page of settings, and both APIs beside the browser.
abstract class BucketCase extends AdminCase {
  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private String token;
  String bucket;

  final void create(String name, String... headers) throws IOException {
    bucket = name;
    HttpResponse<byte[]> response = client.put("/" + name, new byte[0], headers);
    assertThat(response.statusCode()).isEqualTo(201);
    token = response.request().headers().firstValue("X-Auth-Token").orElseThrow();
  }

  /// @param target what follows the bucket's name
  final String s3(String method, String target, String body) throws Exception {
    byte[] md5 = MessageDigest.getInstance("MD5").digest(body.getBytes(UTF_8));
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(url + "s3/AUTH_" + tenant.account() + "/" + bucket + target))
            .method(method, BodyPublishers.ofString(body))
            .header("X-Auth-Token", token)
            .header("Content-MD5", Base64.getEncoder().encodeToString(md5))
            .build();
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    assertThat(response.statusCode() < 300 || method.equals("GET")).as(response.body()).isTrue();
    return response.body();
  }

  final String stored(String setting) throws Exception {
    return s3("GET", "?" + setting, "");
  }

  final String header(String name) throws IOException {
    return client.head("/" + bucket).headers().firstValue(name).orElse("");
  }

  final HttpResponse<String> anonymous(String key) throws Exception {
    URI uri = URI.create(tenant.url() + tenant.path() + "/" + bucket + "/" + key);
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  final void visit() {
    asTester("#/container/" + bucket + "/");
    browser.awaitText("Owners of " + tenant.account());
  }

  final Keyboard unfold(String title) {
    Keyboard section = keyboard.within("section[aria-label='" + title + "']");
    section.press(title);
    return section;
  }

  final void awaitIn(Keyboard section, String text) {
    browser.await(
        "document.querySelector(arguments[0])?.innerText.includes(arguments[1])",
        section.scope(),
        text);
  }

  final void save(Keyboard section) {
    section.press("Save");
    awaitIn(section, "Saved.");
  }

  final void saveDespite(Keyboard section, String warning) {
    section.press("Save");
    awaitIn(keyboard.within("dialog"), warning);
    save(section);
  }
}
