package org.martlet.e2e.regions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;

/// One cluster in three regions, with delay between them.
@Tag("repair")
class RegionsIT {
  private static final int SIZE = 5 << 20;
  private static final int COUNT = 6;

  @TempDir Path root;
  private ThreeRegions regions;
  private List<SwiftClient> clients;

  private interface Requests {
    void send() throws IOException;
  }

  @AfterEach
  void stop() {
    regions.close();
  }

  @Test
  @Timeout(value = 14, unit = TimeUnit.MINUTES)
  void bodiesAreReadInTheirRegionAndAnyRegionMayBeCutOff() throws IOException {
    found();
    assertThat(crossing("write replicas", () -> write(0, "/plain/a"))).isBetween(1.9, 2.5);

    for (int region : ThreeRegions.ALL) {
      assertThat(crossing("read replicas", () -> read(region, "/plain/a"))).isLessThan(0.1);
    }
    assertThat(crossing("write 4+2", () -> write(0, "/coded/a"))).isBetween(0.95, 1.4);
    assertThat(crossing("read 4+2", () -> read(1, "/coded/a"))).isBetween(0.5, 1.2);

    regions.linksOf(2).forEach(WideLink::cut);
    assertThat(crossing("read without a region", () -> read(0, "/plain/a"))).isLessThan(0.1);
    assertThat(crossing("read 4+2 without it", () -> read(1, "/coded/a"))).isBetween(0.5, 0.8);
    assertThat(crossing("write without it", () -> write(0, "/plain/b"))).isBetween(0.95, 3.5);
    assertThat(clients.get(2).get("/plain/b0").statusCode()).isEqualTo(503);
    long before = regions.blobs(2, SIZE);
    assertThat(
            crossing(
                "repair",
                () -> {
                  regions.linksOf(2).forEach(WideLink::mend);
                  Waiting.await(
                      "the repair",
                      Duration.ofMinutes(3),
                      () -> regions.blobs(2, SIZE) >= before + COUNT);
                }))
        .isBetween(0.95, 3.5);
    assertThat(crossing("read what was repaired", () -> read(2, "/plain/b"))).isLessThan(0.5);

    regions.linksOf(0).forEach(WideLink::cut);
    assertThat(crossing("write 4+2 as replicas", () -> write(1, "/coded/b"))).isGreaterThan(0.95);
    for (String prefix : List.of("/plain/a", "/plain/b", "/coded/a", "/coded/b")) {
      read(2, prefix);
    }
    assertThat(clients.get(2).list("plain")).hasSize(2 * COUNT);
  }

  private void found() throws IOException {
    regions = new ThreeRegions(root);
    regions.start(0, "--region=west");
    regions.start(1, "--region=north", "--zone=hall");
    regions.start(2);
    assertThat(regions.martlet("cluster apply --yes")).contains("only some machines have a region");
    assertThat(regions.martlet("cluster place east.test --region east")).contains("Next:");
    String plan = regions.martlet("cluster apply --yes --erasure 4+2");

    assertThat(plan)
        .containsPattern("region east +nothing is lost, and all requests are served")
        .contains("north/hall", "All data is in its place.");
    clients = ThreeRegions.ALL.stream().map(regions::client).toList();
    clients.getFirst().createContainer("plain");
    assertThat(
            clients
                .getFirst()
                .put("/coded", new byte[0], "X-Storage-Policy", "ec-4-2")
                .statusCode())
        .isEqualTo(201);
  }

  /// The bytes between regions, for each byte of the objects.
  private double crossing(String what, Requests requests) throws IOException {
    long before = regions.bytes();
    Stopwatch time = Stopwatch.createStarted();
    requests.send();
    double share = (regions.bytes() - before) / ((double) COUNT * SIZE);
    System.out.printf("%s: %.4f bytes between regions for each byte, in %s%n", what, share, time);
    return share;
  }

  private static byte[] body(String path) {
    byte[] body = new byte[SIZE];
    new Random(path.hashCode()).nextBytes(body);
    return body;
  }

  private void write(int region, String prefix) throws IOException {
    for (int i = 0; i < COUNT; i++) {
      assertThat(clients.get(region).put(prefix + i, body(prefix + i)).statusCode()).isEqualTo(201);
    }
  }

  private void read(int region, String prefix) throws IOException {
    for (int i = 0; i < COUNT; i++) {
      var response = clients.get(region).get(prefix + i);
      assertThat(response.statusCode()).as(prefix + i).isEqualTo(200);
      assertThat(Arrays.equals(response.body(), body(prefix + i))).isTrue();
    }
  }
}
