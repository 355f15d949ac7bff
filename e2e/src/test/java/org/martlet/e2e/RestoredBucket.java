package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.martlet.cli.restore.RestoreBucketCommand;
import org.martlet.common.runtime.Waiting;
import picocli.CommandLine;

/// A new bucket with versioning, `martlet restore` in this process, and the admin API.
///
/// @param cluster the option with which commands find it
record RestoredBucket(String cluster, Tenant tenant, SwiftClient swift, String name) {

  static RestoredBucket create(String cluster, Tenant tenant, String name) throws IOException {
    return create(cluster, tenant, name, "X-Versions-Enabled", "true");
  }

  static RestoredBucket create(String cluster, Tenant tenant, String name, String... headers)
      throws IOException {
    SwiftClient swift = tenant.client();
    assertThat(swift.put("/" + name, new byte[0], headers).statusCode()).isBetween(201, 202);
    return new RestoredBucket(cluster, tenant, swift, name);
  }

  /// @return the version's id
  String put(String object, String body, String... headers) {
    try {
      var response = swift.put(path(object), body.getBytes(UTF_8), headers);
      assertThat(response.statusCode()).isEqualTo(201);
      return response.headers().firstValue("X-Object-Version-Id").orElse("null");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String path(String object) {
    return "/" + name + "/" + object;
  }

  /// The body, or the status.
  String get(String object) throws IOException {
    var response = swift.get(path(object));
    return response.statusCode() == 200
        ? new String(response.body(), UTF_8)
        : "" + response.statusCode();
  }

  /// As an operator.
  String restore(int exitCode, String options) {
    String line =
        "%s --account %s --auth %s %s %s"
            .formatted(name, tenant.account(), tenant.url(), cluster, options);
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(new RestoreBucketCommand())
            .setOut(both)
            .setErr(both)
            .execute(line.split(" "));
    assertThat(code).as("%s: %s", options, output).isEqualTo(exitCode);
    return output.toString().replaceAll(" +", " ");
  }

  /// @return the status and the body
  String api(SwiftClient user, String method, String target, String body) throws Exception {
    String url =
        "%s/api/v1/buckets/%s%saccount=%s&bucket=%s"
            .formatted(
                tenant.url(), target, target.contains("?") ? "&" : "?", tenant.account(), name);
    try (HttpClient http = HttpClient.newHttpClient()) {
      var response =
          http.send(
              HttpRequest.newBuilder(URI.create(url))
                  .header("X-Auth-Token", user.token())
                  .method(method, HttpRequest.BodyPublishers.ofString(body))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }

  String awaitEnd() {
    Waiting.await(
        "the restore", Duration.ofMinutes(3), () -> !restore(0, "--status").contains("running:"));
    return restore(0, "--status");
  }
}
