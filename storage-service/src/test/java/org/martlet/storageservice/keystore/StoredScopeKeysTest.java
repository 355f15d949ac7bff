package org.martlet.storageservice.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.storageservice.container.KeyFailure.Reason.LOST;
import static org.martlet.storageservice.container.KeyFailure.Reason.UNAVAILABLE;
import static org.martlet.storageservice.container.KeyFailure.Reason.UNKNOWN_KMS_KEY;

import java.net.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;

class StoredScopeKeysTest extends KeyCase {
  private Proxy a;
  private Proxy b;

  @BeforeEach
  void start() throws Exception {
    a = new Proxy("a", USUAL + ANN_HAS_HER_OWN);
    b = new Proxy("b", USUAL + ANN_HAS_HER_OWN);
  }

  @Test
  void proxiesShareTheKeyOfAnAccountAndAccountsShareNone() {
    ScopeKey ann = a.write("ann");
    assertThat(b.write("ann", "other", Optional.empty()).id()).isEqualTo(ann.id());
    b.reads(ann);
    assertThat(b.write("bob").subkey("test")).isNotEqualTo(ann.subkey("test"));
    assertThat(stored(ann).wrapped().orElseThrow().master()).hasToString("two/default");
  }

  @Test
  void theSettingsChooseTheScope() throws Exception {
    Proxy wide =
        new Proxy(
            "c", USUAL + "scope = 'cluster'\n[accounts.ann]\nkms_keys = {pay = 'two/default'}\n");
    assertThat(wide.write("bob").id())
        .isEqualTo(wide.write("eve").id())
        .isNotEqualTo(wide.write("ann").id());
    assertThat(stored(wide.write("ann", "b", Optional.of("pay"))).wrapped().orElseThrow().master())
        .hasToString("two/default");
    assertFails(UNKNOWN_KMS_KEY, () -> wide.write("bob", "b", Optional.of("pay")));
    assertFails(UNKNOWN_KMS_KEY, () -> wide.write("ann", "b", Optional.of("two/default")));

    Proxy narrow = new Proxy("d", USUAL + "scope = 'container'\n");
    assertThat(narrow.write("bob").id())
        .isNotEqualTo(narrow.write("bob", "other", Optional.empty()).id());
    narrow.reads(wide.write("bob"));
  }

  @Test
  void theLoserOfARaceForTheFirstKeyTakesTheWinners() {
    beforeNextKey(() -> b.write("bob"));
    assertThat(a.write("bob").id()).isEqualTo(b.write("bob").id());
    assertThat(keys.all).hasSize(2);
  }

  @Test
  void nothingPointsToAKeyWhoseWriteHasFailed() {
    beforeNextKey(
        () -> {
          throw Failure.unavailable("a fault of the test");
        });
    assertFails(UNAVAILABLE, () -> a.write("bob"));
    assertThat(state.list("scope/", "", 1)).isEmpty();
    a.reads(b.write("bob"));
  }

  @Test
  void aKeyThatDoesNotUnwrapIsNotStored() {
    a.one.garbles = true;
    assertFails(UNAVAILABLE, () -> a.write("bob"));
    assertThat(keys.all).isEmpty();
  }

  @Test
  void aWrappedKeyServesUnderNoOtherIdOrScope() {
    ScopeKey bob = a.write("bob");
    KeyDocument real = stored(bob);
    for (KeyDocument forged :
        List.of(
            new KeyDocument(
                new ScopeKeyId("0".repeat(12)), real.scope(), real.created(), real.wrapped()),
            new KeyDocument(real.id(), new Scope("eve", "", ""), real.created(), real.wrapped()))) {
      keys.all.put(forged.id().text(), Documents.bytes(forged.json()));
      assertFails(LOST, () -> b.services.keys().forReading(forged.id()));
    }
  }

