package org.martlet.storageservice.object;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FragmentsAway;

/// Reads the stored bytes of a version, and writes them through the [CodingStore] as its next form.
/// A manifest shows a new class only when all its parts have it. Swift's segments are objects of
/// their own, which move by the rules of their container.
///
/// @param records shows where a body is now
public record InPlaceMover(
    ObjectAccess access,
    ReplicatedStore records,
    CodingStore coded,
    TimestampSource timestamps,
    RandomGenerator random)
    implements Mover {
  private static final String TRANSACTION = "move-stored";

  /// More than the manifest of 10,000 parts has, with its appendix.
  private static final int MAX_MANIFEST = 32 << 20;

  /// @param isMeant by the data timestamp
  /// @param attributes changes the stored ones into the wanted ones
  private record Order(
      Predicate<Timestamp> isMeant, UnaryOperator<Headers> attributes, Budget budget) {
    Headers wanted(ObjectHead stored) {
      if (!isMeant.test(stored.data())) {
        throw new Failure(Failure.Plain.MISSING);
      }
      return attributes.apply(StoredVersion.attributes(stored));
    }
  }

  @Override
  public Result settle(ObjectPath path, VersionId version, Budget budget)
      throws InterruptedException {
    return run(path, version, new Order(any -> true, same -> same, budget));
  }

  @Override
  public Result transition(
      ObjectPath path,
      VersionId version,
      Timestamp written,
      Optional<String> storageClass,
      Budget budget)
      throws InterruptedException {
    UnaryOperator<Headers> withClass =
        stored ->
            storageClass.isPresent()
                ? stored.set(Attributes.STORAGE_CLASS, storageClass.get())
                : stored.remove(Attributes.STORAGE_CLASS);
    return run(path, version, new Order(written::equals, withClass, budget));
  }

  private Result run(ObjectPath path, VersionId version, Order order) throws InterruptedException {
    try {
      return move(path, version, order) ? Result.MOVED : Result.IN_PLACE;
    } catch (FragmentsAway away) {
      return Result.DEVICES_AWAY;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Result.MISSING;
      }
      throw StoredVersion.withoutClient(failure);
    }
  }

  /// @return whether anything was rewritten
  private boolean move(ObjectPath path, VersionId version, Order order)
      throws InterruptedException {
    StoredVersion stored = StoredVersion.of(access, path, version, TRANSACTION, timestamps);
    ObjectHead head = stored.head(records);
    Headers wanted = order.wanted(head);
    boolean hasParts = Attributes.isMadeOfParts(wanted) && wanted.contains(Attributes.SLO_FLAG);
    boolean partsMoved = hasParts && moveParts(stored, head, order);
    if (isInPlace(stored.target(), head, wanted)) {
      return partsMoved;
    }
    if (!hasParts && wanted.contains(Attributes.SLO_FLAG) && !segmentsAllow(stored, head, wanted)) {
      return false;
    }
    Found found = open(stored, head);
    try {
      Objects.NewObject next = new Objects.NewObject(order.wanted(found.head()), Optional.empty());
      coded
          .rewriting(found.head())
          .put(
              stored.target(),
              next,
              new PacedContent(new StoredContent(found, random), order.budget()));
      return true;
    } finally {
      found.body().close();
    }
  }

  private boolean isInPlace(ObjectTarget target, ObjectHead stored, Headers wanted) {
    Headers now = stored.attributes();
    Optional<StoragePolicy> destination =
        coded.destination(target, wanted, stored.size().orElse(-1));
    return now.getOr(Attributes.STORAGE_CLASS, "")
            .equals(wanted.getOr(Attributes.STORAGE_CLASS, ""))
        && CodedBody.in(now).map(CodedBody::policy).equals(destination.map(StoragePolicy::index));
  }

  /// @throws Failure `RIVAL` unless it is the body that was seen
  private Found open(StoredVersion stored, ObjectHead seen) throws InterruptedException {
    Found found = stored.open(coded);
    if (!found.head().hasSameBody(seen)) {
      found.body().close();
      throw new Failure(Failure.Kind.RIVAL, "It changed while it was moved.");
    }
    return found;
  }

  private boolean moveParts(StoredVersion manifest, ObjectHead seen, Order order)
      throws InterruptedException {
    String account = UploadNames.account(manifest.target().path().account());
    Order ofPart = new Order(any -> true, order.attributes(), order.budget());
    boolean moved = false;
    for (SegmentNames.Name name : parts(open(manifest, seen))) {
      try {
        moved |=
            move(
                ObjectPath.object(account, name.container(), name.object()),
                VersionId.NULL,
                ofPart);
      } catch (Failure failure) {
        throw failure.kind() == Failure.Kind.MISSING
            ? new Failure(Failure.Kind.RIVAL, "Its part " + name.object() + " is gone.")
            : failure;
      }
    }
    return moved;
  }

  /// Whether the manifest keeps its class, or its segments in other containers have the new one.
  private boolean segmentsAllow(StoredVersion manifest, ObjectHead seen, Headers wanted)
      throws InterruptedException {
    String name = Attributes.storageClass(wanted);
    if (name.equals(Attributes.storageClass(seen.attributes()))) {
      return true;
    }
    ObjectPath own = manifest.target().path();
    for (SegmentNames.Name segment : parts(open(manifest, seen))) {
      if (!segment.container().equals(own.container())) {
        ObjectPath path = ObjectPath.object(own.account(), segment.container(), segment.object());
        ObjectHead head =
            StoredVersion.of(access, path, VersionId.NULL, TRANSACTION, timestamps)
                .currentHead(records);
        if (!name.equals(Attributes.storageClass(head.attributes()))) {
          return false;
        }
      }
    }
    return true;
  }

  @SuppressWarnings("UnusedException") // a failure has no cause
  private static List<SegmentNames.Name> parts(Found manifest) {
    try (BlockingBody body = new BlockingBody(manifest.body())) {
      byte[] stored = body.readAll(MAX_MANIFEST);
      byte[] list =
          manifest.attributes().contains(Attributes.CRYPTO)
              ? ManifestAppendix.listIn(stored)
              : stored;
      List<SegmentNames.Name> names = new ArrayList<>();
      SegmentNames.read(new ByteArrayInputStream(list), list.length, names::add);
      return names;
    } catch (IOException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "Its manifest cannot be read: " + e.getMessage());
    }
  }
}
