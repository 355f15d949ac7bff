package org.martlet.objectserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.budget.BusyDisk;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.budget.Priority;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.replication.Repairs;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.RootRequests;
import org.martlet.common.roots.Roots;
import org.martlet.common.roots.RootsPage;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.work.QueuePage;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.PolicyStatistics;
import org.martlet.objectserver.store.Precondition;

/// The requests about fragments, through their client.
class FragmentsIT {
  private static final int CODED = 1;
  private static final int HOME = 1;
  private static final int LARGE = 5 * ObjectNode.INLINE + 7;
  private static final Duration GRACE = ErasureTimes.DEFAULT.grace();
  private static final HashRange ALL = new HashRange(ObjectHash.MIN, ObjectHash.MAX);
  private static final ObjectPath OWNER = ObjectPath.object("a", "\0c", "\0ü +&=%?/o");
  private static final FragmentRequests REQUESTS = new FragmentRequests("sda", CODED);

  private final Random random = new Random(1);
  @TempDir Path root;
  private ObjectNode node;
  private DeviceFragments device;

  /// A body whose fragments all have the same bytes.
  private record Sample(ObjectPath owner, CodedBody body, byte[] bytes) {
    BodyName name() {
      return new BodyName(new PathHasher("", "test").hash(owner), body.id());
    }
  }

  @BeforeEach
  void start() throws Exception {
    node = new ObjectNode(root);
    connect();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void connect() {
    connect(node.endpoint());
  }

  private void connect(Endpoint server) {
    Budget unlimited = new Budget(0, 0, () -> 1, node.clock, Thread::sleep);
    device =
        new HttpDeviceFragments(
            new DeviceCalls(
                new CallEnvironment(node.client, node.signature, RequestTimeouts.LONG, unlimited),
                server,
                "sda"));
  }

  private void restart() throws Exception {
    node.stop();
    node.ticker = node.clock.ticker();
    node.start();
    connect();
  }

  private Sample sample(ObjectPath owner, int policy, int length, boolean isEncrypted) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    int crc = Hashing.crc32c().hashBytes(bytes).asInt();
    Scheme scheme = policy == CODED ? new Scheme(2, 1) : Scheme.copies(3);
    Instant now = node.clock.instant();
    return new Sample(
        owner,
        new CodedBody(
            BodyId.create(now, random),
            policy,
            40_000,
            scheme,
            (long) scheme.data() * length,
            crc,
            List.of(crc, crc, crc),
            now.plusSeconds(1),
            isEncrypted),
        bytes);
  }

  private Sample sample(int length) {
    return sample(OWNER, CODED, length, false);
  }

  private Sample store(Sample sample, int... indexes) throws Exception {
    for (int index : indexes) {
      assertThat(device.write(sample.owner(), sample.body(), index, Body.of(sample.bytes())))
          .isTrue();
    }
    return sample;
  }

  private ObjectNode.Answer send(Request request) throws Exception {
    return node.exchange(
        request.method(), request.target(), request.body(), request.headers(), true);
  }

  private int stream(Sample sample, long hint, Headers trailers) throws Exception {
    Body bytes = Body.of(sample.bytes());
    return send(REQUESTS.putStreamed(
            OWNER,
            sample.body().id(),
            HOME,
            hint,
            Bodies.pulling(-1, bytes::next, () -> trailers, bytes::close)))
        .status();
  }

  private List<ListedFragment> listed() throws Exception {
    return device.list(CODED, ALL, Optional.empty(), 1000);
  }

  private DropResult dropGarbage(Sample sample) throws Exception {
    return device.dropGarbage(CODED, List.of(sample.name())).getFirst();
  }

  @Test
  void onAHardDiskOnlyAPartsFragmentTakesAFile() throws Exception {
    node.kind = DiskKind.HDD;
    node.inlineLimit = 256 << 10;
    node.faults.showSpace(root.resolve("sda"), new DiskSpace(50L << 30, 100L << 30));
    restart();

    store(sample(ObjectPath.object(".uploads_a", "c~parts-1", "p"), CODED, 1 << 20, false), HOME);
    assertThat(node.store().volumes().bytes()).isLessThan(1 << 20);

    store(sample(1 << 20), HOME);
    assertThat(node.store().volumes().bytes()).isGreaterThan(1 << 20);
  }

