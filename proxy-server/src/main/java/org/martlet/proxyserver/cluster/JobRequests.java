package org.martlet.proxyserver.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Json;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.jobs.Steering;
import org.martlet.control.status.JobSurvey;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.RequestAudit;

/// Lists and steers the cluster's jobs and background services.
public record JobRequests(ClusterFacts cluster) {
  public static final Operation<Paging, None, JobPage> LIST =
      Operation.read(
              "listJobs",
              "GET /jobs",
              Right.OBSERVER,
              "Jobs and background services, with their progress. In pages if limit or after is given.")
          .with(Paging.class)
          .returns(JobPage.class);
  public static final Operation<None, JobName, Steered> PAUSE =
      Operation.change(
              "pauseJob",
              "POST /jobs/pause",
              Right.OPERATOR,
              "job:Pause",
              "Pauses a job or a service.")
          .takes(JobName.class)
          .returns(Steered.class);
  public static final Operation<None, JobName, Steered> RESUME =
      Operation.change(
              "resumeJob",
              "POST /jobs/resume",
              Right.OPERATOR,
              "job:Resume",
              "Resumes a job or a service, or starts a failed job again.")
          .takes(JobName.class)
          .returns(Steered.class);
  public static final Operation<None, JobRate, Steered> SET_RATE =
      Operation.change(
              "setJobRate",
              "POST /jobs/rate",
              Right.OPERATOR,
              "job:SetRate",
              "Changes the given limits of a job or a service.")
          .takes(JobRate.class)
          .returns(Steered.class);
  static final Operation<None, None, None> RESUME_REPLICATION =
      Operation.change(
          "resumeReplication",
          "POST /cluster/resume-replication",
          Right.OPERATOR,
          "replication:Resume",
          "Resumes replication on all servers.");

  /// @param missing what the whole list lacks, and why
  public record JobPage(
      List<JobSurvey.Line> jobs,
      List<String> missing,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> next) {}

  public record JobName(String name) {}

  public record JobRate(String name, Rate rate) {}

  /// @param told what has been done, and how long it lasts
  public record Steered(String told) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        LIST.to(call -> list(call.parameters())),
        PAUSE.to(call -> steer(call, Steering.Act.PAUSE, call.body().name, Rate.NONE)),
        RESUME.to(call -> steer(call, Steering.Act.RESUME, call.body().name, Rate.NONE)),
        SET_RATE.to(call -> steer(call, Steering.Act.RATE, call.body().name, call.body().rate)),
        RESUME_REPLICATION.to(
            call ->
                ControlErrors.done(
                    call.changes(""), () -> cluster.resumeReplication(call.by().id()))));
  }

  private JobPage list(Paging paging) {
    JobSurvey.Listing all = ControlErrors.asked(cluster::jobs);
    Paging.Slice<JobSurvey.Line> some = paging.ifAsked(all.jobs(), JobRequests::position);
    return new JobPage(some.items(), all.missing(), some.next());
  }

  /// A service has several lines if its servers differ.
  private static String position(JobSurvey.Line line) {
    return line.job().name()
        + line.servers().stream().min(Comparator.naturalOrder()).map("@"::concat).orElse("");
  }

  private Steered steer(AdminCall<?, ?> call, Steering.Act act, String name, Rate rate) {
    RequestAudit entry = call.changes(name);
    if (act == Steering.Act.RATE) {
      entry.detail("rate", Json.text(rate));
    }
    return new Steered(
        ControlErrors.audited(entry, () -> cluster.steer(new Steering(act, name, rate))));
  }
}
