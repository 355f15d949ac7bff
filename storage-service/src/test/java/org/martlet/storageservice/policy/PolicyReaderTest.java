package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.rights.Senders;

class PolicyReaderTest {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_test", "b");
  private static final String GOOD =
      """
      {"Version": "2012-10-17", "Id": "x", "Statement": [{"Sid": "one", "Effect": "Allow",
       "Principal": {"AWS": ["arn:aws:iam::test:user/tester"]}, "Action": "s3:GetObject",
       "Resource": "arn:aws:s3:::b/*", "Condition": {"IpAddress": {"aws:SourceIp": "10.0.0.0/8"}}}]}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "Version": "2012-10-17"        | "Version": "2013-10-17"          | Version must be
          "Id": "x"                      | "ID": "x"                        | has "ID", which is not known
          "Sid": "one"                   | "Sidd": "one"                    | has "Sidd", which is not known
          "Effect": "Allow"              | "Effect": "allow"                | Effect must be
          "Effect": "Allow"              | "Effect": "Deny", "Effect": "Allow" | no JSON
          "Effect": "Allow",             | `"Effect": "Allow", "NotAction": "s3:*",` | either Action or NotAction
          "Principal"                    | "NotPrincipal"                   | goes with Deny only
          arn:aws:iam::test:user/tester  | arn:aws:iam::test:user/*         | is no principal
          arn:aws:iam::test:user/tester  | arn:aws:iam::test:role/x         | is no principal
          "AWS"                          | "Service"                        | not Service
          s3:GetObject                   | s3:GetObjects                    | is no action
          s3:GetObject                   | ec2:RunInstances                 | is no action
          s3:GetObject                   | s3:ListBucket                    | applies to no resource
          s3:GetObject                   | s3:PutBucketPolicy               | only the account's owners
          arn:aws:s3:::b/*               | arn:aws:s3:::c/*                 | is no resource of this bucket
          arn:aws:s3:::b/*               | arn:aws:s3:::bb/*                | is no resource of this bucket
          arn:aws:s3:::b/*               | *                                | is no resource of this bucket
          arn:aws:s3:::b/*               | arn:aws:s3:::b                   | applies to no resource
          arn:aws:s3:::b/*               | arn:aws:s3:::b/${aws:usrname}/* | is no variable
          IpAddress                      | IpAddresses                      | is no condition
          IpAddress                      | ForOneValue:IpAddress            | is no condition
          IpAddress                      | StringEquals                     | does not go with aws:SourceIp
          IpAddress                      | BoolNot                          | is no condition
          aws:SourceIp                   | aws:SourceVpc                    | Conditions on "aws:SourceVpc"
          aws:SourceIp                   | s3:ExistingObjectTag/            | Conditions on "s3:ExistingObjectTag/"
          "IpAddress": {"aws:SourceIp"   | "StringLike": {"s3:RequestObjectTag/a" | No request for its actions
          10.0.0.0/8                     | 10.0.0.1/8                       | is no value
          `{"aws:SourceIp": "10.0.0.0/8"}` | 5                              | must be a JSON object
          }]}                            | }]} x                            | no JSON
          """)
  void whatIsNotKnownIsRefused(String part, String wrong, String message) {
    assertThat(GOOD).contains(part);
    assertThatThrownBy(() -> PolicyReader.read(GOOD.replace(part, wrong), BUCKET))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aPolicyHasTwentyKilobytes() {
    String space = " ".repeat(PolicyReader.MAX_BYTES - GOOD.length());
    assertThat(PolicyReader.read(GOOD + space, BUCKET).text()).endsWith(space);
    assertThatThrownBy(() -> PolicyReader.read(GOOD + space + " ", BUCKET))
        .hasMessageContaining("at most 20480 bytes");
  }

  @Test
  void aPolicyIsPublicIfItAllowsWhomItDoesNotName() {
    String open = GOOD.replace("{\"AWS\": [\"arn:aws:iam::test:user/tester\"]}", "\"*\"");
    assertThat(PolicyReader.read(GOOD, BUCKET).isPublic()).isFalse();
    assertThat(PolicyReader.read(open, BUCKET).isPublic()).isFalse();
    String wide = open.replace("10.0.0.0/8", "0.0.0.0/1");
    assertThat(PolicyReader.read(wide, BUCKET).isPublic()).isTrue();
    String denying = wide.replace("Allow", "Deny");
    assertThat(PolicyReader.read(denying, BUCKET).isPublic()).isFalse();
  }

  /// Whatever is put into a policy, it is read or refused, quickly; what was read can be asked, and
  /// reads the same once it was stored.
  @Test
  @Tag("slow")
  void nothingButAnAnswerComesOfBrokenPolicies() {
    Random random = new Random(42);
    String[] pieces = {
      "\"",
      "{",
      "}",
      "[",
      "]",
      ",",
      ":",
      "*",
      "?",
      "null",
      "1e999999999",
      "true",
      "\\u0000",
      "é",
      "\"Statement\"",
      "\"Deny\"",
      "s3:",
      "NotResource",
      "IfExists",
      "\"*\"",
      "arn:aws:s3:::b",
      "-"
    };
    int read = 0;
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder(GOOD);
      for (int n = random.nextInt(3); n >= 0; n--) {
        int from = random.nextInt(text.length());
        int to = Math.min(text.length(), from + random.nextInt(12));
        text.replace(from, to, pieces[random.nextInt(pieces.length)]);
      }
      BucketPolicy policy;
      try {
        policy = PolicyReader.read(text.toString(), BUCKET);
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal.getMessage()).isNotBlank();
        continue;
      }
      read++;
      PolicyRequest policyRequest =
          new PolicyRequest(
              Action.GET_OBJECT,
              ObjectPath.object("AUTH_test", "b", "a"),
              Optional.of(Senders.user("test:tester")),
              false,
              key -> key.equals("aws:sourceip") ? "10.1.2.3" : "x");
      Map<String, String> fields = new HashMap<>();
      BucketRules.fields(Optional.of(policy))
          .forEach((name, value) -> fields.put(Actions.lower(name), value));
      assertThat(BucketRules.of(fields).policy().orElseThrow().judge(policyRequest))
          .isEqualTo(policy.judge(policyRequest));
    }
    assertThat(read).isPositive();
  }

  @Test
  void whatCannotBeReadAnyMoreDeniesEverything() {
    BucketRules rules = BucketRules.of(Map.of("x-container-sysmeta-policy-0", "AAAA"));
    PolicyRequest policyRequest =
        new PolicyRequest(
            Action.LIST_BUCKET,
            BUCKET,
            Optional.of(Senders.user("test:tester")),
            false,
            key -> null);
    assertThat(rules.policy().orElseThrow().judge(policyRequest).orElseThrow().effect())
        .isEqualTo(PolicyEffect.DENY);
  }

  @ParameterizedTest
  @CsvSource({
    "StringEquals, test:ann, false",
    "ForAnyValue:StringEquals, test:ann, false",
    "ForAllValues:StringEquals, test:ann, true",
    "StringEquals, ${aws:userid}, true",
    "StringLike, ${aws:UserAgent}, true"
  })
  void onlyFixedValuesThatMustBeThereNameSomebody(String operator, String value, boolean isPublic) {
    String text =
        GOOD.replace("arn:aws:iam::test:user/tester", "*")
            .replace("IpAddress", operator)
            .replace("aws:SourceIp", "aws:userid")
            .replace("10.0.0.0/8", value);

    assertThat(PolicyReader.read(text, BUCKET).isPublic()).isEqualTo(isPublic);
  }
}
