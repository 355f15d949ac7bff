package org.martlet.proxyserver.auth.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.seal.SealingKeys;

class PoliciesDocumentTest {
  private final SealingKeys keys = new SealingKeys(List.of(new byte[32]));
  private final PoliciesDocument document = new PoliciesDocument(keys);

  private byte[] stored(String content) {
    return stored(content, 1, "identity policies");
  }

  private byte[] stored(String content, int version, String context) {
    byte[] sealed = keys.seal(content.getBytes(UTF_8), context + "\nt11", new SplittableRandom(1));
    return "{\"version\":%d,\"policies\":\"%s\"}"
        .formatted(version, Base64.getEncoder().encodeToString(sealed))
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

  @Test
  void groupsAndInlinePoliciesStayAndEarlierReleasesCannotOpenThem() {
    String content = Golden.text("sealed-policies-2");
    byte[] stored = stored(content, 2, "identity policies and groups");
    AccountPolicies all = document.read("t11", stored).policies().orElseThrow();
    assertThat(all.of(Senders.user("t11:ann"), "AUTH_t11").policies())
        .containsOnlyKeys("no", "own of t11:ann");
    assertThat(document.write("t11", all, new SplittableRandom(1))).isEqualTo(stored);
    assertThat(document.read("t11", stored(content, 1, "identity policies and groups")).policies())
        .isEmpty();
  }

  @Test
  void earlierReleasesCannotMissADenialByAccountNumber() {
    String denial =
        "{'Statement':{'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'s3:ResourceAccount':'619096743583'}}}}";
    AccountPolicies all =
        AccountPolicies.NONE.set("p", NamedPolicy.parse(denial.replace('\'', '"')), Instant.EPOCH);
    byte[] stored = document.write("t11", all, new SplittableRandom(1));
    assertThat(new String(stored, UTF_8)).startsWith("{\"version\":2");
    assertThat(document.read("t11", stored).policies()).isPresent();
  }

  @Test
  void aPlainPolicyStaysReadableForEarlierReleases() {
    AccountPolicies all =
        AccountPolicies.NONE.set(
            "p", NamedPolicy.BUILT_IN.get("readonly"), Instant.ofEpochSecond(5));
    assertThat(new String(document.write("t11", all, new SplittableRandom(1)), UTF_8))
        .startsWith("{\"version\":1,");
  }
}