  @Test
  void aProxyWithAnotherKeyFileMakesNoKeyAndStopsNobody() throws Exception {
    a.write("bob");
    b.one.has(FOREIGN);
    assertFails(LOST, () -> b.write("bob"));
    assertFails(LOST, () -> b.write("eve"));
    assertThat(keys.all).hasSize(1);
    assertThat(b.look()).singleElement().asString().contains("lacks version 1");
    a.write("eve");
  }

  @Test
  void aNewVersionWrapsNothingUntilEveryProxyHasIt() throws Exception {
    ScopeKey bob = a.write("bob");
    b.look();
    a.one.has(V1 + V2);
    assertFails(UNAVAILABLE, () -> a.write("eve"));
    assertThat(a.rewrap()).isNotEmpty().allMatch(problem -> problem.contains("proxy b lacks"));
    assertThat(a.look()).singleElement().asString().contains("proxy b lacks");
    b.reads(bob);

    b.one.has(V1 + V2.replace("active", "staged"));
    clock.advance(Duration.ofSeconds(5));
    b.services.watch().tick();
    b.reads(a.write("eve"));
  }

  @Test
  void aCachedKeyCostsNoRequestAndOutlastsAnOutage() {
    ScopeKey bob = a.write("bob");
    List<Integer> requests = List.of(keys.reads, state.reads, a.one.calls.get());
    a.reads(a.write("bob"));
    assertThat(List.of(keys.reads, state.reads, a.one.calls.get())).isEqualTo(requests);

    a.one.isAway = keys.isDown = state.isDown = true;
    clock.advance(Duration.ofMinutes(59));
    a.reads(a.write("bob"));
    keys.isDown = state.isDown = false;
    clock.advance(Duration.ofMinutes(1));
    assertFails(UNAVAILABLE, () -> a.reads(bob));
    assertFails(UNAVAILABLE, () -> a.write("bob"));
    assertThat(keys.all).hasSize(1);
  }

  @Test
  void aManagerThatHangsStopsOnlyItsOwnTenants() throws Exception {
    CompletableFuture<Void> answers = new CompletableFuture<>();
    a.one.beforeCall = answers::join;
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        IntStream.range(0, 20).forEach(i -> clients.submit(() -> a.write("tenant" + i)));
        Waiting.await("all places are taken", Duration.ofMinutes(1), () -> a.one.calls.get() == 8);
        b.reads(a.write("ann"));
      } finally {
        answers.complete(null);
      }
    }
  }

  @Test
  void theWatchFindsASealedManagerWithoutAnyClientAndStoresNothing() throws Exception {
    a.two.isAway = true;
    a.services.watch().tick();
    assertThat(a.services.watch().problems()).containsExactly("it is sealed");
    a.two.isAway = false;
    clock.advance(KeyWatch.INTERVAL);
    a.services.watch().tick();
    assertThat(a.services.watch().problems()).isEmpty();
    assertThat(state.all).isEmpty();
  }

  @Test
  void theWatchFindsThatAnOldVersionIsGone() throws Exception {
    a.write("bob");
    a.one.has(V1 + V2);
    a.write("eve");
    a.one.has(V2);
    assertThat(a.look()).singleElement().asString().contains("lacks version 1");
    assertFails(LOST, () -> a.write("bob"));
    a.write("eve");
  }

  @Test
  void oneRoundEndsAllWritesUnderADestroyedMasterKey() throws Exception {
    IntStream.range(0, 20).forEach(i -> a.write("tenant" + i));
    a.one.has(FOREIGN);
    a.look();
    IntStream.range(0, 20).forEach(i -> assertFails(LOST, () -> a.write("tenant" + i)));
    a.write("ann");
  }

  @Test
  void aMissingKeyIsReportedAndNotReplaced() throws Exception {
    ScopeKey bob = a.write("bob");
    keys.all.clear();
    clock.advance(StoredScopeKeys.RECHECK);
    assertFails(LOST, () -> a.write("bob"));
    assertFails(LOST, () -> a.reads(bob));
    assertThat(a.look()).singleElement().asString().contains(bob.id() + " is missing");
    assertThat(keys.all).isEmpty();
  }
}
