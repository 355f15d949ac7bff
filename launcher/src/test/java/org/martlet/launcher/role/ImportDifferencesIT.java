package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.remote.Source;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.NameCopy;
import org.martlet.storageservice.copy.UnlistedNames;

/// What an import cannot make equal is kept safe, and named.
class ImportDifferencesIT extends ImportCase {
  private static final Optional<SourceVersion.Retained> LOCK =
      Optional.of(new SourceVersion.Retained(true, Instant.parse("2100-01-01T00:00:00Z")));

  private static SourceVersion.S3 with(
      Optional<SourceVersion.Retained> lock, Optional<String> encryption, String... otherLocks) {
    return new SourceVersion.S3(
        Map.of(),
        OptionalInt.empty(),
        lock,
        false,
        "STANDARD",
        encryption,
        Optional.empty(),
        List.of(otherLocks));
  }

  private void tag(String target) throws Exception {
    String tags = "<Tagging><TagSet><Tag><Key>k</Key><Value>mine</Value></Tag></TagSet></Tagging>";
    assertThat(s3("PUT", target, tags).statusCode()).isEqualTo(200);
  }

  private List<String> leftovers(String name, boolean removes) throws Exception {
    List<String> found = new ArrayList<>();
    service
        .copies()
        .into(caller(), bucket, source)
        .leftovers(name, removes, one -> found.add(one.id() + (one.isRemoved() ? " removed" : "")));
    return found;
  }

  @Test
  void aWriteAtTheSourceThatAChangeHereHidesIsAConflictUntilTheNextWriteHere() throws Exception {
    begin(Source.Api.S3);
    List<String> names = List.of("deleted", "written", "tagged");
    for (String name : names) {
      put(name, "null", OLD, "first");
      copy(name);
    }
    s3("DELETE", "/deleted", "");
    s3("PUT", "/written", "mine");
    tag("/tagged?tagging");

    for (String name : names) {
      assertCompares(name, Kind.CHANGED_HERE);
      // A tag on old bytes hides also an earlier write.
      put(name, "null", name.equals("tagged") ? OLD.plusSeconds(1) : Instant.now(), "second");
      copy(name);
      assertCompares(name, Kind.CONFLICT);
      s3("PUT", "/" + name, "second");
      assertCompares(name, Kind.CHANGED_HERE);
    }
  }

  @Test
  void aVersionThatArrivesBelowAClientsIsAConflict() throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    put("o", "a", OLD, "first");
    copy("o");
    s3("PUT", "/o", "mine");
    assertCompares("o", Kind.CHANGED_HERE);

    put("o", "b", Instant.now(), "second");
    copy("o");

