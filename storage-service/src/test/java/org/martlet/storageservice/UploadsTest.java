package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.storageservice.MemoryUploads.photo;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.Uploads.Completion;
import org.martlet.storageservice.Uploads.Listed;
import org.martlet.storageservice.Uploads.Wanted;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

@Timeout(20)
class UploadsTest {
  private final MemoryUploads memory = new MemoryUploads();
  private final Uploads uploads = memory.uploads();
  private final Caller caller = new AnyCaller();

  private static Body body(String text) {
    return Body.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String md5(String text) {
    return Md5.hex(text.getBytes(StandardCharsets.UTF_8));
  }

  private OpenUpload begin(String key) throws InterruptedException {
    return uploads.begin(
        caller, photo(key), Headers.of("X-Object-Meta-Of", "Anna"), Encryption.BY_DEFAULT);
  }

  private String put(OpenUpload upload, int number, String text) throws InterruptedException {
    return uploads.put(caller, upload, number, body(text), Optional.empty(), Headers::new).etag();
  }

  private Completion complete(OpenUpload upload, Map<Integer, String> etags)
      throws InterruptedException {
    return uploads.complete(caller, upload, etags, 3, Optional.empty(), parts -> new Headers());
  }

  private static SequencedMap<Integer, String> parts(Object... numbersAndTexts) {
    SequencedMap<Integer, String> etags = new TreeMap<>();
    for (int i = 0; i < numbersAndTexts.length; i += 2) {
      etags.put((Integer) numbersAndTexts[i], md5((String) numbersAndTexts[i + 1]));
    }
    return etags;
  }

  @Test
  void completingStopsAtTheFirstMissingPartAndReadsThoseBeforeItOnce() throws Exception {
    OpenUpload upload = begin("a");
    Map<Integer, String> etags = new TreeMap<>();
    for (int number = 1; number <= 10_000; number++) {
      etags.put(number, number <= 20 ? put(upload, number, "part") : md5("part"));
    }
    memory.memory.read.clear();

    assertThat(complete(upload, etags))
        .isInstanceOfSatisfying(
            Completion.Missing.class, missing -> assertThat(missing.number()).isEqualTo(21));

    assertThat(memory.memory.read).hasSizeLessThan(100);
    assertThat(memory.memory.read)
        .filteredOn(path -> path.toString().endsWith("/part/00020"))
        .hasSize(1);
  }

  @Test
  void partsInAnyOrderBecomeOneObjectWithWhatTheUploadBeganWith() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 7, "last");
    put(upload, 2, "first ");
    put(upload, 3, "not wanted");
    OpenUpload found =
        uploads.find(caller, Action.PUT_OBJECT, photo("a"), upload.token().text()).orElseThrow();

    Completion done = complete(found, parts(2, "first ", 7, "last"));

