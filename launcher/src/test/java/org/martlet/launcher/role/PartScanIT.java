package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.background.segments.PartNote;
import org.martlet.background.segments.PartRemover;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.background.segments.SegmentRemoverConfig;
import org.martlet.background.segments.SegmentScan;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.clusterclient.parts.PartList;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.Encryption;

/// What scans do to the parts of multipart uploads. The server's part remover never gets its turn.
@Tag("repair")
class PartScanIT extends ScanCase {
  private OpenUpload upload;
  private volatile PartHolds.State held;
  private SegmentRemover remover;
  private boolean hasOlderData;

  @Override
  void adapt() throws Exception {
    super.adapt();
    Files.writeString(
        root.resolve("cluster.toml"), "[erasure]\ngrace = \"1 h\"\n", StandardOpenOption.APPEND);
  }

  @BeforeEach
  void begin() throws Exception {
    hasOlderData = true;
    held = PartHolds.State.FREE;
    upload =
        service.uploads().begin(caller(), path("films/film"), new Headers(), Encryption.BY_DEFAULT);
    for (int number = 1; number <= 2; number++) {
      service
          .uploads()
          .put(
              caller(),
              upload,
              number,
              Body.of(BODY.getBytes(StandardCharsets.UTF_8)),
              Optional.empty(),
              Headers::new);
    }
    remover =
        remover(
            "d0",
            new PartScans() {
              @Override
              public boolean hasOlderData(ObjectPath parts) {
                return hasOlderData;
              }

              @Override
              public boolean isHeld(String id) {
                return held == PartHolds.State.HELD;
              }
            },
            upload.parts());
  }