    assertCompares("o", Kind.CONFLICT, Kind.EQUAL);
  }

  @Test
  void aClientsTagExcusesNoOtherDifference() throws Exception {
    begin(Source.Api.S3);
    var stored = put("o", "null", OLD, BODY);
    copy("o");
    tag("/o?tagging");
    assertThat(compare("o").getFirst().detail()).isEqualTo("It differs in: tags.");

    stored.metadata = Map.of("a", "b");

    assertCompares("o", Kind.DIFFERENT);
  }

  @Test
  void aRemovedLeftoverKeepsNoLaterWriteOut() throws Exception {
    begin(Source.Api.S3);
    for (String name : List.of("lock", "tagged", "written")) {
      put(name, "null", OLD, "first");
      copy(name);
      assertThat(leftovers(name, true)).isEmpty();
      old.remove(name, "null");
    }
    tag("/tagged?tagging");
    s3("PUT", "/written", "mine");

    assertThat(leftovers("lock", false)).containsExactly("null");
    assertThat(leftovers("lock", true)).containsExactly("null removed");
    assertThat(leftovers("tagged", true)).containsExactly("null");
    assertThat(leftovers("written", true)).isEmpty();
    assertThat(get(bucket)).isEqualTo("tagged\nwritten\n");
    assertThat(s3("/lock")).contains("NoSuchKey");

    put("lock", "null", Instant.now(), "second");
    copy("lock");
    assertThat(s3("/lock")).isEqualTo("second");
    assertCompares("lock", Kind.EQUAL);
  }

  @Test
  void whatAnEarlierImportHasBroughtIsNeverRemoved() throws Exception {
    begin(Source.Api.S3);
    put("only-copy", "null", OLD, "first");
    copy("only-copy");
    BucketImport first = service.imports().change(caller(), bucket, BucketImport.State.ENDED);
    old.remove("only-copy", "null");
    service
        .imports()
        .begin(
            caller(),
            bucket,
            first.remote(),
            first.account(),
            first.bucket(),
            BucketImport.State.COPYING);

    assertThat(leftovers("only-copy", true)).containsExactly("null");
    assertThat(s3("/only-copy")).isEqualTo("first");
  }

  @Test
  void removedVersionsAndMarkersGoUnlessTheyAreLocked() throws Exception {
    begin(Source.Api.S3, ListingAttributes.OBJECT_LOCK, "GOVERNANCE 1 DAYS");
    put("o", "null", OLD.minusSeconds(1), "zero");
    put("o", "locked", OLD, "one").details = with(LOCK, Optional.empty());
    put("o", "old", OLD.plusSeconds(1), LARGE).inParts(400_000, 300_000);
    put("o", "kept", OLD.plusSeconds(2), "three");
    old.putMarker("o", "marker", OLD.plusSeconds(3));
    copy("o");
    List.of("null", "locked", "old", "marker").forEach(id -> old.remove("o", id));
    assertCompares("o", Kind.DIFFERENT);

    assertThat(leftovers("o", true))
        .containsExactly("null removed", "locked", "old removed", "marker removed");

    assertCompares("o", Kind.EQUAL);
    assertThat(s3("/o")).isEqualTo("three");
    assertThat(s3("/o?versionId=old")).contains("NoSuchVersion");
    assertThat(leftovers("o", false)).containsExactly("locked");

    put("gone", "locked", OLD, "one").details = with(LOCK, Optional.empty());
    old.putMarker("gone", "marker", OLD.plusSeconds(1));
    copy("gone");
    List.of("locked", "marker").forEach(id -> old.remove("gone", id));
    assertThat(leftovers("gone", true)).containsExactly("locked", "marker");
  }

  @Test
  void aVersionThatAClientHasMadeCurrentStays() throws Exception {
    begin(Source.Api.S3, ListingAttributes.VERSIONING, "true");
    List<String> names = List.of("undeleted", "reverted", "chosen", "thinned");
    for (String name : names) {
      put(name, "zero", OLD.minusSeconds(1), "older");
      put(name, "one", OLD, "wanted");
      if (name.equals("undeleted")) {
        old.putMarker(name, "two", OLD.plusSeconds(1));
      } else if (!name.equals("thinned")) {
        put(name, "two", OLD.plusSeconds(1), "unwanted");
      }
      copy(name);
      List.of("zero", "one").forEach(id -> old.remove(name, id));
    }
    s3("DELETE", "/undeleted?versionId=two", "");
    s3("DELETE", "/reverted?versionId=two", "");
    send("PUT", bucket + "/chosen?version-id=one", "");
    s3("DELETE", "/thinned?versionId=zero", "");

    for (String name : names.subList(0, 3)) {
      assertThat(leftovers(name, true)).as(name).containsExactly("zero removed", "one");
      assertThat(s3("/" + name)).isEqualTo("wanted");
    }
    assertThat(leftovers("thinned", true)).containsExactly("one removed");
  }

  @Test
  void fromSwiftNoCurrentObjectGoesSinceItMayBeASegment() throws Exception {
    begin(Source.Api.SWIFT);
    put("segments/1", "null", OLD, BODY);
    put("large", "null", OLD, "").details =
        swift(new SourceVersion.DynamicManifest(bucket.container() + "/segments/"));
    for (String name : List.of("segments/1", "large")) {
      copy(name);
      old.remove(name, "null");
    }
    send("POST", bucket + "/large", "", "X-Object-Manifest", bucket.container() + "/segments/");

    assertThat(leftovers("large", true)).containsExactly("null");
    assertThat(leftovers("segments/1", true)).containsExactly("null");
    assertThat(get(bucket + "/large")).isEqualTo(BODY);
  }

  @Test
  void aCopyThatTheSourceServesButNoLongerListsIsNamed() throws Exception {
    begin(Source.Api.S3);
    put("img/1/thumb", "null", OLD, "first");
    copy("img/1/thumb");
    put("img/1/thumb", "null", OLD.plusSeconds(1), "second").unlisted = true;

    assertThat(leftovers("img/1/thumb", true)).containsExactly("null");
    assertThat(s3("/img/1/thumb")).isEqualTo("first");
  }

  @Test
  void anAttachedImportThatBeginsAnewIsStillTheFirst() throws Exception {
    begin(Source.Api.S3);
    bucket = ObjectPath.container(bucket.account(), "attached");
    send("PUT", bucket, "");
    service.imports().begin(caller(), bucket, "remote", "", "old", BucketImport.State.ATTACHED);
    service.imports().limit(caller(), bucket, Timestamp.of(Instant.now().plusSeconds(1)));
    service.imports().change(caller(), bucket, BucketImport.State.STARTED);
    put("o", "null", OLD, BODY);
    copy("o");
    old.remove("o", "null");

    assertThat(leftovers("o", true)).containsExactly("null removed");
  }

  @Test
  void anUnknownLockStopsOnlyItsVersion() throws Exception {
    begin(Source.Api.S3, ListingAttributes.OBJECT_LOCK, "GOVERNANCE 1 DAYS");
    var first = put("o", "a", OLD, "one");
    var held = put("o", "b", OLD.plusSeconds(1), "two");
    put("o", "c", OLD.plusSeconds(2), "three");
    held.details = with(LOCK, Optional.empty(), "x-amz-object-lock-event-hold");

    assertThatThrownBy(() -> copy("o")).hasMessageContaining("event-hold");
    assertCompares("o", Kind.EQUAL, Kind.MISSING, Kind.EQUAL);

    first.details = held.details;
    held.details = with(LOCK, Optional.empty());
    copy("o");
    assertCompares("o", Kind.EQUAL, Kind.EQUAL, Kind.DIFFERENT);
  }

  @Test
  void ofLockedObjectsWithoutAnIdOnlyAFolderArrives() throws Exception {
    begin(Source.Api.S3, ListingAttributes.OBJECT_LOCK, "GOVERNANCE 1 DAYS");
    put("dir/", "null", OLD, "").details = with(LOCK, Optional.empty());
    put("data", "older", OLD, BODY);
    put("data", "null", OLD.plusSeconds(1), BODY).details = with(LOCK, Optional.empty());
    put("data", "newer", OLD.plusSeconds(2), BODY);

    copy("dir/");
    service.copies().into(caller(), bucket, source).copyRegisters("dir/");
    assertCompares("dir/", Kind.ALTERED);
    assertThatThrownBy(() -> copy("data")).hasMessageContaining("cannot be locked here");
    assertCompares("data", Kind.EQUAL, Kind.MISSING, Kind.EQUAL);

    s3("DELETE", "/data?versionId=null", "");
    assertCompares("data", Kind.EQUAL, Kind.CHANGED_HERE, Kind.EQUAL);
  }

  @Test
  void bothKindsOfEncryptionAreKept() throws Exception {
    begin(Source.Api.S3);
    for (String how : List.of("AES256", "aws:kms")) {
      put("whole" + how.length(), "null", OLD, BODY).details =
          with(Optional.empty(), Optional.of(how));
      put("parts" + how.length(), "null", OLD, BODY).inParts(3, 4).details =
          with(Optional.empty(), Optional.of(how));
      for (String name : List.of("whole" + how.length(), "parts" + how.length())) {
        copy(name);
        assertThat(header(s3("HEAD", "/" + name, ""), "x-amz-server-side-encryption"))
            .isEqualTo(how);
        assertCompares(name, Kind.EQUAL);
      }
    }
  }

  @Test
  void aServedNameThatIsNotListedIsRememberedAndNoLeftover() throws Exception {
    begin(Source.Api.S3);
    source.isMinio = true;
    put("open/a", "null", OLD, BODY);
    put("open/b", "null", OLD, BODY);
    var hidden = put("report/2024", "null", OLD, BODY);
    copy("report/2024");
    hidden.unlisted = true;
    var names = new UnlistedNames(service.copies().pins());
    BucketImport of = service.imports().of(bucket).orElseThrow();
    source.requests.set(0);

    for (String name : List.of("open/a", "open/b", "report/2024", "report/2024")) {
      names.served(ObjectPath.object(bucket.account(), bucket.container(), name), of, source);
    }

    List<String> noted = new ArrayList<>();
    names.each(bucket, of, noted::add);
    assertThat(noted).containsExactly("report/2024");
    assertThat(source.requests).hasValue(2);
    assertThat(leftovers("report/2024", true)).isEmpty();
  }

  @Test
  void withoutAMasterKeyAnEncryptedObjectIsRefusedAndAClearCopyDiffers() throws Exception {
    begin(Source.Api.S3);
    var sealed = with(Optional.empty(), Optional.of("AES256"));
    put("whole", "null", OLD, BODY).details = sealed;
    put("parts", "null", OLD, BODY).inParts(3, 4).details = sealed;
    var clear = put("clear", "null", OLD, BODY);
    try (var keyless = ProxyService.storageOfNode(Optional.empty(), cluster, runtime)) {
      NameCopy copier = keyless.copies().into(caller(), bucket, source);
      for (String name : List.of("whole", "parts")) {
        assertThatThrownBy(() -> copier.copy(name)).hasMessageContaining("no master key");
      }
      copier.copy("clear");
    }

    clear.details = sealed;

    assertThat(get(bucket)).isEqualTo("clear\n");
    assertThat(compare("clear").getFirst().detail()).contains("encrypted at the source");
  }
}
