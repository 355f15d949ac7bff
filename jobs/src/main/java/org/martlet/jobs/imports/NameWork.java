package org.martlet.jobs.imports;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.martlet.common.http.PercentCoding;
import org.martlet.jobs.Progress.Amount;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.UnreadCopyFailure;
import org.martlet.storageservice.copy.ByteSample;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.ContentCounts;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;
import org.martlet.storageservice.copy.Leftover;
import org.martlet.storageservice.copy.NameCopy;
import org.martlet.storageservice.copy.UnlistedNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies or compares one name. What still fails after a few attempts becomes a finding, so that no
/// object holds up the rest.
///
/// - Errors: an [Obstacle] if the whole source fails, or the cluster is full.
/// - Threads: any; blocks.
///
/// @param pause between two attempts
record NameWork(Sides sides, Throttle throttle, ByteSample sample, Duration pause) {
  private static final Logger LOG = LoggerFactory.getLogger(NameWork.class);
  private static final int ATTEMPTS = 3;

  private interface Attempt {
    Tally with(Source source) throws SourceFault, InterruptedException;
  }

  private interface OfVersion {
    Tally run(ListedVersion version) throws SourceFault, InterruptedException;
  }

  /// @param isThorough see `NameCopy.repair`
  Tally copy(SourceName name, boolean isThorough) throws InterruptedException {
    AtomicBoolean isNew = new AtomicBoolean();
    Tally tally =
        attempt(
            name,
            source -> {
              Copied copied = sides.copy(name, source);
              isNew.set(copied.present() + copied.changedHere() == 0);
              return Tally.of(copied);
            });
    // A failure may concern only one of several versions.
    boolean isOver = isNew.get() || (tally.problems() > 0 && name.amount().objects() == 1);
    return isOver ? tally : tally.plus(repair(name, isThorough));
  }

  boolean mayHaveParts(SourceName name) {
    try {
      Source.Api api = sides.source(name.of()).api();
      return !name.isWhole()
          || name.versions().stream().anyMatch(version -> NameCopy.mayHaveParts(version, api));
    } catch (SourceFault unknown) {
      return true;
    }
  }

  /// A version that fails keeps no other one from its bytes.
  Tally repair(SourceName name, boolean isThorough) throws InterruptedException {
    return attempt(
        name,
        source ->
            each(
                name,
                source,
                version ->
                    attempt(
                        name,
                        paced ->
                            Tally.of(sides.repair(name.bucket(), paced, version, isThorough)))));
  }

  Tally compare(SourceName name, Depth depth) throws InterruptedException {
    return attempt(
        name,
        source ->
            each(
                name,
                source,
                version ->
                    tally(name, version, sides.compare(name.bucket(), source, version, depth))));
  }

  /// Copies and compares, or only compares, a name that only a client's read has revealed.
  Tally unlisted(SourceName name, boolean copies, Depth depth) throws InterruptedException {
    return attempt(
        name,
        source -> {
          Optional<ListedVersion> current = UnlistedNames.current(source, name.of(), name.name());
          if (current.isEmpty()) {
            return Tally.ZERO;
          }
          Amount amount = new Amount(1, current.get().size());
          var whole =
              new SourceName(
                  name.bucket(), name.of(), "", name.name(), List.of(current.get()), amount);
          Tally tally = Tally.of(amount).plus(copies ? copy(whole, true) : Tally.ZERO);
          return tally.problems() > 0
              ? tally
              : tally
                  .plus(compare(whole, depth))
                  .plus(
                      name.finding(
                          Finding.Kind.ALTERED,
                          "",
                          "The source serves it, but does not list it. Only its current version comes."));
        });
  }

  /// No later attempt finds what is removed. The log names it, too, since a turn can end before it
  /// has stored its findings.
  Tally leftovers(SourceName name, boolean removes) throws InterruptedException {
    AtomicReference<Tally> kept = new AtomicReference<>(Tally.ZERO);
    AtomicReference<Tally> removed = new AtomicReference<>(Tally.ZERO);
    Consumer<Leftover> count =
        one -> {
          if (one.isRemoved()) {
            LOG.info(
                "the import has removed {}/{}, version {}",
                name.bucket(),
                PercentCoding.encodePath(name.name()),
                one.id());
          }
          Finding.Kind kind = one.isRemoved() ? Finding.Kind.REMOVED : Finding.Kind.LEFTOVER;
          (one.isRemoved() ? removed : kept)
              .accumulateAndGet(name.finding(kind, one.id(), one.detail()), Tally::plus);
        };
    Tally rest =
        attempt(
            name,
            source -> {
              kept.set(Tally.ZERO);
              sides.leftovers(name, source, removes, count);
              return requireNonNull(kept.get());
            });
    return rest.plus(requireNonNull(removed.get()));
  }

