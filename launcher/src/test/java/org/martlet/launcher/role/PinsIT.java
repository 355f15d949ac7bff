package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Pins;

class PinsIT extends ImportCase {
  @Test
  void pinsGoAWeekAfterTheirBucketAlsoIfItsNameIsUsedAgain() throws Exception {
    importAPinnedVersion();
    List<String> kept = pinsAfterDays(0);
    importAPinnedVersion();
    List<String> all = pinsAfterDays(0);
    assertThat(all).hasSize(4);

    assertThat(s3("DELETE", "/o?versionId=v1", "").statusCode()).isEqualTo(204);
    send("DELETE", bucket, "");
    create();

    assertThat(pinsAfterDays(10)).isEqualTo(all);
    assertThat(pinsAfterDays(16)).isEqualTo(all);
    assertThat(pinsAfterDays(17)).isEqualTo(kept);
  }

  private void importAPinnedVersion() throws Exception {
    begin(Source.Api.S3);
    s3(
        "PUT",
        "?versioning",
        "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
    put("o", "v1", Instant.now().plusSeconds(1), BODY);
    copy("o");
    service.imports().change(caller(), bucket, BucketImport.State.ENDED);
  }

  private List<String> pinsAfterDays(int days) throws Exception {
    Pins pins = service.copies().pins();
    pins.owners().removeAbandoned(OLD.plus(Duration.ofDays(days)));
    return pins.objects().list("", "", 100);
  }
}
