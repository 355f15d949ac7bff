package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.storageservice.container.KeyFailure.Reason.LOST;
import static org.martlet.storageservice.container.KeyFailure.Reason.UNAVAILABLE;

import java.net.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.scope.ScopeKey;

@Tag("slow")
class KeyMaintenanceTest extends KeyCase {
  private Proxy a;
  private Proxy b;
  private ScopeKey ann;
  private ScopeKey bob;

  @BeforeEach
  void start() throws Exception {
    a = new Proxy("a", USUAL);
    b = new Proxy("b", USUAL);
    ann = a.write("ann");
    bob = a.write("bob");
  }

  @Test
  void afterARewrapTheOldVersionCanGo() throws Exception {
    a.one.has(V1 + V2);
    assertThat(a.rewrap()).isEmpty();
    assertThat(a.operator.rewrap("")).hasSize(2).noneMatch(KeyMaintenance.Result::isChanged);
    assertFails(LOST, () -> b.write("eve"));
    b.one.has(V2);
    b.reads(ann);
    b.reads(bob);
    assertThat(b.look()).isEmpty();
  }

  @Test
  void aRewrapDoesNotCountAKeyThatFullDisksKeepFromAMajority() throws Exception {
    a.one.has(V1 + V2);
    assertThat(a.rewrap()).isEmpty();
    keys.unsettled.add(ann.id().text());

    assertThat(a.rewrap()).singleElement().asString().contains("full");
    b.one.has(V2);
    b.reads(ann);
  }

  @Test
  void aRewrapFindsKeysWhoseRowsAreLost() throws Exception {
    List<ScopeKey> all = new ArrayList<>(List.of(ann, bob));
    for (int i = 0; i < 2 * KeyMaintenance.PAGE; i++) {
      all.add(a.write("tenant" + i));
    }
    all.stream().skip(10).forEach(key -> keys.unlisted.add(key.id().text()));
    a.one.has(V1 + V2);
    a.operator.beginRewrap();
    var page = a.operator.rewrap("");
    while (page.size() == KeyMaintenance.PAGE) {
      page = a.operator.rewrap(page.getLast().id().text());
    }
    b.one.has(V2);
    all.forEach(b::reads);
  }

  @Test
  void aKeyThatHasVanishedWithItsRowIsAProblem() throws Exception {
    keys.all.remove(ann.id().text());
    for (var results : List.of(b.operator.list(""), b.operator.check(""), b.operator.rewrap(""))) {
      assertThat(results.stream().flatMap(result -> result.problem().stream()))
          .singleElement()
          .asString()
          .contains(ann.id() + " is missing");
    }
  }

  @Test
  void aRewrapWaitsUntilAllProxiesHaveTheNewSettings() throws Exception {
    b.look();
    Proxy moved = new Proxy("a", MOVED);
    assertThatThrownBy(moved::rewrap).hasMessageContaining("proxy b has other settings");
    assertThatThrownBy(() -> moved.operator.rewrap("0")).isInstanceOf(KeyProblem.class);
    Proxy restarted = new Proxy("b", MOVED);
    restarted.look();
    assertThat(moved.rewrap()).isEmpty();
    restarted.one.isAway = true;
    restarted.reads(ann);
  }

  @Test
  void aProxyThatHasStoppedHoldsNothingUpButItsSuccessorCounts() throws Exception {
    b.look();
    Proxy successor = new Proxy("b", USUAL);
    successor.look();
    b.services.close();
    Proxy moved = new Proxy("a", MOVED);
    assertThat(moved.rewrap()).isEmpty();
    successor.services.watch().tick();
    assertThatThrownBy(moved::rewrap).hasMessageContaining("proxy b");
  }

  @Test
  void aProxyThatMissedTheMoveMakesNoKeyUntilTheClusterMovesBack() throws Exception {
    assertThat(new Proxy("a", MOVED).rewrap()).isEmpty();
    assertFails(UNAVAILABLE, () -> b.write("eve"));
    assertThat(b.look())
        .singleElement()
        .asString()
        .contains("away from the master key one/default");
    assertThat(b.rewrap()).isEmpty();
    b.write("joe");
  }

  @Test
  void aKeyThatIsStoredAfterTheRewrapHasListedIsNotUsed() throws Exception {
    a.operator.erase("ann", List.of(ann.id()));
    a.operator.erase("bob", List.of(bob.id()));
    a.one.has(V1 + V2);
    beforeNextKey(() -> assertThat(a.rewrap()).isEmpty());
    assertFails(UNAVAILABLE, () -> b.write("eve"));
    assertThat(stored(a.write("eve")).wrapped().orElseThrow().version()).startsWith("file:v2");
  }

