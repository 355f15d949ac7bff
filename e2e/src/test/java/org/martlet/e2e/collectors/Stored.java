package org.martlet.e2e.collectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.e2e.SwiftClient;

/// A version that a writer has left, and that no collector may harm.
record Stored(String bucket, Sample sample) {
  /// Reads all its bytes, by Swift's API: its tokens work whatever the server's clock says.
  ///
  /// @return what is wrong with it
  Optional<String> damage(SwiftClient client) {
    try {
      return read(client).map(fault -> this + ": " + fault);
    } catch (IOException e) {
      return Optional.of(this + ": " + e);
    }
  }

  private Optional<String> read(SwiftClient client) throws IOException {
    String target = "/" + bucket + "/" + sample.name();
    if (!sample.isCurrent()) {
      List<String> ids = noncurrentVersions(client);
      if (ids.size() != 1) {
        return Optional.of("the listing has the noncurrent versions " + ids);
      }
      target += "?version-id=" + ids.getFirst();
    }
    HttpResponse<byte[]> response = client.get(target);
    if (response.statusCode() != 200) {
      return Optional.of(response.statusCode() + " " + new String(response.body(), UTF_8).strip());
    }
    int first = Arrays.mismatch(response.body(), sample.bytes());
    return first < 0 ? Optional.empty() : Optional.of("differs from byte " + first + " on");
  }

  /// Without delete markers.
  private List<String> noncurrentVersions(SwiftClient client) throws IOException {
    byte[] listing = client.get("/" + bucket + "?versions&prefix=" + sample.name()).body();
    return Json.MAPPER
        .readTree(listing)
        .valueStream()
        .filter(row -> !row.path("is_latest").asBoolean())
        .filter(row -> !row.path("content_type").asString().startsWith("application/x-deleted"))
        .map(row -> row.path("version_id").asString())
        .toList();
  }

  @Override
  public String toString() {
    return bucket + "/" + sample.name() + (sample.isCurrent() ? "" : " (noncurrent)");
  }
}
