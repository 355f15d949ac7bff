package org.martlet.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;

class NetworkTest {
  private static Network of(String line) {
    return CommandLine.populateCommand(new NetworkOptions(), line.split(" "))
        .applyTo(Network.ALONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--address 0.0.0.0",
        "--address 10.0.1",
        "--address 10.0.0.256",
        "--address host:6200",
        "--address http://host",
        "--listen 0.0.0.0:9000",
        "--port 0",
        "--port 8090",
        "--port 6203",
        "--storage-port 65534"
      })
  void refusesWhatCannotWork(String line) {
    assertThatThrownBy(() -> of(line)).isInstanceOf(UserMistake.class);
  }

  @Test
  void listensWhereItsAddressSuggests() {
    assertThat(of("--address pod-0.martlet.svc").storageHost()).isEqualTo("0.0.0.0");
    assertThat(of("--address fd00::1").url()).isEqualTo("http://[fd00::1]:8080");
    assertThat(of("--address 10.0.0.1").listen()).isEqualTo("0.0.0.0");
    assertThat(of("--address 127.0.0.2").listen()).isEqualTo("127.0.0.2");
  }
}
