package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.ListingServers.Ask;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.container.LeasingReplicas.Replica;

class LeasedSettingsTest {
  private static final String ACL = "X-Container-Read";

  private long nanos;
  private final Ticker ticker =
      new Ticker() {
        @Override
        public long read() {
          return nanos;
        }
      };
  private final List<Runnable> renewals = new ArrayList<>();
  private final LeasingReplicas replicas = new LeasingReplicas(ticker);
  private final Replica x = replicas.all.get(0);
  private final Replica y = replicas.all.get(1);
  private final Replica z = replicas.all.get(2);
  private final LeasingProxy a = proxy("a");
  private final LeasingProxy b = proxy("b");

  private LeasingProxy proxy(String name) {
    return new LeasingProxy(name, replicas, this::pass, ticker, renewals::add);
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }

  private void reach(Replica... some) {
    replicas.reached = () -> List.of(some);
  }

  @BeforeEach
  void create() {
    pass(Duration.ofSeconds(10));
    a.change("PUT", 10, ACL, "first");
  }

  @Test
  void oneProxyNeverWaits() {
    for (int i = 0; i < 10; i++) {
      a.change("POST", 20 + i, ACL, "v" + i);
      assertThat(a.info().readAcl()).isEqualTo("v" + i);
    }
    assertThat(a.servers.waited()).isZero();
  }

  @Test
  void aChangeWaitsOnlyForTheRestOfAnotherProxysLease() {
    b.info();
    pass(Duration.ofMillis(1500));
    a.change("POST", 20, ACL, "second");
    assertThat(a.servers.waited()).isEqualTo(Duration.ofMillis(520));
    assertThat(b.info().readAcl()).isEqualTo("second");
  }

  @Test
  void aChangeWaitsAWholeTermUnlessAMajorityTellsOfItsLeases() {
    x.omitsWait = true;
    y.omitsWait = true;
    a.change("POST", 20, ACL, "second");
    assertThat(a.servers.waited()).isEqualTo(Leases.TERM);
  }

  @Test
  void aBusyContainerIsRenewedInTheBackground() {
    b.info();
    pass(Duration.ofMillis(1100));
    b.info();
    b.info();
    assertThat(renewals).hasSize(1);
    renewals.getFirst().run();
    pass(Duration.ofMillis(1100));
    replicas.meanwhile = () -> assertThat("a request").isNull();
    assertThat(b.info().exists()).isTrue();
  }

  @Test
  void aChangeThatOneReplicaHasDoesNotVanishOnceItWasSeen() {
    reach(x);
    assertThat(a.change("POST", 20, ACL, "second")).isEqualTo(503);
    reach(x, y);
    assertThat(b.info().readAcl()).isEqualTo("second");
    reach(z, y);
    assertThat(proxy("c").info().readAcl()).isEqualTo("second");
  }

  @Test
  void aPutOfAnExistingContainerCreatesNoBlankReplica() {
    x.wipe();
    assertThat(a.change("PUT", 20, "X-Container-Meta-A", "b")).isEqualTo(202);
    assertThat(x.exists()).isFalse();
    assertThat(b.info().header("X-Container-Meta-A")).isEqualTo("b");
    assertThat(a.change("PUT", 30, BackendHeaders.POLICY_INDEX, "1")).isEqualTo(409);
    assertThat(x.exists()).isFalse();
  }

  @Test
  void aReplicaThatMissedAChangeListsByTheNewRulesAndNotAtAllAfterADeletion() throws Exception {
    reach(y, z);
    a.change("POST", 20, ACL, "");
    reach(x, y, z);
    assertThat(b.list().headers().get(ACL)).isNull();
    reach(y, z);
    a.change("DELETE", 30);
    reach(x, y, z);
    assertThat(b.list().status()).isEqualTo(404);
  }

  @Test
  void aReplacedDiskHasNoVoteUntilItIsFilled() {
    reach(x, z);
    a.change("POST", 20, ACL, "second");
    x.wipe();
    x.replicateFrom(y);
    reach(x, y, z);
    assertThat(b.info().readAcl()).isEqualTo("second");
  }

  @Test
  void primariesThatHaveHandedTheContainerToANewRingDoNotSpeakForIt() {
    replicas.policy = LeasingProxy.STRONG;
    x.standing = Standing.LEFT;
    y.standing = Standing.LEFT;
    assertThatThrownBy(b::info).isInstanceOf(Failure.class);
  }

