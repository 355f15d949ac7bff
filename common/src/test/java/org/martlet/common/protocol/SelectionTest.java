package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.Timestamp;

class SelectionTest {
  private static Selection ofClient(String... fields) {
    Headers request = Headers.of(fields);
    return Selection.of(Optional.empty(), RangeRequest.in(request), Conditions.in(request))
        .ignoringRangeOf(Attributes.SYMLINK_TARGET)
        .ignoringRangeOf(Attributes.SLO_FLAG)
        .comparingEtagIn(Attributes.SLO_ETAG);
  }

  private static List<String> sent(Selection selection, boolean opensExpired) {
    List<String> lines = new ArrayList<>();
    selection
        .encode(Timestamp.parse("7"), opensExpired)
        .forEach((name, value) -> lines.add(name + ": " + value));
    return lines;
  }

  @Test
  void aClientsOtherHeadersDoNotReachDevices() {
    Selection plain = ofClient("X-Backend-Object-Version", "null", "X-Backend-Etag-Is-At", "A");

    assertThat(sent(plain, false)).containsExactly("X-Timestamp: 0000000007.00000");
  }

  @Test
  void devicesGetEverythingButIfRange() {
    Selection all =
        ofClient("Range", "bytes=1-", "If-Range", "r", "If-Match", "m", "If-Modified-Since", "s")
            .withVersion(Optional.of(VersionId.NULL));

    assertThat(sent(all, true))
        .containsExactly(
            "X-Timestamp: 0000000007.00000",
            "Range: bytes=1-",
            "X-Backend-Ignore-Range-If-Metadata-Present:"
                + " X-Object-Sysmeta-Symlink-Target,X-Static-Large-Object",
            "X-Backend-Etag-Is-At: X-Object-Sysmeta-Slo-Etag",
            "X-Backend-Object-Version: null",
            "If-Match: m",
            "If-Modified-Since: s",
            "X-Backend-Open-Expired: true");
  }

  @Test
  void conditionsCompareTheEtagOfALargeObjectAndNotThatOfItsManifest() {
    ObjectHead large = ObjectHead.of(Headers.of("ETag", "own", Attributes.SLO_ETAG, "whole"));

    assertThat(ofClient("If-Match", "whole").status(large)).isEqualTo(200);
    assertThat(ofClient("If-Match", "own").status(large)).isEqualTo(412);
    assertThat(ofClient("If-None-Match", "own").status(ObjectHead.of(Headers.of("ETag", "own"))))
        .isEqualTo(304);
  }
}
