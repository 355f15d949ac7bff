package org.martlet.containerserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.server.device.ListingFormat;

class ListingWriterTest {
  private static final ObjectPath CONTAINER = ObjectPath.container("a b", "c");
  private static final String NOTHING = "d41d8cd98f00b204e9800998ecf8427e";
  private static final String TIME = "\"last_modified\":\"1970-01-01T00:00:01.000000\"";

  private static String listed(ListingFormat format, String etag) {
    return listed(format, etag, ListedVersion.NONE);
  }

  private static String listed(ListingFormat format, String etag, ListedVersion version) {
    Timestamp at = Timestamp.ofTicks(Timestamp.TICKS_PER_SECOND);
    ListingRow row = new ListingRow("o", at, at, at, false, 0, etag, "text/plain", 0, version);
    return new String(
        ListingWriter.objects(format, CONTAINER).entries(List.of(new Listed.Item<>(row))),
        StandardCharsets.UTF_8);
  }

  @Test
  void linksHaveFieldsOfTheirOwnInJson() {
    assertThat(listed(ListingFormat.JSON, NOTHING + "; symlink_target=d/%20"))
        .contains("\"hash\":\"" + NOTHING + "\"", "\"symlink_path\":\"/v1/a%20b/d/%20\"", TIME);
    assertThat(
            listed(
                ListingFormat.JSON,
                NOTHING
                    + "; slo_etag=5; symlink_target=d/o; symlink_target_account=x"
                    + "; symlink_target_etag=7; symlink_target_bytes=12"))
        .contains(
            "\"hash\":\"" + NOTHING + "\"",
            "\"slo_etag\":\"\\\"5\\\"\"",
            "\"symlink_path\":\"/v1/x/d/o\"",
            "\"symlink_etag\":\"7\"",
            "\"symlink_bytes\":12");
  }

  @Test
  void theCurrentVersionOfAnUploadInPartsHasItsEtagToo() {
    ListedVersion version = new ListedVersion(Timestamp.ofTicks(5), Timestamp.ZERO, false);
    assertThat(listed(ListingFormat.JSON, "abc; s3_etag=d-2; slo_etag=d-2", version))
        .contains("\"hash\":\"abc\",\"s3_etag\":\"\\\"d-2\\\"\"", "version_symlink")
        .contains("\"slo_etag\":\"\\\"d-2\\\"\"");
  }

  @Test
  void otherParametersStayWithTheHash() {
    assertThat(listed(ListingFormat.JSON, "abc; other=1; symlink_target=d/o;x"))
        .contains("\"hash\":\"abc; other=1; x\"", "symlink_path");
    assertThat(listed(ListingFormat.JSON, "abc")).contains("\"hash\":\"abc\"");
  }

  @Test
  void xmlShowsTheHashAlone() {
    assertThat(listed(ListingFormat.XML, "abc; symlink_target=d/o")).contains("<hash>abc</hash>");
  }

  @Test
  void classAndFormAreNoPartOfTheHash() {
    String moved = new ListedForm("abc; slo_etag=5", "COLD", "0001aa", "old").field();
    assertThat(listed(ListingFormat.JSON, moved))
        .contains("\"hash\":\"abc\",\"storage_class\":\"COLD\"", "slo_etag")
        .doesNotContain("form");
    assertThat(listed(ListingFormat.XML, moved)).isEqualTo(listed(ListingFormat.XML, "abc"));
    assertThat(listed(ListingFormat.JSON, "abc; form=0001aa"))
        .isEqualTo(listed(ListingFormat.JSON, "abc"));
  }
}