  @Test
  void aRewrapReplacesNothingThatItCannotProve() throws Exception {
    KeyDocument before = stored(ann);
    Proxy moved = new Proxy("a", USUAL + ANN_HAS_HER_OWN);
    moved.one.has(V1 + V2);
    moved.two.garbles = true;
    assertThat(moved.rewrap()).singleElement().asString().contains("does not return");
    assertThat(stored(ann)).isEqualTo(before);
    assertThat(stored(bob).wrapped().orElseThrow().version()).startsWith("file:v2");
  }

  @Test
  void aRewrapDoesNotUndoAnErasure() throws Exception {
    a.one.has(V1 + V2);
    a.operator.erase("bob", List.of(bob.id()));
    beforeNextKey(
        () -> keys.all.put(ann.id().text(), Documents.bytes(stored(ann).erased().json())));
    assertThat(a.rewrap()).singleElement().asString().contains("at the same time");
    assertThat(stored(ann).isErased()).isTrue();
  }

  @Test
  void rotationReachesEveryProxyAndKeepsTheOldKey() throws Exception {
    b.write("ann");
    assertThat(a.operator.rotate(Optional.of("ann"), "")).hasSize(1);
    ScopeKey next = a.write("ann");
    clock.advance(StoredScopeKeys.RECHECK);
    assertThat(b.write("ann").id()).isEqualTo(next.id()).isNotEqualTo(ann.id());
    assertThat(b.write("bob").id()).isEqualTo(bob.id());
    b.reads(ann);
  }

  @Test
  void erasureReachesEveryProxyWithoutAManagerAndSparesOthers() throws Exception {
    b.reads(ann);
    b.reads(bob);
    a.one.isAway = b.one.isAway = true;
    assertThat(a.operator.erase("ann", List.of(ann.id(), bob.id())))
        .extracting(KeyMaintenance.Result::isChanged)
        .containsExactly(true, false);
    assertFails(LOST, () -> a.reads(ann));
    clock.advance(StoredScopeKeys.RECHECK);
    assertFails(LOST, () -> b.reads(ann));
    b.reads(bob);
    assertThat(new String(keys.all.get(ann.id().text()), UTF_8)).doesNotContain("file:");
  }

  @Test
  void anErasedAccountIsNoProblemAndBeginsAnew() throws Exception {
    a.operator.erase("ann", List.of(ann.id()));
    assertThat(a.write("ann").id()).isNotEqualTo(ann.id());
    assertThat(a.look()).isEmpty();
    assertThat(a.rewrap()).isEmpty();
  }

  @Test
  void anAccountThatSharesTheClustersKeyCannotBeErased() throws Exception {
    Proxy wide = new Proxy("a", USUAL + "scope = 'cluster'\n");
    assertThatThrownBy(() -> wide.operator.erase("ann", List.of(ann.id())))
        .hasMessageContaining("shares its scope key");
  }

  private boolean restores(KeyDocument saved, boolean evenIfErased) throws InterruptedException {
    return a.operator.restore(saved, evenIfErased).getFirst().isChanged();
  }

  @Test
  void aBackupRepairsWhatIsMissingOrDamaged() throws Exception {
    List<KeyDocument> saved = List.of(stored(ann), stored(bob));
    keys.all.remove(ann.id().text());
    keys.all.put(bob.id().text(), new byte[3]);
    assertThat(restores(saved.get(0).with(saved.get(1).wrapped().orElseThrow()), false)).isFalse();
    assertThat(restores(saved.get(0), false) && restores(saved.get(1), false)).isTrue();
    b.reads(ann);
    b.reads(bob);
  }

  @Test
  void aBackupUndoesNeitherRewrapNorErasureAndErasesNothing() throws Exception {
    KeyDocument saved = stored(ann);
    new Proxy("c", MOVED).rewrap();
    assertThat(restores(saved, true)).isFalse();
    assertThat(restores(saved.erased(), true)).isFalse();
    a.two.isAway = true;
    assertThat(restores(saved, true)).isFalse();
    a.operator.erase("ann", List.of(ann.id()));
    assertThat(restores(saved, false)).isFalse();
    assertThat(restores(saved, true)).isTrue();
    a.reads(ann);
  }
}
