package org.martlet.clusterclient.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.FakeExchange;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.SimulatedNetwork;
import org.martlet.clusterclient.backend.Timeline;
import org.martlet.clusterclient.backend.Topology;
import org.martlet.clusterclient.backend.UploadFanout.UploadLimits;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BlockSums;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Devices for fragments in simulated time, with a writer and a reader. Device i is the primary of
/// fragment i; the others are handoffs.
final class SimulatedDevices implements HttpClient, Topology {
  static final ObjectPath OWNER = ObjectPath.object("a", "c", "o");
  private static final Duration LATENCY = Duration.ofMillis(1);
  private static final Duration TIMEOUT = BackendConfig.defaults().nodeTimeout();

  /// The last four begin at [Device#from].
  enum Fault {
    NONE,
    DOWN,
    BUSY,
    HUNG,
    BREAKS,
    STALLS,
    TRICKLES,
    ROTTEN
  }

  static final class Device {
    final Map<Integer, byte[]> fragments = new HashMap<>();
    final List<String> requests = new ArrayList<>();
    Fault fault = Fault.NONE;
    int from;
    long sent;

    /// It closes a response that nobody has read for so long.
    Duration patience = Duration.ofMinutes(1);

    Runnable beforeLook = () -> {};

    /// How many fragments it takes.
    int room = Integer.MAX_VALUE;

    private boolean isForGood;

    void fails(Fault how, int offset) {
      fault = how;
      from = offset;
      isForGood = false;
    }

    /// Breaks or stalls in a body, and is down or hung from then on.
    void dies(Fault how, int offset) {
      fails(how, offset);
      isForGood = true;
    }

    private Fault at(int offset) {
      if (isForGood && offset >= from) {
        fails(fault == Fault.BREAKS ? Fault.DOWN : Fault.HUNG, 0);
      }
      return offset >= from ? fault : Fault.NONE;
    }
  }

  final Timeline time = new Timeline();
  final List<Device> all;
  final RingHolder rings;
  final FragmentReader reader;
  final FragmentCounts counts = new FragmentCounts();
  final List<Integer> hinted = new ArrayList<>();

  /// The bytes of all chunks that have an owner, and the responses that have not ended.
  long memory;

  long mostMemory;
  int openBodies;
  int buffers;
  boolean hasMemory = true;
  boolean areLocal = true;
  boolean isStrict;
  Optional<RingDevice> here = Optional.empty();

  /// What the proxy needs to send the head of an upload, and a device to consent to it.
  Duration sending = Duration.ZERO;

  Duration consenting = Duration.ZERO;
  private final Scheme scheme;
  private final int machines;
  private final Random random;
  private final FragmentWriter writer;
  private Optional<FragmentsHere.Described> described = Optional.empty();

  SimulatedDevices(Scheme scheme, int devices, int machines, long seed) {
    this.scheme = scheme;
    this.machines = machines;
    this.random = new Random(seed);
    all = Stream.generate(Device::new).limit(devices).toList();
    rings = new RingHolder(ring(0));
    InstantSource clock = () -> Instant.EPOCH.plusNanos(time.nanos());
    var cluster =
        SimulatedNetwork.cluster(
            this, time, random, rings, clock, (witness, policy, hash) -> {}, this);
    var tools = new FragmentTools(Codecs.scalar(), new Buffers(), ErasureTimes.DEFAULT, counts);
    writer = new FragmentWriter(cluster, tools, clock, random);
    reader =
        new FragmentReader(
            cluster,
            tools,
            new Hedging(Duration.ofMillis(50), Duration.ofMillis(50)),
            (nanos, task) -> {
              var once = new FutureTask<>(task, null);
              time.after(Duration.ofNanos(nanos), once);
              return once;
            });
  }

