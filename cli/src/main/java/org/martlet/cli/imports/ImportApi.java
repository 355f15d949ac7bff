package org.martlet.cli.imports;

import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.jobs.imports.BucketPair;
import org.martlet.jobs.imports.Finding;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Limits;
import org.martlet.jobs.imports.RemoteImport;
import org.martlet.jobs.imports.RemoteImport.OpenBucket;
import org.martlet.jobs.imports.RemoteImport.OpenBuckets;
import org.martlet.jobs.imports.Selection;
import org.martlet.jobs.imports.Tally;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.jobs.ImportRequests;
import org.martlet.proxyserver.jobs.ImportRequests.BucketsAfter;
import org.martlet.proxyserver.jobs.ImportRequests.OfRemote;
import org.martlet.storageservice.container.BucketImport;

/// The operations on one remote's import, with their pages.
record ImportApi(UserApi proxy, String remote) {
  private static final Duration AFTER_OUTAGE = Duration.ofSeconds(2);
  private static final Duration LINE = Duration.ofSeconds(10);
  private static final int MAX_REQUEST_BYTES = 60_000;

  /// @param state `ENDED` only asks for their repair
  void open(List<BucketPair> pairs, BucketImport.State state) throws Refused {
    var opening =
        new ImportRequests.Opening(
            pairs, state == BucketImport.State.ATTACHED, state == BucketImport.State.ENDED);
    if (pairs.size() > RemoteImport.MAX_BUCKETS
        || (pairs.size() > 1 && Json.bytes(opening).length > MAX_REQUEST_BYTES)) {
      open(pairs.subList(0, pairs.size() / 2), state);
      open(pairs.subList(pairs.size() / 2, pairs.size()), state);
    } else if (!pairs.isEmpty()) {
      proxy.call(ImportRequests.OPEN, new OfRemote(remote), opening);
    }
  }

  ImportStatus copy(Selection selection, Limits.LimitChange limits, boolean removes)
      throws Refused {
    return proxy.call(
        ImportRequests.COPY,
        new OfRemote(remote),
        new ImportRequests.CopyOrder(Optional.of(selection), Optional.of(limits), removes));
  }

  ImportStatus verify(Selection selection, Limits.LimitChange limits, boolean bytes)
      throws Refused {
    return proxy.call(
        ImportRequests.VERIFY,
        new OfRemote(remote),
        new ImportRequests.VerifyOrder(Optional.of(selection), Optional.of(limits), bytes));
  }

  Optional<ImportStatus> status() throws Refused {
    return proxy.call(ImportRequests.SHOW, new ImportRequests.Look(remote, false)).last();
  }

  List<OpenBucket> buckets() throws Refused {
    return all(ImportRequests.BUCKETS, None.NONE);
  }

  <B> List<OpenBucket> all(Operation<BucketsAfter, B, OpenBuckets> operation, B body)
      throws Refused {
    List<OpenBucket> all = new ArrayList<>();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      OpenBuckets page = proxy.call(operation, new BucketsAfter(remote, next.get()), body);
      all.addAll(page.buckets());
      next = page.next();
    }
    return all;
  }

  /// Prints the progress until the pass ends. The job waits for storage servers, and so does this.
  ImportStatus awaitEnd(ImportStatus begun, PrintWriter progress) throws Refused {
    ImportStatus status = begun;
    Stopwatch silent = Stopwatch.createStarted();
    while (!status.hasEnded()) {
      try {
        status =
            proxy
                .call(ImportRequests.SHOW, new ImportRequests.Look(remote, true))
                .last()
                .filter(now -> now.pass() == begun.pass())
                .orElseThrow(
                    () ->
                        new Refused(
                            409,
                            "Another command has replaced this pass. See 'martlet import status "
                                + remote
                                + "'."));
      } catch (Refused e) {
        if (e.status() != 503) {
          throw e;
        }
        Pause.of(AFTER_OUTAGE);
      } catch (UserMistake e) {
        throw new UserMistake(e.getMessage() + ". The job goes on. " + howToFollow(), e);
      }
      if (silent.elapsed().compareTo(LINE) >= 0) {
        silent.reset().start();
        progress.println(ImportSheet.line(status));
        progress.flush();
      }
    }
    return status;
  }

  String howToFollow() {
    return "Follow it with 'martlet import status " + remote + " --wait'.";
  }

  /// Writes lines of JSON: the status, and then each finding.
  void report(ImportStatus status, Optional<Path> given, PrintWriter told) throws Refused {
    Path file = given.orElse(Path.of("import-" + remote + "-" + status.pass() + ".jsonl"));
    long named = 0;
    try (var lines = Files.newBufferedWriter(file)) {
      lines.write(Json.text(status) + "\n");
      for (Optional<Long> next = Optional.of(0L); next.isPresent(); ) {
        var page =
            proxy.call(
                ImportRequests.REPORT,
                new ImportRequests.FindingsAfter(remote, status.pass(), next.get()));
        for (Finding finding : page.findings()) {
          lines.write(Json.text(finding) + "\n");
          named++;
        }
        next = page.next();
      }
    } catch (IOException e) {
      throw new UserMistake(
          "cannot write %s: %s. Repeat the command with --report FILE in another directory. Until the next pass, 'martlet import status %s --report FILE' has the report, too"
              .formatted(file, Failures.inWords(e), remote),
          e);
    }
    told.println(
        "The report is in "
            + file
            + (named < status.tally().found()
                ? "; it names " + Words.count(named) + " of the findings."
                : "."));
  }

  /// The end of an import discards the report with their names.
  void mustLeaveNothingOut(ImportStatus status) throws Refused {
    Tally tally = status.tally();
    if (tally.problems() == 0) {
      stopFor(
          tally.conflicts(),
          "changes here hide later writes at the source",
          "Write or delete each here again as it should be, or keep this side and finish with --verified.");
      stopFor(
          tally.unserved(),
          "the source lists objects that it does not serve",
          "If they have expired, finish with --verified.");
      stopFor(
          tally.leftovers(),
          "the source no longer lists objects that are still here",
          "Delete them here, or keep them and finish with --verified. 'martlet import run --remove-leftovers' removes those that have no lock, unless the report says why they stay.");
    }
  }

  private void stopFor(long count, String reason, String advice) throws Refused {
    if (count > 0) {
      throw new Refused(
          409,
          "The import stays open, because %s. 'martlet import status %s --report FILE' has the names. %s"
              .formatted(reason, remote, advice));
    }
  }

  void mustBeComplete(ImportStatus status) throws Refused {
    if (status.tally().problems() > 0) {
      throw new Refused(
          409,
          "Not everything is here. 'martlet import status %s --report FILE' has the names, and 'martlet import run' tries them again."
              .formatted(remote));
    }
  }
}
