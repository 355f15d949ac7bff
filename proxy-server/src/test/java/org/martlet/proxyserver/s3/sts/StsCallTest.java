package org.martlet.proxyserver.s3.sts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.proxyserver.auth.session.TemporaryKeys;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;

class StsCallTest {
  private static TemporaryKeys.Wanted wanted(String form) {
    return StsCall.of(QueryForm.parse("Action=AssumeRole", form.getBytes(UTF_8)))
        .wanted(Duration.ofHours(12));
  }

  @ParameterizedTest
  @CsvSource({
    "PolicyArns.member.1.arn=a, does not take PolicyArns",
    "Tags.member.1.Other=a, does not take Tags.member",
    "policy=a, does not take policy",
    "DurationSeconds=899, 900 to 43200",
    "DurationSeconds=43201, 900 to 43200",
    "Policy=a&Policy=b, once",
    "Policy=%ff, UTF-8",
    "Policy=, JSON",
    "Policy={, JSON",
    "Version=1, 2011-06-15"
  })
  void whatIsNotUnderstoodIsRefused(String form, String cause) {
    assertThatThrownBy(() -> wanted(form))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void whatClientsSendByDefaultAndGivesNoRightIsTaken() {
    assertThat(
            wanted(
                "Tags.member.1.Key=GitHub&Tags.member.1.Value=Actions&TransitiveTagKeys.member.1=GitHub"))
        .isEqualTo(wanted(""));
    assertThat(
            StsCall.of(
                    QueryForm.parse(
                        "Action=AssumeRoleWithWebIdentity&WebIdentityRefreshToken=a", new byte[0]))
                .action())
        .isEqualTo(StsAction.WITH_WEB_IDENTITY);
  }

  /// Otherwise a `Deny` on a tag would miss, since sessions do not keep them.
  @Test
  void noPolicyCanSeeSessionTags() {
    String policy =
        "{'Statement':{'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'aws:PrincipalTag/a':'b'}}}}";
    assertThatThrownBy(() -> wanted("Policy=" + policy.replace('\'', '"')))
        .hasMessageContaining("PrincipalTag");
  }

  @Test
  void anyFormIsRefusedInCleanTextOrAsksForAnAllowedLife() {
    List<String> pieces =
        List.of(
            "&",
            "=",
            "%",
            "%00",
            "+",
            "&DurationSeconds=",
            "900",
            "9999999999",
            "-",
            "&Policy=",
            "{}",
            "[",
            "&Action=",
            "&Tags=",
            "\uffff");
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      String form =
          random
              .ints(random.nextInt(6), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(Collectors.joining());
      try {
        assertThat(wanted(form).life().toSeconds()).isBetween(900L, 43_200L);
      } catch (QueryException refusal) {
        assertThat(refusal.getMessage()).doesNotContain("\0", "\uffff");
      }
    }
  }
}
