package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountNamesTest {
  private final AccountNames names = new AccountNames(List.of("AUTH_", "service_"));

  @ParameterizedTest
  @CsvSource({
    "AUTH_main, main",
    "AUTH_my_team, my_team",
    "service_main, service_main",
    "KEY_main, KEY_main",
    "AUTH_AUTH_main, AUTH_AUTH_main",
    "AUTH_service_main, AUTH_service_main",
    "AUTH_.users, AUTH_.users",
    "AUTH_, AUTH_",
    ".users, .users"
  })
  void whatIsShownLeadsBackToTheAccount(String account, String shown) {
    assertThat(names.shown(account)).isEqualTo(shown);
    assertThat(names.stored(shown)).isEqualTo(account);
    assertThat(names.stored(account)).isEqualTo(account);
  }

  @Test
  void withoutAPrefixNoNameChanges() {
    for (List<String> prefixes : List.of(List.<String>of(), List.of(""))) {
      assertThat(new AccountNames(prefixes).stored("main")).isEqualTo("main");
      assertThat(new AccountNames(prefixes).shown("AUTH_main")).isEqualTo("AUTH_main");
    }
  }
}
