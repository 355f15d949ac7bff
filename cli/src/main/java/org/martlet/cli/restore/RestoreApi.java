package org.martlet.cli.restore;

import com.google.common.collect.Comparators;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import org.martlet.jobs.restore.Restore;
import org.martlet.jobs.restore.RestorePage;
import org.martlet.jobs.restore.RestoreStep;
import org.martlet.jobs.restore.RestoreTally;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.jobs.RestoreRequests;

/// The operations on one bucket's restores, with their pages.
record RestoreApi(UserApi proxy, String account, String bucket) {

  private static final Duration FIRST_LOOK = Duration.ofMillis(100);
  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration LINE = Duration.ofSeconds(10);

  /// A plan or a report.
  interface Steps {
    RestorePage after(String marker) throws Refused;

    default RestoreTally each(Consumer<RestoreStep> reader) throws Refused {
      RestoreTally tally = RestoreTally.ZERO;
      for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
        RestorePage page = after(next.get());
        page.steps().forEach(reader);
        tally = tally.plus(page);
        next = page.next();
      }
      return tally;
    }
  }

  RestoreRequests.Overview overview(String prefix) throws Refused {
    return proxy.call(RestoreRequests.LIST, new RestoreRequests.OfPrefix(account, bucket, prefix));
  }

  Steps plan(Instant to, String prefix) {
    return after ->
        proxy.call(
            RestoreRequests.PLAN,
            new RestoreRequests.ToTime(account, bucket, to.toString(), prefix, after));
  }

  Steps steps(Operation<RestoreRequests.StepsAfter, None, RestorePage> which, int number) {
    return after ->
        proxy.call(which, new RestoreRequests.StepsAfter(account, bucket, number, after));
  }

  Restore start(Instant to, String prefix) throws Refused {
    return proxy.call(
        RestoreRequests.START,
        new RestoreRequests.OfBucket(account, bucket),
        new RestoreRequests.Wanted(to.toString(), prefix));
  }

  Restore call(Operation<RestoreRequests.Numbered, None, Restore> operation, int number)
      throws Refused {
    return proxy.call(operation, new RestoreRequests.Numbered(account, bucket, number));
  }

  void resumeLifecycle() throws Refused {
    proxy.call(RestoreRequests.RESUME_LIFECYCLE, new RestoreRequests.OfBucket(account, bucket));
  }

  /// The job waits for storage servers, and so does this.
  Restore awaitEnd(Restore begun, PrintWriter progress) throws Refused {
    Restore restore = begun;
    Duration waited = Duration.ZERO;
    for (long lines = 0; !restore.hasEnded(); ) {
      if (waited.dividedBy(LINE) > lines) {
        lines++;
        progress.println(RestoreLines.progress(restore));
        progress.flush();
      }
      Duration pause = Comparators.min(LOOK, FIRST_LOOK.plus(waited.dividedBy(50)));
      Pause.of(pause);
      waited = waited.plus(pause);
      try {
        restore = call(RestoreRequests.SHOW, begun.number());
      } catch (Refused e) {
        if (e.status() != 503) {
          throw e;
        }
      } catch (UserMistake e) {
        throw new UserMistake(e.getMessage() + ". The restore goes on; --status shows it", e);
      }
    }
    return restore;
  }
}
