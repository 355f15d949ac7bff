package org.martlet.jobs.imports;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.PercentCoding;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.Comparison;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies or compares one name. What still fails after a few attempts becomes a finding, so that no
/// object holds up the rest.
///
/// - Errors: an [Obstacle] if the whole source fails, or the cluster is full.
/// - Threads: any; blocks.
///
/// @param pause between two attempts
record NameWork(Sides sides, Throttle throttle, Duration pause) {
  private static final Logger LOG = LoggerFactory.getLogger(NameWork.class);
  private static final int ATTEMPTS = 3;

  private interface Attempt {
    Tally with(Source source) throws SourceFault, InterruptedException;
  }

  Tally copy(SourceName name) throws InterruptedException {
    return attempt(name, source -> Tally.of(sides.copy(name, source)));
  }

  Tally compare(SourceName name, boolean bytes) throws InterruptedException {
    return attempt(
        name,
        source -> {
          if (name.isWhole()) {
            return compare(name, name.versions(), source, bytes);
          }
          Tally tally = Tally.ZERO;
          for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
            VersionPage page =
                source.versionsOf(name.of().bucket(), name.name(), next.get(), Source.MAX_PAGE);
            tally = tally.plus(compare(name, page.versions(), source, bytes));
            next = page.next();
          }
          return tally;
        });
  }

  private Tally compare(SourceName name, List<ListedVersion> versions, Source source, boolean bytes)
      throws SourceFault, InterruptedException {
    Tally tally = Tally.ZERO;
    for (ListedVersion version : versions) {
      throttle.check();
      Comparison result = sides.compare(name.bucket(), source, version, bytes);
      String id = version.id().orElse(ListedVersion.NULL);
      tally =
          tally.plus(
              switch (result.kind()) {
                case EQUAL -> Tally.ZERO;
                case CHANGED_HERE -> Tally.CHANGED_HERE;
                case UNSERVED -> name.finding(Finding.Kind.UNSERVED, id, result.detail());
                case MISSING -> name.finding(Finding.Kind.MISSING, id, result.detail());
                case DIFFERENT -> name.finding(Finding.Kind.DIFFERENT, id, result.detail());
              });
    }
    return tally;
  }

  private Tally attempt(SourceName name, Attempt attempt) throws InterruptedException {
    for (int made = 1; sides.open(name.of().remote(), name.bucket()).isPresent(); made++) {
      throttle.check();
      try {
        return attempt.with(new PacedSource(sides.source(name.of()), throttle));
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
          return name.finding(Finding.Kind.FAILED, "", reason);
        }
        Thread.sleep(pause);
      }
    }
    return Tally.ZERO;
  }

  private boolean mayPass(Exception problem, SourceName name) throws InterruptedException {
    if (problem instanceof SourceFault fault) {
      return fault.kind() == SourceFault.Kind.UNAVAILABLE && bothList(name);
    }
    return problem instanceof Failure failure
        && switch (failure.kind()) {
          case FULL, OLD_FORMAT -> throw new Obstacle(failure);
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
