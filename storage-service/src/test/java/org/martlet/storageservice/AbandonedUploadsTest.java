package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;

class AbandonedUploadsTest {
  private static final ObjectPath BUCKET = ObjectPath.container("a", "c");
  private static final ObjectPath RECORDS = UploadNames.uploads(BUCKET);

  /// Begun long after the time of [AnyCaller]'s requests.
  private static final String UPLOAD = "o" + UploadNames.END_OF_KEY + "0000a" + "0".repeat(27);

  private final Caller caller = new AnyCaller();
  private final MemoryListings servers = new MemoryListings(transaction -> {});
  private final MemoryObjects objects = new MemoryObjects();
  private final Containers containers = containers();
  private final AbandonedUploads abandoned = new AbandonedUploads(objects, containers);

  private Containers containers() {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    CachedInfo cache = new CachedInfo(servers, Duration.ofNanos(1), 1 << 20, Ticker.systemTicker());
    TimestampSource clock = new TimestampSource(() -> Instant.ofEpochSecond(1));
    Accounts accounts = new Accounts(servers, cache, clock, policies, true);
    return new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
  }

  @BeforeEach
  void beginAnUpload() throws InterruptedException {
    assertThat(UploadNames.open(UPLOAD)).isPresent();
    containers.putOwn(caller, RECORDS, new Headers(), OptionalInt.empty());
    objects.keep(ObjectPath.object(RECORDS.account(), RECORDS.container(), UPLOAD), "");
    String row = "{\"name\":\"" + UPLOAD.replace("\1", "\\u0001") + "\"}";
    servers.page = ask -> ask.query().contains("marker=o") ? "[]" : "[" + row + "]";
  }

  @Test
  void anUploadFromAClockThatIsAheadEndsWithItsBucket() throws InterruptedException {
    abandoned.deleted(caller, BUCKET);
    assertThat(objects.all).isEmpty();
  }

  @Test
  void theUploadsOfABucketThatWasCreatedAgainStay() throws InterruptedException {
    containers.put(caller, BUCKET, new Headers(), Optional.empty());
    abandoned.deleted(caller, BUCKET);
    assertThat(objects.all).hasSize(1);
  }
}
