package org.martlet.containerserver.listing.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.protocol.ListingRow;

class ListedSizeTest {
  @ParameterizedTest
  @CsvSource({
    "0, text/plain;swift_bytes=0, false",
    "1, text/plain;swift_bytes=dynamic, true",
    "2, text/plain, true"
  })
  void storedRowsTellEmptyObjectsFromDynamicOnes(int line, String type, boolean mayBeDynamic)
      throws IOException {
    String golden =
        Resources.readLines(Resources.getResource("golden/empty-rows-1.txt"), UTF_8).get(line);
    ListingRow row = RowType.OBJECTS.decode("o", HexFormat.of().parseHex(golden));

    assertThat(row.contentType()).isEqualTo(type);
    assertThat(ListedSize.of(row)).isEqualTo(new ListedSize(0, "text/plain"));
    assertThat(ListedSize.mayBeDynamic(row)).isEqualTo(mayBeDynamic);
    assertThat(HexFormat.of().formatHex(RowType.OBJECTS.encode(row))).isEqualTo(golden);
  }
}
