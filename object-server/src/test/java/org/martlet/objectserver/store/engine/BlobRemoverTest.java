package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk.Fault;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.MutationOutcome;

/// The files of deleted objects are removed beside the commits.
class BlobRemoverTest {
  private static final Predicate<Path> BLOB = path -> path.toString().contains("/blobs/");
  private static final byte[] BODY = Samples.body(1, 1000);
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Machine machine = Machine.fresh();

  private void fill(int blobs) throws IOException {
    try (LogDeviceStore store = machine.open()) {
      for (int n = 1; n <= blobs; n++) {
        Samples.putBlob(store, n, 100, BODY);
      }
    }
  }

  private static void delete(LogDeviceStore store, int n) {
    assertThat(store.submit(Samples.delete(n, 200)))
        .succeedsWithin(PATIENCE)
        .isInstanceOf(MutationOutcome.Stored.class);
  }

  /// Deletes the first object. The removal of its file hangs; later removals do not.
  private DiskInjection hangingRemoval(LogDeviceStore store) throws InterruptedException {
    DiskInjection hang = machine.faults.inject(DiskOperation.DELETE, BLOB, Fault.HANG);
    delete(store, 1);
    assertThat(hang.awaitHang()).isTrue();
    return hang;
  }

  @Test
  void changesDoNotWaitForARemovalAndClosingFinishesIt() throws Exception {
    fill(3);
    try (LogDeviceStore store = machine.open()) {
      DiskInjection hang = hangingRemoval(store);
      try {
        delete(store, 2);
        delete(store, 3);
        assertThat(machine.files(BLOB)).hasSize(3);
      } finally {
        hang.release();
      }
    }
    assertThat(machine.files(BLOB)).isEmpty();
  }

  @Test
  void theCommitterRemovesFilesItselfIfTooManyWait() throws Exception {
    int blobs = BlobRemover.MAX_WAITING + 5;
    fill(blobs);
    try (LogDeviceStore store = machine.open()) {
      DiskInjection hang = hangingRemoval(store);
      try {
        for (int n = 2; n <= blobs; n++) {
          delete(store, n);
        }
        delete(store, blobs + 1);
        assertThat(machine.files(BLOB)).hasSize(BlobRemover.MAX_WAITING);
      } finally {
        hang.release();
      }
      Checks.settle(store);
      assertThat(machine.files(BLOB)).isEmpty();
    }
  }

  /// An orphan from an earlier start would go to quarantine, and keep its space for days.
  @Test
  void theAuditDoesNotTakeAWaitingFileForAnOrphan() throws Exception {
    fill(2);
    try (LogDeviceStore store = machine.open()) {
      DiskInjection hang = hangingRemoval(store);
      try {
        delete(store, 2);
        store.audit();
      } finally {
        hang.release();
      }
      Checks.settle(store);
      assertThat(store.auditReport().orphanBlobs()).isZero();
      assertThat(machine.files(path -> path.toString().contains("blob"))).isEmpty();
    }
  }

  @Test
  void aFailedRemovalTakesTheDeviceOfflineAndTheNextStartRepeatsIt() throws IOException {
    fill(1);
    try (LogDeviceStore store = machine.open()) {
      machine.faults.inject(DiskOperation.DELETE, BLOB, Fault.IO_ERROR);
      delete(store, 1);
      Checks.settle(store);
      assertThat(store.status()).isInstanceOf(DeviceStatus.Offline.class);
    }
    try (LogDeviceStore again = machine.open()) {
      assertThat(again.recovery().sweptBlobs()).isEqualTo(1);
      assertThat(machine.files(BLOB)).isEmpty();
    }
  }
}
