package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.tls.TestAuthority;
import org.martlet.keymanager.KeyManagerException.Kind;
import org.martlet.keymanager.KmipDialogue.State;

/// What a KMIP server and its double do beyond other managers.
abstract class KmipContract extends ManagerContract<TestKmip> {
  /// One attempt to fetch the key.
  byte[] fetch(String table) throws Exception {
    return new KmipKeys((KmipConfig) config(table), InstantSource.system())
        .fetch(key, FetchingManager.Purpose.WRAP);
  }

  @Test
  void onlyAnActiveKeyWrapsAndARevokedOneStillUnwraps() throws Exception {
    String aging = server.create(256);
    assertThat(fails(Kind.DENIED, () -> manager.wrap(aging, SECRET))).contains("activate it");
    server.set(aging, State.ACTIVE);
    String wrapped = manager.wrap(aging, SECRET);
    for (State revoked : List.of(State.DEACTIVATED, State.COMPROMISED)) {
      server.set(aging, revoked);
      assertThat(fails(Kind.DENIED, () -> manager.wrap(aging, SECRET))).contains("revoked");
      assertThat(manager.unwrap(aging, wrapped)).isEqualTo(SECRET);
    }
  }

  @Test
  void anotherClientIsDenied() {
    fails(Kind.DENIED, () -> fetch(server.table("other")));
  }

  @Test
  void theServerUnderstandsARequestWithAPassword() throws Exception {
    assertThat(fetch(server.table() + "username = 'martlet'\npassword = 'sesame'")).hasSize(32);
  }

  @Test
  void bothSidesCheckTheCertificateOfTheOther() throws Exception {
    TestAuthority.in(files, "foreign").issue("stranger", "stranger");
    assertThat(fails(Kind.UNAVAILABLE, () -> fetch(server.table("stranger"))))
        .contains("client_certificate");
    assertThat(
            fails(Kind.UNAVAILABLE, () -> fetch(server.table().replace("ca.pem", "foreign.pem"))))
        .contains("not signed by any CA");
    String byName = server.table().replace("127.0.0.1", "localhost");
    assertThat(fails(Kind.UNAVAILABLE, () -> fetch(byName))).contains("its certificate is for");
    assertThat(fetch(byName + "server_name = '127.0.0.1'")).hasSize(32);
  }
}
