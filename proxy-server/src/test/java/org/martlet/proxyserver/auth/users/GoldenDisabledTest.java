package org.martlet.proxyserver.auth.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.proxyserver.auth.Authenticator;
import org.martlet.proxyserver.auth.keys.AccessKeys;

class GoldenDisabledTest {
  private final UsersFixture cluster = new UsersFixture();

  private static String golden(String name) throws IOException {
    return Resources.toString(Resources.getResource("golden/" + name), UTF_8);
  }

  @Test
  void aDisabledUserIsStillReadAndNotEnabledByAnEditOnADisk() throws Exception {
    String stored = golden("user-disabled.json");
    cluster.users.all.put("test/ann", stored.getBytes(UTF_8));
    assertThat(cluster.new Proxy(1).stored.check("test:ann", "password").orElseThrow().isDisabled())
        .isTrue();

    // Earlier releases read the entry like this.
    cluster.users.all.put("test/ann", stored.replace("\"disabled\":true,", "").getBytes(UTF_8));
    assertThat(cluster.new Proxy(1).auth.user("test:ann")).isEmpty();
  }

  @Test
  void aDisabledKeyIsStillReadAndNotEnabledByAnEditOnADisk() throws Exception {
    String stored = golden("key-disabled.json");
    cluster.keys.changeMarks(List.of("golden"));
    cluster.keys.all.put("id/golden", stored.getBytes(UTF_8));
    AccessKeys keys = cluster.new Proxy(1).accessKeys;
    assertThat(keys.find("golden").orElseThrow().secret()).isEqualTo("a secret key");
    assertThat(keys.find("golden").orElseThrow().key().user()).isEqualTo("test:tester");
    assertThat(keys.authenticate(new Authenticator.Proof.KeyId("golden")))
        .isEqualTo(Authenticator.Result.NOT_MINE);

    cluster.keys.all.put("id/golden", stored.replace("disabled/", "").getBytes(UTF_8));
    assertThat(cluster.new Proxy(1).accessKeys.find("golden")).isEmpty();
  }

  @Test
  void theBytesOfUsersStay() {
    Golden.roundTrip("stored-user", UserDocument.Stored.class);
    Golden.roundTrip("stored-disabled-user", UserDocument.Stored.class);
  }

  @Test
  void theMarkOfAnAdminKeyIsStillReadAndFitsNoOtherKey() throws Exception {
    String stored = golden("key-admin.json");
    UsersFixture.Proxy proxy = cluster.new Proxy(1);
    cluster.keys.changeMarks(List.of("golden"));
    cluster.keys.all.put("id/golden", stored.getBytes(UTF_8));
    assertThat(proxy.accessKeys.find("golden").orElseThrow().key().admin()).isTrue();

    String id = proxy.json("POST", "/api/v1/keys", "").path("access_key_id").asString();
    String other =
        new String(cluster.keys.all.get("id/" + id), UTF_8)
            .replace("}", stored.substring(stored.indexOf(",\"admin\"")));
    cluster.keys.all.put("id/" + id, other.getBytes(UTF_8));
    assertThat(proxy.accessKeys.find(id).orElseThrow().key().admin()).isFalse();
  }

  @Test
  void aPasswordFromAnOwnerIsStillKnownAsThat() throws Exception {
    cluster.users.all.put("test/ann", golden("user-of-owner.json").getBytes(UTF_8));
    assertThat(cluster.new Proxy(1).stored.find("test:ann").orElseThrow().hasKeyFromOwner())
        .isTrue();
    // Earlier releases read the entry like this.
    cluster.users.all.put(
        "test/ann",
        golden("user-of-owner.json").replace("\"key_from_owner\":true,", "").getBytes(UTF_8));
    assertThat(cluster.new Proxy(1).auth.user("test:ann")).isEmpty();
  }
}
