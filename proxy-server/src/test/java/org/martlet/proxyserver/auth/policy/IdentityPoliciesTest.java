package org.martlet.proxyserver.auth.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import com.google.common.io.Resources;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.rights.Senders;
import org.martlet.storageservice.seal.SealingKeys;

/// Two proxies over the same objects in memory.
class IdentityPoliciesTest {
  private static final IdentityPolicy DENY =
      IdentityPolicy.read(
          "{\"Statement\": {\"Effect\": \"Deny\", \"Action\": \"*\", \"Resource\": \"*\"}}");
  private static final Principal ANN = Senders.user("test:ann", "staff");
  private static final Principal STRANGER = Senders.user("other:ann", "staff");
  private static final Principal OPERATOR =
      new Principal(
          "test",
          "test:boss",
          "test",
          "boss",
          Set.of("staff"),
          Set.of(),
          Set.of(),
          Principal.Role.RESELLER_ADMIN,
          Limit.NONE);

  private final MemorySmallObjects objects = new MemorySmallObjects();
  private final Set<String> flagged = new HashSet<>();
  private long nanos;
  private int lookups;
  private boolean areAccountsDown;
  private final IdentityPolicies one = proxy();
  private final IdentityPolicies other = proxy();

  private IdentityPolicies proxy() {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos;
          }
        };
    PolicyFlags flags =
        new PolicyFlags() {
          @Override
          public boolean mayBeSet(String account) {
            if (areAccountsDown) {
              throw Failure.unavailable("a fault of the test");
            }
            return flagged.contains(account);
          }

          @Override
          public void set(String account) {
            flagged.add(account);
          }
        };
    return new IdentityPolicies(
        AccessKeyConfig.DEFAULT,
        new SealingKeys(List.of(new byte[32])),
        objects,
        flags,
        account -> "AUTH_" + account,
        new AccessKeys.Environment(
            () -> Instant.EPOCH,
            ticker,
            new SplittableRandom(1),
            task -> {
              lookups++;
              task.run();
            }),
        time -> nanos += time.toNanos());
  }

  private void denyStaff() throws InterruptedException {
    one.change(
        "test", all -> all.set("no", DENY, Instant.EPOCH).attach("no", Set.of(), Set.of("staff")));
  }

  @Test
  void withoutPoliciesAThousandRequestsCostOneLookup() {
    for (int i = 0; i < 1000; i++) {
      assertThat(one.of(Senders.user(i + ":ann"))).isSameAs(Attached.NONE);
    }
    assertThat(lookups).isOne();
    assertThat(objects.reads).isZero();
  }

  @Test
  void theFirstChangeAndEachLaterOneHoldAtTheOtherProxyAtOnce() throws Exception {
    assertThat(other.of(ANN).restricts()).isFalse();
    denyStaff();
    assertThat(other.of(ANN).restricts()).isTrue();
    assertThat(other.of(STRANGER).restricts()).isFalse();
    assertThat(other.of(OPERATOR).restricts()).isFalse();
    one.change("test", all -> all.detach("no", Set.of(), Set.of("staff")));
    assertThat(other.of(ANN).restricts()).isFalse();
  }

  @Test
  void anOutageStopsOnlyAccountsThatHavePolicies() throws Exception {
    other.of(ANN);
    denyStaff();
    objects.isDown = true;

    for (IdentityPolicies proxy : List.of(one, other, proxy())) {
      assertThatThrownBy(() -> proxy.of(ANN)).isInstanceOf(Failure.class);
      assertThat(proxy.of(STRANGER)).isSameAs(Attached.NONE);
      assertThat(proxy.of(OPERATOR)).isSameAs(Attached.NONE);
    }
  }

  @Test
  void ifNothingAnswersOnlyAnEarlierResponseCounts() {
    one.of(ANN);
    objects.isDown = true;
    areAccountsDown = true;
    nanos += Duration.ofMinutes(1).toNanos();

    assertThat(one.of(ANN)).isSameAs(Attached.NONE);
    assertThatThrownBy(() -> other.of(ANN)).isInstanceOf(Failure.class);
  }

  @Test
  void aRuleCanNameOnlyPoliciesThatExist() {
    assertThat(one.of(ANN.with(List.of("readonly"), Map.of())).policies())
        .containsOnlyKeys("readonly");
    assertThat(one.of(ANN.with(List.of("readonly", "gone"), Map.of())).problem().orElseThrow())
        .contains("gone");
  }

  @Test
  void anEntryThatDoesNotOpenDeniesUntilItIsReset() throws Exception {
    denyStaff();
    objects.all.put("other", objects.all.get("test"));

    assertThat(other.of(STRANGER).problem()).isPresent();
    assertThatThrownBy(() -> one.change("other", all -> all))
        .hasMessageContaining("policies reset");
    assertThatThrownBy(() -> one.reset("test")).hasMessageContaining("can be read");
    one.reset("other");
    assertThat(other.of(STRANGER).restricts()).isFalse();
  }

  @Test
  void noChangedByteDropsADenial() throws Exception {
    denyStaff();
    byte[] stored = objects.all.get("test");
    Random random = new Random(3);
    for (int i = 0; i < 40; i++) {
      byte[] changed = stored.clone();
      changed[i < 30 ? i : random.nextInt(stored.length)] = (byte) random.nextInt(128);
      objects.all.put("test", changed);
      assertThat(proxy().of(ANN).restricts()).isTrue();
    }
  }

  @Test
  void aChangeKeepsThatOfARival() throws Exception {
    denyStaff();
    byte[] rival = objects.all.remove("test");
    objects.beforeReplacing = () -> objects.all.putIfAbsent("test", rival);

    other.change("test", all -> all.attach("readonly", Set.of("test:ann"), Set.of()));

    assertThat(one.of(ANN).policies()).containsOnlyKeys("no", "readonly");
  }

  @Test
  void theGoldenEntryIsRead() throws Exception {
    denyStaff();

    try (InputStream in = getClass().getResourceAsStream("/golden/policies-1.json")) {
      objects.all.put("test", in.readAllBytes());
    }

    assertThat(other.of(ANN).policies()).isEqualTo(Map.of("no", DENY));
  }

  @Test
  void aGroupIsDisabledInAllProxiesForOneAccountWhateverHappensToItsPolicies() throws Exception {
    assertThat(other.groups().of(ANN)).isEmpty();
    one.groups().set("test", "staff", true);
    one.groups().set("test", "interns", true);
    one.change("test", all -> all.set("none", DENY, Instant.EPOCH));

    assertThat(other.groups().of(ANN)).containsExactly("staff");
    assertThat(other.groups().of(STRANGER)).isEmpty();
    assertThat(objects.all.get("test/groups"))
        .isEqualTo(Resources.toByteArray(Resources.getResource("golden/groups-1.json")));

    objects.isDown = true;
    assertThatThrownBy(() -> proxy().groups().of(ANN)).isInstanceOf(Failure.class);
    assertThat(proxy().groups().of(STRANGER)).isEmpty();
  }
}
