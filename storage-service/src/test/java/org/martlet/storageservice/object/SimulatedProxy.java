package org.martlet.storageservice.object;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.SimulatedNetwork;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.Timeline;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.Pause;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.digest.Md5Groups;
import org.martlet.storageservice.object.Objects.NewObject;

/// A proxy's real reader and writer, in simulated time and with a clock of its own.
final class SimulatedProxy {
  static final Instant START = Instant.ofEpochSecond(1_800_000_000);

  /// A longer content is streamed.
  static final int WHOLE_BODY = 8;

  private static final ObjectConfig USUAL = ObjectConfig.defaults();
  private static final ObjectConfig CONFIG =
      new ObjectConfig(
          new ByteSize(WHOLE_BODY),
          USUAL.replicaQueue(),
          USUAL.stallTimeout(),
          USUAL.rounds(),
          USUAL.hedgeMin(),
          USUAL.hedgeMax(),
          USUAL.memoryWait());

  /// An object as a reader gets it.
  record Seen(String content, String note) {}

  final SimulatedNetwork.Link link;
  private final InstantSource clock;
  private final StorageCluster cluster;
  private final TimestampSource timestamps;
  private final Pause pause;
  private final ObjectReader reader;

  SimulatedProxy(
      SimulatedNetwork network, Timeline time, RingHolder rings, Duration skew, Random random) {
    this.link = network.new Link();
    this.clock = () -> START.plusNanos(time.nanos()).plus(skew);
    this.cluster = link.cluster(rings, clock);
    this.timestamps = new TimestampSource(clock);
    // As Backoff does.
    this.pause =
        attempt -> time.sleep(Duration.ofMillis(random.nextInt(Math.min(500, 20 << attempt))));
    this.reader = new ObjectReader(cluster, new Hedging(CONFIG.hedgeMin(), CONFIG.hedgeMax()));
  }

  /// One for each request, because the lock at which exclusive writers take turns is a real one.
  private ObjectWriter writer() {
    return new ObjectWriter(
        cluster, reader, new ExclusiveWriter(cluster, timestamps, pause), timestamps, CONFIG);
  }

  Optional<Seen> read(ObjectTarget target, Reading how) throws InterruptedException {
    BackendAnswer answer = reader.read(target, how, Timestamp.of(clock.instant()));
    if (answer.status() == 404) {
      return Optional.empty();
    }
    if (answer.status() != 200) {
      throw Failure.ofStatus(answer.status(), "a simulated request");
    }
    String content =
        how.withBody()
            ? new String(Bodies.readAll(answer.body(), 100).resultNow(), StandardCharsets.UTF_8)
            : answer.headers().get("ETag");
    return Optional.of(new Seen(content, answer.headers().get(RegisterDevices.NOTE)));
  }

  /// The object's note is its content.
  void put(ObjectTarget target, String content, Optional<WriteCondition> condition)
      throws InterruptedException {
    NewObject object = new NewObject(Headers.of(RegisterDevices.NOTE, content), Optional.empty());
    Body body = Body.of(content.getBytes(StandardCharsets.UTF_8));
    try (var sent = new Intake(ByteSize.ofMiB(1), Md5Groups.onCallers()).open(body)) {
      new ReplicatedStore(reader, writer(), CONFIG, new SharedMemory(1 << 30))
          .put(target, object.onlyIf(condition), sent);
    }
  }

  void post(ObjectTarget target, String note) throws InterruptedException {
    writer()
        .post(
            target,
            new Post(Optional.empty(), Headers.of(RegisterDevices.NOTE, note)),
            Optional.empty());
  }

  void delete(ObjectTarget target, Optional<WriteCondition> condition) throws InterruptedException {
    try {
      writer().delete(target, condition);
    } catch (Failure failure) {
      // As for S3, a plain DELETE of nothing is done.
      if (condition.isPresent() || failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
    }
  }
}