  @Test
  void aFragmentComesBackWholeOrInPartAndDescribesItself() throws Exception {
    for (int length : new int[] {100, LARGE}) {
      Sample sample = store(sample(length), HOME, HOME);
      FragmentName name = sample.name().fragment(HOME);
      assertThat(new BlockingBody(device.read(CODED, name).orElseThrow()).readAll(length))
          .isEqualTo(sample.bytes());
      ObjectNode.Answer part = send(REQUESTS.get(name, new ByteRange(10, length - 1)));
      assertThat(part.status()).isEqualTo(206);
      assertThat(part.body()).isEqualTo(Arrays.copyOfRange(sample.bytes(), 10, length - 1));
      assertThat(send(REQUESTS.get(name, new ByteRange(length, length + 1))).status())
          .isEqualTo(416);
      assertThat(device.read(CODED, sample.name().fragment(0))).isEmpty();
      assertThat(device.look(CODED, sample.name()))
          .isEqualTo(
              new FragmentsHere(
                  List.of(HOME),
                  OptionalInt.of(HOME),
                  Optional.of(new FragmentsHere.Described(OWNER, sample.body()))));
      assertThat(listed()).contains(ListedFragment.of(sample.name().hash(), sample.body(), HOME));
    }
    assertThat(node.store().statistics(CODED))
        .isEqualTo(new PolicyStatistics(0, 100 + LARGE, 0, 2, 100 + LARGE));
    assertThat(node.store().partitionDigests(CODED, 4)).isEmpty();
    assertThat(node.store().hasVersions(ObjectKey.whole(CODED, sample(1).name().hash()))).isFalse();
    assertThat(device.takeHints(10)).isEmpty();
  }

  @Test
  void onlyTheBytesThatTheDescriptionNamesAreStored() throws Exception {
    for (int length : new int[] {100, LARGE}) {
      Sample sample = sample(length);
      Headers trailers = FragmentRequests.trailers(sample.body());
      assertThat(device.write(OWNER, sample.body(), HOME, Body.of(new byte[length]))).isFalse();
      assertThat(stream(new Sample(OWNER, sample.body(), new byte[length - 1]), length, trailers))
          .isEqualTo(422);
      assertThat(stream(sample, length, new Headers())).isEqualTo(422);
      assertThat(stream(sample, length, FragmentRequests.trailers(sample(length).body())))
          .isEqualTo(400);
      assertThat(device.look(CODED, sample.name()).indexes()).isEmpty();
      assertThat(stream(sample, -1, trailers)).isEqualTo(201);
      assertThat(stream(sample, length, trailers)).isEqualTo(201);
      assertThat(
              stream(
                  sample,
                  length,
                  Headers.of(Attributes.CODED, sample.body().text().replace(";40000;", ";40001;"))))
          .isEqualTo(409);
    }
    Waiting.await("refused blobs are gone", () -> blobs().size() == 1);
  }

  private List<Path> blobs() throws IOException {
    List<Path> found = new ArrayList<>();
    for (File folder : root.resolve("sda/blobs").toFile().listFiles()) {
      try (Stream<Path> files = Files.list(folder.toPath())) {
        files.forEach(found::add);
      }
    }
    return found;
  }

  @Test
  void garbageStaysAfterAStartWhileHeldAndBeforeItsRecordIsDue() throws Exception {
    Sample sample = store(sample(100), 0, HOME);
    restart();
    node.clock.advance(GRACE.minusMillis(1));
    assertThat(dropGarbage(sample)).isEqualTo(DropResult.KEPT);
    assertThat(send(REQUESTS.hold(sample.name())).status()).isEqualTo(204);
    node.clock.advance(GRACE.minusMillis(1));
    assertThat(dropGarbage(sample)).isEqualTo(DropResult.KEPT);
    node.clock.advance(Duration.ofMillis(1));
    Sample young = sample(100);
    stream(young, 100, FragmentRequests.trailers(young.body()));

    assertThat(device.dropGarbage(CODED, List.of(sample.name(), young.name(), sample(1).name())))
        .containsExactly(DropResult.GONE, DropResult.KEPT, DropResult.GONE);
    assertThat(listed())
        .extracting(ListedFragment::name)
        .containsExactly(young.name().fragment(HOME));
  }

