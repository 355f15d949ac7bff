package org.martlet.proxyserver.auth.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.proxyserver.auth.users.UsersFixture.USERS;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.proxyserver.auth.ClusterUsers.Found;
import org.martlet.proxyserver.auth.users.UserDocument.Opened;
import org.martlet.storageservice.seal.SealingKeys;

@Timeout(20)
class StoredUsersTest {
  private final UsersFixture cluster = new UsersFixture();
  private final UsersFixture.Proxy proxy = cluster.new Proxy(1);

  private String only() {
    return new String(cluster.users.all.firstEntry().getValue(), StandardCharsets.UTF_8);
  }

  @Test
  void whatIsStoredHoldsNeitherKeyNorHash() throws Exception {
    String key = proxy.add("test:ann", "");
    Found found = proxy.stored.check("test:ann", key).orElseThrow();
    assertThat(only()).doesNotContain(key, found.mark());
  }

  @Test
  void whoeverChangesAnEntryOnADiskGivesNobodyMoreRights() throws Exception {
    String key = proxy.add("test:ann", "\"staff\"");
    String stored = only().replace("staff", ".reseller_admin");
    cluster.users.all.put("test/ann", stored.getBytes(StandardCharsets.UTF_8));
    cluster.now = cluster.now.plusSeconds(20);
    assertThat(proxy.stored.find("test:ann")).isEmpty();
    assertThat(proxy.stored.check("test:ann", key)).isEmpty();
    assertThat(proxy.json("GET", USERS, "").path("users").get(0).path("valid").asBoolean(true))
        .isFalse();
    // A new key would seal the new groups.
    assertThatThrownBy(() -> proxy.ask("POST", USERS + "/test:ann/key", ""))
        .hasMessageContaining("remove the user, and create it again");
    assertThat(proxy.ask("DELETE", USERS + "/test:ann", "").status()).isEqualTo(204);
  }

  @Test
  void anEntryCountsOnlyUnderItsOwnName() throws Exception {
    proxy.add("test:ann", "\".reseller_admin\"");
    cluster.users.all.put("test/bob", cluster.users.all.firstEntry().getValue());
    assertThatThrownBy(() -> proxy.stored.find("test:bob")).hasMessageContaining("UNAVAILABLE");
    assertThat(proxy.json("GET", USERS, "").path("users")).hasSize(1);
  }

  @Test
  void aChangeNeverBringsBackWhomSomebodyRemovedMeanwhile() throws Exception {
    proxy.add("test:ann", "");
    cluster.users.beforeReplacing = () -> cluster.users.all.clear();
    assertThatThrownBy(() -> proxy.ask("POST", USERS + "/test:ann/key", ""))
        .hasMessageContaining("409")
        .hasMessageContaining("look again");
    assertThat(cluster.users.all).isEmpty();
  }

  @Test
  void aProgramThatLogsInAgainAndAgainIsCheckedOnceInAMinute() throws Exception {
    String key = proxy.add("test:ann", "");
    for (int i = 0; i < 5; i++) {
      assertThat(proxy.stored.check("test:ann", key)).isPresent();
    }
    int reads = cluster.users.reads;
    assertThat(proxy.stored.check("test:ann", key)).isPresent();
    assertThat(cluster.users.reads).isEqualTo(reads);
    assertThat(proxy.stored.check("test:ann", key + "x")).isEmpty();
    assertThat(cluster.users.reads).isEqualTo(reads + 1);
  }

  @Test
  void usersOutliveTheChangeOfTheSealingKey() {
    StoredUser user = new StoredUser("a:b", List.of("c"), Instant.EPOCH, Instant.EPOCH);
    SealingKeys keys = new SealingKeys(List.of(new byte[32]));
    UserDocument document = new UserDocument(keys);
    KeyHash hash = KeyHash.of("key", 2, new SplittableRandom(1));
    byte[] stored = document.write(user, hash, new SplittableRandom(2));
    keys.change(List.of(new byte[] {1, 2, 3}, new byte[32]));
    assertThat(document.read(stored)).isEqualTo(new Opened(user, Optional.of(hash)));
    keys.change(List.of(new byte[] {1, 2, 3}));
    assertThat(document.read(stored)).isEqualTo(new Opened(user, Optional.empty()));
  }

  @Property(tries = 300)
  void noChangedByteOfAnEntryGivesOtherRights(@ForAll int where, @ForAll byte with) {
    StoredUser user = new StoredUser("a:b", List.of("c", "d"), Instant.EPOCH, Instant.EPOCH);
    UserDocument document = new UserDocument(new SealingKeys(List.of(new byte[32])));
    KeyHash hash = KeyHash.of("key", 2, new SplittableRandom(1));
    byte[] stored = document.write(user, hash, new SplittableRandom(2));
    stored[Math.floorMod(where, stored.length)] = with;
    Opened read;
    try {
      read = document.read(stored);
    } catch (IllegalArgumentException e) {
      return;
    }
    assertThat(read.key().isEmpty() || read.equals(new Opened(user, Optional.of(hash)))).isTrue();
  }

  @Test
  void aHashTakesTheKeyItWasMadeOfAndNoOther() {
    KeyHash hash = KeyHash.of("k\u00fcy", 1000, new SplittableRandom(1));
    assertThat(KeyHash.parse(hash.text())).isEqualTo(hash);
    for (Map.Entry<String, Boolean> key :
        Map.of("k\u00fcy", true, "kuy", false, "", false, "k\u00fcy ", false).entrySet()) {
      assertThat(hash.isOf(key.getKey())).isEqualTo(key.getValue());
    }
    assertThat(KeyHash.ofNobody(1000).isOf("")).isFalse();
    assertThat(hash.toString()).doesNotContain(hash.hash());
  }
}
