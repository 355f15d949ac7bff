package org.martlet.cli.move;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.jobs.Progress.Amount;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.jobs.JobView;
import tools.jackson.databind.JsonNode;

/// What a proxy tells of a job that rewrites stored objects.
///
/// @param fields as they came, for `--json`
public record JobReport(Kind kind, JobView.Head head, Optional<JobView> job, JsonNode fields) {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final int LOOKS_PER_LINE = 20;

  private record Unknown(String state, String waiting) {}

  /// The words for a kind of job.
  ///
  /// @param none is shown if there is no job
  public record Kind(String title, String doing, String none) {
    public <P extends Record, B> JobReport ask(
        UserApi proxy, Operation<P, B, ?> operation, P parameters, B body) throws UserApi.Refused {
      JsonNode answer = proxy.callAsSent(operation, parameters, body);
      JobView.Head head = proxy.read(answer, JobView.Head.class);
      Optional<JobView> job =
          head.state().equals(JobView.Head.NO_JOB)
              ? Optional.empty()
              : Optional.of(proxy.read(answer, JobView.class));
      return new JobReport(this, head, job, answer);
    }

    /// For a job that the proxy cannot read.
    public JobReport unknown(String why) {
      return new JobReport(
          new Kind(title, doing, "unknown: " + why),
          new JobView.Head("unknown", null),
          Optional.empty(),
          Json.MAPPER.valueToTree(new Unknown("unknown", why)));
    }

    /// The progress in one line.
    String summary(JobView job, AccountNames accounts) {
      return Sheet.shown(
          step(job, accounts)
              + "; done "
              + amount(job.done())
              + (job.pass() == 0 ? "" : "; left " + left(job)));
    }

    private String step(JobView job, AccountNames accounts) {
      if (!job.state().equals("running")) {
        return job.state().equals("done") && job.failed() > 0 ? "incomplete" : job.state();
      }
      if (!job.waiting().isEmpty()) {
        return "waiting: " + accounts.shownIn(job.waiting());
      }
      return switch (job.pass()) {
        case 0 -> "counting";
        case 1 -> doing;
        default -> "checking, pass " + job.pass();
      };
    }
  }

  /// Prints the progress while the job runs. The job waits for storage servers, and so does this.
  public <P extends Record> JobReport awaitEnd(
      UserApi proxy,
      Operation<P, None, ?> show,
      P parameters,
      AccountNames accounts,
      PrintWriter out)
      throws UserApi.Refused {
    JobReport report = this;
    for (int look = 1; report.is("running"); look++) {
      if (look % LOOKS_PER_LINE == 0) {
        out.println(kind.summary(report.job.orElseThrow(), accounts));
        out.flush();
      }
      Pause.of(LOOK);
      try {
        report = kind.ask(proxy, show, parameters, None.NONE);
      } catch (UserApi.Refused e) {
        if (e.status() != 503) {
          throw e;
        }
      }
    }
    return report;
  }

  public boolean is(String state) {
    return head.state().equals(state);
  }

  public long failed() {
    return job.map(JobView::failed).orElse(0L);
  }

  public Sheet addTo(Sheet sheet, AccountNames accounts) {
    sheet.section(kind.title);
    if (job.isEmpty()) {
      return sheet.line(kind.none);
    }
    JobView view = job.get();
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("scope", accounts.shownIn(view.scope()));
    rows.put("state", kind.step(view, accounts));
    rows.put(view.pass() == 0 ? "counted" : "done", amount(view.done()));
    if (view.pass() > 0 && !is("done")) {
      rows.put("left", left(view));
    }
    // A stop or a kill loses the count of the last seconds.
    Amount moved = Objects.requireNonNullElse(view.moved(), Amount.ZERO);
    rows.put(
        "rewritten", "at least " + amount(Objects.requireNonNullElse(view.encrypted(), moved)));
    rows.put("failed", Words.count(view.failed()));
    sheet.rows(rows);
    view.failures().forEach(failure -> sheet.line(accounts.shownIn(failure)));
    return sheet;
  }

  private static String left(JobView job) {
    Long seconds = job.secondsLeft();
    return amount(job.left()) + (seconds == null ? "" : ", ETA " + Words.duration(seconds));
  }

  private static String amount(Amount amount) {
    return Words.count(amount.objects())
        + (amount.objects() == 1 ? " object, " : " objects, ")
        + Words.size(amount.bytes());
  }
}
