package org.martlet.control.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;

class LocalDevicesTest {
  @Test
  void nodesThatListenOnAddressesOfTheirOwnOnOneMachineAreToldApart() throws IOException {
    LocalDevices local = new LocalDevices("127.0.0.2", 6200);

    assertThat(local.test(device("127.0.0.2", 6200))).isTrue();
    assertThat(local.test(device("127.0.0.3", 6200))).isFalse();
    assertThat(local.test(device("127.0.0.2", 6201))).isFalse();
  }

  @Test
  void whoListensOnAllAddressesServesWhatTheRingHasAtAnyOfThem() throws IOException {
    LocalDevices local = new LocalDevices("0.0.0.0", 6200);

    assertThat(local.test(device("127.0.0.1", 6200))).isTrue();
    assertThat(local.test(device("127.0.1.1", 6200))).isTrue();
    assertThat(local.test(device("192.0.2.1", 6200))).isFalse();
  }

  /// A machine with one interface, and the name `node`.
  private static final class Machine implements LocalDevices.Network {
    String named = "192.0.2.1";
    String link = "192.0.2.1";
    Runnable duringLookup = () -> {};

    @Override
    public List<InetAddress> lookUp(String name) {
      if (!name.equals("node")) {
        return List.of(InetAddress.ofLiteral(name));
      }
      duringLookup.run();
      return List.of(InetAddress.ofLiteral(named));
    }

    @Override
    public Set<InetAddress> ofMachine() {
      return link == null ? Set.of() : Set.of(InetAddress.ofLiteral(link));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "192.0.2.1"})
  void aLinkThatIsDownTakesNoDeviceAway(String inRing) throws IOException {
    Machine machine = new Machine();
    LocalDevices local = new LocalDevices("0.0.0.0", 6200, machine);
    assertThat(local.test(device(inRing, 6200))).isTrue();

    machine.link = null;
    local.refresh();
    assertThat(local.test(device(inRing, 6200))).isTrue();
  }

  @Test
  void followsALinkThatComesBackWithAnotherAddressDuringTheLookup() throws IOException {
    Machine machine = new Machine();
    LocalDevices local = new LocalDevices("0.0.0.0", 6200, machine);
    assertThat(local.test(device("node", 6200))).isTrue();

    machine.link = null;
    machine.duringLookup = () -> machine.link = machine.named = "192.0.2.2";
    local.refresh();
    assertThat(local.test(device("node", 6200))).isTrue();
  }

  @Test
  void anAddressThatTheMachineHasGivenUpForAnotherIsNotItsOwn() throws IOException {
    Machine machine = new Machine();
    LocalDevices local = new LocalDevices("0.0.0.0", 6200, machine);
    assertThat(local.test(device("192.0.2.1", 6200))).isTrue();

    machine.link = "192.0.2.2";
    local.refresh();
    assertThat(local.test(device("192.0.2.1", 6200))).isFalse();
  }

  @Test
  void aNameThatMovesToAnotherMachineTakesItsDevicesAlong() throws IOException {
    Machine machine = new Machine();
    LocalDevices local = new LocalDevices("0.0.0.0", 6200, machine);
    assertThat(local.test(device("node", 6200))).isTrue();

    machine.named = "192.0.2.2";
    local.refresh();
    assertThat(local.test(device("node", 6200))).isFalse();
  }

  private static RingDevice device(String ip, int port) {
    return RingDevice.of(new DeviceId(0), 1, 1, ip, port, "d1", 100);
  }
}
