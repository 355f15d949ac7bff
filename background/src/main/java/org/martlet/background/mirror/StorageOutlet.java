package org.martlet.background.mirror;

import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.jobs.mirror.MirrorPace;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.mirror.Mirroring;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The storage service of the node, which opens when a mirror first needs it.
final class StorageOutlet implements Outlet {
  private static final Logger LOG = LoggerFactory.getLogger(StorageOutlet.class);
  private static final int MAX_CENSUS = 4 << 20;

  private final Supplier<StorageService> service;
  private final Supplier<Mirroring> mirroring;
  private final InstantSource clock;
  private final Counter gaps;
  private final BackgroundIds ids = new BackgroundIds("mirror", System.nanoTime());

  StorageOutlet(Supplier<StorageService> service, MeterRegistry metrics, InstantSource clock) {
    this.service = service;
    this.mirroring = Suppliers.memoize(() -> service.get().mirroring());
    this.clock = clock;
    this.gaps =
        Counter.builder("martlet.mirror.gaps")
            .description("reports that queues of mirrors may lack changes; a walk follows them")
            .register(metrics);
  }

  @Override
  public Optional<Mirror> find(ObjectPath bucket, QueueId queue) {
    return service
        .get()
        .containers()
        .known(bucket)
        .mirrors()
        .find(queue.toString())
        .filter(mirror -> !mirror.broken());
  }

  @Override
  public MirrorPace pace(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    return MirrorPace.ofQueues(
        service.get(),
        Mirrors.Listed.of(bucket, mirror),
        service.get().storage().mirrorBacklogs().servers());
  }

  @Override
  public Sent send(Subject subject) throws SourceFault, InterruptedException {
    Sent sent = mirroring.get().send(new ClusterCaller(ids.next(), clock.instant()), subject);
    if (sent.kind() == Sent.Kind.REFUSED) {
      service.get().mirrorRefusals().add(subject, sent.reason());
    }
    return sent;
  }

  @Override
  public void reportGap(QueueId queue) throws InterruptedException {
    service.get().mirrorGaps().report(queue.toString());
    gaps.increment();
    LOG.info("the queue of the mirror {} may lack changes: a walk will find them", queue);
  }

  void reportGapForAll() throws InterruptedException {
    service.get().mirrorGaps().report(Optional.empty());
    gaps.increment();
    LOG.warn("queues of mirrors were lost with their devices: walks will find their changes");
  }

  StoredDocument<Census> census(ObjectPath at) {
    return new StoredDocument<>(
        service.get().own().in(at.account(), String.valueOf(at.container()), MAX_CENSUS),
        String.valueOf(at.object()),
        stored -> Json.read(stored, Census.class),
        Json::bytes);
  }
}
