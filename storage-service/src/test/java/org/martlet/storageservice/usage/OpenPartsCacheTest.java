package org.martlet.storageservice.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.CachedInfo;

class OpenPartsCacheTest {
  private static final Duration LIFE = Duration.ofMinutes(1);
  private static final ObjectPath ACCOUNT = ObjectPath.account("a");
  private static final ObjectPath BUCKET = ObjectPath.container("a", "b");

  private final MemoryListings listings = new MemoryListings();
  private final Ticker ticker =
      new Ticker() {
        @Override
        public long read() {
          return nanos;
        }
      };
  private final OpenPartsCache open =
      new OpenPartsCache(listings, new CachedInfo(listings, LIFE, 1 << 20, ticker), LIFE, ticker);
  private long nanos;

  @BeforeEach
  void create() {
    listings.create(BUCKET, 0);
  }

  private String upload(ObjectPath bucket, int parts, long size) {
    String id = listings.begin(bucket, "key");
    for (int number = 1; number <= parts; number++) {
      listings.part(bucket, id, number, size);
    }
    return id;
  }

  @Test
  void allAttemptsAtThePartsOfOpenUploadsCount() {
    listings.end(BUCKET, upload(BUCKET, 2, 1_000));
    String id = upload(BUCKET, 3, 10);
    listings.end(BUCKET, upload(BUCKET, 2, 1_000));
    upload(BUCKET, 0, 0);
    upload(BUCKET, 1, 100);
    listings.part(BUCKET, id, 2, 7);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(137);
    listings.end(BUCKET, id);
    assertThat(open.cached(BUCKET).bytes()).isEqualTo(137);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(100);
  }

  @Test
  void anAccountHasThePartsOfItsExistingContainersByPolicy() {
    ObjectPath silver = ObjectPath.container("a", "b~uploads");
    ObjectPath deleted = ObjectPath.container("a", "deleted");
    ObjectPath foreign = ObjectPath.container("other", "b");
    listings.create(silver, 1);
    listings.create(deleted, 0);
    listings.create(foreign, 0);
    upload(BUCKET, 1, 1);
    upload(silver, 1, 20);
    upload(deleted, 1, 300);
    upload(foreign, 1, 4_000);
    listings.delete(deleted);
    OpenParts parts = open.current(ACCOUNT);
    assertThat(parts.bytes()).isEqualTo(21);
    assertThat(parts.bytesOf(new StoragePolicy(1, "silver", false, false))).isEqualTo(20);
    assertThat(parts.bytesIn("b")).isEqualTo(1);
  }

  @Test
  void thePartsOfEndedUploadsAreSkipped() {
    String id = upload(BUCKET, OpenPartsCount.PAGE + 1, 1);
    listings.part(BUCKET, id, OpenPartsCount.PAGE, 2);
    listings.end(BUCKET, upload(BUCKET, 5 * OpenPartsCount.PAGE, 1));
    upload(BUCKET, 1, 1);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(OpenPartsCount.PAGE + 4);
    assertThat(listings.requests()).isLessThan(8);
  }

  @Test
  void aCostlyCountIsRepeatedOnlyWhenItHasExpired() {
    int uploads = OpenPartsCache.CHEAP * OpenPartsCount.PAGE / 3;
    for (int i = 0; i < uploads; i++) {
      upload(BUCKET, 1, 1);
    }
    assertThat(open.current(BUCKET).bytes()).isEqualTo(uploads);
    upload(BUCKET, 1, 1);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(uploads);
    nanos += LIFE.toNanos();
    assertThat(open.current(BUCKET).bytes()).isEqualTo(uploads + 1);
  }

  @Test
  void aContainerWithTooManyUploadsIsChargedForAllItsStoredParts() throws InterruptedException {
    for (int i = 0; i < OpenPartsCount.PAGE; i++) {
      upload(BUCKET, 0, 0);
    }
    listings.end(BUCKET, upload(BUCKET, 1, 50));
    OpenPartsCount endless =
        new OpenPartsCount(
            (path, part) ->
                listings.read(
                    new ListingServers.Ask("GET", path, part.after("").query(), new Headers(), "-"),
                    false));
    assertThat(endless.of(BUCKET).bytes()).isEqualTo(50);
    assertThat(endless.requests()).isLessThan(OpenPartsCount.MAX_REQUESTS + 5);
  }

  @Test
  void anAccountWithoutUploadsCostsOneRequestAndShowsItsFirstUploadAtOnce() {
    for (int i = 0; i < 3; i++) {
      assertThat(open.current(ACCOUNT)).isEqualTo(OpenParts.NONE);
      assertThat(open.current(BUCKET)).isEqualTo(OpenParts.NONE);
    }
    assertThat(listings.requests()).isEqualTo(1);
    upload(BUCKET, 1, 5);
    open.uploadBegins(BUCKET);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(5);
  }

  @Test
  void soDoesAContainerBesideOneWithUploads() {
    ObjectPath other = ObjectPath.container("a", "other");
    listings.create(other, 0);
    upload(BUCKET, 1, 5);
    assertThat(open.current(other)).isEqualTo(OpenParts.NONE);
    int before = listings.requests();
    assertThat(open.current(other)).isEqualTo(OpenParts.NONE);
    assertThat(listings.requests()).isEqualTo(before);
    upload(other, 1, 6);
    open.uploadBegins(other);
    assertThat(open.current(other).bytes()).isEqualTo(6);
  }

  @Test
  void partsThatCannotBeListedDoNotCount() {
    upload(BUCKET, 1, 5);
    assertThat(open.current(BUCKET).bytes()).isEqualTo(5);
    listings.goAway();
    assertThat(open.current(BUCKET)).isEqualTo(OpenParts.NONE);
  }
}
