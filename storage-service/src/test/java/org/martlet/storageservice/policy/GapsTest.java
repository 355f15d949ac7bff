package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.model.ObjectPath;

class GapsTest {
  /// The warnings of a statement, which are the same in both kinds of policies.
  private static List<String> warnings(String parts) {
    String text = ("{'Statement': {" + parts + "}}").replace('\'', '"');
    List<String> ofIdentity = IdentityPolicy.read(text).warnings();
    String withPrincipal = text.replace("\"Effect", "\"Principal\": \"*\", \"Effect");
    assertThat(PolicyReader.read(withPrincipal, ObjectPath.container("a", "b")).warnings())
        .isEqualTo(ofIdentity);
    return ofIdentity;
  }

  private static String denial(String action, String resources) {
    return "'Effect': 'Deny', 'Action': 's3:%s', 'Resource': ['arn:aws:s3:::%s']"
        .formatted(action, resources.replace("|", "', 'arn:aws:s3:::"));
  }

  @ParameterizedTest
  @CsvSource({
    "GetObject*, 'b/private/* ', a blank",
    "GetObject*, 'b/ private/*', a blank",
    "GetObject*, 'b/private/*\\t', a blank",
    "GetObject*, b/private/*\u00a0, a blank",
    "GetObject*, b/pri\u200bvate/*, invisible",
    "GetObject*, b/private/, write arn:aws:s3:::b/private/*",
    "GetObject*, b/private, write arn:aws:s3:::b/private/*",
    "GetObject*, b/, write arn:aws:s3:::b/*",
    "GetObject*, b/*/private/, write arn:aws:s3:::b/*/private/*",
    "GetObject*, b//private/*, stray slash",
    "GetObject*, b/my%20files/*, not decoded",
    "GetObject*, b/$aws:username/*, no variable",
    "GetObject*, b/{aws:username}/*, no variable",
    "*, b, no effect on objects",
    "*, b/*, no effect on listings",
    "*Object, b/*, 'add s3:DeleteObjectVersion, s3:GetObjectVersion'",
    "ListBucket, b, add s3:ListBucketVersions"
  })
  void aSlipInADenyGetsAWarning(String action, String resources, String warning) {
    assertThat(warnings(denial(action, resources))).singleElement().asString().contains(warning);
  }

  @ParameterizedTest
  @CsvSource({
    "GetObject*, b/private/*",
    "GetObject*, b/my files/*",
    "GetObject*, b/report.pdf",
    "GetObject*, b/private|b/private/*",
    "GetObject*, b/${aws:username}/*",
    "*, b|b/*",
    "*, b*"
  })
  void aSoundDenyGetsNone(String action, String resources) {
    assertThat(warnings(denial(action, resources))).isEmpty();
  }

  @Test
  void anExceptionFromAnAllowIsCheckedLikeADeny() {
    assertThat(
            warnings(
                "'Effect': 'Allow', 'Action': 's3:GetObject', 'NotResource': 'arn:aws:s3:::b/private'"))
        .singleElement()
        .asString()
        .contains("b/private/*");
  }

  @ParameterizedTest
  @CsvSource({"StringEquals, private/*, no wildcard", "StringLike, 'private/* ', a blank"})
  void aSlipInAConditionGetsAWarning(String operator, String value, String warning) {
    String condition = ", 'Condition': {'%s': {'s3:prefix': '%s'}}".formatted(operator, value);

    assertThat(warnings(denial("List*", "b") + condition))
        .singleElement()
        .asString()
        .contains(warning);
  }

  @Test
  void oneOfSeveralBucketsLacksItsObjects() {
    String text = "{'Statement': {" + denial("*", "a|a/*|b") + "}}";

    assertThat(IdentityPolicy.read(text.replace('\'', '"')).warnings())
        .containsExactly(
            "Statement 1: it has no effect on the objects of b: add arn:aws:s3:::b/*.");
  }

  @Test
  void harmlessPartsOfOtherSystemsAreTaken() {
    assertThat(
            warnings(
                "'Effect': 'Allow', 'Action': ['s3:GetObject', 's3:Describe*'], 'NotAction': [],"
                    + " 'Resource': 'arn:aws:s3:::b/*', 'NotResource': [], 'Condition': null"))
        .containsExactly("Statement 1: s3:Describe* has no effect: Martlet has no such action.");
  }
}