  /// With the first part only.
  private void complete() {
    try {
      service
          .uploads()
          .complete(caller(), upload, Map.of(1, MD5), 0, Optional.empty(), parts -> new Headers());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void abort() throws Exception {
    assertThat(service.uploads().abort(caller(), upload.path(), upload.token().text())).isTrue();
  }

  /// Each part has its bytes and a record that describes them.
  private List<ObjectPath> there() throws Exception {
    var page = org.martlet.storageservice.container.ListingPart.first(10);
    return service
        .containers()
        .read(caller(), upload.parts(), Optional.of(page), false)
        .parsed()
        .stream()
        .map(
            row -> new ObjectPath(upload.parts().account(), upload.parts().container(), row.name()))
        .filter(this::isThere)
        .toList();
  }

  @Test
  void allStaysWhileTheUploadIsOpenOrHeld() throws Exception {
    passes(remover, 5);
    abort();
    held = PartHolds.State.HELD;
    passes(remover, 3);
    assertThat(there()).hasSize(4);
    held = PartHolds.State.FREE;
    passes(remover, 3);
    assertThat(there()).isEmpty();
  }

  @Test
  void anUploadThatIsCompletedDuringAPassKeepsWhatItNames() throws Exception {
    onceBefore("GET .*/" + account + "\\?.*", this::complete);
    passes(remover, 6);

    assertThat(get(upload.path())).isEqualTo(BODY);
  }

  @Test
  void uploadsToAContainerThatIsGoneCountNoMore() throws Exception {
    send("DELETE", path("films"), "");
    passes(remover, 6);
    assertThat(there()).isEmpty();
  }

  private List<Object> freeNow() throws Exception {
    return freeNow(upload.parts(), held);
  }

  @Test
  void theCommandKeepsWhatIsHeldOrMayBe() throws Exception {
    abort();
    for (var state : List.of(PartHolds.State.HELD, PartHolds.State.UNKNOWN)) {
      held = state;
      assertThat(freeNow()).containsExactly(new SegmentScan.Removed(0, 0, 4));
    }
    held = PartHolds.State.FREE;
    freeNow();
    assertThat(there()).isEmpty();
  }

  private LedgerMark mark() {
    return LedgerMark.in(upload.attributes()).orElseThrow();
  }

  private Ledgers ledgers() {
    return devices.ledgers(runtime.clock());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObjectThatIsRenamedPastEachReadingKeepsItsParts(boolean isAbandoned) throws Exception {
    complete();
    ledgers().change(mark(), ledger -> isAbandoned ? ledger.abandoning() : ledger);
    evade(this::rename);
    ahead = Duration.ofMinutes(61);
    freeNow();
    assertThat(get(upload.path())).isEqualTo(BODY);
  }

  @Test
  void theLedgerKeepsThePartsOfWhatNoListingShows() throws Exception {
    respond("GET .*/films(~uploads|%7Euploads)?\\?.*", 204);
    assertThat(freeNow()).isEmpty();
    complete();
    assertThat(freeNow()).isEmpty();
    assertThat(get(upload.path())).isEqualTo(BODY);
  }

  private void enter() {
    var holder =
        new Ledger.Holder(
            now(), new Ledger.Name(upload.path(), 0), new Ledger.Written(now(), true));
    try {
      ledgers().change(mark(), ledger -> ledger.entering(holder, PartList.MIXED));
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aManifestThatIsStillOnItsWayKeepsTheParts() throws Exception {
    enter();
    abort();
    ahead = Duration.ofMinutes(50);
    freeNow();
    assertThat(there()).hasSize(4);
    assertThat(ledgers().look(mark())).isInstanceOf(Ledger.Open.class);
  }

  @Test
  void aManifestOnItsWayKeepsThePartsAlthoughTheLedgerHasLostTrackOfIt() throws Exception {
    enter();
    ledgers().change(mark(), Ledger::abandoning);
    abort();
    ahead = Duration.ofMinutes(50);
    freeNow();
    assertThat(there()).hasSize(4);
  }

  @Test
  void aCompletionThatHasStoodStillReplacesNothing() {
    send("PUT", upload.path(), "good");
    Uploads anHourAgo =
        Uploads.over(
            service.layers(),
            service.access(),
            service.containers(),
            new TimestampSource(() -> Instant.now().minus(Duration.ofHours(1))),
            new Random());
    LayersCase.fails(
        Failure.Kind.UNAVAILABLE,
        () ->
            anHourAgo.complete(
                caller(), upload, Map.of(1, MD5), 0, Optional.empty(), parts -> new Headers()));
    assertThat(get(upload.path())).isEqualTo("good");
  }

  @Test
  void aManifestThatASilentDeviceMayHaveKeepsTheParts() throws Exception {
    enter();
    abort();
    ahead = Duration.ofMinutes(61);
    respond("HEAD /d2/.*/films/film", 503);
    freeNow();
    assertThat(there()).hasSize(4);
  }

  /// The ledger is abandoned by the reconciler, or created after the abort by a slow proxy.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLedgerWithoutPartsGoesAfterItsUpload(boolean isAbandoned) throws Exception {
    abort();
    freeNow();
    upload = service.uploads().begin(caller(), upload.path(), new Headers(), Encryption.BY_DEFAULT);
    if (isAbandoned) {
      ledgers().change(mark(), Ledger::abandoning);
      noteTheEndOfTheRecord();
      passes(remover, 4);
      assertThat(ledgers().look(mark())).isEqualTo(Ledger.Final.ABANDONED);
      abort();
    } else {
      abort();
      respondWithoutRecord("HEAD .*/.ledgers/uploads/.*");
      noteTheEndOfTheRecord();
      wire = request -> Optional.empty();
      assertThat(ledgers().look(mark())).isInstanceOf(Ledger.Open.class);
    }
    passes(remover, 6);
    assertThat(ledgers().look(mark())).isEqualTo(Ledger.Final.CLOSED);
    assertThat(there()).isEmpty();
  }

  /// Runs a part remover with that note.
  private void noteTheEndOfTheRecord() {
    ObjectPath uploads = UploadNames.uploads(path("films"));
    var record =
        ObjectPath.object(
            uploads.account(),
            uploads.container(),
            "film" + UploadNames.END_OF_KEY + upload.token().text());
    var note = new PartNote("1", new Ledger.Name(record, 0), Optional.of(mark()));
    var queue =
        new DeviceQueue<PartNote>() {
          @Override
          public DeviceQueue.Page<PartNote> waiting(long after, int limit) {
            return new DeviceQueue.Page<>(List.of(note), 1, true);
          }

          @Override
          public void take(List<String> ids) {}
        };
    PartRemover once =
        PartRemover.over(
            SegmentRemoverConfig.DEFAULT,
            scanned,
            service.layers().holds(),
            List.of(new LocalDevice<>("d0", any -> true, queue)),
            runtime.clock());
    once.pass();
    assertThat(once.status().lastError()).isEmpty();
  }

  @Test
  void aWriterWhoEntersBeforeTheLedgerIsClosedKeepsTheParts() throws Exception {
    abort();
    onceBefore("(?!HEAD|GET).*/.ledgers/uploads/.*", this::enter);
    freeNow();
    assertThat(there()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLedgerThatNoRemoverCanCloseGoesWithItsParts(boolean isAbandoned) throws Exception {
    enter();
    ledgers().change(mark(), ledger -> isAbandoned ? ledger.abandoning() : ledger);
    abort();
    ahead = Duration.ofMinutes(61);
    freeNow();
    assertThat(there()).isEmpty();
    assertThat(ledgers().look(mark())).isEqualTo(Ledger.Final.CLOSED);
  }

  /// A lock keeps such an object from the reaper.
  @Test
  void aRenamedObjectOfADeletedAccountKeepsWhatItNames() throws Exception {
    complete();
    ledgers().change(mark(), Ledger::abandoning);
    rename("films/film", "segments/film");
    send("DELETE", path("films"), "");
    send("DELETE", "/" + account, "");
    ahead = Duration.ofMinutes(61);
    freeNow();
    assertThat(there()).hasSize(1);
    assertThat(ledgers().look(mark())).isEqualTo(Ledger.Final.ABANDONED);
  }

  @Test
  void aLostPartIsAServerError() throws Exception {
    account = "AUTH_test";
    send("PUT", path("films"), "");
    send("PUT", path("segments"), "");
    begin();
    complete();
    send("PUT", path("segments/outer") + "?multipart-manifest=put", "[{\"path\": \"films/film\"}]");
    for (ObjectPath part : there()) {
      toPrimaries(
          BackendRequest.of(
              new DeviceCommand.Delete(Versioning.NEVER).at(now()), part, 0, "txtest"),
          3);
    }
    assertThat(request("GET", "/v1" + upload.path(), "").statusCode()).isEqualTo(503);
    assertThat(request("GET", "/v1" + path("segments/outer"), "").statusCode()).isEqualTo(503);
    bucket = path("films");
    assertThat(s3("GET", "/film", "").statusCode()).isEqualTo(503);
  }

  @Test
  void whereLedgersDoTheWorkTheAccountIsReadOnceAMonthHoweverFewPassesThereAre() throws Exception {
    hasOlderData = false;
    passes(remover, 1);
    requests.clear();
    passes(remover, 60);
    assertThat(readings()).isEqualTo(1);
    abort();
    ahead = ahead.plusDays(30);
    passes(remover, 3);
    assertThat(there()).isEmpty();
  }

  @Test
  void ofVeryManyPartsTheScanRemembersOnlyTheirUploads() throws Exception {
    complete();
    ledgers().change(mark(), Ledger::abandoning);
    List<ObjectPath> all = there();
    ahead = Duration.ofMinutes(61);
    plant(
        new ObjectPath(upload.parts().account(), upload.parts().container(), "other/bytes/1"),
        3,
        BODY);
    wire =
        request ->
            Optional.of(Response.empty(204, Headers.of("X-Container-Object-Count", "200000000")))
                .filter(any -> request.matches("HEAD .*parts-0"));
    freeNow();
    assertThat(there()).isEqualTo(all);
  }

  @Test
  void anOverwriteThatFullDevicesHaveRefusedFreesNoParts() throws Exception {
    complete();
    ledgers().change(mark(), Ledger::abandoning);
    plant(upload.path(), 1, BODY);
    report("online", "low_space", "full");
    ahead = Duration.ofMinutes(61);
    freeNow();
    assertThat(there()).hasSize(1);
  }
}