  @Test
  void aFragmentStaysWhileItIsReadButKeepsNoOtherFromBeingHandedOver() throws Exception {
    restart();
    Sample sample = store(sample(48 << 20), 0, 2);
    node.clock.advance(GRACE);
    FragmentName name = sample.name().fragment(0);
    Body unread = device.read(CODED, name).orElseThrow();
    assertThat(device.dropHandedOver(CODED, List.of(name, sample.name().fragment(2))))
        .containsExactly(DropResult.KEPT, DropResult.GONE);
    assertThat(dropGarbage(sample)).isEqualTo(DropResult.KEPT);
    unread.close();
    Waiting.await("the read has ended", () -> dropGarbage(sample) == DropResult.GONE);
  }

  @Test
  void aFragmentThatRepairBringsStaysUntilItsReadersCanHoldIt() throws Exception {
    restart();
    Sample sample = sample(100);
    node.clock.advance(GRACE);
    store(sample, HOME);
    node.clock.advance(GRACE.minusMillis(1));
    assertThat(dropGarbage(sample)).isEqualTo(DropResult.KEPT);
    node.clock.advance(Duration.ofMillis(1));
    assertThat(dropGarbage(sample)).isEqualTo(DropResult.GONE);
  }

  @Test
  void repairThatABusyDiskDefersArrivesWholeAndDelaysNoClient() throws Exception {
    DiskBudget budget = node.store().budget();
    var wire =
        new CallEnvironment(node.client, node.signature, RequestTimeouts.LONG, Budget.unlimited());
    var repair =
        new HttpDeviceFragments(new DeviceCalls(wire, node.endpoint(), "sda").at(Priority.REPAIR));
    Sample sample = sample(LARGE);
    Body bytes = Body.of(sample.bytes());
    Body stream = Bodies.pulling(LARGE, bytes::next, bytes::close);
    var written = new FutureTask<>(() -> repair.write(sample.owner(), sample.body(), HOME, stream));

    try (BusyDisk busy = new BusyDisk(budget)) {
      Thread.startVirtualThread(written);
      Waiting.await("a deferral", () -> busy.keep() && budget.deferred() > 0);
      assertThat(node.send("HEAD", "/a/c/o").status()).isEqualTo(404);
    }

    assertThat(written.get()).isTrue();
    Body read = repair.read(CODED, sample.name().fragment(HOME)).orElseThrow();
    assertThat(Bodies.readAll(read, LARGE).get()).isEqualTo(sample.bytes());
  }

  @Test
  void aHandOverNeverDropsFromTheFragmentsPrimary() throws Exception {
    BodyName coded = store(sample(100), 0, HOME).name();
    FragmentName copy = store(sample(OWNER, 0, 100, false), 0).name().fragment(0);
    device.hintMissed(CODED, List.of(coded.fragment(2), coded.fragment(2)));
    assertThat(device.takeHints(10))
        .containsExactly(
            new FragmentHint(CODED, coded.fragment(0), FragmentHint.Reason.HANDOFF),
            new FragmentHint(CODED, coded.fragment(2), FragmentHint.Reason.MISSED));
    assertThat(device.takeHints(10)).isEmpty();

    assertThat(device.dropHandedOver(CODED, List.of(coded.fragment(0), coded.fragment(HOME))))
        .containsExactly(DropResult.GONE, DropResult.KEPT);
    assertThat(device.look(CODED, coded).indexes()).containsExactly(HOME);
    assertThat(device.dropHandedOver(0, List.of(copy))).containsExactly(DropResult.KEPT);
    node.rings = (policy, hash, name) -> OptionalInt.empty();
    assertThat(device.dropHandedOver(0, List.of(copy))).containsExactly(DropResult.GONE);
  }

