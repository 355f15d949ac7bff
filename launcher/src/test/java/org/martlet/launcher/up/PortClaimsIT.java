package org.martlet.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortClaimsIT {
  @Test
  void aPortThatIsChosenButNotOpenYetIsNotChosenAgain() throws IOException {
    try (PortClaims first = new PortClaims();
        PortClaims second = new PortClaims()) {
      int port = first.claim(0);
      assertThat(second.claim(port)).isNotEqualTo(port);
    }
  }

  @Test
  void aPortOfAnotherProgramIsLeftOut() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PortClaims claims = new PortClaims()) {
      assertThat(claims.claim(other.getLocalPort())).isNotEqualTo(other.getLocalPort());
    }
  }
}