  @Test
  void aNewPrimaryIsAskedAgainIfTheFormerOneHasLeftSince() {
    reach(x);
    a.change("POST", 20, ACL, "second");
    replicas.rings = List.of(Set.of("y"), Set.of("x"));
    reach(y, x);
    replicas.meanwhile =
        () -> {
          y.replicateFrom(x);
          x.wipe();
          x.standing = Standing.LEFT;
        };
    assertThat(b.info().readAcl()).isEqualTo("second");
  }

  @Test
  void underStrongNothingIsDoneWithoutAMajority() {
    replicas.policy = LeasingProxy.STRONG;
    b.info();
    pass(Duration.ofSeconds(5));
    reach(x);
    assertThatThrownBy(b::info).isInstanceOf(Failure.class);
    assertThat(a.change("PUT", 20, ACL, "second")).isEqualTo(503);
    reach();
    assertThatThrownBy(b::info).as("by the policy that it knew").isInstanceOf(Failure.class);
    reach(x, y);
    assertThat(b.info().readAcl()).isEqualTo("first");
  }

  @Test
  void aStrongPolicyThatOnlyALateAnswerTellsCounts() {
    replicas.policy = LeasingProxy.STRONG;
    replicas.reached =
        () -> {
          reach(x);
          return List.of();
        };
    assertThatThrownBy(b::info).isInstanceOf(Failure.class);
  }

  @Test
  void aReplicaThatHasMissedTheCreationMakesAMajorityWithAnother() {
    replicas.policy = LeasingProxy.STRONG;
    x.wipe();
    x.standing = Standing.VOTER;
    reach(x, y);
    assertThat(b.info().readAcl()).isEqualTo("first");
    assertThat(x.answer(LeasingProxy.ask("HEAD", 0)).headers().get(ACL)).isEqualTo("first");
  }

  @Test
  void theAccountListsEachCreationAndDeletionWhateverTheClocks() throws Exception {
    assertThat(replicas.isListed()).isTrue();
    a.change("POST", 9_000_000, ACL, "ahead");
    reach(y, z);
    assertThat(b.delete(20)).isEqualTo(204);
    assertThat(replicas.isListed()).isFalse();
    reach(y, x);
    assertThat(b.change("POST", 99_000_000, ACL, "too late")).isEqualTo(404);
    assertThat(b.change("PUT", 30, "X-Container-Write", "new")).isEqualTo(201);
    assertThat(replicas.isListed()).isTrue();
    assertThat(a.info().readAcl()).isNull();
    assertThat(a.info().writeAcl()).isEqualTo("new");
  }

  @Test
  void anAccountIsDeletedThroughAProxyWhoseClockIsBehind() throws Exception {
    Headers early = Headers.of(BackendHeaders.TIMESTAMP, Timestamp.ofTicks(5).internal());
    b.servers.change(new Ask("DELETE", ObjectPath.account("a"), "", early, "-"));
    assertThat(replicas.all).noneMatch(Replica::exists);
  }

  @Test
  void aWriteIsTakenBackAfterAFinalDeletion() throws Exception {
    ContainerInfo before = a.info();
    assertThat(b.delete(20)).isEqualTo(204);
    assertThat(a.info().keepsWriteTo(before)).isFalse();
  }

  @Test
  void aWriteStaysIfItsContainerIsMerelyNotFound() {
    ContainerInfo before = a.info();
    replicas.all.forEach(Replica::wipe);
    assertThat(b.info().exists()).isFalse();
    assertThat(b.info().keepsWriteTo(before)).isTrue();
  }

  @Test
  void aWriteStaysAfterADeletionThatItsRowUndoes() {
    ContainerInfo before = a.info();
    x.answer(LeasingProxy.ask("DELETE", 20));
    reach(x, y);
    assertThat(b.info().exists()).isFalse();
    assertThat(b.info().keepsWriteTo(before)).isTrue();
  }

  @Test
  void aCreationFailsWithoutItsAccount() throws Exception {
    a.delete(20);
    replicas.accountStatus = 404;
    assertThat(a.change("PUT", 30)).isEqualTo(404);
  }

  @Test
  void aContainerThatAMajorityListsAsFullIsNotEvenMarked() throws Exception {
    y.row("o", true);
    z.row("o", true);
    b.info();
    assertThat(a.delete(20)).isEqualTo(409);
    assertThat(a.servers.waited()).isZero();
    assertThat(a.info().header(ListingAttributes.CLOSING)).isNull();
  }

  @Test
  void nothingIsDeletedWhereTooFewReplicasSayThatItIsEmpty() throws Exception {
    reach(x);
    assertThat(a.delete(20)).isEqualTo(503);
    assertThat(x.exists()).isTrue();
  }

