package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.SegmentScan;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// A proxy stands still while it writes the manifest of an upload that has no ledger. Meanwhile,
/// the last reference to the parts is deleted, and an operator frees all unreferenced parts.
@Tag("repair")
class StalledManifestIT extends ScanCase {
  private static final Map<Integer, String> PARTS = Map.of(1, MD5);

  private OpenUpload upload;

  @BeforeEach
  void begin() throws Exception {
    upload = beginWithoutLedger(path("films/film"));
    assertThat(upload.attributes().contains(Attributes.UPLOAD_LEDGER)).isFalse();
    Body body = Body.of(BODY.getBytes(UTF_8));
    service.uploads().put(caller(), upload, 1, body, Optional.empty(), Headers::new);
  }

  /// Stores the record of an upload as a build before ledgers did. Another upload first creates the
  /// containers for records and parts.
  private OpenUpload beginWithoutLedger(ObjectPath path) throws InterruptedException {
    ObjectPath parts =
        service
            .uploads()
            .begin(caller(), path("films/other"), new Headers(), Encryption.BY_DEFAULT)
            .parts();
    String id = "%016x%016x".formatted(now().ticks(), 1);
    ObjectPath records = UploadNames.uploads(path("films"));
    plant(
        ObjectPath.object(
            records.account(), records.container(), path.object() + UploadNames.END_OF_KEY + id),
        3,
        "",
        Attributes.DLO_MANIFEST,
        PercentCoding.encodePath(parts.container() + "/" + id + "/"));
    return service.uploads().find(caller(), Action.PUT_OBJECT, path, id).orElseThrow();
  }

  private Uploads.Completion complete(Runnable stall) throws InterruptedException {
    return service
        .uploads()
        .complete(
            caller(),
            upload,
            PARTS,
            0,
            Optional.empty(),
            parts -> {
              stall.run();
              return new Headers();
            });
  }

  private List<Object> freeNow() throws InterruptedException {
    awaitRows();
    return freeNow(upload.parts(), PartHolds.State.FREE);
  }

  private void abortAndFree() {
    try {
      assertThat(service.uploads().abort(caller(), upload.path(), upload.token().text())).isTrue();
      freeNow();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private ObjectCopy openCompleted() throws Exception {
    complete(() -> {});
    return ObjectCopy.ofStored(service.layers().stored(), caller(), upload.path());
  }

  @Test
  void aCompletionKeepsItsParts() throws Exception {
    complete(this::abortAndFree);

    assertThat(get(upload.path())).isEqualTo(BODY);
  }

  @Test
  void theCompletionOfAnImportOrAMirrorKeepsItsPartsAndHasADeadline() throws Exception {
    service
        .uploads()
        .completeCopy(
            caller(),
            upload,
            new TreeMap<>(PARTS),
            MD5 + "-1",
            (manifest, text) -> {
              abortAndFree();
              var stored = service.layers().stored().write(caller(), upload.path(), manifest, text);
              assertThat(get(upload.path())).isEqualTo(BODY);
              assertThat(manifest.attributes().contains(BackendHeaders.COMMIT_BY)).isTrue();
              return stored;
            });
  }

  @Test
  void aCompletionThatComesAfterTheAbortReplacesNothing() throws Exception {
    send("PUT", upload.path(), "good");
    service.uploads().abort(caller(), upload.path(), upload.token().text());

    LayersCase.fails(Failure.Kind.UNAVAILABLE, () -> complete(() -> {}));
    assertThat(get(upload.path())).isEqualTo("good");
  }

  @Test
  void aCompletionThatARivalHasOvertakenSucceeds() throws Exception {
    complete(() -> {});

    assertThat(complete(() -> {})).isEqualTo(new Uploads.Completion.Earlier());
  }

  @Test
  void aRenameOrAnArchivingKeepsItsPartsAndHasADeadline() throws Exception {
    try (ObjectCopy copy = openCompleted()) {
      NewObject same = copy.sameObject();
      send("DELETE", upload.path(), "");
      freeNow();
      copy.store(path("films/renamed"), same);

      assertThat(get(path("films/renamed"))).isEqualTo(BODY);
      assertThat(same.attributes().contains(BackendHeaders.COMMIT_BY)).isTrue();
    }
  }

  @Test
  void aRenameWhoseSourceHasLostItsPartsStoresNothing() throws Exception {
    try (ObjectCopy copy = openCompleted()) {
      send("DELETE", upload.path(), "");
      ahead = Duration.ofMinutes(61);
      assertThat(freeNow())
          .singleElement()
          .isInstanceOfSatisfying(
              SegmentScan.Removed.class, removed -> assertThat(removed.segments()).isEqualTo(2));

      LayersCase.fails(
          Failure.Kind.MISSING, () -> copy.store(path("films/renamed"), copy.sameObject()));
    }
  }
}
