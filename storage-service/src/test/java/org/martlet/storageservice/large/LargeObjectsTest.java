package org.martlet.storageservice.large;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.MemoryObjects;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

@Timeout(20)
class LargeObjectsTest {
  private static final ObjectPath LARGE = ObjectPath.object("a", "d", "large");

  private final MemoryObjects memory = new MemoryObjects();
  private final List<String> removed = new ArrayList<>();
  private final ObjectAccess access = new ObjectAccess(new FixedInfo());
  private final LargeObjects large =
      new LargeObjects(
          new StaticLargeObjects(memory, new SharedMemory(1 << 30), (id, body) -> body),
          access,
          (caller, path, version) -> removed.add(path + " " + version),
          (caller, segments) -> Set.of(),
          new SharedMemory(1 << 30));
  private final Caller caller = new Anybody();

  private static ObjectPath segment(String name) {
    return ObjectPath.object("a", "c", name);
  }

  private static WantedPiece wanted(String name) {
    return new WantedPiece.Segment(
        "c", name, Optional.empty(), OptionalLong.empty(), Optional.empty());
  }

  private void make(List<WantedPiece> pieces) throws Exception {
    make(LARGE, pieces);
  }

  private void make(ObjectPath path, List<WantedPiece> pieces) throws Exception {
    LargeObjects.Checked checked = large.check(caller, path, pieces);
    assertThat(checked.problems()).isEmpty();
    large.write(
        caller, path, checked.manifest(), new Objects.NewObject(new Headers(), Optional.empty()));
  }

  private LargeObjects.Deleted delete() throws Exception {
    return large.delete(caller, LARGE, Optional.empty()).orElseThrow();
  }

  @Test
  void looksAtEachSegmentOnceHoweverOftenItIsNamed() throws Exception {
    List<WantedPiece> pieces = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      memory.keep(segment("" + i % 100), "content " + i % 100);
      pieces.add(wanted("" + i % 100));
    }
    make(pieces);
    assertThat(memory.read).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void staysWhileASegmentCannotBeDeleted() throws Exception {
    memory.keep(segment("1"), "x");
    memory.keep(segment("2"), "y");
    make(List.of(wanted("1"), wanted("2")));

    memory.refused.put(segment("2"), Failure.Kind.UNAVAILABLE);
    LargeObjects.Deleted first = delete();
    assertThat(first.refused())
        .extracting(LargeObjects.Refused::path)
        .containsExactly(segment("2"));
    assertThat(memory.all).containsOnlyKeys(LARGE, segment("2"));

    memory.refused.clear();
    LargeObjects.Deleted second = delete();
    assertThat(second).isEqualTo(new LargeObjects.Deleted(2, 1, List.of()));
    assertThat(memory.all).isEmpty();
  }

  @Test
  void goesAlsoWhereTheCallerMayNotDeleteItsSegments() throws Exception {
    memory.keep(segment("1"), "x");
    make(List.of(wanted("1")));
    memory.refused.put(segment("1"), Failure.Kind.DENIED);

    assertThat(delete().deleted()).isEqualTo(1);
    assertThat(memory.all).containsOnlyKeys(segment("1"));
  }

  @Test
  void staysWhileNobodyKnowsWhoMayDeleteItsSegments() throws Exception {
    memory.keep(segment("1"), "x");
    make(List.of(wanted("1")));
    Caller unknown =
        new Anybody() {
          @Override
          public void must(Effect effect, ContainerInfo container) {
            if (!effect.action().reads()) {
              throw Failure.unavailable("a fault of the test");
            }
          }
        };

    assertThat(large.delete(unknown, LARGE, Optional.empty()).orElseThrow().refused()).hasSize(1);
    assertThat(memory.all).containsOnlyKeys(LARGE, segment("1"));
  }

  @Test
  void staysIfTheNamesOfItsSegmentsExceedTheCallersShareOfMemory() throws Exception {
    memory.keep(segment("1"), "x");
    make(Collections.nCopies(10, wanted("1")));
    SharedMemory.Part little = new SharedMemory(2000).part(Payer.of(caller, "a"));
    LargeObjectDeletion deletion =
        new LargeObjectDeletion(memory, access, (by, path, version) -> {}, caller, 1, little);

    assertThatThrownBy(() -> deletion.delete(LARGE, Optional.empty()))
        .isInstanceOfSatisfying(
            Failure.class, why -> assertThat(why.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));
    assertThat(memory.all).containsOnlyKeys(LARGE, segment("1"));
  }

  @Test
  void ofLargeObjectsInLargeObjectsNotAllNamesAreCollected() throws Exception {
    memory.keep(segment("0"), "x");
    make(segment("1"), Collections.nCopies(10_000, wanted("0")));
    make(segment("2"), Collections.nCopies(10_000, wanted("1")));
    assertThatThrownBy(() -> large.delete(caller, segment("2"), Optional.empty()))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("Too many segments");
    assertThat(memory.all).hasSize(3);
  }

  @Test
  void aLargeObjectThatCannotBeCountedIsRefused() throws Exception {
    memory.keep(segment("0"), "x");
    for (int i = 1; i < 5; i++) {
      make(segment("" + i), Collections.nCopies(10_000, wanted("" + (i - 1))));
    }
    assertThatThrownBy(() -> large.check(caller, LARGE, Collections.nCopies(10_000, wanted("4"))))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("10^18");
  }

  @Test
  void aManifestIsNotAsLongAsTheLongestContentTypeOftenOver() throws Exception {
    memory.keep(segment("1"), "x");
    memory.all.get(segment("1")).attributes().set("Content-Type", "text/plain;" + "x".repeat(8000));
    make(Collections.nCopies(1000, wanted("1")));
    assertThat(memory.all.get(LARGE).bytes()).hasSizeLessThan(200_000);
  }

  @Test
  void ofAVersionOnlyThatVersionGoesWithItsSegments() throws Exception {
    memory.keep(segment("1"), "x");
    make(List.of(wanted("1")));

    LargeObjects.Deleted deleted = large.delete(caller, LARGE, Optional.of("null")).orElseThrow();
    assertThat(deleted).isEqualTo(new LargeObjects.Deleted(2, 0, List.of()));
    assertThat(removed).containsExactly(LARGE + " null");
    assertThat(memory.all).containsOnlyKeys(LARGE);
  }

  /// Its manifest is so long that it is read in several pieces.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVersionIsReadToItsEndAfterAnotherOneReplacedIt(boolean wasCurrent) throws Exception {
    String name = "x".repeat(200);
    memory.keep(segment(name), "x");
    make(Collections.nCopies(10_000, wanted(name)));
    VersionId v1 = new VersionId(Timestamp.ofTicks(1));
    MemoryObjects.Kept manifest = memory.all.get(LARGE);
    manifest.attributes().set(BackendHeaders.OBJECT_VERSION, v1.toString());
    memory.versions.put(v1.toString(), manifest);
    Reading how = wasCurrent ? Reading.content() : Reading.content().withVersion(v1);

    Found found =
        new StaticLargeObjects(memory, new SharedMemory(1 << 30), (id, body) -> body)
            .read(caller, LARGE, how);
    memory.keep(LARGE, "another version");
    assertThat(new BlockingBody(found.body()).readAll(1 << 20)).hasSize(10_000);
  }

  private static class Anybody implements Caller {
    @Override
    public String transactionId() {
      return "tx1";
    }

    @Override
    public Instant at() {
      return Instant.EPOCH;
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public void concerns(int policyIndex) {}
  }
}
