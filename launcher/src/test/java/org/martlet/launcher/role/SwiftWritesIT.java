package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.WholeListing;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

/// Exclusive writes through the Swift API, and its large objects and symlinks in S3's listings.
class SwiftWritesIT extends CopyCase {
  private static final int WRITERS = 6;
  private static final int ROUNDS = Integer.getInteger("race.rounds", 5);

  private int buckets;
  private String parts;

  @BeforeEach
  void newBucket() {
    bucket = ObjectPath.container("AUTH_test", "bucket" + buckets++);
    parts = bucket.container() + "-parts";
    send("PUT", bucket, "");
    send("PUT", "/AUTH_test/" + parts, "");
    send("PUT", "/AUTH_test/" + parts + "/p1", "one");
    send("PUT", "/AUTH_test/" + parts + "/p2", "two");
  }

  private HttpResponse<String> create(String kind, String name, int writer) {
    String target = "/v1" + bucket + "/" + name;
    List<String> fields =
        switch (kind) {
          case "dynamic" -> List.of("X-Object-Manifest", parts + "/p");
          case "symlink" -> List.of("X-Symlink-Target", parts + "/p1");
          default -> List.of("Content-Type", "a/b");
        };
    String body =
        switch (kind) {
          case "static" -> "[{\"path\":\"" + parts + "/p1\"}]";
          case "dynamic", "symlink" -> "";
          default -> "of " + writer;
        };
    return request(
        "PUT",
        kind.equals("static") ? target + "?multipart-manifest=put" : target,
        body,
        fields.get(0),
        fields.get(1),
        "If-None-Match",
        "*",
        "X-Object-Meta-Writer",
        "" + writer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "versioned", "archived", "static", "dynamic", "symlink"})
  void exactlyOneOfSeveralWritersCreatesAName(String kind) throws Exception {
    switch (kind) {
      case "versioned" -> send("POST", bucket, "", "X-Versions-Enabled", "true");
      case "archived" -> send("POST", bucket, "", "X-History-Location", parts);
      default -> {}
    }
    for (int round = 0; round < ROUNDS; round++) {
      String name = "name" + round;
      List<Integer> statuses;
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Callable<Integer>> writers =
            IntStream.range(0, WRITERS)
                .<Callable<Integer>>mapToObj(n -> () -> create(kind, name, n).statusCode())
                .toList();
        statuses = threads.invokeAll(writers).stream().map(Future::resultNow).toList();
      }
      assertThat(statuses).containsOnly(201, 412).containsOnlyOnce(201);
      HttpResponse<String> stored = send("HEAD", bucket + "/" + name + "?symlink=get", "");
      assertThat(header(stored, "X-Object-Meta-Writer")).isEqualTo("" + statuses.indexOf(201));
    }
    assertThat(get("/AUTH_test/" + parts).lines()).containsExactly("p1", "p2");
  }

  @Test
  void aCopyOrAnArchiveWithTheConditionReplacesNothing() {
    send("PUT", bucket + "/o", "kept");
    String target = "/v1" + bucket + "/o";
    assertThat(
            request("PUT", target, "", "X-Copy-From", parts + "/p1", "If-None-Match", "*")
                .statusCode())
        .isEqualTo(304);
    assertThat(
            request("PUT", target + "?extract-archive=tar", "x", "If-None-Match", "*").statusCode())
        .isEqualTo(400);
    assertThat(get(bucket + "/o")).isEqualTo("kept");
  }

  private void assertListedAsRead(String name, long size) throws Exception {
    String etag = header(s3("HEAD", "/" + name, ""), "ETag").replace("\"", "");
    for (String query : List.of("", "?versions")) {
      assertThat(s3(query).replaceAll("\"|&quot;|&#34;", ""))
          .containsPattern(
              "<Key>%s</Key>((?!<Key>).)*<ETag>%s</ETag><Size>%d</Size>"
                  .formatted(name, etag, size));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void s3ListsWhatAReadReturnsAndSwiftWhatIsStored(boolean hasVersions) throws Exception {
    if (hasVersions) {
      send("POST", bucket, "", "X-Versions-Enabled", "true");
    }
    send("PUT", bucket + "/dynamic", "", "X-Object-Manifest", parts + "/p", "Content-Type", "a/b");
    send("PUT", bucket + "/empty", "", "Content-Type", "a/b");
    send("PUT", bucket + "/filled", "x", "X-Object-Manifest", parts + "/p", "Content-Type", "a/b");
    send("PUT", bucket + "/link", "", "X-Symlink-Target", bucket.container() + "/dynamic");
    send("PUT", bucket + "/posted", "", "Content-Type", "a/b");
    assertListedAsRead("posted", 0);
    send("POST", bucket + "/posted", "", "X-Object-Manifest", parts + "/p");
    send("PUT", bucket + "/stray", "", "X-Symlink-Target", parts + "/missing");
    send("PUT", "/AUTH_test/" + parts + "/p3", "three");

    Map<String, Integer> sizes =
        Map.of("dynamic", 11, "empty", 0, "filled", 11, "link", 11, "posted", 11);
    for (var size : sizes.entrySet()) {
      assertListedAsRead(size.getKey(), size.getValue());
    }
    List<ListedRow> rows = ListedRows.page(get(bucket + "?format=json").getBytes());
    assertThat(rows).extracting(ListedRow::size).containsExactly(0L, 0L, 1L, 0L, 0L, 0L);
    assertThat(rows.subList(0, 3)).extracting(ListedRow::type).containsOnly("a/b");
  }

  /// The rows of the bucket after the container servers have got a row as earlier releases sent it.
  private List<S3Row> withOldRow(String name) throws Exception {
    Timestamp at = now();
    ListingRow old = new ListingRow(name, at, at, at, false, 0, Md5.hex(new byte[0]), "a/b", 0);
    RowUpdate update = new RowUpdate(bucket, List.of(old));
    assertThat(service.layers().coding().writer().cluster().rows().store(update, "test")).isTrue();
    return new WholeListing(service.containers(), bucket, "", false)
        .after(caller(), WholeListing.Position.START, 10)
        .all();
  }

  @Test
  void onlyTheEmptyRowsOfEarlierReleasesAreLookedUp() throws Exception {
    send("PUT", bucket + "/dynamic", "", "X-Object-Manifest", parts + "/p");
    send("PUT", bucket + "/empty", "");
    send("PUT", bucket + "/full", BODY);

    assertThat(withOldRow("dynamic"))
        .extracting(S3Row::isIndirect)
        .containsExactly(true, false, false);
    assertListedAsRead("dynamic", 6);
  }

  @Test
  void theSegmentsAreAddedUpIfAReadTellsNoSize() throws Exception {
    send("PUT", bucket + "/dynamic", "", "X-Object-Manifest", parts + "/p");
    Objects withoutSizes =
        new ObjectLayer(service.layers().objects()) {
          @Override
          public Found read(Caller caller, ObjectPath path, Reading how)
              throws InterruptedException {
            return below.read(caller, path, how.withoutKeys());
          }
        };

    assertThat(
            new ListedContent(withoutSizes, service.containers())
                .resolve(caller(), bucket, withOldRow("dynamic")))
        .extracting(S3Row::bytes)
        .containsExactly(6L);
  }

  @Test
  void aListingTellsNothingAboutContentThatItsReaderMayNotSee() throws Exception {
    send("PUT", bucket + "/dynamic", "", "X-Object-Manifest", parts + "/p");
    send("PUT", bucket + "/link", "", "X-Symlink-Target", parts + "/p1");
    WholeListing listing = new WholeListing(service.containers(), bucket, "", false);
    List<S3Row> rows = listing.after(caller(), WholeListing.Position.START, 10).all();
    ListedContent content = new ListedContent(service.layers().objects(), service.containers());

    assertThat(content.resolve(caller(), bucket, rows))
        .extracting(S3Row::bytes)
        .containsExactly(6L, 3L);
    assertThat(content.resolve(new Stranger("test", Instant.now()), bucket, rows))
        .extracting(S3Row::bytes)
        .containsExactly(0L, 0L);
  }

  private record Stranger(String transactionId, Instant at) implements Caller {
    @Override
    public void must(Effect effect, ContainerInfo container) {
      throw new Failure(Failure.Kind.DENIED, "denied");
    }

    @Override
    public void concerns(int policyIndex) {}
  }
}
