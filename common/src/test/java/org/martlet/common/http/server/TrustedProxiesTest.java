package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;

class TrustedProxiesTest {
  private static final TrustedProxies OWN =
      TrustedProxies.of(List.of("10.0.0.7", "10.1.0.0/16", "::1"));

  @ParameterizedTest
  @CsvSource({
    // Who connects without a proxy can write what they like.
    "203.0.113.9, 192.0.2.1, https, 203.0.113.9, false",
    "10.0.0.7, 192.0.2.1, https, 192.0.2.1, true",
    "10.0.0.7, 192.0.2.1, http, 192.0.2.1, false",
    // What came before the outermost trusted proxy is the client's own word.
    "10.0.0.7, '1.1.1.1, 192.0.2.1', '', 192.0.2.1, false",
    "10.0.0.7, '1.1.1.1, 192.0.2.1, 10.1.2.3', 'https, http', 192.0.2.1, false",
    "10.0.0.7, 10.1.2.3, https, 10.1.2.3, true",
    "10.0.0.7, '192.0.2.1, unknown', https, , true",
    "10.0.0.7, '', https, 10.0.0.7, true",
    // Some proxies add the port, and some the zone.
    "10.0.0.7, 192.0.2.1:51234, '', 192.0.2.1, false",
    "10.0.0.7, '192.0.2.1:1, 10.1.2.3:443', '', 192.0.2.1, false",
    "10.0.0.7, [2001:db8::7]:51234, '', 2001:db8::7, false",
    "10.0.0.7, [2001:db8::7], '', 2001:db8::7, false",
    "10.0.0.7, 2001:db8::7:443, '', 2001:db8::7:443, false",
    "10.0.0.7, fe80::7%nowhere0, '', fe80::7, false",
    "10.0.0.7, [fe80::7%25eth0]:80, '', fe80::7, false",
    "10.0.0.7, [::ffff:192.0.2.1]:80, '', 192.0.2.1, false",
    "10.0.0.7, 2001:db8::7:51234, '', , false",
    "10.0.0.7, 192.0.2.1:http, '', , false",
    "10.0.0.7, [2001:db8::7, '', , false",
  })
  void onlyATrustedProxyIsBelieved(
      String peer, String hops, String protocol, @Nullable String from, boolean isSecure) {
    Headers headers = Headers.of("X-Forwarded-For", hops, "X-Forwarded-Proto", protocol);
    TrustedProxies.Origin origin =
        OWN.origin(new InetSocketAddress(InetAddress.ofLiteral(peer), 1), false, headers);
    assertThat(origin.address()).isEqualTo(from == null ? null : InetAddress.ofLiteral(from));
    assertThat(origin.isSecure()).isEqualTo(isSecure);
  }

  @Test
  void namesAreNoAddresses() {
    assertThatThrownBy(() -> TrustedProxies.of(List.of("balancer.example.com")))
        .hasMessageContaining("balancer.example.com");
  }
}
