package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Json;
import org.martlet.control.status.ClusterStatus;

/// The admin API of a proxy that has no console.
@Tag("operations")
class WithoutConsoleIT extends NodeCase {
  WithoutConsoleIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    String receiver =
        """
        [[event_receiver]]
        name = "never-used"
        url = "http://127.0.36.1:9/hush"
        secret = "hush, a secret that is long"
        """;
    Files.writeString(root.resolve("cluster.toml"), receiver, StandardOpenOption.APPEND);
  }

  private String api(String path) {
    return request("GET", "/api/v1/" + path, "").body();
  }

  @Test
  void itShowsTheCluster() {
    assertThat(Json.MAPPER.readValue(api("cluster/status"), ClusterStatus.class).devices())
        .hasSize(2);
    assertThat(api("cluster/history")).contains("\"since\"");
    assertThat(api("cluster/machines")).contains("BY_HAND");
    assertThat(api("jobs")).contains("expirer");
  }

  @Test
  void itListsReceiversWithoutTheirSecrets() {
    assertThat(api("receivers"))
        .contains("arn:martlet:sqs::never-used:webhook", "\"servers\":1", "\"waiting\":0")
        .doesNotContain("hush");
  }

  @Test
  void aQuotaInOneStoragePolicyIsThatOfSwiftsHeader() {
    request("PUT", "/api/v1/quotas/a?policy=silver", "{\"bytes\":7}");

    assertThat(
            send("HEAD", "/AUTH_a", "").headers().firstValue("X-Account-Quota-Bytes-Policy-silver"))
        .hasValue("7");
    assertThat(api("quotas/a?policy=silver")).contains("\"bytes\":7");
    assertThat(api("quotas/a")).contains("\"bytes\":null");
    assertThat(api("quotas/a?policy=lead")).contains("InvalidRequest");
  }

  @Test
  void aQuotaUnderItsOlderNameIsShownAndRemoved() {
    send("POST", "/AUTH_b", "", "X-Account-Meta-Quota-Bytes", "1");
    assertThat(api("quotas/b")).contains("\"bytes\":1");

    request("PUT", "/api/v1/quotas/b", "{}");

    assertThat(api("quotas/b")).contains("\"bytes\":null");
  }
}
