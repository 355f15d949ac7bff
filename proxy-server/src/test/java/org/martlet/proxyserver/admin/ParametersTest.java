package org.martlet.proxyserver.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.front.ApiException;

class ParametersTest {
  private static final Operation<Given, None, None> GET =
      Operation.read("get", "GET /things/{name}", Right.USER, "").with(Given.class);
  private static final AdminTable TABLE = new AdminTable(List.of(GET.to(call -> None.NONE)));

  record Given(
      String name,
      String of,
      Optional<Integer> limit,
      @OrEmpty boolean dryRun,
      @OrEmpty List<String> tag) {}

  private static Given read(String target, boolean isLenient) {
    String[] parts = target.split("\\?", 2);
    return Parameters.read(
        Given.class,
        TABLE.at(parts[0]).getFirst().values(),
        QueryString.parse(parts[1]),
        isLenient);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a:b", "a/b/", "%2F", "a+b c", "?of=x&y#", "false", "{name}", "größe"})
  void theRouterReadsWhatACommandHasSent(String text) {
    Given given = new Given(text, text, Optional.of(0), true, List.of(text, "", text));
    assertThat(read(GET.target(given), false)).isEqualTo(given);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "limit=1 | The query needs of.",
        "of=a&of=b | of only once",
        "of=%FF | of is not UTF-8",
        "of=a&name=b | The query can have of, limit, dry_run, tag.",
        "of=a&dry_run=ture | dry_run must be true or false",
        "of=a&limit=1.5 | limit must be a whole number",
        "of=a&limit=4294967297 | limit is"
      })
  void whatIsNotUnderstoodIsRefused(String query, String message) {
    assertThatThrownBy(() -> read("/api/v1/things/x?" + query, false))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aLenientQueryCannotReplaceAVariableOfThePath() {
    assertThat(read("/api/v1/things/x?name=y&of=a&of=b&dry_run=yes", true))
        .isEqualTo(new Given("x", "b", Optional.empty(), true, List.of()));
  }

  @Test
  void noRouteCanHideAnother() {
    var other = Operation.read("other", "GET /things/{of}", Right.USER, "").with(Given.class);
    assertThatThrownBy(
            () -> new AdminTable(List.of(GET.to(call -> None.NONE), other.to(call -> None.NONE))))
        .hasMessageContaining("is taken");
  }
}
