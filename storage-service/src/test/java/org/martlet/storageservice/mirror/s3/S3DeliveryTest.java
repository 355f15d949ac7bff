package org.martlet.storageservice.mirror.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.SentNote;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;

/// One name in memory. Around each request to the destination, clients and other senders can act,
/// and the request or its response can be lost.
class S3DeliveryTest {
  @Test
  void theCurrentVersionConvergesAndNoVersionIsMissing() {
    for (int seed = 0; seed < 500; seed++) {
      World world = new World(seed, seed % 4 != 0);
      world.mischief = 25;
      for (int i = 0; i < 4; i++) {
        world.change();
      }
      world.drain();
      ObjectHead current = world.look(Optional.empty());

      if (current.isKnown()) {
        assertThat(world.shown().map(SourceVersion::etag))
            .as("seed %d", seed)
            .isEqualTo(Optional.of(current).filter(ObjectHead::isLive).map(ObjectHead::etag));
      }
      assertThat(world.differences()).as("seed %d", seed).isEmpty();
      int writes = world.writes;
      world.walk();
      assertThat(world.writes).as("an idle mirror, seed %d", seed).isEqualTo(writes);
    }
  }

  @Test
  void aBacklogInOrderAndLostResponsesMakeNoDuplicates() {
    World world = new World(1, true);
    IntStream.range(0, 5).forEach(n -> world.put());
    world.losesResponses = true;
    for (var version : List.copyOf(world.queue)) {
      assertThat(world.send(version, true)).isFalse();
      assertThat(world.send(version, true)).isTrue();
    }
    assertThat(world.copies).hasSize(5);
  }

  @Test
  void aWalkReportsWhatTheDestinationHasDeletedAndLeavesIt() {
    World world = new World(1, true);
    world.put();
    world.put();
    world.walk();
    world.copies.removeFirst();
    world.copies.add(Optional.empty());
    world.walk();

    assertThat(world.writes).isEqualTo(2);
    assertThat(world.differences())
        .map(Compared::kind)
        .containsExactly(Compared.Kind.MISSING, Compared.Kind.DIFFERENT);
  }

  @Test
  void aStoreWithoutVersioningKeepsWhatItsOwnClientsWroteLater() {
    World world = new World(1, false);
    world.put();
    world.copies.add(
        Optional.of(
            new SourceVersion(
                "b",
                "c",
                "null",
                Instant.MAX,
                "theirs",
                1,
                Map.of(),
                Map.of(),
                SourceVersion.S3.PLAIN)));
    world.drain();
    assertThat(world.writes).isZero();
  }

  @Test
  void whatLifecycleRulesRemoveRollsNoCopyBack() {
    for (boolean keepsVersions : List.of(true, false)) {
      World world = new World(1, keepsVersions);
      world.put();
      world.put();
      world.walk();
      Optional<SourceVersion> newest = world.shown();
      Timestamp midnight = Days.begin(1);
      world
          .write(new VersionId(midnight))
          .set(BackendHeaders.DELETE_MARKER, "true")
          .set(BackendHeaders.DATA_TIMESTAMP, midnight.internal());
      world.write(world.newestBodies().getFirst());
      world.drain();
      assertThat(world.shown()).isEqualTo(newest);
    }
  }

  private static final class World implements NameHere {
    private static final Mirror MIRROR =
        new Mirror(
            "0123456789abcdef",
            0,
            new MirrorTarget(MirrorTarget.Kind.S3, "far", "", "", "b"),
            "",
            List.of(MirrorRule.forAll(MirrorRule.Option.MARKERS)),
            Timestamp.ZERO,
            Timestamp.ZERO,
            0,
            false,
            Timestamp.ZERO);

    final Random random;
    final boolean keepsVersions;
    final SequencedMap<VersionId, Headers> records = new LinkedHashMap<>();
    final List<Optional<VersionId>> queue = new ArrayList<>();
    final List<Optional<SourceVersion>> copies = new ArrayList<>();
    final Map<String, Map<String, String>> tags = new HashMap<>();
    VersionId chosen = VersionId.NULL;
    Timestamp chosenAt = Timestamp.ZERO;
    long ticks = 1000;
    int mischief;
    int writes;
    boolean losesResponses;

    World(int seed, boolean keepsVersions) {
      this.random = new Random(seed);
      this.keepsVersions = keepsVersions;
    }

    Headers write(VersionId version) {
      String now = new Timestamp(ticks++, 2).internal();
      records.put(
          version,
          Headers.of(
              BackendHeaders.OBJECT_VERSION,
              version.toString(),
              BackendHeaders.DATA_TIMESTAMP,
              now));
      queue.add(Optional.of(version));
      return records.get(version);
    }

    void put() {
      write(new VersionId(new Timestamp(ticks, 2))).set("ETag", "e" + ticks);
    }

    <T> T any(Collection<T> things) {
      return List.copyOf(things).get(random.nextInt(things.size()));
    }

    void change() {
      switch (newestBodies().isEmpty() ? 0 : random.nextInt(6)) {
        case 0, 1 -> put();
        case 2 ->
            write(new VersionId(new Timestamp(ticks, 2))).set(BackendHeaders.DELETE_MARKER, "true");
        case 3 -> write(any(records.keySet()));
        case 4 -> {
          chosen = any(newestBodies());
          chosenAt = new Timestamp(ticks++, 2);
          queue.add(Optional.empty());
        }
        default -> {
          queue.add(Optional.of(any(newestBodies())));
          records
              .get(queue.getLast().orElseThrow())
              .set(
                  Register.TAGS.header(),
                  TagText.write(Map.of("n", "t" + ticks++), 99).orElseThrow());
        }
      }
    }

