package org.martlet.storageservice.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.remote.ScriptedStore.assertFails;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteGrant;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.ScriptedStore;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.seal.SealingKeys;

class RemotesTest {
  private static final Remotes.Uses UNUSED = name -> Optional.empty();
  private static final Remotes.Uses USED = name -> Optional.of("an import");
  private static final String URL = "https://old.test";

  private final MemorySmallObjects objects = new MemorySmallObjects();
  private final ScriptedStore store = new ScriptedStore();
  private final SealingKeys keys = new SealingKeys(List.of(new byte[32]));
  private final Remotes remotes = new Remotes(objects, keys, store.connector, new Random(1));
  private final Remotes elsewhere = new Remotes(objects, keys, store.connector, new Random(2));

  private boolean add(String url, String secret, boolean replace) throws Exception {
    return add(url, secret, replace ? Remotes.Replacing.ANY : Remotes.Replacing.NONE);
  }

  private boolean add(String url, String secret, Remotes.Replacing replace) throws Exception {
    store.then(200, ScriptedStore.BUCKETS).then(200, ScriptedStore.BUCKETS);
    return remotes.add("old", RemoteAccess.s3(url, "key", secret), replace, USED).isPresent();
  }

  @Test
  void theGoldenRecordOpensOnlyUnderItsNameAndKey() throws Exception {
    StoredRemote golden = Golden.roundTrip("remote-1", StoredRemote.class);
    assertThat(golden.open("old", keys))
        .contains(new Remote(RemoteKind.MINIO, URL, "eu-1", RemoteAccess.s3(URL, "key", "secret")));
    assertThat(golden.open("other", keys)).isEmpty();
    objects.all.put("old", Json.bytes(golden));
    keys.change(List.of(new byte[] {1}));
    assertThat(remotes.list("", 9).found())
        .extracting(Remotes.RemoteInfo::usable)
        .containsExactly(false);
    assertFails(Kind.REFUSED, "--replace", () -> remotes.source("old"));
    add(URL, "secret", true);
    assertThat(remotes.get("old").usable()).isTrue();
  }

  @Test
  void aRemoteInUseTakesANewSecretButKeepsItsEndpoint() throws Exception {
    assertThat(add(URL, "first", false)).isTrue();
    assertThat(add(URL, "first", false)).isTrue();
    assertThat(add(URL, "second", false)).isFalse();
    assertThat(add(URL, "second", true)).isTrue();
    assertThatThrownBy(() -> add("https://other.test", "second", true))
        .hasMessageContaining("while an import needs it");
    assertThatThrownBy(() -> remotes.remove("old", USED))
        .hasMessageContaining("while an import needs it");
    assertThat(remotes.get("old").endpoint()).contains(URL);
  }

  @Test
  void aRemoteInUseMovesWithItsGrants() throws Exception {
    add(URL, "secret", false);
    remotes.grant("old", new RemoteGrant("AUTH_a", "*"), true);
    store.then(200, ScriptedStore.BUCKETS, "Server", "MinIO");
    assertThatThrownBy(() -> add(URL, "secret", Remotes.Replacing.MOVED))
        .hasMessageContaining("another kind");
    assertThatThrownBy(() -> add("https://new.test", "secret", true))
        .hasMessageContaining("--moved");

    assertThat(add("https://new.test", "secret", Remotes.Replacing.MOVED)).isTrue();
    assertThat(remotes.get("old").endpoint()).contains("https://new.test");
    assertThat(remotes.get("old").grants()).hasSize(1);
  }

  @Test
  void anotherProcessKeepsItsSourceUntilTheRemoteChanges() throws Exception {
    assertFails(Kind.REFUSED, "missing", () -> elsewhere.source("old"));
    add(URL, "first", false);
    Source first = elsewhere.source("old");
    for (boolean down : List.of(true, false)) {
      objects.isDown = down;
      store.clock.advance(Remotes.RECHECK);
      assertThat(elsewhere.source("old")).isSameAs(first);
    }
    add(URL, "second", true);
    store.clock.advance(Remotes.RECHECK);
    assertThat(elsewhere.source("old")).isNotSameAs(first);
    remotes.remove("old", UNUSED);
    store.clock.advance(Remotes.RECHECK);
    assertFails(Kind.REFUSED, "missing", () -> elsewhere.source("old"));
  }
}
