package org.martlet.containerserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Response;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.containerserver.server.TestCluster.Answer;
import org.martlet.containerserver.server.usage.BucketMetricsConfig;

/// Listings of the largest rows that there can be, with the smallest memory that can be configured.
class LargeListingIT {
  private static final String CONTAINER = "/d1/9/.large/c";
  private static final int ROWS = 2_000;
  private static final int BATCH = 400;
  private static final String LONG = "n".repeat(1_024 - 9);
  private static final String TYPE = "text/" + "t".repeat(8_187);

  @TempDir private Path directory;
  private TestCluster cluster;

  @BeforeEach
  void start() throws Exception {
    RequestLimits usual = RequestLimits.DEFAULT;
    ContainerServerConfig config = ContainerServerConfig.on("127.0.0.1", 0, 0, directory);
    RequestLimits smallest =
        new RequestLimits(
            usual.threads(),
            usual.queue(),
            usual.queueWait(),
            usual.batches(),
            ByteSize.ofMiB(32),
            100_000,
            usual.space());
    cluster =
        TestCluster.on(
            directory,
            new ContainerServerConfig(
                config.containers(),
                config.accounts(),
                config.tls(),
                config.devices(),
                smallest,
                config.store(),
                config.metadata(),
                config.reports(),
                BucketMetricsConfig.DEFAULT));
    assertThat(cluster.container("PUT", CONTAINER, "X-Timestamp", "1").status()).isEqualTo(201);
    for (int from = 0; from < ROWS; from += BATCH) {
      update(from, false, 2);
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static String name(int number) {
    return "d%03d/%04d".formatted(number / 10, number) + LONG;
  }

  private void update(int from, boolean deleted, long second) {
    Timestamp at = Timestamp.parse(Long.toString(second));
    List<ListingRow> rows =
        IntStream.range(from, from + BATCH)
            .mapToObj(
                n -> new ListingRow(name(n), at, at, at, deleted, 1, "", deleted ? "" : TYPE, 0))
            .toList();
    UpdateBatch.RowUpdate update =
        new UpdateBatch.RowUpdate(ObjectPath.container(".large", "c"), rows);
    Answer answer = cluster.container("UPDATE", "/d1", UpdateBatch.encodeRows(List.of(update)));
    assertThat(answer.body()).contains("201");
  }

  private static List<String> names(String listing, String pattern) {
    return Pattern.compile(pattern).matcher(listing).results().map(at -> at.group(1)).toList();
  }

  private static List<String> expected() {
    return IntStream.range(0, ROWS).mapToObj(LargeListingIT::name).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "json \"name\":\"([^\"]+)\"",
        "xml <name>([^<]+)</name>",
        "plain (?m)^(.+)$",
      })
  void areSentWholeWithTheirLength(String form) {
    String[] parts = form.split(" ", 2);
    Answer answer = cluster.container("GET", CONTAINER + "?limit=100000&format=" + parts[0]);
    assertThat(answer.status()).isEqualTo(200);
    assertThat(names(answer.body(), parts[1])).isEqualTo(expected());
    assertThat(answer.header("Content-Length")).isEqualTo("" + answer.body().length());
    assertThat(answer.header("X-Container-Object-Count")).isEqualTo("" + ROWS);
  }

  @Test
  void areSentBackwardsAndByDirectory() {
    Answer backwards = cluster.container("GET", CONTAINER + "?reverse=true&format=json");
    assertThat(names(backwards.body(), "\"name\":\"([^\"]+)\"")).isEqualTo(expected().reversed());
    Answer directories = cluster.container("GET", CONTAINER + "?delimiter=/&prefix=d");
    assertThat(directories.body().lines()).hasSize(ROWS / 10).contains("d000/", "d199/");
  }

  @Test
  void whoDoesNotReadKeepsNobodyWaitingAndGetsWhatThereWas() throws Exception {
    List<Response> unread = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      unread.add(cluster.open(CONTAINER + "?format=json"));
    }
    for (int from = 0; from < ROWS; from += BATCH) {
      update(from, true, 3);
    }
    assertThat(unread).allMatch(answer -> answer.status() == 200);
    assertThat(cluster.container("GET", CONTAINER).status()).isEqualTo(204);

    byte[] late = Bodies.readAll(unread.getLast().body(), 64 << 20).get(30, TimeUnit.SECONDS);
    assertThat(names(new String(late, StandardCharsets.UTF_8), "\"name\":\"([^\"]+)\""))
        .isEqualTo(expected());
    unread.forEach(answer -> answer.body().close());
  }
}