    S3Delivery delivery(Optional<VersionId> version, boolean isQueued) throws InterruptedException {
      return new S3Delivery(
          new Subject(MIRROR, ObjectPath.object("a", "b", "c"), version, isQueued),
          this,
          new Far());
    }

    boolean send(Optional<VersionId> version, boolean isQueued) {
      try {
        return delivery(version, isQueued).send().kind() != Sent.Kind.REFUSED;
      } catch (SourceFault | Failure | InterruptedException failed) {
        return false;
      }
    }

    void sendAny() {
      Optional<VersionId> version = queue.remove(random.nextInt(queue.size()));
      if (!send(version, true)) {
        queue.add(version);
      }
    }

    void drain() {
      for (int i = 0; !queue.isEmpty(); i++) {
        assertThat(i).isLessThan(500);
        sendAny();
      }
      mischief = 0;
    }

    Stream<Optional<VersionId>> subjects() {
      return Stream.concat(
          records.keySet().stream().map(Optional::of), Stream.of(Optional.empty()));
    }

    void walk() {
      assertThat(subjects()).allMatch(version -> send(version, false));
    }

    List<Compared> differences() {
      return subjects()
          .map(version -> Assertions.assertDoesNotThrow(() -> delivery(version, false).compare()))
          .filter(
              result -> !result.equals(Compared.EQUAL) && result.kind() != Compared.Kind.LEFT_OUT)
          .toList();
    }

    Optional<SourceVersion> shown() {
      return copies.isEmpty() ? Optional.empty() : copies.getLast();
    }

    @Override
    public ObjectHead look(Optional<VersionId> version) {
      if (version.isPresent()) {
        return ObjectHead.of(records.get(version.get()).copy());
      }
      ObjectHead newest =
          records.reversed().values().stream()
              .map(stored -> ObjectHead.of(stored.copy()))
              .filter(head -> head.isLive() || head.isMarker())
              .findFirst()
              .orElse(ObjectHead.UNKNOWN);
      return newestBodies().contains(chosen) && chosenAt.isAfter(newest.data())
          ? ObjectHead.of(
              records.get(chosen).copy().set(BackendHeaders.MADE_CURRENT, chosenAt.internal()))
          : newest;
    }

    @Override
    public List<VersionId> newestBodies() {
      return records.reversed().keySet().stream()
          .filter(id -> records.get(id).contains("ETag"))
          .toList();
    }

    @Override
    public Outgoing describe(ObjectHead head, MirrorRule rule) {
      return new Outgoing(
          head.version(),
          1,
          head.etag(),
          new TreeMap<>(),
          TagText.parse(head.register(Register.TAGS)),
          Optional.empty(),
          false,
          new Headers(),
          Optional.empty(),
          Likeness.UNKNOWN.withTags(TagText.parse(head.register(Register.TAGS))));
    }

    @Override
    public void note(Mirror mirror, ObjectHead seen, SentNote note) {
      records.get(seen.version()).set(mirror.register().header(), note.text(mirror));
    }

    private final class Far implements NameThere {
      private <T> T request(Supplier<T> effect) throws SourceFault {
        meanwhile();
        T result = effect.get();
        meanwhile();
        return result;
      }

      private void meanwhile() throws SourceFault {
        while (mischief > 0 && random.nextInt(4) == 0) {
          mischief--;
          int kind = random.nextInt(4);
          if (kind == 0) {
            throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "lost");
          } else if (kind == 1 || queue.isEmpty()) {
            change();
          } else {
            sendAny();
          }
        }
      }

      private int add(Optional<SourceVersion> copy) {
        if (!keepsVersions) {
          copies.clear();
        }
        copies.add(copy);
        return writes++;
      }

      private Stream<SourceVersion> bodies() {
        return copies.reversed().stream().flatMap(Optional::stream);
      }

      @Override
      public boolean keepsVersions() {
        return keepsVersions;
      }

      @Override
      public Optional<SourceVersion> look(Optional<String> id) throws SourceFault {
        return request(
            () ->
                id.isEmpty()
                    ? shown()
                    : bodies().filter(copy -> copy.id().equals(id.get())).findFirst());
      }

      @Override
      public Optional<SourceVersion> search(Outgoing version) throws SourceFault {
        return request(() -> bodies().filter(version::isIn).findFirst());
      }

      @Override
      public String upload(Outgoing version) throws SourceFault {
        String stored =
            request(
                () -> {
                  String id = keepsVersions ? "v" + writes : "null";
                  add(
                      Optional.of(
                          new SourceVersion(
                              "b",
                              "c",
                              id,
                              Instant.MAX,
                              version.etag(),
                              1,
                              Map.of(),
                              Map.of(Outgoing.STAMP, version.stamp()),
                              SourceVersion.S3.PLAIN)));
                  tags.put(id, version.tags());
                  return id;
                });
        if (losesResponses) {
          throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "lost");
        }
        return stored;
      }

      @Override
      public boolean isBehind(SourceVersion copy, Outgoing version) throws SourceFault {
        return request(() -> keepsVersions && !tags.get(copy.id()).equals(version.tags()));
      }

      @Override
      public void catchUp(SourceVersion copy, Outgoing version) throws SourceFault {
        writes++;
        request(() -> tags.put(copy.id(), version.tags()));
      }

      @Override
      public Likeness likeness(SourceVersion copy) {
        return keepsVersions ? Likeness.UNKNOWN.withTags(tags.get(copy.id())) : Likeness.UNKNOWN;
      }

      @Override
      public boolean isListed() {
        return true;
      }

      @Override
      public void mustList() {}

      @Override
      public void hide() throws SourceFault {
        request(() -> add(Optional.empty()));
      }
    }
  }
}
