package org.martlet.proxyserver.auth.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.storageservice.seal.SealingKeys;

class PoliciesDocumentTest {
  private final SealingKeys keys = new SealingKeys(List.of(new byte[32]));
  private final PoliciesDocument document = new PoliciesDocument(keys);

  private byte[] stored(String content) {
    byte[] sealed =
        keys.seal(content.getBytes(UTF_8), "identity policies\nt11", new SplittableRandom(1));
    return "{\"version\":1,\"policies\":\"%s\"}"
        .formatted(Base64.getEncoder().encodeToString(sealed))
        .getBytes(UTF_8);
  }

  @Test
  void theBytesStay() {
    byte[] stored = stored(Golden.text("sealed-policies"));
    AccountPolicies policies = document.read("t11", stored).policies().orElseThrow();

    assertThat(document.write("t11", policies, new SplittableRandom(1))).isEqualTo(stored);
  }

  @Test
  void aPolicyWithoutItsHoldersIsNotAttachedToNobody() {
    byte[] stored = stored(Golden.text("sealed-policies").replace("users", "other"));

    assertThat(document.read("t11", stored).policies()).isEmpty();
  }
}
