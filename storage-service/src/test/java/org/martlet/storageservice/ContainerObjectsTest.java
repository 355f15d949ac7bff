package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.FakeListingServers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

class ContainerObjectsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
  private static final ObjectPath ONE = ObjectPath.object(".own", "things", "one");

  private final FakeListingServers servers = new FakeListingServers();
  private final MemoryObjects memory = new MemoryObjects();
  private final FixedInfo info = new FixedInfo();
  private Optional<Object> listings = Optional.empty();
  private final ContainerObjects objects = objects(".own");

  private ContainerObjects objects(String account) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    // Clients' accounts are not created by themselves here; the cluster's are.
    Accounts accounts =
        new Accounts(servers, info, new TimestampSource(() -> NOW), policies, false);
    Containers containers =
        new Containers(servers, accounts, info, policies, new AccountLimits(0, Set.of()));
    return new ContainerObjects(
        memory,
        containers,
        ObjectPath.container(account, "things"),
        () -> NOW,
        SmallObjects.MAX_BYTES,
        Optional.empty(),
        new AbsentContainers(containers, () -> listings));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void theFirstMakesTheContainerAndItsAccount() throws Exception {
    servers.answer("PUT", "/.own", 201).answer("PUT", "/.own/things", 201);
    objects.write("one", bytes("1"), Optional.empty());
    assertThat(servers.methodsAsked()).containsExactly("PUT /.own", "PUT /.own/things");
    assertThat(objects.read("one").map(String::new)).contains("1");
    assertThat(memory.all.get(ONE).attributes().contains("X-Delete-At")).isFalse();
  }

  @Test
  void whatIsForAWhileGoesByItself() throws Exception {
    info.account(".own").container(".own", "things");
    objects.write("one", bytes("1"), Optional.of(Instant.ofEpochSecond(1_900_000_000)));
    assertThat(memory.all.get(ONE).attributes().get("X-Delete-At")).isEqualTo("1900000000");
    assertThat(servers.asked).isEmpty();
  }

  @Test
  void onlyWhoKnowsTheContentReplacesIt() throws Exception {
    info.account(".own").container(".own", "things");
    assertThat(replace(Optional.of("0"), "1")).isFalse();
    assertThat(replace(Optional.empty(), "1")).isTrue();
    assertThat(replace(Optional.empty(), "2")).isFalse();
    assertThat(replace(Optional.of("2"), "3")).isFalse();
    assertThat(replace(Optional.of("1"), "3")).isTrue();
    assertThat(objects.read("one").map(String::new)).contains("3");
  }

  private boolean replace(Optional<String> known, String content) throws Exception {
    return objects.replace(
        "one", known.map(ContainerObjectsTest::bytes), bytes(content), Optional.empty());
  }

  @Test
  void whatIsMissingIsNotWhatCannotBeTold() throws Exception {
    assertThat(objects.read("one")).isEmpty();
    assertThat(objects.delete("one")).isFalse();
    memory.refused.put(ONE, Failure.Kind.UNAVAILABLE);
    assertThatThrownBy(() -> objects.read("one")).isInstanceOf(Failure.class);
    assertThatThrownBy(() -> objects.delete("one")).isInstanceOf(Failure.class);
  }

  /// The test changes the listings behind the back of their state, to see that nobody asks.
  @Test
  void aMissingContainerIsLookedForAgainOnlyAfterAListingHasChanged() throws Exception {
    servers.isStrong = true;
    listings = Optional.of(1);
    assertThat(objects.read("one")).isEmpty();
    storeByAnotherProxy();
    assertThat(objects.read("one")).isEmpty();
    assertThat(objects.list("", "", 10)).isEmpty();
    assertThat(servers.asked).isEmpty();

    listings = Optional.of(2);
    assertThat(objects.read("one")).isPresent();
  }

  @Test
  void itIsLookedForEachTimeIfTheStateOfTheListingsIsNotKnown() throws Exception {
    servers.isStrong = true;
    listings = Optional.of(1);
    assertThat(objects.read("one")).isEmpty();
    storeByAnotherProxy();
    listings = Optional.empty();
    assertThat(objects.read("one")).isPresent();
  }

  @Test
  void anAbsenceThatNeedsNoMajorityIsNotKept() throws Exception {
    listings = Optional.of(1);
    assertThat(objects.read("one")).isEmpty();
    storeByAnotherProxy();
    assertThat(objects.read("one")).isPresent();
  }

  private void storeByAnotherProxy() throws Exception {
    info.account(".own").container(".own", "things");
    objects(".own").write("one", bytes("1"), Optional.empty());
  }

  @Test
  void noClientReachesTheAccount() {
    assertThatThrownBy(() -> objects("AUTH_test")).hasMessageContaining("AUTH_test");
  }
}
