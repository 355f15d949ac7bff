package org.martlet.containerserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.Listings;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingRings;

class OwnRowsTest {
  private static final ListingId BUCKET = Listings.container("c");

  /// A row in the objects' log, whose mark is cleared when its listing says so.
  private record Due(LoggedRow row, CompletableFuture<?> synced) {
    boolean isCleared() {
      return synced.isDone() && !synced.isCompletedExceptionally();
    }
  }

  private final List<Due> log = new ArrayList<>();

  private static Listings withBucket() throws Exception {
    Listings listings = Listings.empty();
    await(listings.store().filled(ListingKind.CONTAINER));
    sendUpdate(listings, "first");
    return listings;
  }

  private static void sendUpdate(Listings to, String name) {
    Containers.Rows rows =
        new Containers.Rows(BUCKET, List.of(Listings.row(name, 1, 1)), OptionalInt.of(0));
    await(to.containers().merge(List.of(rows)));
  }

  private Due storeLogged(Listings in, long sequence) {
    LoggedRow row = new LoggedRow(BUCKET.path(), Listings.row("o" + sequence, 1, 1), sequence);
    Containers.Rows rows = new Containers.Rows(BUCKET, List.of(row.row()), OptionalInt.empty());
    assertThat(await(in.containers().mergeLogged(rows, sequence))).isTrue();
    log.add(new Due(row, in.store().synced()));
    return log.getLast();
  }

  private boolean replay(String device, long from, Consumer<List<LoggedRow>> pages) {
    pages.accept(
        log.stream()
            .filter(due -> !due.isCleared() && due.row().sequence() >= from)
            .map(Due::row)
            .toList());
    return true;
  }

  private static void recover(Listings listings, OwnLogs logs) throws Exception {
    new OwnRows(Map.of(), Listings.HASHER, ListingRings.EVERYWHERE, logs)
        .recover("d1", DeviceState.Online.of(listings.store(), MetadataLimits.DEFAULT));
  }

  private static long objects(Listings listings) throws Exception {
    return listings.containers().state(BUCKET).totals().of(0).objects();
  }

  /// Sequences come out of order, and updates of other devices in between.
  @Test
  void noAcknowledgedRowIsMissingAfterAPowerCut() throws Exception {
    int roundsWithLoss = 0;
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      log.clear();
      Listings before = withBucket();
      int rows = 1;
      for (int step = 0, steps = 1 + random.nextInt(12); step < steps; step++, rows++) {
        if (random.nextInt(5) == 0) {
          sendUpdate(before, "sent" + step);
        } else {
          storeLogged(before, 100L * (step + random.nextInt(3)) + step);
        }
      }
      try (Listings after = before.afterPowerLoss(CrashChoice.keepNothing())) {
        roundsWithLoss += objects(after) < rows ? 1 : 0;
        recover(after, this::replay);
        assertThat(objects(after)).as("seed %d", seed).isEqualTo(rows);
        assertThat(after.store().isFilling(ListingKind.CONTAINER)).isFalse();
      }
    }
    assertThat(roundsWithLoss).as("rounds in which a row was not synced").isPositive();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRowIsDurableByItselfSoonOrWhenAnUpdateRepeatsIt(boolean isRepeated) throws Exception {
    Listings before = withBucket();
    storeLogged(before, 1);
    Due last = storeLogged(before, 2);
    if (isRepeated) {
      sendUpdate(before, "o2");
    } else {
      await(last.synced());
    }
    try (Listings after = before.afterPowerLoss(CrashChoice.keepNothing())) {
      assertThat(objects(after)).isEqualTo(3);
    }
  }

  @Test
  void withoutTheLogItHasNoVoteAlsoAfterAnotherStart() throws Exception {
    Listings before = withBucket();
    storeLogged(before, 1);
    Listings after = before.afterPowerLoss(CrashChoice.keepNothing());
    recover(after, OwnLogs.NONE);
    assertThat(after.store().isFilling(ListingKind.CONTAINER)).isTrue();

    try (Listings later = after.afterPowerLoss(CrashChoice.keepNothing())) {
      assertThat(later.store().lostFrom()).isEmpty();
      assertThat(later.store().isFilling(ListingKind.CONTAINER)).isTrue();
    }
  }

  @Test
  void aDatabaseThatWasClosedNeedsNoLog() throws Exception {
    Listings before = withBucket();
    storeLogged(before, 1);
    Due last = storeLogged(before, 2);
    before.close();
    assertThat(last.isCleared()).isTrue();

    try (Listings after = before.afterPowerLoss(CrashChoice.keepNothing())) {
      assertThat(after.store().lostFrom()).isEmpty();
      assertThat(objects(after)).isEqualTo(3);
    }
  }
}
