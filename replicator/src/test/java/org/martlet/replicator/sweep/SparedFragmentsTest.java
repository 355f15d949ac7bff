package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.LastScan;
import org.martlet.common.protocol.ErasureTimes;

/// Fragments of which only the absence of a record is known, as after damage to all its replicas.
class SparedFragmentsTest extends SweepCase {
  private static final int DAY = 24 * HOUR;
  private static final Path FILE = Path.of("/d0/unreferenced/fragments-0");

  private Runnable running = close;

  @Override
  Duration keepUnreferenced() {
    return ErasureTimes.DEFAULT.keepUnreferenced();
  }

  private void restart(ScanNotes notes) {
    running.run();
    running = sweeper.add(local, local, notes, probations(), List.of(0));
  }

  private int afterDays(int days) {
    wall.advance(Duration.ofSeconds((long) days * DAY));
    return after(2 * HOUR);
  }

  @Test
  void theyStayForAWeekThroughRestartsAndLeaveNoNote() throws Exception {
    withoutNote();
    after(HOUR);
    assertThat(sweeper.figures().left()).isZero();
    restart(ScanNotes.NONE);
    assertThat(afterDays(6)).isEqualTo(3);
    restart(ScanNotes.NONE);
    assertThat(afterDays(1)).isEqualTo(2);
    assertThat(disk.exists(FILE)).isFalse();
  }

  @Test
  void theyDoNotCountAsWorkWhileTheyWait() {
    withoutNote();
    for (int seconds = 0; seconds < 3 * HOUR; seconds += MINUTE / 2) {
      assertThat(after(MINUTE / 2)).isEqualTo(3);
      assertThat(sweeper.figures().left()).as("after %d s", seconds).isZero();
    }
  }

  @Test
  void aRecordThatShowsInBetweenBeginsTheWeekAnew() {
    BodyName body = withoutNote();
    after(HOUR);
    local.verdicts.put(body, BodyReferences.Verdict.NAMED);
    assertThat(afterDays(7)).isEqualTo(3);
    local.verdicts.clear();
    assertThat(afterDays(1)).isEqualTo(3);
    assertThat(afterDays(7)).isEqualTo(2);
  }

  @Test
  void soDoesADamagedNote() throws Exception {
    withoutNote();
    after(HOUR);
    try (DiskFile file = disk.openForWrite(FILE)) {
      file.write(ByteBuffer.allocate(Long.BYTES), 0);
    }
    restart(ScanNotes.NONE);
    assertThat(afterDays(7)).isEqualTo(3);
    assertThat(afterDays(7)).isEqualTo(2);
  }

  @Test
  void whatAClientHasDeletedDoesNotWait() {
    deleted();
    assertThat(after(3 * MINUTE)).isZero();
    devices.get(1).verdicts.put(withoutNote(), BodyReferences.Verdict.REPLACED);
    assertThat(after(HOUR)).isEqualTo(2);
  }

  @Test
  void nothingWaitsOnADeviceWithoutRoom() {
    withoutNote();
    restart(
        new ScanNotes() {
          @Override
          public LastScan last(int policy) {
            return new LastScan(0, 0);
          }

          @Override
          public void ended(int policy) {}

          @Override
          public boolean hasRoom() {
            return false;
          }
        });
    assertThat(after(HOUR)).isEqualTo(2);
  }
}
