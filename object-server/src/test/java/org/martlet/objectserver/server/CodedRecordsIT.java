package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.fragment.BodyReferences.Verdict.DENIED;
import static org.martlet.common.fragment.BodyReferences.Verdict.NAMED;
import static org.martlet.common.fragment.BodyReferences.Verdict.REPLACED;
import static org.martlet.common.fragment.BodyReferences.Verdict.UNSURE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.disk.DiskInjection;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.HttpBodyReferences;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.NameList;
import org.martlet.common.runtime.Waiting;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.server.ObjectNode.Answer;
import org.martlet.objectserver.server.device.ObjectRings;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.PolicyStatistics;

/// Records whose bodies lie in fragments, and what their device says about those bodies.
class CodedRecordsIT {
  private static final String PATH = "/a/c/o";
  private static final ObjectHash HASH =
      new PathHasher("", "test").hash(ObjectPath.parseObject(PATH));
  private static final String MD5 = "5".repeat(32);
  private static final long SIZE = 5L << 30;
  private static final Duration WINDOW = Duration.ofSeconds(1);

  @TempDir private Path root;
  private final Random random = new Random(1);
  private ObjectNode node;
  private long ticks = 170_000_000_000_000L;

  private record Rings(boolean isPrimary, boolean isMoving) implements ObjectRings {
    @Override
    public OptionalInt replica(int policy, ObjectHash hash, String device) {
      return isPrimary ? OptionalInt.of(0) : OptionalInt.empty();
    }

    @Override
    public boolean isAtRest(int policy, ObjectHash hash, int primaries) {
      return !isMoving && primaries == 3;
    }

    @Override
    public Duration age(int policy) {
      return Duration.ofHours(1 - policy);
    }
  }

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(root);
    node.rings = new Rings(true, false);
    node.store().caughtUp(0, node.clock.instant());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CodedBody body(int recordPolicy) {
    Instant now = node.clock.instant();
    return new CodedBody(
        BodyId.create(now, random),
        1,
        recordPolicy,
        new Scheme(2, 1),
        SIZE,
        7,
        List.of(1, 2, 3),
        now.plus(WINDOW));
  }

  private static Put put(String coded, Versioning versioning) {
    return new Put(
        versioning,
        Optional.empty(),
        Headers.of("Content-Type", "a/b", Attributes.CODED, coded),
        Map.of(),
        Transfer.known(new Transfer.Checksums(MD5, 0)));
  }

  private int put(CodedBody body) throws Exception {
    return send(put(body.text(), Versioning.NEVER));
  }

  private int send(DeviceCommand command) throws Exception {
    Headers headers =
        CommandCodec.encode(command.at(Timestamp.ofTicks(++ticks)).withoutListingUpdate());
    return node.send(CommandCodec.method(command), PATH, Body.empty(), headers).status();
  }

  private int rewrite(CodedBody body) throws Exception {
    return send(
        new DeviceCommand.Rewrite(
            VersionId.NULL,
            get().headers().get(BackendHeaders.STATE),
            put(body.text(), Versioning.NEVER).attributes().set(Attributes.STORAGE_CLASS, "COLD"),
            Transfer.known(new Transfer.Checksums("1".repeat(32), 0))));
  }

  private Answer get(String... headers) throws Exception {
    return node.send("GET", PATH, Body.empty(), Headers.of(headers));
  }

  private Answer peer(String method, String what, byte[] body) throws Exception {
    return node.exchange(method, "/sda/replication/" + what, Body.of(body), new Headers(), true);
  }

  private BodyReferences references() {
    Budget free = new Budget(0, 0, () -> 1, node.clock, Thread::sleep);
    return new HttpBodyReferences(
        new DeviceCalls(
            new CallEnvironment(node.client, node.signature, RequestTimeouts.LONG, free),
            node.endpoint(),
            "sda"));
  }

  private List<Verdict> ask(CodedBody... bodies) throws Exception {
    return references()
        .ask(Stream.of(bodies).map(body -> new Question(HASH, body, 3)).toList())
        .verdicts();
  }

