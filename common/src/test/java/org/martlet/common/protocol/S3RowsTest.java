package org.martlet.common.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class S3RowsTest {
  private static final List<S3Row> ROWS =
      List.of(
          new S3Row(
              "größe/\uD83D\uDE00",
              false,
              1L << 40,
              "\"a-2\"",
              1_800_000_000,
              "",
              false,
              false,
              "COLD",
              "",
              false),
          S3Row.prefix("dir/"),
          new S3Row("k", false, 0, "\"e\"", 5, "null", true, true));

  private static final byte[] LISTING =
      Bytes.concat(
          S3Rows.group(ROWS.subList(0, 2)), S3Rows.group(ROWS.subList(2, 3)), S3Rows.end());

  private static List<S3Row> read(byte[] listing) throws IOException {
    List<S3Row> rows = new ArrayList<>();
    S3Rows.read(new ByteArrayInputStream(listing), rows::add);
    return rows;
  }

  @Test
  void rowsArriveAsTheyWereSent() throws IOException {
    assertThat(read(LISTING)).isEqualTo(ROWS);
    assertThat(read(S3Rows.end())).isEmpty();
  }

  /// Other releases rely on these bytes.
  @Test
  void aRowHasItsShape() {
    assertThat(HexFormat.of().formatHex(S3Rows.group(ROWS.subList(2, 3))))
        .isEqualTo(
            "0000001f"
                + "06"
                + "0000000000000000"
                + "0000000000000005"
                + "00016b"
                + "0003226522"
                + "00046e756c6c");
  }

  @Test
  void aListingThatIsCutOffOrGoesOnIsRefused() {
    for (int length = 0; length <= LISTING.length + 1; length++) {
      byte[] other = Arrays.copyOf(LISTING, length);
      if (length != LISTING.length) {
        assertThatIOException().isThrownBy(() -> read(other));
      }
    }
  }

  @Test
  void aDamagedListingIsRefusedOrHasPossibleRows() {
    Random random = new Random(3);
    for (int i = 0; i < 5000; i++) {
      byte[] damaged = LISTING.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      try {
        assertThat(read(damaged)).allMatch(row -> row.bytes() >= 0 && row.modified() >= 0);
      } catch (IOException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }
}
