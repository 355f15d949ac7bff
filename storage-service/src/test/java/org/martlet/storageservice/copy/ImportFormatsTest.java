package org.martlet.storageservice.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedForm;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;

class ImportFormatsTest {
  @Test
  void aLaterReleaseFindsWhatThisOneHasCopied() throws Exception {
    List<String> golden =
        Resources.readLines(Resources.getResource("golden/import.txt"), StandardCharsets.UTF_8);
    BucketImport record = BucketImport.parse(golden.getFirst());
    Function<String, ListedVersion> listed =
        id ->
            new ListedVersion(
                "o",
                Optional.of(id),
                true,
                false,
                Instant.parse("2020-01-02T03:04:05.678Z"),
                "abc",
                7,
                "");
    Timestamp clock = new SourceClocks(record, Source.Api.S3).natural(listed.apply("v1"));

    assertThat(record.bucket()).isEqualTo("my photos");
    assertThat(
            List.of(
                record.text(),
                clock.internal(),
                SourceClocks.origin(listed.apply("null")),
                Pins.name(ObjectPath.object("a", "c", "o"), record, "v1"),
                new ListedForm("abc", "COLD", "", "v1").field()))
        .isEqualTo(golden);
  }
}
