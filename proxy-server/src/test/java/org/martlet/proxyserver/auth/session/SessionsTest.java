package org.martlet.proxyserver.auth.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.io.InputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.runtime.ManualClock;
import org.martlet.identity.ExternalUser;
import org.martlet.proxyserver.auth.Authenticator.Proof;
import org.martlet.proxyserver.auth.Authenticator.Result;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.IdentityConfig;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KeysFixture;
import org.martlet.proxyserver.auth.session.TemporaryKeys.Issued;
import org.martlet.proxyserver.auth.session.TemporaryKeys.Wanted;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.rights.OwnUsers;
import org.martlet.storageservice.seal.SealingKeys;

class SessionsTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Wanted PLAIN = new Wanted(HOUR, Optional.empty());
  private static final String POLICY =
      "{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:GetObject\",\"Resource\":\"*\"}}";
  private static final String CONFIG =
      "[[ldap]]\nname = 'corp'\nurls = ['ldaps://ldap.invalid']\nuser_base = 'dc=a'";
  private static final ExternalUser ANN = user("photos", "ann");

  private final ManualClock clock = new ManualClock();
  private final MemorySmallObjects stored = new MemorySmallObjects();
  private final KeysFixture local = new KeysFixture();
  private final AccessKeys.Environment around =
      new AccessKeys.Environment(clock, Ticker.systemTicker(), new Random(1), Runnable::run);
  private final SessionTokens tokens = tokens("a sealing key");
  private final Revocations revocations = revocations();
  private final Federation federation =
      new Federation(config(CONFIG), local.auth, tokens, revocations, clock);
  private Result root = pair("test:tester", "secret");
  private final TemporaryKeys keys =
      new TemporaryKeys(
          tokens,
          revocations,
          proof -> root,
          federation,
          (account, role) -> Optional.empty(),
          around);

  private static ExternalUser user(String account, String subject) {
    return new ExternalUser(
        "corp",
        subject,
        account,
        List.of(".admin"),
        List.of("readonly"),
        Map.of("ldap:groups", List.of("cn=a", "cn=é")));
  }

  private static IdentityConfig config(String text) {
    return Assertions.assertDoesNotThrow(
        () -> ConfigReader.parse("test", text, IdentityConfig::read).config());
  }

  private static Result pair(String login, String secret) {
    return new Result.KeyPair(OwnUsers.owner(login, "AUTH_test"), "AUTH_test", secret);
  }

  private SessionTokens tokens(String key) {
    return new SessionTokens(
        new SealingKeys(List.of(key.getBytes(UTF_8))), (account, container) -> stored, around);
  }

  private Revocations revocations() {
    return new Revocations(AccessKeyConfig.DEFAULT, (account, container) -> stored, around);
  }

  private Issued assume(Wanted wanted) {
    return keys.forSigner(new Proof.KeyId("ROOT"), (Result.KeyPair) root, wanted);
  }

  private Issued assume(Issued parent, Wanted wanted) {
    return keys.forSigner(
        Proof.ofKey(parent.id(), parent.token()), (Result.KeyPair) use(parent), wanted);
  }

  private Result use(Issued key) {
    return keys.authenticate(Proof.ofKey(key.id(), key.token()));
  }

  @Test
  void sessionsAreStoredNowhereAndExpire() {
    Issued key = assume(PLAIN);
    String token = federation.token(ANN, HOUR);
    clock.advance(HOUR.minusSeconds(1));
    assertThat(((Result.KeyPair) use(key)).secret()).isEqualTo(key.secret());
    assertThat(federation.holder(token)).map(Federation.Holder::user).contains(ANN);

    clock.advance(Duration.ofSeconds(1));

    assertThat(use(key)).isEqualTo(Result.EXPIRED);
    assertThat(federation.holder(token)).isEmpty();
    assertThat(stored.all).isEmpty();
  }

  @Test
  void aKeyEndsWithItsRootsExistenceSecretOrUser() {
    Issued child = assume(assume(PLAIN), PLAIN);
    assertThat(use(child)).isInstanceOf(Result.KeyPair.class);

    for (Result changed :
        List.of(Result.NOT_MINE, pair("test:tester", "new"), pair("test:boss", "secret"))) {
      root = changed;
      assertThat(use(child)).isEqualTo(Result.REFUSED);
    }
  }

  @Test
  void aKeyLosesRightsAsSoonAsItsRootDoes() {
    Issued key = assume(PLAIN);
    assertThat(((Result.KeyPair) use(key)).principal().owned()).containsExactly("AUTH_test");

    root =
        new Result.KeyPair(
            ((Result.KeyPair) root).principal().owningNothing(), "AUTH_test", "secret");

    assertThat(((Result.KeyPair) use(key)).principal().owned()).isEmpty();
  }

  @Test
  void aChainKeepsEveryPolicyAndTheFirstEnd() {
    Wanted limited = new Wanted(HOUR, Optional.of(POLICY));
    Issued first = assume(limited);
    clock.advance(Duration.ofMinutes(30));

    Issued second = assume(first, PLAIN);

    assertThat(second.expires()).isEqualTo(first.expires());
    assertThat(((Result.KeyPair) use(second)).principal().isLimited()).isTrue();
    Issued fourth = assume(assume(assume(second, limited), limited), limited);
    assertThatThrownBy(() -> assume(fourth, limited)).hasMessageContaining("4 policies");
  }

  @Test
  void aRevocationElsewhereEndsTheSubjectsEarlierSessionsInAllAccountsAndNoOthers()
      throws Exception {
    Issued ann = keys.forUser(ANN, PLAIN);
    Issued child = assume(ann, PLAIN);
    String token = federation.token(user("sales", "ann"), HOUR);
    Issued bob = keys.forUser(user("photos", "bob"), PLAIN);

    revocations().revoke("ann@corp");

    assertThat(List.of(use(ann), use(child))).containsOnly(Result.REFUSED);
    assertThat(federation.holder(token)).isEmpty();
    assertThat(List.of(use(bob), use(keys.forUser(ANN, PLAIN))))
        .hasOnlyElementsOfType(Result.KeyPair.class);
  }

  @Test
  void sessionsEndWithTheirProvider() {
    Issued key = keys.forUser(ANN, PLAIN);
    String token = federation.token(ANN, HOUR);

    federation.change(config(CONFIG.replace("corp", "other")));

    assertThat(use(key)).isEqualTo(Result.REFUSED);
    assertThat(federation.holder(token)).isEmpty();
  }

  @Test
  void aTokenIsGoodOnlyForItsKeyItsApiAndItsCluster() {
    Issued key = keys.forUser(ANN, PLAIN);
    assertThat(use(key)).isInstanceOf(Result.KeyPair.class);

    assertThat(federation.holder(key.token())).isEmpty();
    assertThat(keys.authenticate(Proof.ofKey("ASIAOTHER", key.token()))).isEqualTo(Result.REFUSED);
    assertThat(keys.authenticate(Proof.ofKey("", federation.token(ANN, HOUR))))
        .isEqualTo(Result.REFUSED);
    assertThat(tokens("another key").open(key.token(), key.id())).isEmpty();
  }

  @Test
  void noChangedTokenOpens() {
    Issued key = assume(PLAIN);
    Random random = new Random(1);
    for (int at = 0; at < key.token().length() - 1; at++) {
      char[] changed = key.token().toCharArray();
      changed[at] ^= (char) (1 + random.nextInt(127));

      assertThat(tokens.open(new String(changed), key.id())).isEmpty();
      assertThat(tokens.open(key.token().substring(0, at), key.id())).isEmpty();
    }
  }

  @Test
  void namesThatWouldMeanOthersAndOverlongTokensAreRefused() {
    List<String> many = new Random(1).longs(10_000).mapToObj(Long::toString).toList();

    assertThatThrownBy(() -> federation.admit(user("AUTH_test", "ann")))
        .hasMessageContaining("reserved");
    assertThatThrownBy(() -> federation.admit(user(".reseller_admin", "ann")))
        .hasMessageContaining("reserved");
    assertThatThrownBy(() -> federation.admit(user("a", "ann\nAUTH_test")))
        .hasMessageContaining("one line");
    assertThatThrownBy(
            () ->
                federation.token(
                    new ExternalUser(
                        "corp", "ann", "a", List.of(), List.of(), Map.of("ldap:groups", many)),
                    HOUR))
        .hasMessageContaining("fewer groups");
  }

  private static ExternalUser inGroups(int count) {
    Random random = new Random(count);
    List<String> groups =
        Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString())
            .limit(count)
            .toList();
    return new ExternalUser("corp", "ann", "a", List.of(), List.of(), Map.of("jwt:groups", groups));
  }

  @ParameterizedTest
  @ValueSource(ints = {110, 200, 2000})
  void aSessionHasAllOfManyGroupsAtEveryProxyOrIsRefused(int count) {
    ExternalUser ann = inGroups(count);
    String token = federation.token(ann, HOUR);
    Issued child = assume(keys.forUser(ann, PLAIN), new Wanted(HOUR, Optional.of(POLICY)));

    SessionTokens elsewhere = tokens("a sealing key");
    assertThat(elsewhere.open(token, "").orElseThrow().session().facts()).isEqualTo(ann.facts());
    assertThat(elsewhere.open(child.token(), child.id()).orElseThrow().session().facts())
        .isEqualTo(ann.facts());
    assertThat(stored.all).hasSize(1);
    assertThat(elsewhere.open(token.replaceFirst("MLT2", "MLT1"), "")).isEmpty();

    stored.isDown = true;
    assertThatThrownBy(() -> tokens("a sealing key").open(token, "")).isInstanceOf(Failure.class);
    stored.isDown = false;
    stored.all.clear();
    assertThat(tokens("a sealing key").open(token, "")).isEmpty();
  }

  @Test
  void aTokenOfVersion2StillFindsItsGroups() throws Exception {
    Properties golden = new Properties();
    try (InputStream in = getClass().getResourceAsStream("/golden/sessions-2/ann.properties")) {
      golden.load(in);
    }
    stored.write(
        golden.getProperty("name"),
        Base64.getDecoder().decode(golden.getProperty("claims")),
        Optional.empty());

    assertThat(federation.holder(golden.getProperty("token")))
        .map(Federation.Holder::user)
        .contains(inGroups(130));
  }

  @Test
  void aTokenAndARevocationOfVersion1StillCount() throws Exception {
    Properties golden = new Properties();
    try (InputStream in = getClass().getResourceAsStream("/golden/sessions-1/ann.properties")) {
      golden.load(in);
    }
    assertThat(federation.holder(golden.getProperty("token")))
        .map(Federation.Holder::user)
        .contains(ANN);

    stored.write(
        golden.getProperty("revocation"),
        golden.getProperty("generation").getBytes(UTF_8),
        Optional.empty());
    stored.changeMarks(List.of("ann@corp"));

    assertThat(federation.holder(golden.getProperty("token"))).isEmpty();
  }
}
