package org.martlet.launcher.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.control.operator.UserMistake;

class AddressesTest {
  @Test
  void aMachineIsNamedWithOrWithoutItsPort() {
    assertThat(Addresses.member("10.0.0.11")).isEqualTo(new Endpoint("10.0.0.11", 6200));
    assertThat(Addresses.member("[fd00::1]")).isEqualTo(new Endpoint("fd00::1", 6200));
    for (String text : List.of("s1", "s1.example.com:7200", "fd00::1", "[fd00::1]:7200")) {
      assertThat(Addresses.text(Addresses.member(text))).isEqualTo(text);
    }
    for (String slip : List.of("", "10.0.11", "https://s1", "s1:0", "s1:99999", "s1:", "s 1")) {
      assertThatThrownBy(() -> Addresses.member(slip)).as(slip).isInstanceOf(UserMistake.class);
    }
  }

  @Test
  void theOwnAddressIsChosenOnlyIfThereIsNoChoice() {
    assertThat(only("127.0.0.1", "fe80::1", "fd00::1", "10.0.0.11")).isEqualTo("10.0.0.11");
    assertThat(only("::1", "fd00::1")).isEqualTo("fd00:0:0:0:0:0:0:1");
    assertThatThrownBy(() -> only("172.17.0.1", "10.0.0.11"))
        .hasMessageContainingAll("--address", "10.0.0.11, 172.17.0.1");
    assertThatThrownBy(() -> only("127.0.0.1")).hasMessageContaining("no network");
  }

  private static String only(String... addresses) {
    return Addresses.only(Stream.of(addresses).map(InetAddress::ofLiteral).toList());
  }
}
