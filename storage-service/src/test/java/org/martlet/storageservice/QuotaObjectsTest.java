package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.usage.CurrentUsage;
import org.martlet.storageservice.usage.MemoryListings;
import org.martlet.storageservice.usage.OpenPartsCache;

class QuotaObjectsTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");
  private static final ObjectPath CONTAINER = ObjectPath.container("a", "c");
  private static final ObjectPath PART = ObjectPath.object(".uploads_a", "c~parts-0", "p");
  private static final Objects STORED = new Taking();

  /// Quotas by field name; the container has 2 objects of 10 bytes together, the account 3 of 30,
  /// of which 2 of 20 are of policy `gold`.
  private final Map<String, String> container = new HashMap<>();

  private final Map<String, String> account = new HashMap<>();
  private final MemoryListings listings = new MemoryListings();
  private final OpenPartsCache open =
      new OpenPartsCache(listings, new Info(), Duration.ofMinutes(1), Ticker.systemTicker());
  private boolean accountIsKnown = true;
  private boolean reseller = false;

  private boolean stores(Body body) throws InterruptedException {
    return stores(PATH, body);
  }

  private boolean stores(ObjectPath path, Body body) throws InterruptedException {
    return stores(path, new Headers(), body);
  }

  private Objects limited() {
    return new QuotaObjects(
        STORED,
        new ObjectAccess(new Info()),
        new StoragePolicies(
            List.of(
                new StoragePolicy(0, "gold", true, false),
                new StoragePolicy(1, "silver", false, false))),
        open,
        // It finds no listings, so the counts of the cache apply.
        new CurrentUsage(
            new MemoryListings(),
            StoragePolicies.single(Consistency.STRONG),
            Ticker.systemTicker()));
  }

  private boolean stores(ObjectPath path, Headers attributes, Body body)
      throws InterruptedException {
    Objects limited = limited();
    Objects.NewObject wanted = new Objects.NewObject(attributes, Optional.empty());
    try {
      limited.write(new Writer(), path, wanted, body);
      return true;
    } catch (Failure failure) {
      assertThat(failure.kind()).isEqualTo(Failure.Kind.OVER_QUOTA);
      assertThat(failure.text()).isEqualTo("Upload exceeds quota.");
      return false;
    }
  }

  private static Body of(int size) {
    return Body.of(new byte[size]);
  }

  /// Arrives byte by byte.
  private static Body ofUnknownLength(int size) {
    AtomicInteger left = new AtomicInteger(size);
    return Bodies.pulling(
        -1,
        () ->
            CompletableFuture.completedFuture(
                left.getAndDecrement() > 0 ? Chunk.of(new byte[1]) : Chunk.END),
        () -> {});
  }

  @Test
  void aChangedContainerCountsAgainstTheQuotaOfItsNewPolicy() throws InterruptedException {
    account.put("X-Account-Sysmeta-Quota-Bytes-Policy-1", "15");
    assertThat(stores(of(6))).isTrue();

    container.put(ListingAttributes.BODY_POLICY, "1");
    assertThat(stores(of(5))).isTrue();
    assertThat(stores(of(6))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "X-Container-Meta-Quota-Bytes, 15, 5, true",
    "X-Container-Meta-Quota-Bytes, 15, 6, false",
    "X-Container-Meta-Quota-Bytes, many, 6, true",
    "X-Container-Meta-Quota-Bytes, 99999999999999999999, 6, true",
    "X-Container-Meta-Quota-Count, 3, 6, true",
    "X-Container-Meta-Quota-Count, 2, 0, false",
  })
  void aContainerTakesAsMuchAsItsQuota(String name, String quota, int size, boolean stores)
      throws InterruptedException {
    container.put(name, quota);
    assertThat(stores(of(size))).isEqualTo(stores);
    reseller = true;
    assertThat(stores(of(size))).isEqualTo(stores);
  }

  @ParameterizedTest
  @CsvSource({
    "X-Account-Meta-Quota-Bytes, 35, 5, true",
    "X-Account-Meta-Quota-Bytes, 35, 6, false",
    "X-Account-Sysmeta-Quota-Bytes, 35, 6, false",
    "X-Account-Sysmeta-Quota-Count, 4, 6, true",
    "X-Account-Sysmeta-Quota-Count, 3, 0, false",
    "X-Account-Sysmeta-Quota-Bytes-Policy-0, 25, 5, true",
    "X-Account-Sysmeta-Quota-Bytes-Policy-0, 25, 6, false",
    "X-Account-Sysmeta-Quota-Count-Policy-0, 2, 0, false",
    "X-Account-Sysmeta-Quota-Bytes-Policy-1, 1, 6, true",
  })
  void anAccountTakesAsMuchAsItsQuotasButForWhoSetsThem(
      String name, String quota, int size, boolean stores) throws InterruptedException {
    account.put(name, quota);
    assertThat(stores(of(size))).isEqualTo(stores);
    reseller = true;
    assertThat(stores(of(size))).isTrue();
  }

  /// Each quota leaves room for 12 bytes besides the objects.
  private static Stream<String> quotasOfBytes() {
    return Stream.of(
        "X-Container-Meta-Quota-Bytes: 22",
        "X-Account-Meta-Quota-Bytes: 42",
        "X-Account-Sysmeta-Quota-Bytes: 42",
        "X-Account-Sysmeta-Quota-Bytes-Policy-0: 32");
  }

  private void set(String quota) {
    String[] field = quota.split(": ");
    (quota.startsWith("X-Container") ? container : account).put(field[0], field[1]);
  }

  @ParameterizedTest
  @MethodSource("quotasOfBytes")
  void anOpenUploadTakesRoomFromObjectsAndPartsUntilItEnds(String quota)
      throws InterruptedException {
    set(quota);
    listings.create(CONTAINER, 0);
    String id = listings.begin(CONTAINER, "key");
    listings.part(CONTAINER, id, 1, 7);
    for (ObjectPath path : List.of(PATH, PART)) {
      assertThat(stores(path, of(5))).isTrue();
      assertThat(stores(path, of(6))).isFalse();
    }
    listings.end(CONTAINER, id);
    for (ObjectPath path : List.of(PATH, PART)) {
      assertThat(stores(path, of(12))).isTrue();
      assertThat(stores(path, of(13))).isFalse();
    }
  }

  @ParameterizedTest
  @MethodSource("quotasOfBytes")
  void aPartThatIsSentAgainTakesRoomAgainButNotFromTheCompletion(String quota)
      throws InterruptedException {
    set(quota);
    listings.create(CONTAINER, 0);
    String id = listings.begin(CONTAINER, "key");
    listings.part(CONTAINER, id, 1, 5);
    listings.part(CONTAINER, id, 1, 5);
    assertThat(stores(PART, of(5))).isFalse();
    assertThat(stores(PATH, new Headers().set(Attributes.LISTED_SIZE, 5), of(1))).isTrue();
  }

  @ParameterizedTest
  @MethodSource("quotasOfBytes")
  void aPartCountsAtOnceWithoutAnotherListing(String quota) throws InterruptedException {
    set(quota);
    listings.create(CONTAINER, 0);
    String id = listings.begin(CONTAINER, "key");
    assertThat(stores(PART, of(6))).isTrue();
    listings.part(CONTAINER, id, 1, 6);
    int requests = listings.requests();
    assertThat(stores(PART, of(6))).isTrue();
    listings.part(CONTAINER, id, 1, 6);
    assertThat(listings.requests()).isEqualTo(requests);
    assertThat(stores(PART, of(1))).isFalse();
  }

  @ParameterizedTest
  @MethodSource("quotasOfBytes")
  void aCompletionNeedsRoomForItsPartsOnce(String quota) throws InterruptedException {
    set(quota);
    listings.create(CONTAINER, 0);
    listings.part(CONTAINER, listings.begin(CONTAINER, "key"), 1, 12);
    Headers whole = new Headers();
    assertThat(stores(PATH, whole.set(Attributes.LISTED_SIZE, 12), of(300))).isTrue();
    assertThat(stores(PATH, whole.set(Attributes.LISTED_SIZE, 13), of(1))).isFalse();
  }

  @Test
  void aContainerThatTakesNoObjectTakesNoUpload() throws InterruptedException {
    container.put("X-Container-Meta-Quota-Count", "2");
    assertThat(stores(ObjectPath.object(".uploads_a", "c~uploads", "u"), of(0))).isFalse();
  }

  @Test
  void withoutAQuotaOfBytesNoPartsAreCounted() throws InterruptedException {
    container.put("X-Container-Meta-Quota-Count", "3");
    assertThat(stores(of(6))).isTrue();
    assertThat(listings.requests()).isZero();
  }

  @Test
  void theNewerQuotaOfAnAccountCounts() throws InterruptedException {
    account.put("X-Account-Meta-Quota-Bytes", "1");
    account.put("X-Account-Sysmeta-Quota-Bytes", "100");
    assertThat(stores(of(6))).isTrue();
  }

  @Test
  void aBodyOfUnknownLengthIsRefusedWhereTheQuotaIsExceeded() throws InterruptedException {
    container.put("X-Container-Meta-Quota-Bytes", "10");
    assertThat(stores(ofUnknownLength(0))).isTrue();
    container.put("X-Container-Meta-Quota-Bytes", "9");
    assertThat(stores(ofUnknownLength(0))).isFalse();
  }

  @ParameterizedTest
  @MethodSource("quotasOfBytes")
  void aBodyOfUnknownLengthIsStoppedAtTheRoomThatIsLeft(String quota) throws InterruptedException {
    set(quota);
    listings.create(CONTAINER, 0);
    String id = listings.begin(CONTAINER, "key");
    listings.part(CONTAINER, id, 1, 7);
    assertThat(stores(ofUnknownLength(5))).isTrue();
    assertThat(stores(ofUnknownLength(6))).isFalse();
    listings.end(CONTAINER, id);
    assertThat(stores(ofUnknownLength(12))).isTrue();
    assertThat(stores(ofUnknownLength(13))).isFalse();
    reseller = true;
    assertThat(stores(ofUnknownLength(13))).isEqualTo(quota.startsWith("X-Account"));
  }

  @Test
  void objectsAreStoredWhileTheAccountsServersAreAway() throws InterruptedException {
    accountIsKnown = false;
    assertThat(stores(of(6))).isTrue();
  }

  @Test
  void whoMayNotWriteLearnsNothingOfQuotas() {
    container.put("X-Container-Meta-Quota-Bytes", "0");
    Objects limited = limited();
    Objects.NewObject wanted = new Objects.NewObject(new Headers(), Optional.empty());
    Caller stranger =
        new Writer() {
          @Override
          public void must(Effect effect, ContainerInfo info) {
            throw new IllegalStateException("denied");
          }
        };
    assertThat(
            catchThrowableOfType(
                IllegalStateException.class, () -> limited.write(stranger, PATH, wanted, of(1))))
        .hasMessage("denied");
  }

  private final class Info implements InfoCache {
    @Override
    public AccountInfo accountInfo(String name) {
      if (!accountIsKnown) {
        throw Failure.unavailable("a fault of the test");
      }
      Headers answer =
          Headers.of(
              "X-Account-Object-Count", "3",
              "X-Account-Bytes-Used", "30",
              "X-Account-Storage-Policy-Gold-Object-Count", "2",
              "X-Account-Storage-Policy-Gold-Bytes-Used", "20");
      account.forEach(answer::set);
      return AccountInfo.of(answer);
    }

    @Override
    public ContainerInfo containerInfo(String name, String of) {
      Headers answer = Headers.of("X-Container-Object-Count", "2", "X-Container-Bytes-Used", "10");
      container.forEach(answer::set);
      return ContainerInfo.of(answer);
    }

    @Override
    public void forgetAccount(String name) {}

    @Override
    public void forgetContainer(String name, String of) {}
  }

  private class Writer implements Caller {
    @Override
    public String transactionId() {
      return "tx1";
    }

    @Override
    public Instant at() {
      return Instant.EPOCH;
    }

    @Override
    public void must(Effect effect, ContainerInfo info) {}

    @Override
    public Caller sentTo(ObjectPath next) {
      return this;
    }

    @Override
    public boolean setsQuotasOf(String name) {
      return reseller;
    }

    @Override
    public void concerns(int policyIndex) {}
  }

  /// Takes every body.
  private static final class Taking implements Objects {
    @Override
    public Found read(Caller caller, ObjectPath path, Reading how) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Stored write(Caller caller, ObjectPath path, NewObject object, Body body) {
      try {
        new BlockingBody(body).readAll(1_000);
      } catch (HttpFault e) {
        throw new Failure(Failure.Plain.CLIENT_GONE);
      }
      return new Stored("", Timestamp.ZERO);
    }

    @Override
    public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition) {
      throw new UnsupportedOperationException();
    }
  }
}
