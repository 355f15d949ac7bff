package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.martlet.control.machine.Network;

class LostAddressIT {
  /// The address is reserved for documentation. It is only bound, and nothing is sent.
  @Test
  void aServerWhoseAddressIsGoneNamesTheRemedy() throws IOException {
    MachineServer.checkAddress(Network.ALONE);
    assertThatThrownBy(() -> MachineServer.checkAddress(Network.ALONE.at("203.0.113.14")))
        .hasMessageContaining("martlet cluster readdress --address");
  }
}
