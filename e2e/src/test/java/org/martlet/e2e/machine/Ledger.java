package org.martlet.e2e.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.martlet.e2e.SwiftClient;

/// The objects that a cluster has acknowledged in one bucket.
public final class Ledger {
  public static final String BUCKET = "photos";

  private final Map<String, byte[]> bodies = new TreeMap<>();
  private final Random random = new Random(1);

  public void write(SwiftClient client, String name, int bytes) throws IOException {
    byte[] body = new byte[bytes];
    random.nextBytes(body);
    assertThat(client.put("/" + BUCKET + "/" + name, body).statusCode()).as(name).isEqualTo(201);
    bodies.put(name, body);
  }

  /// By name, in the order of a listing.
  public Map<String, byte[]> bodies() {
    return Collections.unmodifiableMap(bodies);
  }

  /// Reads all objects and the listing, which may have further names.
  public void check(SwiftClient client) throws IOException {
    for (Map.Entry<String, byte[]> entry : bodies.entrySet()) {
      HttpResponse<byte[]> response = client.get("/" + BUCKET + "/" + entry.getKey());
      assertThat(response.statusCode()).as(entry.getKey()).isEqualTo(200);
      assertThat(Arrays.equals(response.body(), entry.getValue())).as(entry.getKey()).isTrue();
    }
    if (!bodies.isEmpty()) {
      assertThat(client.list(BUCKET)).containsAll(bodies.keySet());
    }
  }
}