  @Test
  void withoutAMajorityTheBestKnownSettingsAreUsedAndCounted() {
    reach(y, z);
    a.change("POST", 20, ACL, "second");
    b.info();
    pass(Duration.ofSeconds(5));
    reach(x);
    assertThat(b.info().readAcl()).isEqualTo("second");
    assertThat(proxy("c").info().readAcl()).isEqualTo("first");
    pass(Duration.ofSeconds(5));
    reach();
    assertThat(b.info().readAcl()).isEqualTo("second");
    assertThat(b.servers.unconfirmed()).isEqualTo(2);
    pass(Duration.ofMinutes(1));
    assertThatThrownBy(b::info).isInstanceOf(Failure.class);
  }

  @Test
  void withoutAMajorityABusyContainerDoesNotWaitForSilentServersAgain() {
    reach(x);
    b.info();
    pass(Duration.ofMillis(1100));
    b.info();
    pass(Duration.ofSeconds(5));
    assertThat(b.info().readAcl()).isEqualTo("first");
    assertThat(b.servers.unconfirmed()).isEqualTo(1);

    reach(x, y, z);
    a.change("POST", 20, ACL, "second");
    renewals.removeFirst().run();
    assertThat(b.info().readAcl()).isEqualTo("second");
  }

  @Test
  void unconfirmedSettingsOfAnIdleContainerEndWithTheirTerm() {
    reach(x);
    b.info();
    pass(Duration.ofSeconds(5));
    reach(x, y, z);
    a.change("POST", 20, ACL, "second");
    assertThat(b.info().readAcl()).isEqualTo("second");
  }

  @Test
  void aLoadThatOutlastsTheTermWithoutAMajorityServesThoseWhoCameMeanwhile() throws Exception {
    reach(x);
    assertThat(lookUpDuringASlowLoad(() -> {}).readAcl()).isEqualTo("first");
    assertThat(b.servers.unconfirmed()).isEqualTo(1);
  }

  @Test
  void aLeaseThatHasEndedOnItsWayServesNobodyWhoCameLater() throws Exception {
    assertThat(lookUpDuringASlowLoad(() -> a.change("POST", 20, ACL, "second")).readAcl())
        .isEqualTo("second");
  }

  /// A load of proxy b has its responses, and stalls for longer than a term. Another lookup begins.
  private ContainerInfo lookUpDuringASlowLoad(Runnable beforeTheLookup) throws Exception {
    FutureTask<ContainerInfo> later = new FutureTask<>(b::info);
    int[] missing = {Math.min(2, replicas.reached.get().size())};
    replicas.meanwhile =
        () -> {
          if (--missing[0] == 0) {
            pass(Duration.ofSeconds(3));
            beforeTheLookup.run();
            Thread thread = Thread.ofPlatform().start(later);
            Waiting.await(
                "the later lookup",
                () -> later.isDone() || thread.getState() == Thread.State.WAITING);
          }
        };
    b.info();
    return later.get();
  }

  @Test
  void aChangeWhoseClockIsAheadOutlivesNoDeletionThatOvertakesIt() throws Exception {
    for (int steps = 1; steps < 12; steps++) {
      AtomicInteger left = new AtomicInteger(steps);
      AtomicInteger deletion = new AtomicInteger();
      replicas.meanwhile =
          () -> {
            if (left.decrementAndGet() == 0) {
              reach(y, z);
              deletion.set(Failure.ifInterrupted(() -> b.delete(20)));
              reach(x, y, z);
            }
          };
      a.change("POST", steps * 9_000_000L, ACL, "ahead");
      replicas.meanwhile = () -> {};
      replicas.all.forEach(one -> replicas.all.forEach(one::replicateFrom));

      assertThat(deletion).hasValue(left.get() > 0 ? 0 : 204);
      if (left.get() <= 0) {
        assertThat(proxy("c").info().exists()).as("deleted after %d steps", steps).isFalse();
        assertThat(b.change("PUT", 30)).isEqualTo(201);
        assertThat(proxy("d").info().header(ACL)).isNull();
      }
    }
  }

  @Test
  void aChangeBringsTheContainerToTheOnlyOtherMachine() throws Exception {
    z.wipe();
    replicas.needed = Set.of("z");
    assertThat(a.change("POST", 20, ACL, "second")).isEqualTo(204);
    z.wipe();
    assertThat(a.delete(30)).isEqualTo(204);
  }

  @Test
  void aDeletionThatFindsNoSecondMachineLeavesTheContainerReadable() throws Exception {
    reach(x, y);
    replicas.needed = Set.of("z");
    assertThat(a.delete(30)).isEqualTo(503);
    assertThat(b.info().readAcl()).isEqualTo("first");
  }
}
