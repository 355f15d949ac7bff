package org.martlet.proxyserver.service;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.proxyserver.service.MemoryUploads.photo;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Selection;
import org.martlet.proxyserver.service.container.Caller;
import org.martlet.proxyserver.service.container.SharedMemory;
import org.martlet.proxyserver.service.large.StaticLargeObjects;
import org.martlet.proxyserver.service.object.Found;
import org.martlet.proxyserver.service.object.Reading;
import org.martlet.proxyserver.service.seal.Encryption;

/// Downloads of an object of the most parts, whose manifest goes while they run.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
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
    return new StaticLargeObjects(uploads.memory, heap, (id, body) -> body).read(caller, FILM, how);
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
  void aDownloadKeepsLessThanHalfAMebibyteAndOnlyUntilItsEnd() throws Exception {
    SharedMemory heap = new SharedMemory(64 << 20);
    Found found = open(heap, Reading.content());
    assertThat((64 << 20) - heap.left()).isBetween(1L, 512L << 10);
    text(found);
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  @Test
  void withoutAnyShareOfMemoryAThousandPartsAreKeptAndMoreAreStillServed() throws Exception {
    SharedMemory none = new SharedMemory(0);
    assertThat(text(open(none, Reading.content()))).isEqualTo(content.toString());
    Found found = open(none, Reading.content().withRange(new ByteRange(5_000, 10_000)));
    uploads.memory.all.remove(FILM);
    assertThat(text(found)).isEqualTo(content.substring(5_000, 10_000));
  }
}
