package org.martlet.storageservice.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.runtime.Seeds;
import org.martlet.remote.sync.SyncTo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestFormat;

/// What clients and other clusters send is understood or refused.
class SyncFuzzTest {
  private static final String LETTERS = "[]{}\",:/%.-_ 09eF\\\0\u00ff";

  private static List<String> mutations(String valid) {
    Random random = new Random(Seeds.from(1, 1, 1)[0]);
    return Stream.generate(
            () -> {
              StringBuilder text = new StringBuilder(valid);
              for (int left = random.nextInt(4); left > 0; left--) {
                int at = random.nextInt(text.length());
                text.replace(
                    at,
                    at + random.nextInt(8),
                    "" + LETTERS.charAt(random.nextInt(LETTERS.length())));
              }
              return text.toString();
            })
        .limit(3000)
        .toList();
  }

  @Test
  void aTargetIsOneContainer() {
    for (String text : mutations("//realm/cluster/AUTH_a/c%2e")) {
      try {
        SyncTo to = SyncTo.parse(text);
        assertThat(List.of(to.account(), to.container()))
            .doesNotContain("", ".", "..")
            .noneMatch(name -> name.contains("/"));
      } catch (IllegalArgumentException refused) {
        assertThat(refused).hasMessageContaining("//realm/cluster/account/container");
      }
    }
  }

  @Test
  void theNumberOfSegmentsIsBounded() {
    for (String text : mutations("1500000000.00000/1048576/9999")) {
      SyncSegments.Cut.in(Headers.of(SyncSegments.Cut.HEADER, text.replace('\0', '0')))
          .ifPresent(cut -> assertThat(cut.count()).isBetween(0L, 9999L));
    }
  }

  @Test
  void aManifestThatIsAcceptedCanBeStored() {
    String valid =
        """
        [{"name": "/c/o", "bytes": 12345678, "hash": "ab", "range": "1-5", "sub_slo": true,
          "last_modified": "2020-01-02T03:04:05.000000"}, {"data": "YWJj"}]""";
    for (String text : mutations(valid)) {
      try (var rows = ManifestFormat.Entries.ofStranger(text.getBytes(UTF_8))) {
        for (var entry = rows.next(); entry.isPresent(); entry = rows.next()) {
          LargeObjects.asStored(Manifest.of(List.of(entry.get())), new Headers());
        }
      } catch (HttpFault | Failure refused) {
        assertThat(text).isNotEqualTo(valid);
      }
    }
  }
}
