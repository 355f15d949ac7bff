package org.martlet.storageservice.object;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.fragment.FragmentUpload;
import org.martlet.clusterclient.fragment.FragmentWriter;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FragmentsAway;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// Stores a body as fragments, and then its record.
///
/// - Threads: any; blocks.
final class CodedWrites {
  /// The most stripes that wait for a device. Each holds the units of all devices.
  private static final int QUEUED_STRIPES = 4;

  private final Coding coding;
  private final ObjectConfig config;
  private final TimestampSource timestamps;

  /// For the one stripe that each upload needs, and for the queues that it can do without.
  private final UploadMemory needed;

  private final SharedMemory spare;

  /// For the beginnings of bodies of unknown length. Their uploads keep them while they wait for a
  /// stripe, so in one pool they could take all that they wait for.
  private final UploadMemory beginnings;

  CodedWrites(Coding coding, ObjectConfig config, TimestampSource timestamps, SharedMemory heap) {
    this.coding = coding;
    this.config = config;
    this.timestamps = timestamps;
    Ticker ticker = Ticker.systemTicker();
    this.needed = new UploadMemory(heap.pool(heap.left() / 2), ticker);
    this.spare = heap.pool(heap.left() / 3);
    this.beginnings = new UploadMemory(heap.pool(heap.left() / 3), ticker);
  }

  PeekedContent peekable(ObjectTarget target, Content content) {
    return new PeekedContent(content, beginnings.part(payer(target)));
  }

  /// @param waits whether it waits for memory; a lack of it is a [FragmentsAway] otherwise, or if
  ///     slow clients hold it
  /// @throws FragmentsAway only before any of the content is lost
  /// @throws Failure if it has waited in vain
  Stored put(
      BodyStore records,
      ObjectTarget target,
      NewObject object,
      PeekedContent content,
      StoragePolicy policy,
      boolean waits)
      throws InterruptedException {
    Duration patience = waits ? config.memoryWait() : Duration.ZERO;
    require(
        content.length() >= 0
            || beginnings.couldGive(PeekedContent.memoryFor(policy.replicateBelow())),
        "The heap is too small for replicate_below.");
    content.peek(policy.replicateBelow(), patience);
    if (content.length() >= 0 && content.length() < policy.replicateBelow()) {
      return records.put(target, object, content);
    }
    coding
        .refusal(target.policy(), policy)
        .ifPresent(
            why -> {
              throw new Failure(Failure.Kind.INVALID, why);
            });
    require(!isLikelyRefused(records, target, object), "The condition does not hold.");
    requireMajority(target);
    var body =
        new FragmentWriter.NewBody(
            target.path(),
            target.policy(),
            policy,
            content.length(),
            object.attributes().contains(Attributes.CRYPTO),
            target.transactionId());
    try (UploadMemory.Part stripe = needed.part(payer(target));
        SharedMemory.Part queues = spare.part(payer(target));
        FragmentUpload upload =
            coding
                .writer()
                .prepare(body)
                .orElseThrow(
                    () ->
                        new FragmentsAway(
                            "The policy " + policy.name() + " has no ring that fits it."))) {
      stripe.take(upload.memory(1), patience);
      long queue = Math.min(config.replicaQueue().bytes(), QUEUED_STRIPES * Scheme.UNIT);
      boolean fits = queues.take(upload.memory(queue) - upload.memory(1));
      require(
          upload.open(new UploadFanout.UploadLimits(fits ? queue : 1, config.stallTimeout())),
          "Too few devices of the policy " + policy.name() + " take fragments.");
      requireMajority(target);
      NewObject record =
          object
              .with(send(upload, object, content, stripe), Optional.empty())
              .withLater(Headers::new);
      Stored stored = records.put(target, record, new NoBytes(content.etag()));
      upload.committed();
      return stored;
    }
  }

  /// Asked before and after the consents: these may show a machine to be down, or hide an error.
  private void requireMajority(ObjectTarget target) throws InterruptedException {
    require(
        coding
            .writer()
            .cluster()
            .expectsMajority(target.request(false, Selection.ALL, timestamps.next())),
        "Too few primaries of the record answer.");
  }

  /// Devices commit their fragments only after the content has shown its ETag and checksums.
  ///
  /// @return the attributes of the record
  private Headers send(
      FragmentUpload upload, NewObject object, Content content, UploadMemory.Part stripe)
      throws InterruptedException {
    UploadMemory.Read<Chunk> paced = () -> stripe.read(content::read, Chunk::size);
    for (Chunk chunk = paced.get(); chunk.size() > 0; chunk = paced.get()) {
      if (!upload.write(chunk)) {
        throw failure(upload);
      }
    }
    Headers attributes = object.attributes().copy();
    object.completed(content.etag()).forEach(attributes::set);
    CodedBody body = upload.finish(coding.reader()).orElseThrow(() -> failure(upload));
    return attributes.set(Attributes.CODED, body.text());
  }

  private static Failure failure(FragmentUpload upload) {
    return upload.lacksSpace()
        ? Failure.full()
        : Failure.unavailable("too few devices took their fragments");
  }

  /// Only a guess: such a write is left to the record's devices, which refuse it before its body.
  private boolean isLikelyRefused(BodyStore records, ObjectTarget target, NewObject object)
      throws InterruptedException {
    if (object.condition().isEmpty()) {
      return false;
    }
    Headers current = new Headers();
    try {
      Found found = records.read(target, Reading.head(), timestamps.next(), registers -> {});
      found.discard();
      current = found.attributes();
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        return true;
      }
    }
    return object.condition().get().objection(current).isPresent();
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new FragmentsAway(otherwise);
    }
  }

  /// Parts count for their bucket's account.
  private static Payer payer(ObjectTarget target) {
    return Payer.writersOf(UploadNames.bucketOf(target.path()).account());
  }

  /// The body of a coded record.
  private record NoBytes(String etag) implements Content {
    @Override
    public long length() {
      return 0;
    }

    @Override
    public Optional<byte[]> whole(ByteSize enough) {
      return Optional.of(new byte[0]);
    }

    @Override
    public Chunk read() {
      return Chunk.END;
    }
  }
}
