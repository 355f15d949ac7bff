package org.martlet.proxyserver.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.martlet.jobs.Job;
import org.martlet.jobs.Progress;
import org.martlet.jobs.Progress.Amount;

/// What the JSON APIs tell of a job that rewrites stored objects.
///
/// @param encrypted only for the job that encrypts, as is `encryptsNewObjects`
/// @param moved only for a job that moves
/// @param policy of its bucket; only if the request names that
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JobView(
    String state,
    boolean complete,
    String scope,
    int pass,
    Amount done,
    Amount left,
    @Nullable Amount encrypted,
    @Nullable Amount moved,
    @Nullable Long secondsLeft,
    String waiting,
    long failed,
    List<String> failures,
    @Nullable Boolean encryptsNewObjects,
    @Nullable String policy)
    implements JobAnswer {
  /// What every response has; all of it if there is no job.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Head(String state, @Nullable String policy) implements JobAnswer {
    public static final String NO_JOB = "none";
  }

  static JobView encrypting(Job job, boolean encryptsNewObjects) {
    return of(job, encryptsNewObjects, null);
  }

  static JobView moving(Job job, @Nullable String policy) {
    return of(job, null, policy);
  }

  private static JobView of(
      Job job, @Nullable Boolean encryptsNewObjects, @Nullable String policy) {
    Progress progress = job.progress();
    boolean encrypts = encryptsNewObjects != null;
    OptionalLong seconds =
        job.isRunning() && progress.waiting().isEmpty()
            ? progress.secondsLeft()
            : OptionalLong.empty();
    return new JobView(
        job.state().name().toLowerCase(Locale.ROOT),
        job.isComplete(),
        job.order().scope(),
        progress.pass(),
        progress.tally().seen(),
        job.state() == Job.State.DONE ? Amount.ZERO : progress.left(),
        encrypts ? progress.allRewritten() : null,
        encrypts ? null : progress.allRewritten(),
        seconds.isPresent() ? (Long) seconds.getAsLong() : null,
        progress.waiting(),
        progress.tally().failed(),
        progress.tally().failures(),
        encryptsNewObjects,
        policy);
  }
}