  private void passDeadline() {
    node.clock.advance(WINDOW.plusMillis(1));
  }

  private void rebuildIndex() throws Exception {
    node.stop();
    Files.move(root.resolve("sda/index"), root.resolve("lost"));
    node.start();
    node.store().caughtUp(0, node.clock.instant());
  }

  @Test
  void aDeviceThatForgetsARewriteHasNoVoteUntilTheObjectIsBack() throws Exception {
    CodedBody first = body(0);
    put(first);
    rewrite(body(0));
    passDeadline();
    long sequence = node.store().lookup(ObjectKey.whole(0, HASH)).orElseThrow().sequence();
    byte[] item = ForgetItem.encode(List.of(new ForgetItem(RecordName.of(HASH), sequence)));
    peer("POST", "forget?policy=0&reason=body-gone", item);

    assertThat(get().status()).isEqualTo(404);
    assertThat(ask(first)).containsExactly(Verdict.UNSURE);
    put(body(0));
    assertThat(ask(first)).containsExactly(REPLACED);
  }

  @ParameterizedTest
  @CsvSource({"body-gone, 404, DENIED", "outvoted, 404, UNSURE", "if-body-gone, 200, NAMED"})
  void aDeviceForgetsAWriteByTheReasonThatItIsGiven(String reason, int status, Verdict then)
      throws Exception {
    CodedBody body = body(0);
    put(body);
    passDeadline();
    long sequence = node.store().lookup(ObjectKey.whole(0, HASH)).orElseThrow().sequence();
    byte[] item = ForgetItem.encode(List.of(new ForgetItem(RecordName.of(HASH), sequence)));
    peer("POST", "forget?policy=0&reason=" + reason, item);

    assertThat(get().status()).isEqualTo(status);
    assertThat(ask(body)).containsExactly(then);
  }

  @Test
  void aDeviceKnowsWhichBodiesItHasSeenReplacedAlsoAfterTheirNotesAreTaken() throws Exception {
    CodedBody[] bodies = {body(0), body(0), body(0)};
    put(bodies[0]);
    put(bodies[1]);
    assertThat(ask(bodies)).containsExactly(UNSURE, NAMED, UNSURE);
    passDeadline();
    assertThat(ask(bodies)).containsExactly(REPLACED, NAMED, DENIED);
    references().take(references().notes(0, 9));
    assertThat(ask(bodies)).containsExactly(REPLACED, NAMED, DENIED);
    rebuildIndex();
    assertThat(ask(bodies)).containsExactly(REPLACED, NAMED, DENIED);
  }

  @Test
  void aNoteIsVoidIfAVersionWithTheSameBodyWasHandedOver() throws Exception {
    CodedBody body = body(0);
    send(put(body.text(), Versioning.ON));
    Timestamp kept = Timestamp.ofTicks(ticks);
    send(put(body.text(), Versioning.ON));
    Timestamp removed = Timestamp.ofTicks(ticks);
    send(new DeviceCommand.DeleteVersion(new VersionId(removed)));
    passDeadline();

    for (Timestamp version : List.of(kept, removed)) {
      ObjectKey key = ObjectKey.whole(0, HASH).with(Facet.VERSION, version);
      long sequence = node.store().lookup(key).orElseThrow().sequence();
      node.store().submit(new Mutation.Forget(key, Mutation.Forget.Reason.DROPPED, sequence)).get();
      assertThat(ask(body)).containsExactly(DENIED);
    }
    node.store().compactFully();
    Waiting.await("the first volume to go", () -> node.store().compaction().removedVolumes() > 0);
    assertThat(ask(body)).containsExactly(DENIED);
  }