  @Test
  void queuesAreAskedOnlyAfterTheyHaveChanged() throws Exception {
    AtomicInteger sent = new AtomicInteger();
    HttpHandler counting =
        request -> {
          sent.incrementAndGet();
          return node.server.handle(request);
        };
    try (HttpServer server = serve(counting)) {
      DeviceCalls calls =
          new DeviceCalls(wire(), at(server), "sda", node.server.devices().queues("sda"));
      Callable<List<Integer>> poll =
          () ->
              List.of(
                  new HttpDeviceFragments(calls).takeHints(10).size(),
                  calls.poll(
                      PolledQueue.REPAIRS,
                      "GET",
                      "/replication/repairs",
                      1000,
                      answer -> answer.json(Repairs.class).repairs().size()),
                  calls.poll(
                      PolledQueue.NOTES,
                      "GET",
                      "/replication/queue",
                      1000,
                      answer -> answer.json(QueuePage.class).entries().size()));
      for (int i = 0; i < 10; i++) {
        store(sample(100), HOME);
        assertThat(poll.call()).containsExactly(0, 0, 0);
      }
      assertThat(sent).hasValue(3);

      BodyName handedOff = store(sample(100), 0).name();
      assertThat(poll.call()).containsExactly(1, 0, 0);
      byte[] missed = NameList.encode(List.of(RecordName.of(handedOff.hash())));
      calls.post("/replication/repairs", missed, 0, answer -> true);
      assertThat(poll.call()).containsExactly(0, 1, 0);
      putRecord("/a/c/o", BackendHeaders.EVENT, "created");
      assertThat(poll.call()).containsExactly(0, 1, 1);

      node.store().release("it was taken out");
      assertThatThrownBy(poll::call).hasMessageContaining("507");
    }
  }

  @Test
  void oneRequestGetsTheRootsThatTheDeviceGivesItself() throws Exception {
    for (int i = 0; i < 20; i++) {
      store(sample(ObjectPath.object("a", "c", "o" + i), CODED, 100, false), HOME);
      putRecord("/a/c/o" + i);
    }
    RootQuestion records = new RootQuestion("sda", RootQuestion.Kind.RECORDS, 0, 2, List.of());
    RootQuestion some =
        new RootQuestion("sda", RootQuestion.Kind.FRAGMENTS, CODED, 2, List.of(1, 3));
    List<RootQuestion> questions =
        List.of(
            records,
            some,
            new RootQuestion("sdb", RootQuestion.Kind.RECORDS, 0, 2, List.of()),
            new RootQuestion("sda", RootQuestion.Kind.RECORDS, 99, 2, List.of()));
    RootsPage page =
        new RootsPage(node.server::roots, name -> true, node.signature, Duration.ofMinutes(1));

    try (HttpServer server = serve(page.before(node.server))) {
      List<FragmentDigest> fragments =
          device.digests(CODED, 2, List.of(new PartitionId(1), new PartitionId(3)));
      assertThat(fragments).hasSize(2);
      assertThat(RootRequests.ask(wire(), at(server), questions))
          .isEqualTo(
              Map.of(
                  records, new Roots.OfRecords(node.store().partitionDigests(0, 2)),
                  some, new Roots.OfFragments(fragments)));
      Request unsigned = Request.withoutBody("POST", "/devices.roots", new Headers());
      assertThat(
              node.client
                  .send(at(server), unsigned, RequestTimeouts.LONG)
                  .response()
                  .get()
                  .status())
          .isEqualTo(401);
    }
    assertThatThrownBy(() -> RootRequests.ask(wire(), node.endpoint(), questions))
        .as("a server without the page is not taken to be down")
        .isInstanceOfSatisfying(
            ReplicaFault.class, fault -> assertThat(fault.isOfDevice()).isFalse());
  }

  private void putRecord(String path, String... more) throws Exception {
    Headers headers =
        Headers.of("X-Timestamp", "1700000001.00000", "Content-Type", "text/plain")
            .addAll(Headers.of(more));
    assertThat(node.send("PUT", path, Body.of(new byte[1]), headers).status()).isEqualTo(201);
  }

