package org.martlet.storageservice.rights;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Verdict.Rule;
import org.martlet.storageservice.seal.Encryption;

class AccessDeciderTest {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_test", "b");
  private static final ObjectPath OBJECT = ObjectPath.object("AUTH_test", "b", "k");
  private static final Effect READING = Effect.of(Action.GET_OBJECT, OBJECT);
  private static final Principal OWNER = Senders.owner("test:tester");
  private static final Principal GUEST = Senders.user("test:tester3");

  private final AccessDecider decider = new AccessDecider(account -> true, account -> null);

  private static BucketPolicy policy(String effect, String who, String condition) {
    return PolicyReader.read(
        """
        {"Statement": {"Effect": "%s", "Principal": {"AWS": "%s"}, "Action": "s3:*", %s
          "Resource": ["arn:aws:s3:::b", "arn:aws:s3:::b/*"]}}"""
            .formatted(
                effect, who, condition.isEmpty() ? "" : "\"Condition\": {" + condition + "},"),
        BUCKET);
  }

  private static ContainerInfo with(BucketPolicy policy) {
    return ContainerInfo.of(BucketRules.fields(Optional.of(policy)));
  }

  private Rule rule(Principal who, Effect effect, ContainerInfo container) {
    return decider.decide(Optional.ofNullable(who), effect, container, key -> null).rule();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test",
        "AUTH_test",
        "arn:aws:iam::AUTH_test:root",
        ".authenticated",
        "AUTH_test:tester3",
        "arn:aws:iam::AUTH_test:user/tester3"
      })
  void aDenialBindsEverybodyWhomItSeemsToName(String name) {
    assertThat(rule(GUEST, READING, with(policy("Deny", name, "")))).isEqualTo(Rule.POLICY_DENIES);
    assertThat(rule(null, READING, with(policy("Deny", name, "")))).isEqualTo(Rule.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({
    "aws:PrincipalAccount, AUTH_test",
    "aws:PrincipalAccount, test",
    "aws:userid, AUTH_test:tester3",
    "aws:PrincipalArn, arn:aws:iam::AUTH_test:user/tester3"
  })
  void conditionsKnowBothNamesOfAnAccount(String key, String value) {
    ContainerInfo bucket =
        with(policy("Deny", "*", "\"StringEquals\": {\"%s\": \"%s\"}".formatted(key, value)));
    assertThat(rule(GUEST, READING, bucket)).isEqualTo(Rule.POLICY_DENIES);
    assertThat(rule(Senders.user("test2:tester3"), READING, bucket)).isEqualTo(Rule.NOTHING);
  }

  @Test
  void storedGrantsOfS3OpenTheListingButNoObject() throws IOException {
    List<String> golden =
        Resources.readLines(Resources.getResource("golden/s3-grants-1.txt"), UTF_8);
    assertThat(golden.stream().map(this::rightsOfReaders))
        .containsExactly(
            List.of("anonymous lists", "guest lists", "other lists"),
            List.of("guest lists", "other lists"),
            List.of("guest lists"));

    ContainerInfo writable = ContainerInfo.of(Headers.of("X-Container-Write", golden.getLast()));
    assertThat(rule(GUEST, Effect.of(Action.PUT_OBJECT, OBJECT), writable)).isEqualTo(Rule.ACL);
    assertThat(rule(GUEST, Effect.of(Action.DELETE_OBJECT, OBJECT), writable)).isEqualTo(Rule.ACL);
  }

  private List<String> rightsOfReaders(String acl) {
    ContainerInfo bucket = ContainerInfo.of(Headers.of("X-Container-Read", acl));
    Principal[] senders = {null, GUEST, Senders.user("test2:other")};
    String[] names = {"anonymous", "guest", "other"};
    List<String> rights = new ArrayList<>();
    for (int i = 0; i < senders.length; i++) {
      if (rule(senders[i], Effect.of(Action.LIST_BUCKET, BUCKET), bucket) != Rule.NOTHING) {
        rights.add(names[i] + " lists");
      }
      if (rule(senders[i], READING, bucket) != Rule.NOTHING) {
        rights.add(names[i] + " reads");
      }
    }
    return rights;
  }

  @Test
  void aGrantToTheIdOfAnAccountReachesItsOwners() {
    ContainerInfo bucket = with(policy("Allow", "AUTH_test2", ""));
    assertThat(rule(Senders.owner("test2:boss"), READING, bucket)).isEqualTo(Rule.POLICY_ALLOWS);
    assertThat(rule(Senders.user("test2:guest"), READING, bucket)).isEqualTo(Rule.NOTHING);
  }

  @ParameterizedTest
  @CsvSource({
    "Allow, .authenticated",
    "Deny, .admin",
    "Deny, .rlistings",
    "Deny, .r:example.org",
    "Deny, 'test:'",
    "Deny, ' test'"
  })
  void aNameThatMeansNobodyIsRefused(String effect, String name) {
    assertThatThrownBy(() -> policy(effect, name, "")).hasMessageContaining(name);
  }

  @Test
  void theNameOfAUserWithoutItsAccountKeepsNoPolicyFromBeingPublic() {
    assertThat(policy("Allow", "*", "\"StringEquals\": {\"aws:username\": \"tester2\"}").isPublic())
        .isTrue();
    assertThat(
            policy("Allow", "*", "\"StringEquals\": {\"aws:userid\": \"test2:tester2\"}")
                .isPublic())
        .isFalse();
  }

  @Test
  void aReadOnlyKeyDoesAllThatOnlyReadsAndNothingElse() {
    ContainerInfo open = with(policy("Allow", "*", ""));
    for (Action action : Action.values()) {
      Effect effect = Effect.of(action, action.on() == Action.On.OBJECT ? OBJECT : BUCKET);
      boolean reads = action.text().matches("s3:(Get|List).*");
      assertThat(
              decider
                  .decide(Optional.of(OWNER.limitedTo(Limit.READ_ONLY)), effect, open, key -> null)
                  .isAllowed())
          .as(action.text())
          .isEqualTo(reads);
    }
  }

  @Test
  void noPolicyExtendsATempUrl() {
    Principal url = OWNER.limitedTo(new Limit.KeyScope("AUTH_test", "b"));
    ContainerInfo open = with(policy("Allow", "*", ""));
    assertThat(rule(url, Effect.of(Action.PUT_OBJECT_ACL, OBJECT), open))
        .isEqualTo(Rule.OUT_OF_SCOPE);
    assertThat(rule(url, READING.onVersion("1700000000.00000"), open)).isEqualTo(Rule.OUT_OF_SCOPE);
    assertThat(rule(url, READING.at(ObjectPath.object("AUTH_test", "c", "k")), open))
        .isEqualTo(Rule.OUT_OF_SCOPE);
  }

  @Test
  void anEmptyPrefixIsTheSameAsNone() {
    Effect all = Effect.listing(Action.LIST_BUCKET, BUCKET, ListingPart.first(10));
    for (String condition :
        List.of("\"StringEquals\": {\"s3:prefix\": \"\"}", "\"Null\": {\"s3:prefix\": \"true\"}")) {
      assertThat(rule(OWNER, all, with(policy("Deny", "*", condition))))
          .isEqualTo(Rule.POLICY_DENIES);
    }
  }

  @Test
  void reportsAreBoundByWhatTheyDoButNotByWhereClientsAre() {
    Caller reports =
        new ReportCaller("test:tester", Encryption.BY_DEFAULT, "AUTH_test", () -> Instant.EPOCH);
    Effect writing = Effect.of(Action.PUT_OBJECT, OBJECT);
    assertThat(
            reports.may(
                writing,
                with(
                    policy("Deny", "*", "\"NotIpAddress\": {\"aws:SourceIp\": \"192.0.2.0/24\"}"))))
        .isTrue();
    assertThat(reports.may(writing, with(policy("Deny", "test:tester", "")))).isFalse();
  }

  @Test
  void neitherOwnersNorPoliciesAllowWritesWithForeignDates() {
    Effect copy = Effect.of(Action.REPLICATE_OBJECT, OBJECT);
    ContainerInfo open = with(policy("Allow", "*", ""));

    assertThat(rule(OWNER, copy, open)).isEqualTo(Rule.NOTHING);
    assertThat(rule(GUEST, copy, open)).isEqualTo(Rule.NOTHING);
    assertThat(rule(null, copy, open)).isEqualTo(Rule.NOTHING);
  }

  @Test
  void replicationTakesARoleAndAPolicyThatNamesIt() {
    Effect copy = Effect.of(Action.REPLICATE_OBJECT, OBJECT);

    String both =
        "\"Action\": [\"s3:ReplicateObject\", \"s3:ReplicateDelete\"], \"Resource\": \"arn:aws:s3:::b/*\"}}";
    ContainerInfo named =
        with(
            PolicyReader.read(
                "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": \"*\", " + both, BUCKET));
    Limit limit =
        new Limit.Policy(IdentityPolicy.read("{\"Statement\": {\"Effect\": \"Allow\", " + both));
    for (Principal.Role role : Principal.Role.values()) {
      Principal who =
          new Principal(
              "test",
              "test:a",
              "test",
              "a",
              Set.of(),
              OWNER.accounts(),
              OWNER.owned(),
              role,
              Limit.NONE);
      assertThat(rule(who, copy, with(policy("Allow", "*", ""))))
          .as("%s", role)
          .isEqualTo(role == Principal.Role.RESELLER_ADMIN ? Rule.OWNER : Rule.NOTHING);
      boolean isReplicator = role == Principal.Role.REPLICATOR;

      assertThat(rule(who, copy, with(policy("Deny", "*", "")))).isEqualTo(Rule.POLICY_DENIES);
      assertThat(rule(who, copy, named))
          .isEqualTo(isReplicator || who.isResellerAdmin() ? Rule.POLICY_ALLOWS : Rule.NOTHING);
      assertThat(rule(who.limitedTo(limit), copy, named))
          .isEqualTo(isReplicator ? Rule.POLICY_ALLOWS : Rule.NOTHING);
    }
  }

  @Test
  void aStoredStatementAboutReplicationThatCannotBeReadDeniesNothingElse() {
    IdentityPolicy old =
        IdentityPolicy.stored(
            """
    {"Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"},
      {"Effect": "Allow", "Action": "s3:ReplicateObject", "Resource": "elsewhere"}]}""");
    assertThat(rule(OWNER.limitedTo(new Limit.Policy(old)), READING, ContainerInfo.missing()))
        .isEqualTo(Rule.OWNER);
  }
}
