package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.martlet.common.runtime.Waiting;
import org.martlet.proxyserver.jobs.BackfillRequests;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An operator has the stored objects of one bucket after the other encrypted in place.
///
/// Threads: one at a time.
final class Rewrites {
  private static final Duration END = Duration.ofMinutes(3);
  private static final String ORDER =
      """
      {"account": "%s", "bucket": "%s", "bytes_per_second": 33554432, "objects_per_second": 50}""";

  private final List<ProxyClient> proxies;
  private final Findings findings;
  private int jobs;
  private long encrypted;

  Rewrites(Environment shared) {
    this.proxies = shared.proxies().all().stream().map(Gateway::operator).toList();
    this.findings = shared.findings();
  }

  /// Starts the next job if none runs.
  void act(List<String> buckets) {
    JsonNode last = ask("GET", "");
    String order = ORDER.formatted(ProxyClient.ACCOUNT, buckets.get(jobs % buckets.size()));
    if (hasEnded(last) && !ask("PUT", order).isMissingNode()) {
      jobs++;
      encrypted += last.at("/encrypted/objects").asLong(0);
    }
  }

  /// Replicas differ while a job runs.
  void awaitEnd() {
    if (!Waiting.until(END, () -> hasEnded(ask("GET", "")))) {
      findings.add("STUCK", "the encryption of stored objects: " + ask("GET", ""));
    }
  }

  String figures() {
    return jobs + " jobs have encrypted " + encrypted + " objects in place";
  }

  private static boolean hasEnded(JsonNode job) {
    return List.of("none", "done").contains(job.path("state").asString(""));
  }

  private JsonNode ask(String method, String body) {
    JsonMapper json = JsonMapper.shared();
    try {
      HttpResponse<byte[]> answer =
          proxies
              .get(jobs % proxies.size())
              .call(
                  method,
                  BackfillRequests.START.path().toString(),
                  Content.bytes(body),
                  "Content-Type",
                  "application/json");
      return answer.statusCode() == 200 ? json.readTree(answer.body()) : json.missingNode();
    } catch (IOException e) {
      return json.missingNode();
    }
  }
}
