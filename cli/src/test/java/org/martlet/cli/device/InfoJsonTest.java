package org.martlet.cli.device;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;

final class InfoJsonTest {
  @Test
  void theReportsKeepTheirBytes() {
    assertThat(Golden.roundTrip("device-info", DeviceReport.class).facts().isSound()).isTrue();
    assertThat(Golden.roundTrip("object-info", ObjectReport.class).facts().isSound()).isTrue();
  }
}