  /// @param first the primary of fragment 0
  Ring ring(int first) {
    List<RingDevice> devices =
        IntStream.range(0, all.size())
            .mapToObj(
                i ->
                    RingDevice.of(
                        new DeviceId(i), 1, 1, "10.0.0." + i % machines, 6200, "d" + i, 1))
            .toList();
    int[][] rows = new int[scheme.fragments()][32];
    int own =
        Ring.of(5, devices, new int[1][32], 0)
            .partition(SimulatedNetwork.HASHER.hash(OWNER))
            .value();
    for (int row = 0; row < rows.length; row++) {
      int shift = first + row - own;
      Arrays.setAll(rows[row], partition -> Math.floorMod(partition + shift, all.size()));
    }
    return Ring.of(5, devices, rows, first + 1);
  }

  /// Device i gets into zone or region i mod 3.
  void divideInto(FailureDomain kind) {
    rings.replace(
        rings
            .current()
            .with(
                one -> {
                  int third = one.id().value() % 3;
                  return RingDevice.of(
                      one.id(),
                      kind == FailureDomain.REGION ? third : 1,
                      kind == FailureDomain.ZONE ? third : one.id().value(),
                      one.ip(),
                      one.port(),
                      one.device(),
                      1);
                }));
  }

  @Override
  public Optional<RingDevice> here() {
    return here;
  }

  @Override
  public boolean fragmentsSurviveZones() {
    return isStrict;
  }

  Device get(int device) {
    return all.get(device);
  }

  List<Integer> indexesOn(int... devices) {
    return Arrays.stream(devices).boxed().flatMap(i -> get(i).fragments.keySet().stream()).toList();
  }

  long requests(String kind) {
    return all.stream().mapToLong(device -> Collections.frequency(device.requests, kind)).sum();
  }

  /// Plays a story, and checks that nothing is left open afterwards.
  void run(Timeline.Task story) throws InterruptedException {
    time.run(
        List.of(
            () -> {
              story.run();
              time.sleep(Duration.ofMinutes(2));
            }));
    assertThat(memory).as("bytes that were not released").isZero();
    assertThat(openBodies).as("open responses").isZero();
  }

  Duration timeOf(Timeline.Task work) throws InterruptedException {
    long start = time.nanos();
    work.run();
    return Duration.ofNanos(time.nanos() - start);
  }

  FragmentUpload prepare(long length) {
    var policy = new StoragePolicy(0, "p", true, false);
    return writer
        .prepare(
            new FragmentWriter.NewBody(
                OWNER,
                0,
                scheme.isCopies() ? policy : policy.withErasure(scheme),
                length,
                false,
                "tx"))
        .orElseThrow();
  }

  static boolean open(FragmentUpload upload) throws InterruptedException {
    return upload.open(new UploadLimits(2 * Scheme.UNIT, Duration.ofSeconds(3)));
  }

  Optional<CodedBody> write(byte[] bytes) throws InterruptedException {
    try (FragmentUpload upload = prepare(random.nextBoolean() ? bytes.length : -1)) {
      boolean goesOn = open(upload);
      for (int at = 0; goesOn && at < bytes.length; ) {
        Chunk piece = piece(bytes, at, bytes.length);
        at += piece.size();
        goesOn = upload.write(piece);
      }
      Optional<CodedBody> body = goesOn ? upload.finish(reader) : Optional.empty();
      if (body.isPresent()) {
        upload.committed();
      }
      return body;
    }
  }

  /// An object of another account, with the same primaries.
  ObjectPath neighbour() {
    Function<ObjectPath, PartitionId> partition =
        path -> rings.current().partition(SimulatedNetwork.HASHER.hash(path));
    return Stream.iterate(0, n -> n + 1)
        .map(n -> ObjectPath.object("b", "c", "o" + n))
        .filter(path -> partition.apply(path).equals(partition.apply(OWNER)))
        .findFirst()
        .orElseThrow();
  }

  FragmentsBody open(CodedBody body, long from, long to) {
    return open(OWNER, body, from, to);
  }

