package org.martlet.storageservice.object;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FragmentsAway;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// Keeps large bodies as fragments in their body policy, and all others with their records. Above
/// it both look the same, and [Attributes#CODED] passes it in neither direction.
///
/// - Source: `docs/internals/erasure-requests.md`.
public final class CodingStore implements BodyStore {
  /// How many bodies a read tries of an object that keeps being replaced.
  private static final int BODIES = 3;

  /// The attributes of objects that stand for others.
  private static final List<String> REFERENCES =
      List.of(Attributes.SLO_FLAG, Attributes.DLO_MANIFEST, Attributes.SYMLINK_TARGET);

  private final ReplicatedStore records;
  private final Coding coding;
  private final CodedWrites writes;
  private final boolean fallsBack;

  /// Gives about the date that a write will have.
  private final Supplier<Timestamp> date;

  public CodingStore(
      ReplicatedStore records,
      Coding coding,
      ObjectConfig config,
      TimestampSource timestamps,
      SharedMemory heap) {
    this(
        records, coding, new CodedWrites(coding, config, timestamps, heap), true, timestamps::next);
  }

  private CodingStore(
      ReplicatedStore records,
      Coding coding,
      CodedWrites writes,
      boolean fallsBack,
      Supplier<Timestamp> date) {
    this.records = records;
    this.coding = coding;
    this.writes = writes;
    this.fallsBack = fallsBack;
    this.date = date;
  }

  /// A store that writes the next form of a version, see [RewriteRound]. It throws [FragmentsAway]
  /// where a new body would stay with its record for now.
  CodingStore rewriting(ObjectHead read) {
    return new CodingStore(
        records.with(RewriteRound.of(coding.writer().cluster(), read)),
        coding,
        writes,
        false,
        read::data);
  }

  /// The same store, which keeps a body with its record while it cannot store fragments.
  CodingStore fallingBack() {
    return new CodingStore(records, coding, writes, true, date);
  }

  /// The policy in whose body ring a body belongs; empty if it belongs with its record.
  ///
  /// @param size as stored; -1 if unknown
  Optional<StoragePolicy> destination(ObjectTarget target, Headers attributes, long size) {
    return coding
        .policies()
        .of(target.path(), target.policy(), attributes)
        .filter(
            policy ->
                (size < 0 || size >= policy.replicateBelow())
                    && REFERENCES.stream().noneMatch(attributes::contains));
  }

  /// The body of an encrypted object is not opened yet: see [Found#begins].
  @Override
  public Found read(ObjectTarget target, Reading how, Timestamp now, Consumer<Headers> admission)
      throws InterruptedException {
    Optional<CodedBody> tried = Optional.empty();
    for (int attempt = 0; attempt < BODIES; attempt++) {
      Found stored = records.read(target, how, now, head -> admission.accept(hidden(head)));
      if (!stored.attributes().contains(Attributes.CODED)) {
        return stored;
      }
      stored.discard();
      Found record = stored.showing(stored.result(), hidden(stored.attributes()), Body.empty());
      if (!how.withBody() || !stored.isContent()) {
        return record;
      }
      Optional<CodedBody> body = CodedBody.in(stored.attributes());
      if (body.equals(tried)) {
        break;
      }
      tried = body;
      Optional<Found> found =
          new CodedRead(coding.reader(), target, how, record, body.orElseThrow()).open(now);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw Failure.unavailable("the coded object changed during each attempt to read it");
  }

  @Override
  public Stored put(ObjectTarget target, NewObject wanted, Content content)
      throws InterruptedException {
    NewObject object = storable(wanted);
    Optional<StoragePolicy> policy = destination(target, object.attributes(), content.length());
    BooleanSupplier isLate = () -> !stillBelongsIn(policy, target, object, content);
    NewObject reported = reportedIf(isLate, target, object);
    Stored stored =
        policy.isEmpty()
            ? records.put(target, reported, content)
            : put(target, reported, content, policy.get());
    if (isLate.getAsBoolean()) {
      reportMisplaced(target, stored.at());
    }
    return stored;
  }

  private Stored put(ObjectTarget target, NewObject object, Content content, StoragePolicy policy)
      throws InterruptedException {
    try (PeekedContent peeked = writes.peekable(target, content)) {
      try {
        return writes.put(records, target, object, peeked, policy, fallsBack);
      } catch (FragmentsAway away) {
        if (!fallsBack) {
          throw away;
        }
        // A write whose condition is expected to fail comes here, too.
        BooleanSupplier isPlain = () -> object.condition().isEmpty();
        Stored stored = records.put(target, reportedIf(isPlain, target, object), peeked);
        coding.writer().tools().counts().add(FragmentCounts.Event.WRITE_DEFERRED);
        reportMisplaced(target, stored.at());
        return stored;
      }
    }
  }

  /// Has a body moved that is not stored where it belongs.
  void reportMisplaced(ObjectTarget target, Timestamp written) {
    coding.misplaced().accept(target.path(), written);
  }

  /// Reports a misplaced body between its last byte and its commit, in case this proxy dies then.
  private NewObject reportedIf(BooleanSupplier isMisplaced, ObjectTarget target, NewObject object) {
    return object.withLater(
        () -> {
          Headers later = object.later().get();
          if (isMisplaced.getAsBoolean()) {
            reportMisplaced(target, date.get());
          }
          return later;
        });
  }

  private NewObject storable(NewObject wanted) {
    mustNotBeCoded(wanted.attributes());
    return wanted
        .onlyIf(wanted.condition().map(Uncoded::new))
        .withLater(
            () -> {
              Headers later = wanted.later().get();
              mustNotBeCoded(later);
              return later;
            });
  }

  /// An upload can outlast the work that follows a change of its bucket's policy.
  private boolean stillBelongsIn(
      Optional<StoragePolicy> policy, ObjectTarget target, NewObject object, Content content) {
    try {
      return destination(target, object.attributes(), content.length()).equals(policy);
    } catch (Failure unknown) {
      return false;
    }
  }

  @Override
  public Headers post(ObjectTarget target, Headers metadata, Optional<Found> seen)
      throws InterruptedException {
    mustNotBeCoded(metadata);
    return hidden(records.post(target, metadata, seen));
  }

  @Override
  public Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException {
    return records.delete(target, condition.map(Uncoded::new));
  }

  private static void mustNotBeCoded(Headers attributes) {
    if (attributes.contains(Attributes.CODED)) {
      throw new Failure(Failure.Kind.INVALID, "The attribute of erasure coding cannot be set.");
    }
  }

  private static Headers hidden(Headers stored) {
    return stored.contains(Attributes.CODED) ? stored.copy().remove(Attributes.CODED) : stored;
  }

  /// Shows a condition the current object as a read would.
  private record Uncoded(WriteCondition wanted) implements WriteCondition {
    @Override
    public void mustHold(Optional<CurrentObject> found) {
      wanted.mustHold(found.flatMap(current -> CurrentObject.in(hidden(current.stored()))));
    }

    @Override
    public OptionalLong deleteAt() {
      return wanted.deleteAt();
    }
  }
}