  private HttpServer serve(HttpHandler handler) throws IOException {
    return HttpServer.start(HttpServerConfig.on("127.0.0.1", 0), node.loops, handler);
  }

  private static Endpoint at(HttpServer server) {
    return new Endpoint("127.0.0.1", server.port());
  }

  private CallEnvironment wire() {
    return new CallEnvironment(
        node.client, node.signature, RequestTimeouts.LONG, Budget.unlimited());
  }

  @Test
  void aDamagedFragmentVanishesAsksForRepairAndLeavesItsOwnersVote() throws Exception {
    Sample sample = store(sample(ObjectPath.object("a", "c", "o"), CODED, LARGE, false), HOME);
    node.store().caughtUp(CODED, node.clock.instant());
    FragmentName name = sample.name().fragment(HOME);
    byte[] file = Files.readAllBytes(blobs().getFirst());
    file[5] ^= 1;
    Files.write(blobs().getFirst(), file);

    assertThat(device.read(CODED, name)).isEmpty();
    assertThat(device.digests(CODED, 8)).isEmpty();
    assertThat(device.takeHints(10))
        .containsExactly(new FragmentHint(CODED, name, FragmentHint.Reason.DAMAGED));
    assertThat(
            node.send("HEAD", "/a/c/o", BackendHeaders.POLICY_INDEX, "1")
                .headers()
                .get(BackendHeaders.STANDING))
        .isNull();
    store(sample, HOME);
    assertThat(send(REQUESTS.get(name)).body()).isEqualTo(sample.bytes());
  }

  @Test
  void listsAndDigestsAgreeAtEveryPartPowerAndOverManyPages() throws Exception {
    TreeSet<FragmentName> names = new TreeSet<>();
    for (int batch = 0; batch < 6; batch++) {
      List<CompletableFuture<MutationOutcome>> puts = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        Sample sample = sample(1);
        ObjectHash hash =
            i == 0
                ? ObjectHash.MAX
                : i == 1 ? ObjectHash.MIN : new ObjectHash(random.nextLong(), 0);
        for (int index : new int[] {0, 2}) {
          ObjectRecord record = FragmentRecords.record(OWNER, hash, sample.body(), index);
          names.add(FragmentRecords.name(record.key()));
          puts.add(
              node.store()
                  .submit(
                      new Mutation.Put(
                          record,
                          NewBody.inline(List.of(ByteBuffer.wrap(sample.bytes()))),
                          Precondition.NONE,
                          DueTargets.NONE)));
        }
      }
      puts.forEach(CompletableFuture::join);
    }
    restart();
    List<ListedFragment> pages = new ArrayList<>(listed());
    pages.addAll(device.list(CODED, ALL, Optional.of(pages.getLast().name()), 1000));
    assertThat(pages.stream().map(ListedFragment::name).toList()).isEqualTo(List.copyOf(names));