  FragmentsBody open(ObjectPath owner, CodedBody body, long from, long to) {
    try {
      return reader.open(owner, body, new ByteRange(from, to), "tx");
    } catch (HttpFault e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] read(CodedBody body) throws InterruptedException {
    return read(open(body, 0, body.size()), () -> {});
  }

  /// The bytes until the body ends or fails.
  byte[] read(Body body, Timeline.Task afterChunk) throws InterruptedException {
    var bytes = new ByteArrayOutputStream();
    while (true) {
      CompletableFuture<Chunk> next = body.next();
      assertThat(time.await(next, Duration.ofMinutes(2))).as("the read goes on").isTrue();
      if (next.isCompletedExceptionally() || next.join().size() == 0) {
        return bytes.toByteArray();
      }
      append(next.join(), bytes);
      afterChunk.run();
    }
  }

  private static void append(Chunk chunk, ByteArrayOutputStream to) {
    byte[] bytes = new byte[chunk.size()];
    chunk.bytes().get(bytes);
    chunk.release();
    to.writeBytes(bytes);
  }

  static int crc(byte[] bytes, int from, int to) {
    var crc = new CRC32C();
    crc.update(bytes, from, to - from);
    return (int) crc.getValue();
  }

  private Chunk piece(byte[] bytes, int from, int end) {
    return new Counted(
        Arrays.copyOfRange(bytes, from, Math.min(end, from + random.nextInt(1, 100_000))));
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    return open(to, request, timeouts);
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    var exchange = new Exchange(request);
    boolean isUpload = exchange.kind.equals("PUT fragment");
    if (isUpload && sending.isPositive()) {
      time.sleep(sending);
    }
    time.after(isUpload ? LATENCY.plus(consenting) : LATENCY, exchange::serve);
    return exchange;
  }

  @Override
  public void close() {}

  @Override
  public boolean isLocal(Endpoint to) {
    return areLocal;
  }

  private final class Exchange extends FakeExchange {
    private final Request request;
    private final Device device;
    private final String kind;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    Exchange(Request request) {
      this.request = request;
      String[] path = request.rawPath().split("/");
      device = all.get(Integer.parseInt(path[1].substring(1)));
      kind = request.method() + " " + path[3];
      device.requests.add(kind);
    }

    private void serve() {
      if (response.isDone()) {
        return;
      }
      switch (device.fault) {
        case DOWN -> fail(HttpFault.Kind.CONNECT);
        case BUSY -> respond(Response.empty(503));
        case HUNG -> time.after(TIMEOUT, () -> fail(HttpFault.Kind.TIMEOUT));
        default -> {
          if (!kind.equals("PUT fragment")) {
            respond(answer());
          } else if (device.fragments.size() < device.room) {
            consent.complete(true);
          } else {
            respond(Response.empty(507, Reserves.markFull(new Headers())));
          }
        }
      }
    }

    private int index() {
      return Integer.parseInt(request.rawQuery().replaceFirst(".*(?:index=|-)(\\d+).*", "$1"));
    }

    private Response answer() {
      return switch (kind) {
        case "GET fragment" -> fragment(device.fragments.get(index()));
        case "GET body" -> {
          device.beforeLook.run();
          yield Response.empty(
              204,
              new FragmentsHere(
                      List.copyOf(device.fragments.keySet()),
                      OptionalInt.empty(),
                      described.filter(any -> !device.fragments.isEmpty()))
                  .headers());
        }
        case "POST missed" -> {
          FragmentLists.NAMES
              .decode(Bodies.readAll(request.body(), 4096).join(), 32)
              .forEach(name -> hinted.add(name.index()));
          yield Response.empty(202);
        }
        default -> Response.empty(204);
      };
    }

    private Response fragment(byte[] bytes) {
      if (bytes == null) {
        return Response.empty(404);
      }
      var parts =
          (RangeSelection.Parts) RangeSelection.of(request.headers().get("Range"), bytes.length);
      ByteRange range = parts.ranges().getFirst();
      List<Integer> sums = new ArrayList<>();
      for (int at = (int) range.start(); at < range.end(); at += Scheme.UNIT) {
        sums.add(crc(bytes, at, (int) Math.min(range.end(), at + Scheme.UNIT)));
      }
      byte[] sent = bytes;
      if (device.fault == Fault.ROTTEN) {
        sent = bytes.clone();
        sent[device.from % sent.length] ^= 1;
      }
      return new Response(
          206,
          Headers.of(
              "Content-Range",
              range.contentRange(bytes.length),
              BackendHeaders.BLOCK_SUMS,
              BlockSums.encode(sums)),
          new Sent(device, sent, range));
    }

    @Override
    public void proceed() {
      step(
          device.at(received.size()),
          this::fail,
          () -> request.body().next().thenAccept(this::take));
    }

    private void take(Chunk chunk) {
      if (chunk.size() > 0) {
        append(chunk, received);
        proceed();
      } else if (!response.isDone()) {
        CodedBody body = CodedBody.in(request.body().trailers()).orElseThrow();
        byte[] bytes = received.toByteArray();
        boolean fits =
            bytes.length == body.fragmentLength()
                && crc(bytes, 0, bytes.length) == body.fragmentCrc(index());
        if (fits) {
          device.fragments.put(index(), bytes);
          described = Optional.of(new FragmentsHere.Described(OWNER, body));
        }
        respond(Response.empty(fits ? 201 : 422));
      }
    }
  }

  /// Moves one chunk of a body.
  private void step(Fault fault, Consumer<HttpFault.Kind> failure, Runnable move) {
    switch (fault) {
      case BREAKS, DOWN -> time.after(LATENCY, () -> failure.accept(HttpFault.Kind.CLOSED));
      case STALLS, HUNG -> time.after(TIMEOUT, () -> failure.accept(HttpFault.Kind.TIMEOUT));
      case TRICKLES -> time.after(Duration.ofSeconds(1), move);
      default -> {
        if (random.nextBoolean()) {
          move.run();
        } else {
          time.after(LATENCY, move);
        }
      }
    }
  }

  private final class Sent implements Body {
    private final Device device;
    private final byte[] bytes;
    private final ByteRange range;
    private int at;
    private long readAt = time.nanos();
    private boolean isOpen = true;

    Sent(Device device, byte[] bytes, ByteRange range) {
      this.device = device;
      this.bytes = bytes;
      this.range = range;
      this.at = (int) range.start();
      openBodies++;
    }

    @Override
    public long length() {
      return range.length();
    }

    @Override
    public CompletableFuture<Chunk> next() {
      if (at == range.end()) {
        close();
        return CompletableFuture.completedFuture(Chunk.END);
      }
      var next = new CompletableFuture<Chunk>();
      boolean isTooLate = time.nanos() - readAt > device.patience.toNanos();
      step(
          isTooLate ? Fault.BREAKS : device.at(at),
          why -> {
            close();
            next.completeExceptionally(new HttpFault(why, "simulated"));
          },
          () -> {
            Chunk chunk = piece(bytes, at, (int) range.end());
            at += chunk.size();
            device.sent += chunk.size();
            readAt = time.nanos();
            next.complete(chunk);
          });
      return next;
    }

    @Override
    public Headers trailers() {
      return new Headers();
    }

    @Override
    public void close() {
      openBodies -= isOpen ? 1 : 0;
      isOpen = false;
    }
  }

  private final class Buffers implements StripeBuffers {
    @Override
    public long directMemory() {
      return 256 << 20;
    }

    @Override
    public Buffer forRead(int size) {
      buffers++;
      return hasMemory ? forUpload(size) : null;
    }

    @Override
    public Buffer forUpload(int size) {
      byte[] used = new byte[size];
      Arrays.fill(used, (byte) 7);
      return new Buffer(ByteBuffer.wrap(used), new Counted(used));
    }
  }

  /// Its bytes are lost with its last owner.
  private final class Counted implements Chunk {
    private final byte[] bytes;
    private int owners = 1;

    Counted(byte[] bytes) {
      this.bytes = bytes;
      memory += bytes.length;
      mostMemory = Math.max(mostMemory, memory);
    }

    @Override
    public int size() {
      return bytes.length;
    }

    @Override
    public ByteBuffer bytes() {
      return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    @Override
    public Chunk retain() {
      owners++;
      return this;
    }

    @Override
    public void release() {
      if (--owners <= 0) {
        memory -= bytes.length;
        Arrays.fill(bytes, (byte) 0);
      }
    }
  }
}
