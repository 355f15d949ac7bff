package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.MemoryListings;
import org.martlet.storageservice.Turns;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.policy.PublicAccessBlock;
import org.martlet.storageservice.rights.Senders;

class BucketNamesTest {
  private static final Headers OPEN = Headers.of("X-Container-Read", ".r:*,.rlistings");
  private static final Headers CLOSED = Headers.of("X-Container-Read", "");

  private static final Optional<Principal> ANONYMOUS = Optional.empty();
  private static final Optional<Principal> READER = Optional.of(Senders.user("r:eader"));

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.ofEpochSecond(1_000_000_000));
  private final Caller caller = new AnyCaller();

  /// The widest audience that the objects of an account's bucket still have; else everybody.
  private final Map<String, Audience> left = new HashMap<>();

  /// One proxy.
  private final class Proxy {
    final Containers plain;
    final Containers containers;
    final BucketNames names;

    Proxy(MemoryListings servers, boolean unique) {
      StoragePolicies policies =
          new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
      CachedInfo cache =
          new CachedInfo(servers, Duration.ofNanos(1), 1 << 20, Ticker.systemTicker());
      Accounts accounts =
          new Accounts(servers, cache, new TimestampSource(now::get), policies, true);
      plain = new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
      names =
          new BucketNames(
              plain,
              (by, bucket, audience) ->
                  !left.getOrDefault(bucket.account(), Audience.EVERYBODY).includes(audience),
              unique);
      containers = plain.followedBy(List.of(names));
    }

    Optional<String> meant(Optional<Principal> sender) throws InterruptedException {
      return names.accountOf(caller, "photos", sender);
    }

    void put(String account, Headers attributes) throws InterruptedException {
      containers.put(caller, photos(account), attributes, Optional.empty());
    }

    void grant(String account, String aclOfObject) throws InterruptedException {
      containers.allowOpenObjects(caller, photos(account), aclOfObject);
    }
  }

  private static ObjectPath photos(String account) {
    return ObjectPath.container(account, "photos");
  }

  @Test
  void aNameMeansTheContainerThatWasOpenedFirstAndStillIs() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("closed", new Headers());
    assertThat(proxy.meant(ANONYMOUS)).isEmpty();
    proxy.put("first/ü".replace('/', '-'), OPEN);
    proxy.put("second", new Headers());
    proxy.containers.update(caller, photos("second"), OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("first-ü");
    assertThat(proxy.names.accountOf(caller, "other", ANONYMOUS)).isEmpty();

    proxy.containers.update(caller, photos("first-ü"), CLOSED);
    assertThat(proxy.meant(ANONYMOUS)).contains("second");
    proxy.containers.update(caller, photos("first-ü"), OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("second");
    proxy.put("second", Headers.of("X-Container-Read", ".r:*,r:eader"));
    assertThat(proxy.meant(ANONYMOUS)).contains("second");
    proxy.containers.delete(caller, photos("second"));
    assertThat(proxy.meant(ANONYMOUS)).contains("first-ü");
    proxy.put("second", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("first-ü");
  }

  private static Headers allowing(String principal) {
    String policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": "%s"},
         "Action": "s3:GetObject", "Resource": "arn:aws:s3:::photos/*"}]}\
        """;
    return BucketRules.fields(
        Optional.of(PolicyReader.read(policy.formatted(principal), photos("any"))));
  }

  private static Headers blocking(boolean all) {
    return BucketRules.blockField(Optional.of(new PublicAccessBlock(all, all, all, all)));
  }

  static Stream<Headers> notForEverybody() {
    return Stream.of(
        Headers.of("X-Container-Read", "own:user"),
        Headers.of("X-Container-Write", "own"),
        Headers.of("X-Container-Read", ".authenticated"),
        Headers.of("X-Container-Read", ".r:-*,.rlistings"),
        Headers.of("X-Container-Meta-Access-Control-Allow-Origin", "*"),
        allowing("own:user"),
        blocking(true).addAll(allowing("*")),
        blocking(true).addAll(OPEN),
        blocking(true).set(ListingAttributes.OPEN_OBJECTS, "True"));
  }

  @ParameterizedTest
  @MethodSource("notForEverybody")
  void aContainerThatGivesTheSenderNothingNeitherBlocksTheNameNorTakesItLater(Headers attributes)
      throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("early", attributes);
    assertThat(proxy.meant(ANONYMOUS)).isEmpty();
    proxy.put("site", OPEN);
    proxy.put("early", blocking(false));
    proxy.put("early", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("site");
    proxy.put("site", CLOSED);
    assertThat(proxy.meant(ANONYMOUS)).contains("early");
  }

  @Test
  void eachSenderFindsTheContainerThatHasBeenOpenToThemLongest() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("other", allowing("own:user"));
    assertThat(proxy.meant(READER)).isEmpty();
    proxy.put("shared", allowing("r:eader"));
    proxy.put("site", OPEN);
    proxy.put("shared", OPEN);
    proxy.put("other", allowing("*"));
    assertThat(proxy.meant(READER)).contains("shared");
    assertThat(proxy.meant(Optional.of(Senders.user("some:body")))).contains("site");
    assertThat(proxy.meant(ANONYMOUS)).contains("site");
  }

  @Test
  void aClaimOfAnEarlierReleaseKeepsItsRankOnlyWhileItsContainerIsOpen() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    Headers claims =
        Headers.of(
            "x-container-sysmeta-claim-" + Md5.hex(new byte[] {'a'}), "0000000001.00000 a",
            "x-container-sysmeta-claim-" + Md5.hex(new byte[] {'b'}), "0000000002.00000 b");
    proxy.plain.put(caller, photos("a"), CLOSED, Optional.empty());
    proxy.plain.put(caller, photos("b"), OPEN, Optional.empty());
    proxy.plain.put(caller, photos(".buckets"), claims, Optional.empty());
    proxy.put("c", OPEN);
    proxy.put("a", OPEN);
    proxy.put("b", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("b");
    proxy.put("b", CLOSED);
    assertThat(proxy.meant(ANONYMOUS)).contains("c");
  }

  @Test
  void aBucketRemembersOnlyAFewGranteesOfItsObjectsAndThenCountsForAllUsers() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("a", new Headers());
    for (String acl : List.of(".w:*", ".r:-*")) {
      proxy.grant("a", acl);
    }
    assertThat(proxy.plain.info(photos("a")).headers()).isEmpty();
    for (int i = 0; i < 40; i++) {
      proxy.grant("a", "user:" + i);
      assertThat(proxy.meant(Optional.of(Senders.user("user:" + i)))).contains("a");
      assertThat(proxy.meant(READER).isPresent()).isEqualTo(i >= 16);
    }
    assertThat(proxy.meant(ANONYMOUS)).isEmpty();
    assertThat(proxy.plain.info(photos("a")).headers()).hasSize(18);
  }

  @Test
  void granteesThatABucketHasNotRecordedKeepItWhileAnObjectHasAGrant() throws Exception {
    for (boolean isOfEarlierRelease : List.of(false, true)) {
      Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
      proxy.put(
          "a",
          isOfEarlierRelease ? Headers.of(ListingAttributes.OPEN_OBJECTS, "True") : new Headers());
      for (int i = 0; i < 16; i++) {
        proxy.grant("a", "user:" + i);
      }
      proxy.grant("a", "r:eader");
      proxy.put("waiting", OPEN);

      left.put("a", Audience.GRANTEES);
      assertThat(proxy.meant(ANONYMOUS)).contains("waiting");
      assertThat(proxy.meant(READER)).contains("a");
      left.put("a", Audience.NOBODY);
      assertThat(proxy.meant(READER)).contains("waiting");
    }
  }

  @Test
  void objectsThatAnEarlierReleaseHasOpenedCountAsPublicUntilTheyAreGone() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("old", Headers.of(ListingAttributes.OPEN_OBJECTS, "True"));
    proxy.grant("old", "own:user");
    proxy.put("site", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("old");
    left.putAll(Map.of("old", Audience.NOBODY, "site", Audience.NOBODY));
    assertThat(proxy.meant(ANONYMOUS)).contains("site");
    assertThat(proxy.meant(READER)).contains("site");
    left.clear();
    assertThat(proxy.meant(ANONYMOUS)).contains("site");
    assertThat(proxy.meant(READER)).contains("site");
  }

  /// These servers keep no tombstones.
  @Test
  void aDeletionIsRememberedWithoutItsTombstone() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    proxy.put("a", new Headers());
    proxy.containers.delete(caller, photos("a"));
    assertThat(proxy.names.wasDeleted(photos("a"))).isTrue();
    assertThat(proxy.names.wasDeleted(photos("b"))).isFalse();
  }

  @Test
  void corsRulesAloneKeepNoOpenContainerFromItsName() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    for (int i = 0; i < 20; i++) {
      proxy.put("a" + i, Headers.of("X-Container-Meta-Access-Control-Allow-Origin", "*"));
    }
    proxy.put("site", OPEN);
    assertThat(proxy.names.claimants("photos")).hasSize(16).contains("site");
  }

  @Test
  void aContainerOfSwiftsApiGetsAUniqueNameOnlyIfItIsFreeWhenItOpens() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), true);
    proxy.put("first", OPEN);
    proxy.put("second", OPEN);
    proxy.put("first", CLOSED);
    assertThat(proxy.meant(ANONYMOUS)).contains("first");
    proxy.containers.delete(caller, photos("first"));
    assertThat(proxy.meant(ANONYMOUS)).isEmpty();
    assertThat(proxy.names.claim(caller, photos("first"))).isEqualTo(BucketNames.Claimed.YES);
  }

  @Test
  void anOutdatedClaimDoesNotTakeAUniqueNameBack() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), true);
    proxy.put("first", OPEN);
    proxy.plain.delete(caller, photos("first"));
    now.updateAndGet(before -> before.plus(Duration.ofHours(2)));
    proxy.put("second", OPEN);
    proxy.put("first", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("second");
  }

  @Test
  void whoIsClosedMakesRoomForOthers() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), false);
    for (int i = 0; i < 20; i++) {
      proxy.put("a" + i, OPEN);
    }
    for (int i = 0; i < 16; i++) {
      proxy.containers.update(caller, photos("a" + i), CLOSED);
    }
    assertThat(proxy.meant(ANONYMOUS)).isEmpty();
    proxy.put("a18", OPEN);
    assertThat(proxy.meant(ANONYMOUS)).contains("a18");
  }

  @Test
  void aUniqueNameIsTakenUntilItsContainerIsDeleted() throws Exception {
    Proxy proxy = new Proxy(new MemoryListings(id -> {}), true);
    assertThat(proxy.names.claim(caller, photos("a"))).isEqualTo(BucketNames.Claimed.YES);
    assertThat(proxy.names.claim(caller, photos("b"))).isEqualTo(BucketNames.Claimed.CONTESTED);
    proxy.put("a", new Headers());
    assertThat(proxy.meant(ANONYMOUS)).contains("a");
    assertThat(proxy.names.claim(caller, photos("b"))).isEqualTo(BucketNames.Claimed.TAKEN);
    proxy.containers.delete(caller, photos("a"));
    assertThat(proxy.names.claim(caller, photos("b"))).isEqualTo(BucketNames.Claimed.YES);
  }

  /// Three accounts make and delete a bucket of one name, each request to each server in any order,
  /// and proxies die in between.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @Tag("slow")
  void neverHaveTwoAccountsTheSameUniqueName(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    Turns turns = new Turns();
    MemoryListings servers =
        new MemoryListings(
            id -> {
              if (!id.equals("-") && turns.await(new AnyCaller(id))) {
                throw new Turns.Death();
              }
            });
    List<Proxy> proxies = List.of(new Proxy(servers, true), new Proxy(servers, true));
    Set<String> owners = new HashSet<>();
    int made = 0;
    for (int round = 0; round < 40; round++) {
      List<String> accounts = new ArrayList<>(List.of("a", "b", "c"));
      for (String account : accounts) {
        Proxy proxy = proxies.get(random.nextInt(2));
        boolean deletes = servers.has(photos(account)) && random.nextBoolean();
        turns.begin(
            by -> {
              if (deletes) {
                proxy.containers.delete(by, photos(account));
              } else if (proxy.names.claim(by, photos(account)) == BucketNames.Claimed.YES) {
                proxy.containers.put(by, photos(account), new Headers(), Optional.empty());
              }
            });
      }
      while (turns.isAnyBefore(Integer.MAX_VALUE)) {
        turns.next(random, Integer.MAX_VALUE, 60);
        List<String> having =
            accounts.stream().filter(account -> servers.has(photos(account))).toList();
        assertThat(having).hasSizeLessThan(2);
        made += owners.addAll(having) ? 1 : 0;
      }
      now.updateAndGet(before -> before.plus(Duration.ofHours(random.nextInt(3))));
    }
    assertThat(made).isPositive();
  }
}