  @Test
  void itHasTheSizeAndEtagOfItsContentInEveryFormButNoBytes() throws Exception {
    assertThat(put(body(0))).isEqualTo(201);
    ObjectHead first = ObjectHead.of(get().headers());
    CodedBody moved = body(0);
    assertThat(rewrite(body(0))).isEqualTo(201);
    assertThat(rewrite(moved)).isEqualTo(201);
    assertThat(send(new DeviceCommand.Post(Optional.empty(), Headers.of("X-Object-Meta-A", "b"))))
        .isEqualTo(202);

    Answer read = get("Range", "bytes=5-6", "If-Match", MD5);
    assertThat(read.status()).isEqualTo(200);
    assertThat(read.body()).isEmpty();
    assertThat(CodedBody.in(read.headers())).contains(moved);
    assertThat(read.headers().get("ETag")).isEqualTo(MD5);
    assertThat(read.headers().get(Attributes.CONTENT_ETAG)).isNull();
    assertThat(read.headers().get(BackendHeaders.CRC32C)).isEqualTo("00000007");
    assertThat(first.hasSameBody(ObjectHead.of(read.headers()))).isFalse();
    assertThat(CodedBody.in(first.merge(ObjectHead.of(read.headers())).attributes()))
        .contains(moved);
    assertThat(get("If-None-Match", MD5).status()).isEqualTo(304);
    assertThat(ObjectHead.of(node.send("HEAD", PATH).headers()).size()).hasValue(SIZE);
    assertThat(node.store().statistics(0)).isEqualTo(new PolicyStatistics(1, 0, 0));
    assertThat(
            ListingRows.row(node.store().read(ObjectKey.whole(0, HASH)).orElseThrow().record())
                .etag())
        .isEqualTo(MD5 + "; storage_class=COLD; form=00021111111111111111");
  }

  @Test
  void onlyAPrimaryTakesItAndOnlyInTime() throws Exception {
    CodedBody late = body(0);
    assertThat(send(put("1;2", Versioning.NEVER))).isEqualTo(400);
    assertThat(put(body(1))).isEqualTo(400);
    node.rings = new Rings(false, false);
    assertThat(put(late)).isEqualTo(410);
    node.rings = new Rings(true, false);
    passDeadline();
    assertThat(put(body(0))).isEqualTo(201);
    assertThat(put(late)).isEqualTo(503);
    assertThat(rewrite(late)).isEqualTo(503);

    assertThat(ask(late)).containsExactly(DENIED);
    node.clock.advance(WINDOW.negated());
    assertThat(put(late)).as("after the clock was set back").isEqualTo(503);
  }

  @Test
  void onlyAVoterOfARingAtRestDeniesABodyAndOnlyAfterItsDeadline() throws Exception {
    CodedBody body = body(0);
    CodedBody whileFilling = body(1);
    node.clock.advance(WINDOW);
    assertThat(ask(body)).containsExactly(UNSURE);
    passDeadline();
    assertThat(ask(whileFilling, body)).containsExactly(UNSURE, DENIED);
    assertThat(references().ask(List.of(new Question(HASH, body, 1))).verdicts())
        .containsExactly(UNSURE);
    for (Rings rings : List.of(new Rings(false, false), new Rings(true, true))) {
      node.rings = rings;
      assertThat(ask(body)).containsExactly(UNSURE);
    }
    assertThat(peer("POST", "references", new byte[9]).status()).isEqualTo(400);
  }

  @Test
  void anAnswerHasTheAgeOfTheYoungestRingBehindItsVerdicts() throws Exception {
    var questions = List.of(new Question(HASH, body(0), 3), new Question(HASH, body(1), 3));
    passDeadline();
    assertThat(references().ask(questions).ringAge()).hasHours(1);
    node.store().caughtUp(1, node.clock.instant());
    assertThat(references().ask(questions).ringAge()).isZero();
  }

