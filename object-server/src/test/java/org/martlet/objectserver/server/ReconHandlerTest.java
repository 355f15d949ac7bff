package org.martlet.objectserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Response;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Lenient;
import org.martlet.common.recon.DevicesReport;

final class ReconHandlerTest {
  @Test
  void theReportOfDevicesKeepsItsBytes() {
    String golden = Golden.text("recon-devices");
    DevicesReport report = Lenient.read(golden.getBytes(UTF_8), DevicesReport.class);
    DevicesReport.Device read = report.devices().getFirst();
    DevicesReport.Device written =
        new DevicesReport.Device(
            "d1", read.state(), "", null, null, read.waiting(), null, null, read.store());

    Response response = ReconHandler.answer(new DevicesReport(List.of(written)));

    assertThat(Bodies.readAll(response.body(), 1 << 20).join()).asString(UTF_8).isEqualTo(golden);
  }
}
