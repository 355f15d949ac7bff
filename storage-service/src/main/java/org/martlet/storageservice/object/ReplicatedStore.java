package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// Keeps the whole body with each replica of its record.
///
/// A short body is read completely and sent from memory, repeatedly if necessary. A longer one
/// streams to devices that have agreed to take it, and cannot be repeated if that fails.
public final class ReplicatedStore implements BodyStore {
  /// A body up to this size stays in memory until the end of a conditional write, so that it can be
  /// sent again.
  private static final ByteSize REPEATABLE = ByteSize.ofMiB(4);

  private final ObjectReader reader;
  private final ObjectWriter writer;
  private final ObjectConfig config;
  private final Rounds rounds;

  /// For what writes can do without.
  private final SharedMemory spare;

  /// Runs the rounds of a write, and returns its clock.
  interface Rounds {
    Timestamp run(
        ObjectTarget target, Put put, Optional<WriteCondition> condition, Round.Delivery delivery)
        throws InterruptedException;
  }

  public ReplicatedStore(
      ObjectReader reader, ObjectWriter writer, ObjectConfig config, SharedMemory heap) {
    this(reader, writer, config, heap.pool(64 << 20), writer::put);
  }

  private ReplicatedStore(
      ObjectReader reader,
      ObjectWriter writer,
      ObjectConfig config,
      SharedMemory spare,
      Rounds rounds) {
    this.reader = reader;
    this.writer = writer;
    this.config = config;
    this.spare = spare;
    this.rounds = rounds;
  }

  /// The same store, which also keeps the ledgers of multipart uploads.
  public ReplicatedStore keeping(Ledgers ledgers, PartHolds holds, TimestampSource timestamps) {
    return with(new LedgerRounds(rounds, ledgers, holds, timestamps));
  }

  /// The same store, whose bodies are committed in another way.
  ReplicatedStore with(Rounds others) {
    return new ReplicatedStore(reader, writer, config, spare, others);
  }

  @Override
  public Found read(ObjectTarget target, Reading how, Timestamp now, Consumer<Headers> admission)
      throws InterruptedException {
    BackendAnswer answer = reader.read(target, how, now);
    try {
      if (answer.status() < 500 || answer.isLost()) {
        admission.accept(answer.headers());
      }
      // A reader without keys wants only the record: its tags, its locks, or whether it is there.
      if (answer.isLost() && (answer.status() >= 500 || how.usesKeys())) {
        throw LostFailure.ofObject();
      }
    } catch (RuntimeException refusal) {
      answer.discard();
      throw refusal;
    }
    if (answer.status() == 404 && how.conditions().ifMatch().orElse("").strip().equals("*")) {
      answer.discard();
      return new Found(
          Found.Result.CONDITION_FAILED, new Headers(), Body.empty(), target.path(), false);
    }
    return new Found(result(answer), answer.headers(), answer.body(), target.path(), false);
  }

  private static Found.Result result(BackendAnswer answer) {
    return switch (answer.status()) {
      case 200 -> Found.Result.WHOLE;
      case 206 -> Found.Result.PART;
      case 304 -> Found.Result.UNCHANGED;
      case 412 -> Found.Result.CONDITION_FAILED;
      case 416 -> Found.Result.BAD_RANGE;
      default -> {
        answer.discard();
        throw ObjectVersions.failure(answer, "reading the object");
      }
    };
  }

  @Override
  public Stored put(ObjectTarget target, NewObject object, Content content)
      throws InterruptedException {
    if (object.condition().isEmpty()) {
      return put(target, object, content, config.wholeBody());
    }
    try (SharedMemory.Part memory = memory(target)) {
      long kept = content.length() < 0 ? REPEATABLE.bytes() : content.length();
      boolean fits = kept <= REPEATABLE.bytes() && memory.take(kept);
      return put(target, object, content, fits ? REPEATABLE : config.wholeBody());
    }
  }

  private Stored put(ObjectTarget target, NewObject object, Content content, ByteSize enough)
      throws InterruptedException {
    Optional<byte[]> whole = content.whole(enough);
    Put put;
    Round.Delivery delivery;
    if (whole.isPresent()) {
      Headers attributes = object.attributes().copy();
      object.completed(content.etag()).forEach(attributes::set);
      CRC32C crc = new CRC32C();
      crc.update(whole.get());
      put = command(target, attributes, Transfer.known(checksums(content, crc)));
      delivery = round -> round.send(whole.get());
    } else {
      put = command(target, object.attributes(), Transfer.streamed(content.length()));
      delivery =
          round -> {
            try (SharedMemory.Part memory = memory(target);
                UploadFanout upload = round.upload(limits(content, memory))) {
              return round.count(stream(upload, object, content, whole));
            }
          };
    }
    Timestamp at = rounds.run(target, put, object.condition(), delivery);
    return new Stored(content.etag(), at, put.addsVersion());
  }

  private static Put command(ObjectTarget target, Headers attributes, Transfer transfer) {
    return new Put(
        target.versioning(), Optional.empty(), attributes, Register.in(attributes), transfer);
  }

  private static Transfer.Checksums checksums(Content content, CRC32C crc)
      throws InterruptedException {
    return new Transfer.Checksums(content.etag(), (int) crc.getValue());
  }

  private SharedMemory.Part memory(ObjectTarget target) {
    return spare.part(Payer.writersOf(target.path().account()));
  }

  /// Without memory for a queue, one piece waits at a time.
  private UploadFanout.UploadLimits limits(Content content, SharedMemory.Part memory) {
    long queue = config.replicaQueue().bytes();
    boolean fits = !content.isOnHeap() || memory.take(queue);
    return new UploadFanout.UploadLimits(fits ? queue : 1, config.stallTimeout());
  }

  /// Passes the body on, piece by piece, until it ends or the result is decided.
  ///
  /// @param whole the content, if it has been read already
  static BackendAnswer stream(
      UploadFanout upload, NewObject object, Content content, Optional<byte[]> whole)
      throws InterruptedException {
    Optional<BackendAnswer> refused = upload.open();
    if (refused.isPresent()) {
      return refused.get();
    }
    CRC32C crc = new CRC32C();
    boolean isWanted = true;
    Chunk chunk = whole.isPresent() ? Chunk.of(whole.get()) : content.read();
    while (chunk.size() > 0) {
      crc.update(chunk.bytes());
      isWanted = upload.write(chunk);
      chunk = isWanted && whole.isEmpty() ? content.read() : Chunk.END;
    }
    Headers later = new Headers();
    if (isWanted) {
      object.completed(content.etag()).forEach(later::set);
    }
    return upload.finish(CommandCodec.encodeTrailers(checksums(content, crc), later));
  }

  @Override
  public Headers post(ObjectTarget target, Headers metadata, Optional<Found> seen)
      throws InterruptedException {
    Optional<ObjectHead> head = seen.map(Found::head);
    Optional<VersionId> version =
        target.versioning() == Versioning.NEVER ? Optional.empty() : head.map(ObjectHead::version);
    return writer.post(target, new Post(version, metadata), head);
  }

  @Override
  public Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException {
    return writer.delete(target, condition);
  }
}
