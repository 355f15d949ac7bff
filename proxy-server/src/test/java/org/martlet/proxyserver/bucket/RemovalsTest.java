package org.martlet.proxyserver.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.protocol.S3Row;
import org.martlet.proxyserver.bucket.Removals.Example;
import org.martlet.proxyserver.bucket.Removals.Total;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;

class RemovalsTest {
  private static Removals onDay20(String actions, S3Row... rows) {
    String document =
        "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/>%s</Rule></LifecycleConfiguration>"
            .formatted(actions);
    Removals removals =
        new Removals(BucketLifecycle.rules(new Headers(), document.getBytes(UTF_8)), 20);
    for (S3Row row : rows) {
      removals.add(row, Map.of());
    }
    removals.endOfName();
    return removals;
  }

  /// Written in the last second of a day; without bytes, it is a delete marker.
  private static S3Row row(String name, int day, int bytes, boolean isLatest) {
    return new S3Row(name, false, bytes, "", (day + 1) * Days.SECONDS, "v", isLatest, bytes == 0);
  }

  @Test
  void anObjectIsDueAtTheMidnightAfterItsAge() {
    Removals removals =
        onDay20(
            "<Expiration><Days>3</Days></Expiration>",
            row("a", 17, 1, true),
            row("b", 16, 2, true));
    assertThat(removals.first())
        .containsExactly(
            new Example("object", "b", "rule-1", "1970-01-21", true),
            new Example("object", "a", "rule-1", "1970-01-22", false));
  }

  @Test
  void aVersionAgesFromItsReplacementAndTheNewestStay() {
    Removals removals =
        onDay20(
            """
        <NoncurrentVersionExpiration><NoncurrentDays>3</NoncurrentDays>
        <NewerNoncurrentVersions>1</NewerNoncurrentVersions></NoncurrentVersionExpiration>""",
            row("a", 19, 1, true),
            row("a", 18, 0, false),
            row("a", 17, 2, false),
            row("a", 2, 4, false),
            row("a", 1, 8, false),
            row("b", 2, 16, true),
            row("b", 1, 32, false));
    assertThat(removals.due()).containsExactly(new Total("version", 1, 8));
    assertThat(removals.later()).containsExactly(new Total("version", 1, 4));
  }

  @Test
  void onlyADeleteMarkerThatHidesNothingGoes() {
    Removals removals =
        onDay20(
            "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>",
            row("a", 1, 0, true),
            row("b", 2, 0, true),
            row("b", 1, 1, false),
            row("c", 1, 0, true));
    assertThat(removals.first()).extracting(Example::key).containsExactly("a", "c");
  }

  @Test
  void eachVersionCountsWithItsNextTransitionUnlessItGoesBefore() {
    int large = 200_000;
    Removals removals =
        onDay20(
            """
            <Transition><Days>3</Days><StorageClass>STANDARD_IA</StorageClass></Transition>
            <Transition><Days>9</Days><StorageClass>GLACIER</StorageClass></Transition>
            <NoncurrentVersionTransition><NoncurrentDays>1</NoncurrentDays>
            <StorageClass>COLD</StorageClass></NoncurrentVersionTransition>
            <NoncurrentVersionExpiration><NoncurrentDays>9</NoncurrentDays></NoncurrentVersionExpiration>""",
            row("a", 17, large, true),
            row("a", 2, large, false),
            row("a", 1, large, false),
            row("b", 1, large, true),
            row("small", 1, 5, true));

    assertThat(removals.transitions())
        .containsExactly(
            new PlannedMoves.Total("STANDARD_IA", false, 1, large),
            new PlannedMoves.Total("COLD", true, 1, large),
            new PlannedMoves.Total("GLACIER", true, 1, large));
  }
}
