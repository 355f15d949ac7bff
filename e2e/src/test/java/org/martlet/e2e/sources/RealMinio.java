package org.martlet.e2e.sources;

import com.google.common.io.Resources;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/// MinIO with one drive, a region, and a key for SSE-S3.
public final class RealMinio extends RealS3 {
  public RealMinio(Path work) throws IOException {
    super(work, "eu-home-1");
    start();
  }

  /// How many GETs of objects it has served since its start.
  long objectReads() throws IOException {
    return Resources.readLines(
            URI.create(url() + "/minio/metrics/v3/api/requests").toURL(), StandardCharsets.UTF_8)
        .stream()
        .filter(line -> line.matches("minio_api_requests_total.*\"GetObject\".*"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  @Override
  void launch() {
    run(
        ports.getFirst(),
        Map.of(
            "MINIO_UPDATE",
            "off",
            "MINIO_BROWSER",
            "off",
            "MINIO_PROMETHEUS_AUTH_TYPE",
            "public",
            "MINIO_ROOT_USER",
            ACCESS_KEY,
            "MINIO_ROOT_PASSWORD",
            SECRET,
            "MINIO_SITE_REGION",
            region,
            "MINIO_KMS_SECRET_KEY",
            "main:" + Base64.getEncoder().encodeToString(new byte[32])),
        "%s server %s/data --certs-dir %s/certs --address 127.0.0.1:%d"
            .formatted(installed("minio/bin/minio"), work, work, ports.getFirst()));
    awaitBuckets();
  }
}
