package org.martlet.keymanager;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.martlet.keymanager.KeyManagerException.Kind;

class FakeBarbicanIT extends BarbicanContract {
  @Override
  TestBarbican start() throws IOException {
    return TestBarbican.fake(clock);
  }

  @Test
  void thePageOfALoadBalancerIsNeitherAKeyNorALostKey() throws Exception {
    for (int status : new int[] {200, 404, 503}) {
      JsonServer.Reply page = new JsonServer.Reply(status, "<p>We will be back soon.".repeat(2));
      try (JsonServer other = new JsonServer((exchange, body) -> page)) {
        BarbicanKeys keys =
            new BarbicanKeys(
                (BarbicanConfig) config(server.table().replace(server.url, other.url())), clock);
        for (FetchingManager.Purpose purpose : FetchingManager.Purpose.values()) {
          fails(Kind.UNAVAILABLE, () -> keys.fetch(key, purpose));
        }
      }
    }
  }
}
