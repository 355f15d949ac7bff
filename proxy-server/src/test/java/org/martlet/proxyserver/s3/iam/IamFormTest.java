package org.martlet.proxyserver.s3.iam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;

class IamFormTest {
  private static Labels labels(String text) {
    QueryForm form = QueryForm.parse("Action=CreatePolicy", text.getBytes(UTF_8));
    form.check("2010-05-08", IamAction.CREATE_POLICY.parameters());
    return new IamForm(form).labels();
  }

  @ParameterizedTest
  @CsvSource({
    "PermissionsBoundary=a, does not take PermissionsBoundary",
    "Tags=a, does not take Tags",
    "Tags.member.N.Key=a, does not take Tags",
    "Tags.member.1.Value=a, needs Tags.member.1.Key",
    "Tags.member.1.Key=AWS:a, not begin with aws:",
    "Tags.member.1.Key=a&Tags.member.2.Key=a, Two tags",
    "Path=/a, begin and end with /",
    "Path=/&Path=/, once",
    "Description=%00, printable"
  })
  void whatIsNotUnderstoodIsRefused(String form, String cause) {
    assertThatThrownBy(() -> labels(form))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void tagsAndParametersAreBounded() {
    String fifty =
        IntStream.rangeClosed(1, 50)
            .mapToObj(i -> "&Tags.member." + i + ".Key=" + i)
            .collect(Collectors.joining());
    assertThat(labels(fifty).tags()).hasSize(50);
    assertThatThrownBy(() -> labels(fifty + "&Tags.member.51.Key=a"))
        .hasMessageContaining("50 tags");
    assertThatThrownBy(() -> labels("a&".repeat(40_000))).hasMessageContaining("400 parameters");
  }

  @Test
  void anyFormIsRefusedOrGivesWhatXmlCanHold() {
    fuzz(
        "& = % %00 %ff + / a 1 . \uffff &Path=/ &Description= &Tags .member. &Tags.member.1.Key= &Tags.member.1.Value=",
        form -> {
          Labels labels = labels(form);
          assertThat(labels.path()).startsWith("/").endsWith("/");
          assertThat(labels.toString()).doesNotContain("\0", "\uffff");
        });
  }

  @Test
  void onlyItsOwnArnsMeanAPolicy() {
    var policy =
        new NamedPolicy(
            NamedPolicy.BUILT_IN.get("readonly"),
            Set.of(),
            Set.of(),
            Labels.NONE,
            new NamedPolicy.Revision(Instant.EPOCH, Instant.EPOCH, 1));
    fuzz(
        "test 619096743583 aws other :policy/p :policy / p : \0",
        rest -> {
          assertThat(new Arns("test").policyIn("arn:aws:iam::" + rest, Map.of("p", policy)))
              .isEqualTo("p");
          assertThat(rest).isIn("test:policy/p", "619096743583:policy/p");
        });
  }

  private static void fuzz(String pieces, Consumer<String> reader) {
    List<String> all = List.of(pieces.split(" "));
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 10_000; i++) {
      try {
        reader.accept(
            random
                .ints(1 + random.nextInt(6), 0, all.size())
                .mapToObj(all::get)
                .collect(Collectors.joining()));
        accepted++;
      } catch (QueryException refusal) {
        assertThat(refusal.getMessage()).doesNotContain("\0", "\uffff");
      }
    }
    assertThat(accepted).isGreaterThan(10);
  }
}
