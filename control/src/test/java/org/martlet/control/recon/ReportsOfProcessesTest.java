package org.martlet.control.recon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;

final class ReportsOfProcessesTest {
  /// The files are from an earlier generation, whose reports the status reads, too.
  private static <T extends Record> void keepsItsBytes(String name, Class<T> type) {
    String golden = Golden.text(name);
    assertThat(Json.text(Lenient.read(golden.getBytes(UTF_8), type)))
        .isEqualTo(golden.replace("\"majorities\":true,", ""));
  }

  @Test
  void bothKeepTheirBytes() {
    keepsItsBytes("recon-node", NodeReport.class);
    keepsItsBytes("recon-proxy", ProxyPage.Report.class);
  }

  @Test
  void aDiskHasAFastDriveOnlyIfItSaysSo() {
    byte[] json = "{\"disks\":[{},{\"fast\":{\"missing\":true,\"fill\":1.0}}]}".getBytes(UTF_8);
    assertThat(Lenient.read(json, NodeReport.class).disks())
        .extracting(NodeReport.Disk::fast)
        .containsExactly(null, new NodeReport.FastDrive(true, 1));
  }

  @Test
  void aDiskThatIsNotMountedHasNoSize() {
    byte[] json =
        "[{\"device\":\"d1\",\"mounted\":false,\"size\":\"\",\"used\":\"\",\"avail\":\"\"}]"
            .getBytes(UTF_8);

    assertThat(Json.bytes(List.of(DiskUse.notMounted("d1", DiskUse.Place.UNKNOWN).usage())))
        .isEqualTo(json);
    assertThat(Json.read(json, NodeReport.Usage[].class)[0].sizeBytes()).isEqualTo(-1);
  }
}
