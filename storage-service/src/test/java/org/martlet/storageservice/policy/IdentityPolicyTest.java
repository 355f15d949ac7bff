package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.rights.Senders;

class IdentityPolicyTest {
  private static final String GOOD =
      """
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:GetObject"],
        "Resource": "arn:aws:s3:::b/${aws:username}/*",
        "Condition": {"ForAnyValue:StringLike": {"jwt:groups": "${jwt:team, 'x'}*"}}}]}
      """;

  private static PolicyRequest reading(ObjectPath path) {
    return new PolicyRequest(
        Action.GET_OBJECT,
        path,
        Optional.of(
            Senders.user("test:ann").with(List.of(), Map.of("jwt:groups", List.of("a", "xy")))),
        false,
        key -> null);
  }

  @Test
  void theFactsOfAProviderCount() {
    IdentityPolicy policy = IdentityPolicy.read("\uFEFF" + GOOD.replace("\n", "\r\n"));

    assertThat(policy.warnings()).isEmpty();
    assertThat(policy.judge(reading(ObjectPath.object("a", "b", "ann/x"))))
        .contains(new Ruling(PolicyEffect.ALLOW, "1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "s3:GetObject | s3:GetObjekt | is no action",
        "s3:GetObject | s4:GetObject | is no action",
        "Condition | Principal | Only bucket policies",
        "arn:aws:s3::: | arn:aws:s3:: | is no resource",
        "username} | username | lacks its }",
        "aws:username | s3:x-amz-acl | is no variable",
        "2012 | 2008 | Variables need",
        "jwt:groups | jvt:groups | are not possible",
        "StringLike | NumericEquals | is no value"
      })
  void mistakesAreRefused(String part, String wrong, String message) {
    assertThatThrownBy(() -> IdentityPolicy.read(GOOD.replace(part, wrong)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "s3:GetObject, admin:*, no such action",
    "s3:GetObject, ec2:DescribeVolumes, no such action",
    "s3:GetObject, s3:Describe*, no such action",
    "s3:GetObject, s3:GetStorageLensDashboard, no such action",
    "arn:aws:s3:::b, arn:aws:s3:us-east-1:123456789012:accesspoint/b, names no bucket",
    "GetObject, ListenBucketNotification, no such action",
    "GetObject, ListBucket, no effect on listings",
    "GetObject, PutBucketPolicy, do not own",
    "Allow, Deny, add s3:GetObjectVersion"
  })
  void whatHasNoEffectIsTakenWithAWarning(String part, String other, String warning) {
    assertThat(IdentityPolicy.read(GOOD.replace(part, other)).warnings())
        .singleElement()
        .asString()
        .contains(warning);
  }

  @ParameterizedTest
  @CsvSource({
    "Deny, Action, s3:ListObjects",
    "Allow, NotAction, s3:ListObjects",
    "Deny, Action, s4:*",
    "Deny, Action, 's3:GetObject '",
    "Deny, Action, GetObject"
  })
  void anUnknownActionThatWouldWithholdARightIsRefused(String effect, String part, String action) {
    String text = GOOD.replace("Allow", effect).replace("Action", part);

    assertThatThrownBy(() -> IdentityPolicy.read(text.replace("s3:GetObject", action)))
        .hasMessageContaining("is no action");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"NotAction\": []", "\"NotResource\": []", "\"NotAction\": null"})
  void anEmptyPartBesideItsOppositeIsLeftOut(String part) {
    assertThat(IdentityPolicy.read(GOOD.replace("\"Effect", part + ", \"Effect")))
        .isEqualTo(IdentityPolicy.read(GOOD));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"NotAction\": []", "\"Action\": [], \"NotAction\": []"})
  void emptyPartsAloneAreRefused(String parts) {
    assertThatThrownBy(
            () -> IdentityPolicy.read(GOOD.replace("\"Action\": [\"s3:GetObject\"]", parts)))
        .hasMessageContaining("empty list");
  }

  @ParameterizedTest
  @CsvSource({
    "*, true, true",
    "ann/*, true, true",
    "a?n*, true, true",
    "${aws:username}/*, true, true",
    "${aws:UserAgent}/*, false, true",
    "ann/x*, false, true",
    "*.txt, false, true",
    "*/, false, true",
    "ann/x, false, true",
    "ann, false, false",
    "anna/*, false, false"
  })
  void aResourceHasAllObjectsOfABucketOrSomeOrNone(String resource, boolean all, boolean some) {
    String text =
        "{\"Statement\": {\"Effect\": \"%s\", \"Action\": \"*\", \"%s\": \"arn:aws:s3:::"
            + resource
            + "\"}}";
    PolicyRequest request = reading(ObjectPath.container("a", "ann"));

    assertThat(IdentityPolicy.read(text.formatted("Allow", "Resource")).alwaysAllows(request))
        .isEqualTo(all);
    assertThat(IdentityPolicy.read(text.formatted("Deny", "Resource")).mayDeny(request))
        .isEqualTo(some);
    assertThat(IdentityPolicy.read(text.formatted("Allow", "NotResource")).alwaysAllows(request))
        .isEqualTo(!some);
    assertThat(IdentityPolicy.read(text.formatted("Deny", "NotResource")).mayDeny(request))
        .isEqualTo(!all);
  }

  @Test
  void brokenPoliciesAreReadOrRefusedAndIfStoredDeny() {
    Random random = new Random(7);
    String[] pieces = {
      "\"", "${", "}", "${*}", "'", ",", "[", "]", "{}", "*", "?", "null", "1e999", "é", "Not", ""
    };
    PolicyRequest request = reading(ObjectPath.object("a", "b", "ann/x"));
    int read = 0;
    for (int i = 0; i < 3000; i++) {
      int from = random.nextInt(GOOD.length());
      String text =
          new StringBuilder(GOOD)
              .replace(from, from + random.nextInt(14), pieces[random.nextInt(pieces.length)])
              .toString();
      IdentityPolicy policy;
      try {
        policy = IdentityPolicy.read(text);
      } catch (IllegalArgumentException refusal) {
        assertThat(IdentityPolicy.stored(text).judge(request).filter(Ruling::denies)).isPresent();
        continue;
      }
      read++;
      assertThat(IdentityPolicy.stored(policy.text()).judge(request))
          .isEqualTo(policy.judge(request));
    }
    assertThat(read).isPositive();
  }
}
