package org.martlet.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.control.cluster.Cluster;

class PeersPageIT {
  @Test
  void withoutSignaturesNoClientCanReserveAStop(@TempDir Path directory) throws Exception {
    FakeMachines machines = new FakeMachines(directory, FakeMachines.replicated(3));
    Path file = directory.resolve("cluster.toml");
    Files.writeString(file, Files.readString(file) + "backend_auth = \"none\"\n");
    Cluster open = Cluster.load(file);
    PeersPage page =
        new PeersPage(
            open,
            machines.reach("m1"),
            open.signature(InstantSource.system()),
            Ticker.systemTicker());
    Headers forged = Headers.of(BackendHeaders.SIGNATURE, "any");

    try (Loopback loopback =
        Loopback.serving(
            page.before(other -> CompletableFuture.completedFuture(Response.empty(404))))) {
      Request reservation = Request.withoutBody("PUT", PeersPage.RESERVATION, forged);
      assertThat(loopback.exchange(reservation).status()).isEqualTo(404);
    }
  }
}