    Digest whole = device.digests(CODED, 0).getFirst().digest();
    for (int partPower : new int[] {0, 3, 10, 11, 20, 21, 30}) {
      List<FragmentDigest> digests = device.digests(CODED, partPower);
      Map<PartitionId, Long> counts =
          names.stream()
              .collect(
                  Collectors.groupingBy(
                      name -> name.body().hash().partition(partPower), Collectors.counting()));
      assertThat(digests)
          .hasSize(2 * counts.size())
          .allMatch(digest -> 2 * digest.count() == counts.get(digest.partition()));
      assertThat(
              digests.stream()
                  .filter(digest -> digest.index() == 2)
                  .map(FragmentDigest::digest)
                  .reduce(Digest::xor))
          .contains(whole);
      assertThat(device.digests(CODED, partPower, counts.keySet())).isEqualTo(digests);
      Set<PartitionId> even =
          counts.keySet().stream()
              .map(one -> new PartitionId(one.value() & ~1))
              .collect(Collectors.toSet());
      assertThat(device.digests(CODED, partPower, even))
          .isEqualTo(digests.stream().filter(one -> even.contains(one.partition())).toList());
    }
    assertThat(device.digests(0, 10)).isEmpty();
    RecordRange records = new RecordRange(RecordName.of(ObjectHash.MIN), null);
    DeviceStore.IndexPage paused = node.store().scan(CODED, records, 1, any -> true, () -> true);
    assertThat(paused.objects()).isEmpty();
    assertThat(paused.next()).as("a scan of records can pause among fragments").isPresent();
    assertThat(device.dropHandedOver(CODED, List.copyOf(names))).containsOnly(DropResult.GONE);
    assertThat(device.digests(CODED, 10)).isEmpty();
  }

  @Test
  void aFullCompactionCountsOnlyFragmentsOfPlaintext() throws Exception {
    store(sample(100), HOME);
    Sample encrypted = store(sample(OWNER, CODED, 100, true), 0, HOME);
    List<FragmentDigest> before = device.digests(CODED, 12);
    node.store().compactFully();
    Waiting.await("the compaction has ended", () -> !node.store().fullCompaction().isRunning());

    assertThat(node.store().fullCompaction()).isEqualTo(FullCompaction.done(1, 0));
    assertThat(device.digests(CODED, 12)).isEqualTo(before);
    assertThat(send(REQUESTS.get(encrypted.name().fragment(0))).body())
        .isEqualTo(encrypted.bytes());
  }

  @Test
  void garbledRequestsAreRefused() throws Exception {
    assertThatThrownBy(() -> device.list(CODED, ALL, Optional.empty(), 1001))
        .hasMessageContaining("limit is not in 1..1000");
    Sample sample = sample(10);
    FragmentName name = sample.name().fragment(HOME);
    String letters = "09af-_.&=%/x";
    for (int round = 0; round < 300; round++) {
      Request good =
          switch (round % 4) {
            case 0 -> REQUESTS.put(OWNER, sample.body(), HOME, Body.of(sample.bytes()));
            case 1 -> REQUESTS.get(name);
            case 2 -> REQUESTS.look(sample.name());
            default -> REQUESTS.missed(List.of(name));
          };
      StringBuilder target = new StringBuilder(good.target());
      Body body = good.body();
      if (good.method().equals("POST")) {
        byte[] list = FragmentLists.NAMES.encode(List.of(name));
        list[random.nextInt(list.length)] = (byte) random.nextInt();
        body = Body.of(list);
      } else {
        target.setCharAt(
            random.nextInt("/sda/fragments/".length(), target.length()),
            letters.charAt(random.nextInt(letters.length())));
      }
      ObjectNode.Answer answer =
          send(new Request(good.method(), target.toString(), good.headers(), body));
      assertThat(answer.status()).as(target.toString()).isIn(200, 201, 202, 204, 400, 404, 503);
    }
  }

  @Test
  void aFullDiskRefusesAFragmentAndTakesItLater() throws Exception {
    for (int length : new int[] {100, LARGE}) {
      Sample sample = sample(length);
      node.faults.inject(DiskOperation.WRITE, FaultyDisk.Fault.NO_SPACE);
      assertThat(stream(sample, length, FragmentRequests.trailers(sample.body()))).isEqualTo(507);
      assertThat(device.look(CODED, sample.name()).indexes()).isEmpty();
      node.clock.advance(Duration.ofMinutes(1));
      store(sample, HOME);
    }
  }

  @Test
  void aServerThatRefusesRequestsHasFailedAndDoesNotCountAsEmpty() throws Exception {
    try (HttpServer refusing =
        HttpServer.start(
            HttpServerConfig.on("127.0.0.1", 0),
            node.loops,
            any -> CompletableFuture.completedFuture(Response.text(400, "Invalid path")))) {
      connect(new Endpoint("127.0.0.1", refusing.port()));
      Sample sample = sample(1);
      assertThatThrownBy(() -> device.digests(CODED, 10)).isInstanceOf(ReplicaFault.class);
      assertThatThrownBy(() -> device.look(CODED, sample.name())).isInstanceOf(ReplicaFault.class);
      assertThatThrownBy(() -> store(sample, HOME)).isInstanceOf(ReplicaFault.class);
      assertThatThrownBy(() -> dropGarbage(sample)).isInstanceOf(ReplicaFault.class);
    }
  }
}