  private Tally each(SourceName name, Source source, OfVersion work)
      throws SourceFault, InterruptedException {
    Tally tally = Tally.ZERO;
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      VersionPage page =
          name.isWhole()
              ? new VersionPage(name.versions(), List.of(), Optional.empty())
              : source.versionsOf(name.of().bucket(), name.name(), next.get(), Source.MAX_PAGE);
      for (ListedVersion version : page.versions()) {
        throttle.check();
        tally = tally.plus(work.run(version));
      }
      next = page.next();
    }
    return tally;
  }

  private static Tally tally(SourceName name, ListedVersion version, Comparison result) {
    String id = version.id().orElse(ListedVersion.NULL);
    return Tally.of(result.content(), result.notes())
        .plus(
            switch (result.kind()) {
              case EQUAL -> Tally.ZERO;
              case ALTERED -> name.finding(Finding.Kind.ALTERED, id, result.detail());
              case CHANGED_HERE -> name.finding(Finding.Kind.CHANGED_HERE, id, result.detail());
              case CONFLICT -> name.finding(Finding.Kind.CONFLICT, id, result.detail());
              case UNSERVED -> name.finding(Finding.Kind.UNSERVED, id, result.detail());
              case MISSING -> name.finding(Finding.Kind.MISSING, id, result.detail());
              case DIFFERENT -> name.finding(Finding.Kind.DIFFERENT, id, result.detail());
            });
  }

  private Tally attempt(SourceName name, Attempt attempt) throws InterruptedException {
    for (int made = 1; isWanted(name); made++) {
      throttle.check();
      try {
        return attempt.with(new PacedSource(sides.source(name.of()), throttle));
      } catch (Obstacle ofAll) {
        throw ofAll;
      } catch (SourceFault | RuntimeException problem) {
        throttle.check();
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (!mayPass(problem, name) || made == ATTEMPTS) {
          String reason = Obstacle.inWords(problem);
          LOG.warn(
              "the import of {}/{} fails: {}",
              name.bucket(),
              PercentCoding.encodePath(name.name()),
              reason);
          Tally failed = name.finding(Finding.Kind.FAILED, "", reason);
          return problem instanceof UnreadCopyFailure
              ? failed.plus(Tally.of(ContentCounts.DAMAGED, List.of()))
              : failed;
        }
        Thread.sleep(pause);
      }
    }
    return Tally.ZERO;
  }

  /// False if the bucket was deleted, or its import has ended, since the name was listed.
  private boolean isWanted(SourceName name) {
    return sides
        .known(name.of().remote(), name.bucket())
        .filter(now -> now.isOpen() || !name.of().isOpen())
        .isPresent();
  }

  private boolean mayPass(Exception problem, SourceName name) throws InterruptedException {
    if (problem instanceof SourceFault fault) {
      return fault.kind() == SourceFault.Kind.NOT_UNDERSTOOD
          || (fault.kind() == SourceFault.Kind.UNAVAILABLE && bothList(name));
    }
    return problem instanceof Failure failure
        && switch (failure.kind()) {
          case FULL -> throw new Obstacle(failure);
          case UNAVAILABLE -> bothList(name);
          case RIVAL, CONFLICT, WRONG_DIGEST -> true;
          default -> false;
        };
  }

  /// Tells an outage, for which it throws, from one object's fault.
  private boolean bothList(SourceName name) throws InterruptedException {
    try {
      sides.rows(name.bucket(), "", 1);
      sides.source(name.of()).versions(name.of().bucket(), "", "", VersionMarker.START, 1);
      return true;
    } catch (SourceFault fault) {
      if (fault.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw new Obstacle(fault);
      }
      return false;
    }
  }
}
