package org.martlet.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;

class SignOnCookiesTest {
  /// In an upgrade, one release seals them and another opens them.
  @Test
  void theyHaveTheFieldsThatTheyHad() {
    assertThat(Golden.roundTrip("sign-on-pending", SignOn.Pending.class).attempt().redirectUrl())
        .isEqualTo("https://a.example/");
    assertThat(Golden.roundTrip("sign-on-renewal", SignOn.Renewal.class).refreshToken().reveal())
        .isEqualTo("r");
  }
}