    String etag = Uploads.etag(List.of(md5("first "), md5("last")));
    assertThat(etag).endsWith("-2");
    assertThat(((Completion.Done) done).etag()).isEqualTo(etag);
    assertThat(memory.content(photo("a"))).isEqualTo("first last");
    Headers attributes = memory.objects().read(caller, photo("a"), Reading.head()).attributes();
    assertThat(attributes.get("ETag")).isEqualTo('"' + etag + '"');
    assertThat(attributes.get("X-Object-Meta-Of")).isEqualTo("Anna");
    assertThat(attributes.contains("X-Object-Manifest")).isFalse();
    assertThat(attributes.get("X-Object-Sysmeta-Container-Update-Override-Etag"))
        .endsWith("; s3_etag=" + etag + "; slo_etag=" + etag);
    assertThat(uploads.find(caller, Action.PUT_OBJECT, photo("a"), upload.token().text()))
        .isEmpty();
  }

  @Test
  void aCompletionIsNotAcknowledgedWhileItsUploadStaysOpen() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "part");
    memory.memory.refused.put(
        UploadKeys.record(photo("a"), upload.token()), Failure.Kind.UNAVAILABLE);

    assertThatThrownBy(() -> complete(upload, parts(1, "part")))
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.UNAVAILABLE));

    memory.memory.refused.clear();
    assertThat(complete(upload, parts(1, "part"))).isInstanceOf(Completion.Done.class);
    assertThat(memory.content(photo("a"))).isEqualTo("part");
    assertThat(uploads.find(caller, Action.PUT_OBJECT, photo("a"), upload.token().text()))
        .isEmpty();
  }

  @Test
  void aRepeatedConditionalCompletionIsNotRefusedForItsOwnObject() throws Exception {
    OpenUpload upload = begin("a");
    OpenUpload rival = begin("a");
    put(upload, 1, "part");
    put(rival, 1, "part");
    memory.memory.refused.put(
        UploadKeys.record(photo("a"), upload.token()), Failure.Kind.UNAVAILABLE);
    assertThatThrownBy(() -> create(upload)).isInstanceOf(Failure.class);
    memory.memory.refused.clear();

    assertThatThrownBy(() -> create(rival))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.CONDITION));
    create(upload);
    assertThat(uploads.find(caller, Action.PUT_OBJECT, photo("a"), upload.token().text()))
        .isEmpty();
  }

  private void create(OpenUpload upload) throws InterruptedException {
    Optional<WriteCondition> absent = Optional.of(WriteCondition.ABSENT);
    uploads.complete(caller, upload, parts(1, "part"), 3, absent, parts -> new Headers());
  }

  @Test
  @Timeout(120)
  void tenThousandPartsBecomeOneObject() throws Exception {
    OpenUpload upload = begin("a");
    SequencedMap<Integer, String> parts = new TreeMap<>();
    StringBuilder whole = new StringBuilder();
    for (int number = 1; number <= 10_000; number++) {
      String text = "part " + number;
      parts.put(number, put(upload, number, text));
      whole.append(text);
    }
    assertThat(((Completion.Done) complete(upload, parts)).etag()).endsWith("-10000");
    assertThat(memory.content(photo("a"))).isEqualTo(whole.toString());
  }

  @Test
  void aPartThatWasSentAgainIsTheNewOne() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "old");
    put(upload, 1, "new");
    assertThat(complete(upload, parts(1, "old")))
        .isInstanceOfSatisfying(
            Completion.Missing.class, missing -> assertThat(missing.number()).isEqualTo(1));
    complete(upload, parts(1, "new"));
    assertThat(memory.content(photo("a"))).isEqualTo("new");
  }

  /// Sends "slow" as part 1, and "quick" as the same part while that body is under way.
  private void putOvertaken(OpenUpload upload) throws InterruptedException {
    Body slow =
        Bodies.pulling(
            -1,
            new Supplier<>() {
              private int calls;

              @Override
              public CompletableFuture<Chunk> get() {
                if (calls++ > 0) {
                  return CompletableFuture.completedFuture(Chunk.END);
                }
                try {
                  put(upload, 1, "quick");
                } catch (InterruptedException e) {
                  throw new AssertionError(e);
                }
                return CompletableFuture.completedFuture(
                    Chunk.of("slow".getBytes(StandardCharsets.UTF_8)));
              }
            },
            () -> {});
    assertThat(uploads.put(caller, upload, 1, slow, Optional.empty(), Headers::new).etag())
        .isEqualTo(md5("slow"));
  }

  @Test
  void aTryThatBeganEarlierAndEndsLaterReplacesNothing() throws Exception {
    OpenUpload upload = begin("a");
    putOvertaken(upload);
    assertThat(uploads.parts(caller, upload, 0, 10))
        .extracting(UploadedPart::etag)
        .containsExactly(md5("quick"));
  }

  @Test
  void aTryDoesNotRelyOnALaterOneThatIsNotListedYet() throws Exception {
    OpenUpload upload = begin("a");
    memory.lists = false;
    putOvertaken(upload);
    memory.lists = true;
    assertThat(uploads.parts(caller, upload, 0, 10))
        .extracting(UploadedPart::etag)
        .containsExactly(md5("slow"));
  }

  @Test
  void aTryReplacesOneThatHasEndedThroughAProxyWithALaterClock() throws Exception {
    OpenUpload upload = begin("a");
    memory
        .uploads(Duration.ofMinutes(1))
        .put(caller, upload, 1, body("first"), Optional.empty(), Headers::new);
    put(upload, 1, "second");
    assertThat(uploads.parts(caller, upload, 0, 10))
        .extracting(UploadedPart::etag)
        .containsExactly(md5("second"));
  }

  @Test
  void aLateTryChangesNothingOfAFinishedObject() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "content");
    complete(upload, parts(1, "content"));
    put(upload, 1, "too late");
    assertThat(memory.content(photo("a"))).isEqualTo("content");
  }

  @Test
  void allPartsButTheLastHaveASize() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "aa");
    put(upload, 2, "bbb");
    assertThat(complete(upload, parts(1, "aa", 2, "bbb")))
        .isInstanceOfSatisfying(
            Completion.TooSmall.class, small -> assertThat(small.part().number()).isEqualTo(1));
    assertThat(complete(upload, parts(1, "aa"))).isInstanceOf(Completion.Done.class);
  }

  @Test
  void nothingIsStoredWhereTheWholeIsNotWhatSomebodyExpects() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "aaa");
    assertThatThrownBy(
            () ->
                uploads.complete(
                    caller,
                    upload,
                    parts(1, "aaa"),
                    3,
                    Optional.empty(),
                    parts -> {
                      throw new IllegalStateException(parts.toString());
                    }))
        .hasMessageContaining("size=3");
    assertThat(memory.memory.all).doesNotContainKey(photo("a"));
    assertThat(uploads.find(caller, Action.PUT_OBJECT, photo("a"), upload.token().text()))
        .isPresent();
  }

  @Test
  void whatAnUploadMadeIsKnownWhileItIsThere() throws Exception {
    OpenUpload upload = begin("a");
    String id = upload.token().text();
    assertThat(uploads.finished(caller, photo("a"), id)).isEmpty();
    put(upload, 1, "aaa");
    complete(upload, parts(1, "aaa"));
    assertThat(uploads.finished(caller, photo("a"), id).map(Uploads.Finished::etag))
        .contains(Uploads.etag(List.of(md5("aaa"))));
    assertThat(uploads.finished(caller, photo("a"), begin("a").token().text())).isEmpty();
    memory.keep(photo("a"), "another");
    assertThat(uploads.finished(caller, photo("a"), id)).isEmpty();
    assertThat(uploads.finished(caller, photo("a"), "")).isEmpty();
  }

  @Test
  void anUploadIsAbortedOnce() throws Exception {
    OpenUpload upload = begin("a");
    String id = upload.token().text();
    assertThat(uploads.abort(caller, photo("b"), id)).isFalse();
    assertThat(uploads.abort(caller, photo("a"), id)).isTrue();
    assertThat(uploads.abort(caller, photo("a"), id)).isFalse();
    assertThat(uploads.abort(caller, photo("a"), "../" + id)).isFalse();
  }

  @Test
  void anOpenUploadRefersToItsPartsAsADynamicLargeObject() throws Exception {
    OpenUpload upload = begin("ä/b");
    put(upload, 1, "aaa");
    assertThat(memory.kept("~uploads")).containsExactly("photos~uploads/ä/b\1\1" + upload.token());
    assertThat(memory.memory.all.get(UploadKeys.record(photo("ä/b"), upload.token())).attributes())
        .satisfies(
            kept ->
                assertThat(kept.get("X-Object-Manifest"))
                    .isEqualTo("photos~parts-0/" + upload.token() + "/"));
    assertThat(memory.kept("~parts"))
        .allMatch(name -> name.startsWith("photos~parts-0/" + upload.token() + "/"));
  }

  @Test
  void theSwiftApiReadsItAndFindsNoSegments() throws Exception {
    OpenUpload upload = begin("a");
    put(upload, 1, "aaa");
    complete(upload, parts(1, "aaa"));
    Found manifest =
        memory.objects().read(caller, photo("a"), Reading.content().asStored(Reference.MANIFEST));
    assertThat(manifest.attributes().contains("X-Static-Large-Object")).isTrue();
    assertThat(manifest.body().length()).isEqualTo(2);
    LargeObjects large =
        new LargeObjects(
            memory.objects(),
            new ObjectAccess(new FixedInfo()),
            (who, path, version) -> {},
            (who, segments) -> Set.of(),
            new SharedMemory(1 << 30));
    assertThat(large.delete(caller, photo("a"), Optional.empty()))
        .contains(new LargeObjects.Deleted(1, 0, List.of()));
    assertThat(memory.kept("/bytes/")).hasSize(1);
  }

  @Test
  void openUploadsAreListedByKeyAndThenByTime() throws Exception {
    OpenUpload first = begin("b");
    memory.now = memory.now.plus(Duration.ofSeconds(1));
    OpenUpload second = begin("b");
    for (String key : List.of("b!", "b\1", "a/1", "a/2", "c")) {
      begin(key);
    }
    Wanted all = new Wanted("", "", "", "", 10);
    assertThat(keys(all)).containsExactly("a/1", "a/2", "b", "b", "b\1", "b!", "c");
    assertThat(uploads.open(caller, container(), new Wanted("b", "", "", "", 2)))
        .containsExactly(
            new Listed.Upload("b", first.token(), first.initiator(), "STANDARD"),
            new Listed.Upload("b", second.token(), second.initiator(), "STANDARD"));
    assertThat(keys(new Wanted("", "/", "", "", 10)))
        .containsExactly("a/*", "b", "b", "b\1", "b!", "c");
    assertThat(keys(new Wanted("", "/", "a/", "", 2))).containsExactly("b", "b");
    assertThat(keys(new Wanted("", "", "b", first.token().text(), 2))).containsExactly("b", "b\1");
    assertThat(keys(new Wanted("", "", "b", "", 2))).containsExactly("b\1", "b!");
  }

  @Test
  void whoMayReadObjectsOnlySeesNoNames() throws Exception {
    List<ObjectPath> asked = new ArrayList<>();
    Caller reader =
        new Caller() {
          @Override
          public String transactionId() {
            return "tx1";
          }

          @Override
          public Instant at() {
            return Instant.EPOCH;
          }

          @Override
          public void must(Effect effect, ContainerInfo info) {
            asked.add(effect.path());
          }

          @Override
          public void concerns(int policyIndex) {}
        };
    uploads.open(reader, container(), new Wanted("", "", "", "", 10));
    // An ACL for readers by their Referer holds for objects, and not for a container.
    assertThat(asked).containsExactly(container());
  }

  private static ObjectPath container() {
    return ObjectPath.container("a", "photos");
  }

  private List<String> keys(Wanted wanted) throws InterruptedException {
    return uploads.open(caller, container(), wanted).stream()
        .map(
            listed ->
                switch (listed) {
                  case Listed.Upload upload -> upload.key();
                  case Listed.Prefix prefix -> prefix.text() + "*";
                })
        .toList();
  }
}