  @Test
  void aCommitUnderWayIsNotDenied() throws Exception {
    put(body(0));
    CodedBody body = body(0);
    DiskInjection slow =
        node.faults.inject(
            DiskOperation.FORCE,
            file -> file.getParent().endsWith("volumes"),
            FaultyDisk.Fault.HANG);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Integer> status = threads.submit(() -> put(body));
      assertThat(slow.awaitHang()).isTrue();
      passDeadline();
      List<Verdict> meanwhile = ask(body);
      slow.release();
      assertThat(meanwhile).containsExactly(UNSURE);
      assertThat(status.get()).isEqualTo(201);
    }
    assertThat(ask(body)).containsExactly(NAMED);
  }

  @Test
  void hiddenAndExpiredVersionsCountAlsoAfterCompactionAndARebuild() throws Exception {
    CodedBody[] bodies = {body(0), body(0), body(0)};
    Put expired = put(bodies[0].text(), Versioning.NEVER);
    expired.attributes().set(Attributes.DELETE_AT, 1);
    send(expired);
    send(put(bodies[1].text(), Versioning.ON));
    send(put(bodies[1].text(), Versioning.ON));
    send(new DeviceCommand.DeleteVersion(new VersionId(Timestamp.ofTicks(ticks))));
    send(new DeviceCommand.Delete(Versioning.ON));
    passDeadline();
    node.store().compactFully();
    Waiting.await("the first volume to go", () -> node.store().compaction().removedVolumes() > 0);
    assertThat(ask(bodies)).containsExactly(NAMED, NAMED, DENIED);

    rebuildIndex();

    assertThat(ask(bodies)).containsExactly(NAMED, NAMED, DENIED);
    assertThat(references().notes(0, 9)).extracting(Note::body).containsExactly(bodies[1]);
  }

  @Test
  void aQuarantinedRecordLeavesItOpenUntilAReplicaBringsItBackHoweverLate() throws Exception {
    CodedBody body = body(0);
    CodedBody other = body(0);
    put(body);
    passDeadline();
    byte[] frame = peer("GET", "record?hash=" + HASH, new byte[0]).body();
    node.faults
        .inject(
            DiskOperation.READ,
            file -> file.getParent().endsWith("volumes"),
            FaultyDisk.Fault.WRONG_BYTES)
        .andAllAfter();
    assertThat(get().status()).isEqualTo(503);
    node.faults.heal();
    assertThat(ask(body)).containsExactly(UNSURE);
    rebuildIndex();
    assertThat(ask(body)).containsExactly(UNSURE);

    peer("PUT", "record", frame);

    assertThat(ask(body, other)).containsExactly(NAMED, DENIED);
    assertThat(get().headers().get(BackendHeaders.CRC32C)).isEqualTo("00000007");
  }

  @Test
  void eachBodyThatLosesItsRecordLeavesOneNoteOutsideTheQueueOfEvents() throws Exception {
    List<CodedBody> bodies = List.of(body(0), body(0), body(0), body(0));
    ticks += 100;
    put(bodies.get(3));
    byte[] newest = peer("POST", "fetch", NameList.encode(List.of(RecordName.of(HASH)))).body();
    IndexedObject given = node.store().lookup(ObjectKey.whole(0, HASH)).orElseThrow();
    node.store()
        .submit(new Mutation.Forget(given.key(), Mutation.Forget.Reason.DROPPED, given.sequence()))
        .get();
    ticks -= 100;
    put(bodies.get(0));
    put(bodies.get(0));
    assertThat(references().notes(0, 9)).as("after a handover and a repetition").isEmpty();

    put(bodies.get(1));
    rewrite(bodies.get(2));
    peer("POST", "merge", newest);
    ticks += 200;
    send(new DeviceCommand.Delete(Versioning.NEVER));

    List<Note> notes = references().notes(0, 9);
    assertThat(notes).extracting(Note::body).isEqualTo(bodies);
    assertThat(node.store().queue(0, 9)).isEmpty();
    assertThat(node.store().dueMarks(Optional.empty(), 9)).allMatch(mark -> mark.key().isOwn());
    assertThat(references().notes(notes.get(0).sequence(), 2)).isEqualTo(notes.subList(1, 3));
    references().take(notes.subList(1, 4));
    references().take(notes.subList(1, 2));
    assertThat(references().notes(0, 9)).containsExactly(notes.getFirst());
  }
}
