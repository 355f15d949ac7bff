package org.martlet.storageservice.mirror;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;

/// The first versions that each mirror could not send for a lasting reason. Every walk tries them
/// again.
///
/// - Cost: once a list has overflowed, a further refusal only reads it.
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public record MirrorRefusals(SmallObjects objects) {
  private static final int ATTEMPTS = 20;

  /// @param more whether others have found no room, so that only a deep walk finds them
  public record Refusals(List<MirrorFinding> listed, boolean more) {
    static final Refusals NONE = new Refusals(List.of(), false);

    private Refusals with(MirrorFinding one) {
      if (listed.stream().anyMatch(one::isAboutSame)) {
        return this;
      }
      return listed.size() < MirrorFinding.MAX_LISTED
          ? new Refusals(Stream.concat(listed.stream(), Stream.of(one)).toList(), more)
          : new Refusals(listed, true);
    }
  }

  public Refusals of(Mirror mirror) throws InterruptedException {
    return document(mirror).read().orElse(Refusals.NONE);
  }

  public void add(Subject subject, String reason) throws InterruptedException {
    add(subject.mirror(), List.of(MirrorFinding.of(subject.name(), subject.version(), reason)));
  }

  public void add(Mirror mirror, Collection<MirrorFinding> found) throws InterruptedException {
    change(
        mirror,
        old -> {
          Refusals next = old;
          for (MirrorFinding one : found) {
            next = next.with(one);
          }
          return next;
        });
  }

  /// Takes out those that are no longer refused.
  ///
  /// @param findsAll whether a deep walk follows
  public void remove(Mirror mirror, Collection<MirrorFinding> mended, boolean findsAll)
      throws InterruptedException {
    change(
        mirror,
        old ->
            new Refusals(
                old.listed.stream().filter(one -> !mended.contains(one)).toList(),
                old.more && !findsAll));
  }

  /// For a mirror that has ended.
  public void forget(String id) throws InterruptedException {
    objects.delete(id);
  }

  private void change(Mirror mirror, UnaryOperator<Refusals> change) throws InterruptedException {
    document(mirror)
        .update(
            ATTEMPTS,
            () -> Failure.unavailable("others keep changing the mirror's refusals"),
            stored -> {
              Refusals old = stored.orElse(Refusals.NONE);
              return Optional.of(change.apply(old)).filter(next -> !next.equals(old));
            });
  }

  private StoredDocument<Refusals> document(Mirror mirror) {
    return new StoredDocument<>(
        objects, mirror.id(), stored -> Json.read(stored, Refusals.class), Json::bytes);
  }
}
