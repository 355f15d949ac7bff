package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

class RowReportTest {
  static List<ListingRow> rows() {
    Timestamp at = Timestamp.parse("1700000000.00001_0000000000000002");
    Timestamp later = Timestamp.parse("1700000005");
    Timestamp latest = Timestamp.parse("1700000009");
    ListedVersion marker = new ListedVersion(at, Timestamp.ZERO, true);
    return List.of(
        new ListingRow("o", at, later, latest, false, 7, "e; s3_etag=é %41", "a/é; b=\"%41 \"", 3),
        new ListingRow("o", at, at, at, true, 0, "", "", 3),
        new ListingRow("o", at, at, at, true, 0, "", "", 3, marker),
        new ListingRow("o", later, later, later, true, 0, "", "", 3, ListedVersion.choice(at)));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void isReadAsItWasWritten(ListingRow row) {
    List<String> devices = List.of("10.0.0.1:6201/sda", "[fe80::1%eth0]:6201/a é,b");
    Headers response = new Headers();
    new RowReport(row, devices).write(response);
    assertThat(RowReport.row(response, "o", 3)).contains(row);
    assertThat(RowReport.takenBy(response)).isEqualTo(devices);
  }

  @Test
  void aResponseWithoutARowReportsNothing() {
    assertThat(RowReport.isIn(new Headers())).isFalse();
    assertThat(RowReport.row(new Headers(), "o", 0)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "live", "1 - - - - e 7 other", "1 - - - - e x live", "x - - - - e 7 live"})
  void refusesARowThatItDoesNotUnderstand(String text) {
    assertThatThrownBy(() -> RowReport.row(Headers.of(BackendHeaders.ROW, text), "o", 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
