package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.storageservice.MemoryUploads.photo;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.large.ManifestFormat;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

/// Uploads, completions, aborts, overwrites and deletions at once, in any order of their requests,
/// by proxies that die between any two of them, beside the service that removes parts:
///
/// - no part of a finished object is ever removed;
/// - no part stays when no upload is open and no object is there.
@Timeout(120)
@Tag("slow")
class UploadsSimTest {
  private static final List<String> KEYS = List.of("a", "b");
  private static final int STEPS = 1000;

  private final Turns turns = new Turns();
  private final MemoryUploads memory = new MemoryUploads(Gated::new);
  private final Uploads uploads = memory.uploads();

  /// What clients know: the ETags that they were given.
  private final Map<OpenUpload, Map<Integer, String>> known = new HashMap<>();

  private final List<OpenUpload> begun = new ArrayList<>();

  /// What the last pass of the remover found, and the operations that began before it ended.
  private Set<ObjectPath> unreferenced = Set.of();

  private int before;
  private int removed;
  private int finished;

  /// Sends requests when it is their turn.
  private final class Gated extends ObjectLayer {
    Gated(Objects below) {
      super(below);
    }

    @Override
    public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
      boolean dies = turns.await(caller);
      Found found = below.read(caller, path, how);
      return or(dies, found);
    }

    @Override
    public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
        throws InterruptedException {
      boolean dies = turns.await(caller);
      return or(dies, below.write(caller, path, object, body));
    }

    @Override
    public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
        throws InterruptedException {
      boolean dies = turns.await(caller);
      return or(dies, below.delete(caller, path, condition));
    }

    private static <T> T or(boolean dies, T answer) {
      if (dies) {
        throw new Turns.Death();
      }
      return answer;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void noPartIsLostAndNoneStays(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> begin(random);
        case 3 -> remove(random);
        default -> turns.next(random, Integer.MAX_VALUE, 40);
      }
      checkObjects();
    }
    assertThat(finished).isPositive();
    assertThat(removed).isPositive();
    end(random);
  }

  private void begin(SplittableRandom random) throws InterruptedException {
    ObjectPath path = photo(KEYS.get(random.nextInt(KEYS.size())));
    if (begun.isEmpty() || random.nextInt(8) == 0) {
      turns.begin(
          caller -> {
            OpenUpload upload = uploads.begin(caller, path, new Headers(), Encryption.BY_DEFAULT);
            known.put(upload, new TreeMap<>());
            begun.add(upload);
          });
      return;
    }
    // The newest ones, so that requests meet.
    OpenUpload upload = begun.get(begun.size() - 1 - random.nextInt(Math.min(2, begun.size())));
    String id = upload.token().text();
    int number = 1 + random.nextInt(3);
    String text = number + " of " + id + " " + random.nextInt(2);
    switch (random.nextInt(10)) {
      case 0 -> turns.begin(caller -> uploads.abort(caller, upload.path(), id));
      case 1 -> turns.begin(caller -> memory.objects().delete(caller, path));
      case 2 ->
          turns.begin(
              caller ->
                  memory
                      .objects()
                      .write(
                          caller,
                          path,
                          new Objects.NewObject(new Headers(), Optional.empty()),
                          Body.empty()));
      case 3, 4, 5 -> turns.begin(caller -> complete(caller, upload));
      default ->
          turns.begin(
              caller -> {
                Optional<OpenUpload> open =
                    uploads.find(caller, Action.PUT_OBJECT, upload.path(), id);
                if (open.isPresent()) {
                  Body body = Body.of(text.getBytes(StandardCharsets.UTF_8));
                  UploadedPart part =
                      uploads.put(caller, open.get(), number, body, Optional.empty(), Headers::new);
                  known.get(upload).put(number, part.etag());
                }
              });
    }
  }

  private void complete(Caller caller, OpenUpload upload) throws InterruptedException {
    Map<Integer, String> parts = new TreeMap<>(known.get(upload));
    Optional<OpenUpload> open =
        uploads.find(caller, Action.PUT_OBJECT, upload.path(), upload.token().text());
    if (open.isPresent() && !parts.isEmpty()) {
      Uploads.Completion completion =
          uploads.complete(caller, open.get(), parts, 1, Optional.empty(), all -> new Headers());
      finished += completion instanceof Uploads.Completion.Done ? 1 : 0;
    }
  }

  /// A pass of the remover, a day after the one before: what was under way then is over.
  private void remove(SplittableRandom random) throws InterruptedException {
    while (turns.isAnyBefore(before)) {
      turns.next(random, before, 40);
    }
    Set<ObjectPath> found = parts();
    Set<String> prefixes = openPrefixes();
    for (int i = random.nextInt(4); i > 0; i--) {
      turns.next(random, Integer.MAX_VALUE, 40);
    }
    found.removeAll(named());
    found.removeIf(path -> prefixes.stream().anyMatch(prefix -> name(path).startsWith(prefix)));
    for (ObjectPath path : unreferenced) {
      if (found.remove(path)) {
        memory.memory.all.remove(path);
        removed++;
      }
    }
    unreferenced = found;
    before = turns.begun();
  }

  private static String name(ObjectPath path) {
    return path.container() + "/" + path.object();
  }

  private Set<ObjectPath> parts() {
    Set<ObjectPath> parts = new HashSet<>(memory.memory.all.keySet());
    parts.removeIf(path -> !name(path).startsWith("photos~parts-0/"));
    return parts;
  }

  private Set<String> openPrefixes() {
    Set<String> prefixes = new HashSet<>();
    memory.memory.all.forEach(
        (path, kept) ->
            PercentCoding.decodeName(kept.attributes().getOr("X-Object-Manifest", ""))
                .filter(prefix -> !prefix.isEmpty())
                .ifPresent(prefixes::add));
    return prefixes;
  }

  /// All that manifests name.
  private Set<ObjectPath> named() {
    Set<ObjectPath> named = new HashSet<>();
    for (MemoryObjects.Kept kept : memory.memory.all.values()) {
      if (!kept.attributes().contains(Attributes.SLO_FLAG)) {
        continue;
      }
      try (ManifestFormat.Entries entries =
          new ManifestFormat.Entries(new ByteArrayInputStream(kept.bytes()))) {
        for (var entry = entries.next(); entry.isPresent(); entry = entries.next()) {
          ManifestEntry.Segment segment = (ManifestEntry.Segment) entry.get();
          named.add(ObjectPath.object(".uploads_a", segment.container(), segment.object()));
        }
      } catch (HttpFault e) {
        throw new AssertionError(e);
      }
    }
    return named;
  }

  private void checkObjects() {
    assertThat(memory.memory.all.keySet()).containsAll(named());
  }

  /// When all has ended, been aborted and deleted, two passes leave nothing.
  private void end(SplittableRandom random) throws InterruptedException {
    while (turns.isAnyBefore(Integer.MAX_VALUE)) {
      turns.next(random, Integer.MAX_VALUE, 40);
    }
    for (OpenUpload upload : begun) {
      turns.begin(caller -> uploads.abort(caller, upload.path(), upload.token().text()));
    }
    KEYS.forEach(key -> memory.memory.all.remove(photo(key)));
    while (turns.isAnyBefore(Integer.MAX_VALUE)) {
      turns.next(random, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
    // One that was begun and never heard of, since its proxy died, is found by listing.
    memory.memory.all.keySet().removeIf(path -> name(path).startsWith("photos~uploads/"));
    remove(random);
    remove(random);
    assertThat(memory.memory.all).isEmpty();
  }
}
