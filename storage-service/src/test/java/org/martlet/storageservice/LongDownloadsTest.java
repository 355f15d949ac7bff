package org.martlet.storageservice;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.storageservice.MemoryUploads.photo;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Selection;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Origin;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.Encryption;

/// Downloads of an object of the most parts, whose manifest goes while they run.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LongDownloadsTest {
  private static final int PARTS = 10_000;
  private static final ObjectPath FILM = photo("film");

  private final MemoryUploads uploads = new MemoryUploads();
  private final Caller caller = new AnyCaller();
  private final StringBuilder content = new StringBuilder();
  private MemoryObjects.Kept manifest;

  @BeforeAll
  void upload() throws InterruptedException {
    Uploads to = uploads.uploads();
    OpenUpload upload = to.begin(caller, FILM, new Headers(), Encryption.BY_DEFAULT);
    Map<Integer, String> etags = new TreeMap<>();
    for (int number = 1; number <= PARTS; number++) {
      String text = "%05d".formatted(number);
      content.append(text);
      uploads.now = uploads.now.plusSeconds(1);
      Body body = Body.of(text.getBytes(US_ASCII));
      etags.put(
          number, to.put(caller, upload, number, body, Optional.empty(), Headers::new).etag());
    }
    to.complete(caller, upload, etags, 1, Optional.empty(), parts -> new Headers());
    manifest = uploads.memory.all.get(FILM);
  }

  @BeforeEach
  void restore() {
    uploads.memory.all.put(FILM, manifest);
  }

  private Found open(SharedMemory heap, Reading how) throws InterruptedException {
    return layer(heap).read(caller, FILM, how);
  }

  private StaticLargeObjects layer(SharedMemory heap) {
    return new StaticLargeObjects(uploads.memory, heap, (id, body) -> body);
  }

  private Found open(Reading how) throws InterruptedException {
    return open(new SharedMemory(1 << 30), how);
  }

  private static String text(Found found) throws HttpFault {
    return new String(new BlockingBody(found.body()).readAll(1 << 20), US_ASCII);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDownloadOutlastsItsObject(boolean isOverwritten) throws Exception {
    Found found = open(Reading.content());
    uploads.memory.all.remove(FILM);
    if (isOverwritten) {
      uploads.keep(FILM, "another");
    }
    assertThat(text(found)).isEqualTo(content.toString());
  }

  @Test
  void soDoesARange() throws Exception {
    for (ByteRange range : List.of(new ByteRange(7, 49_998), new ByteRange(20_000, 35_000))) {
      restore();
      Found found = open(Reading.content().withRange(range));
      uploads.memory.all.remove(FILM);
      assertThat(text(found)).isEqualTo(content.substring((int) range.start(), (int) range.end()));
    }
  }

  @Test
  void soDoSeveralRanges() throws Exception {
    Headers request = Headers.of("Range", "bytes=30000-30009,12002-12006,-7");
    Selection ranges =
        Selection.of(Optional.empty(), RangeRequest.in(request), Conditions.in(request));
    Found found = open(Reading.content().with(ranges));
    uploads.memory.all.remove(FILM);
    assertThat(text(found)).contains("\n0600106002\r", "\n40102\r", "\n9910000\r");
  }

  @Test
  void aDownloadKeepsLessThan128KiBAndOnlyUntilItsEnd() throws Exception {
    SharedMemory heap = new SharedMemory(64 << 20);
    Found found = open(heap, Reading.content());
    assertThat((64 << 20) - heap.left()).isBetween(1L, 128L << 10);
    text(found);
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  /// Begins downloads until one is refused.
  private List<Found> asManyAsFit(SharedMemory heap) throws InterruptedException {
    List<Found> begun = new ArrayList<>();
    try {
      while (begun.size() < 10) {
        begun.add(open(heap, Reading.content()));
      }
    } catch (MemoryFailure refused) {
      assertThat(refused).hasMessageContaining("try again later");
      assertThat(refused.kind()).isEqualTo(Failure.Kind.UNAVAILABLE);
    }
    return begun;
  }

  @Test
  void everyDownloadThatHasBegunEndsHoweverManyAreAskedFor() throws Exception {
    SharedMemory heap = new SharedMemory(500 << 10);
    List<Found> begun = asManyAsFit(heap);
    uploads.memory.all.remove(FILM);
    for (Found found : begun) {
      assertThat(text(found)).isEqualTo(content.toString());
    }
    assertThat(begun).hasSizeBetween(2, 9);
    assertThat(heap.left()).isEqualTo(500 << 10);
  }

  @Test
  void aTenantWhoIsRefusedLeavesRoomForAnother() throws Exception {
    SharedMemory heap = new SharedMemory(600 << 10);
    List<Found> begun = asManyAsFit(heap);
    Found other = layer(heap).read(new User("other:user"), FILM, Reading.content());
    uploads.memory.all.remove(FILM);
    assertThat(text(other)).isEqualTo(content.toString());
    begun.forEach(found -> found.body().close());
    assertThat(heap.left()).isEqualTo(600 << 10);
  }

  @Test
  void withoutAnyShareOfMemoryThousandsOfPartsAreKept() throws Exception {
    ByteRange range = new ByteRange(5_000, 22_500);
    Found found = open(new SharedMemory(0), Reading.content().withRange(range));
    uploads.memory.all.remove(FILM);
    assertThat(text(found)).isEqualTo(content.substring(5_000, 22_500));
  }

  @Test
  void asASegmentOfAnotherObjectItIsHeldAndOutlastsItsDeletion() throws Exception {
    uploads.keep(photo("intro"), "intro");
    ObjectPath both = photo("both");
    String text =
        """
        [{"name": "/photos/intro", "bytes": 5, "hash": "%s"},
         {"name": "/photos/film", "bytes": 50000, "hash": "%s"}]"""
            .formatted(
                Md5.hex("intro".getBytes(US_ASCII)),
                manifest.attributes().get(Attributes.SLO_ETAG));
    Headers attributes = Headers.of(Attributes.SLO_FLAG, "True").set(Attributes.SLO_SIZE, 50_005);
    uploads.memory.all.put(both, new MemoryObjects.Kept(attributes, text.getBytes(US_ASCII)));
    List<String> held = new CopyOnWriteArrayList<>();
    StaticLargeObjects.Holding holding =
        (id, body) -> {
          held.add(id);
          uploads.memory.all.remove(FILM);
          return body;
        };
    Found found =
        new StaticLargeObjects(uploads.memory, new SharedMemory(0), holding)
            .read(caller, both, Reading.content());
    assertThat(text(found)).isEqualTo("intro" + content);
    assertThat(held).containsExactly(manifest.attributes().get(Attributes.UPLOAD_ID));
  }

  @Test
  void partsMayHaveAnySizesNumbersAndTimesButNoOtherContent() throws Exception {
    Random random = new Random(1);
    MemoryUploads own = new MemoryUploads();
    OpenUpload upload = own.uploads().begin(caller, FILM, new Headers(), Encryption.BY_DEFAULT);
    Map<Integer, String> etags = new TreeMap<>();
    StringBuilder all = new StringBuilder();
    for (int number = 1; number <= PARTS; number += 1 + random.nextInt(70)) {
      String text = (number + ",").repeat(1 + random.nextInt(100));
      all.append(text);
      Uploads proxy = own.uploads(Duration.ofMillis(random.nextInt() >> random.nextInt(32)));
      Body body = Body.of(text.getBytes(US_ASCII));
      etags.put(
          number, proxy.put(caller, upload, number, body, Optional.empty(), Headers::new).etag());
    }
    own.uploads().complete(caller, upload, etags, 1, Optional.empty(), parts -> new Headers());
    var layer = new StaticLargeObjects(own.memory, new SharedMemory(0), (id, body) -> body);
    Found found = layer.read(caller, FILM, Reading.content());
    MemoryObjects.Kept list = own.memory.all.remove(FILM);
    assertThat(text(found)).isEqualTo(all.toString());

    own.memory.all.put(FILM, list);
    ObjectPath first =
        own.memory.all.keySet().stream()
            .filter(path -> String.valueOf(path.object()).contains("/bytes/00001/"))
            .findAny()
            .orElseThrow();
    own.keep(first, "x".repeat(own.memory.all.get(first).bytes().length));
    assertThatThrownBy(() -> layer.read(caller, FILM, Reading.content()))
        .isInstanceOf(LostFailure.class);
  }

  private record User(String login) implements Caller {
    @Override
    public Origin origin() {
      return new Origin(EventKind.CREATED_BY_PUT, login, "");
    }

    @Override
    public String transactionId() {
      return "tx2";
    }

    @Override
    public Instant at() {
      return Instant.EPOCH;
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}
  }
}
