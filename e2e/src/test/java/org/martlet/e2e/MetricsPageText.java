package org.martlet.e2e;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// `docs/reference/metrics.md`, made of what running servers serve.
final class MetricsPageText {
  private static final int SERVERS = 3;

  private static final String HEAD =
      """
      # Metrics

      Every server process answers `GET /metrics` in Prometheus' text format. These requests need no signature. Storage servers answer on the ports of their services, a
      proxy on the port in `[metrics]` of `proxy-server.toml` (none by default; never the port of clients). Each port of a process serves all of its metrics.

      `etc/prometheus/` has a scrape configuration and alert rules, `etc/grafana/martlet.json` a dashboard. [alerts.md](../run/alerts.md) says what each alert means,
      and what to do.

      - Units are seconds and bytes. The names of counters end in `_total`, those of points in time in `_timestamp_seconds` (since 1970).
      - A histogram `x` has the series `x_bucket{le}`, `x_sum` and `x_count`, and `x_max` beside it: the largest value of the last minutes.
      - Only the [metrics of buckets](../use/quotas.md#metrics) have names that clients choose, and only they need a token. Unusual verbs are `OTHER`, policies above 31 `other`. `resource` is `account`, `container`, `object`,
        `batch` (many rows at once), `replication` or `other`. `policy` is `none` if a request concerns no object. `status` is the first digit of the code, such as `2xx`.
      - In the S3 API, a bucket counts as `container`, and the list of buckets as `account`. A proxy's `server` is `proxy`, and `s3` for the port of `[s3]`.
        At object servers, the PUT and GET of a fragment count as `object`, and other requests about fragments as `replication`.
      - Reading the metrics of a device never blocks, since the process does not ask the device for them. A value that is not known yet is `NaN`.

      This page is generated from a running cluster: `mvn verify -pl e2e -am -Dit.test=MetricsIT -Dmetrics.write=true` writes it. Without the option, the test fails if the page differs.
      """;

  /// Titles by the beginning of the names, in the order of the page.
  private static final List<Map.Entry<String, String>> SECTIONS =
      List.of(
          Map.entry("martlet_http_", "Requests and connections"),
          Map.entry("martlet_proxy_", "Proxy"),
          Map.entry("martlet_console_", "Proxy with the web console"),
          Map.entry("martlet_object_", "Object devices"),
          Map.entry("martlet_listing_", "Devices with listings"),
          Map.entry("martlet_bucket", "Buckets"),
          Map.entry("martlet_replication_", "Replication"),
          Map.entry("martlet_service_", "Background services"),
          Map.entry("martlet_jobs", "The list of jobs and services"),
          Map.entry("martlet_ring_", "Rings"),
          Map.entry("", "Processes"));

  private MetricsPageText() {}

  /// Whether a metric depends on the machine, the collector or what happened to happen: such are
  /// not in the page.
  static boolean isLeftOut(String name) {
    return name.startsWith("jvm_gc_") && !name.equals("jvm_gc_overhead");
  }

  /// @param metrics of a proxy, an object server and a container server
  static String of(List<ScrapedMetrics.Metric> metrics) {
    StringBuilder page = new StringBuilder(HEAD);
    List<ScrapedMetrics.Metric> left = new ArrayList<>(metrics);
    left.removeIf(metric -> isLeftOut(metric.name()) || isMaximum(metric, metrics));
    for (Map.Entry<String, String> section : SECTIONS) {
      List<ScrapedMetrics.Metric> here =
          left.stream().filter(metric -> metric.name().startsWith(section.getKey())).toList();
      left.removeAll(here);
      page.append("\n## ").append(section.getValue()).append("\n\n");
      if (section.getKey().isEmpty()) {
        page.append(
            "Beside these there are `jvm_gc_…`: which ones depends on the collector and on what it"
                + " has done.\n\n");
      }
      page.append("| metric | type | labels | unit | served by | what |\n");
      page.append("| --- | --- | --- | --- | --- | --- |\n");
      here.forEach(metric -> page.append(row(metric)));
    }
    return page.toString();
  }

  private static boolean isMaximum(
      ScrapedMetrics.Metric metric, List<ScrapedMetrics.Metric> metrics) {
    return metrics.stream()
        .anyMatch(
            other ->
                other.type().equals("histogram") && metric.name().equals(other.name() + "_max"));
  }

  private static String row(ScrapedMetrics.Metric metric) {
    String labels =
        metric.labels().isEmpty() ? "" : "`" + String.join("`, `", metric.labels()) + "`";
    return String.join(
            " | ",
            "| `" + metric.name() + "`",
            metric.type(),
            labels,
            unit(metric.name()),
            servers(metric.servers()),
            metric.help().replace("|", "\\|"))
        + " |\n";
  }

  private static String unit(String name) {
    String bare = name.replaceFirst("_total$", "");
    for (String unit : List.of("bytes_per_second", "seconds", "bytes")) {
      if (bare.endsWith("_" + unit)) {
        return unit.replace('_', ' ');
      }
    }
    return "";
  }

  private static String servers(Set<String> servers) {
    return servers.size() == SERVERS ? "all" : String.join(", ", servers);
  }
}
