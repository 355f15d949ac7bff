package org.martlet.control.status;

import static org.martlet.control.status.StorageNodes.Reader.strict;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.http.Endpoint;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Figures;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.Rate;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.json.Lenient;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.jobs.Steering;
import org.martlet.control.operator.UserMistake;

/// One look at the jobs and services of a cluster, which can then be steered. Every process tells
/// its services, and one with a proxy tells the jobs.
///
/// - Threads: one.
public final class JobSurvey {
  private static final String NO_PROXY =
      "no proxy answers. One that runs by itself must be named in 'proxies' of cluster.toml";

  /// - Shape: as JSON, `docs/run/jobs.md`.
  ///
  /// @param missing what the list lacks, and why
  public record Listing(List<Line> jobs, List<String> missing) {}

  /// @param servers that run this service alike; none for a job of the cluster
  public record Line(@JsonUnwrapped JobStatus job, List<String> servers) {}

  private record Local(Endpoint server, JobStatus service) {}

  private final StorageNodes nodes;
  private final List<Local> services = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();
  private Optional<Endpoint> teller = Optional.empty();
  private boolean isAnswered;

  private JobSurvey(
      StorageNodes nodes, Collection<Endpoint> storage, Collection<Endpoint> proxies) {
    this.nodes = nodes;
    Set<String> instances = new HashSet<>();
    nodes
        .ask(
            Stream.concat(storage.stream(), proxies.stream()).toList(),
            "GET",
            JobsPage.PATH,
            strict(JobsPage.Report.class))
        .forEach(
            (server, reply) -> {
              Optional<JobsPage.Report> report = Optional.ofNullable(reply.message());
              isAnswered |= reply.status() != 0;
              if (report.isPresent()) {
                report.filter(one -> instances.add(one.instance())).ifPresent(r -> add(server, r));
              } else if (storage.contains(server)) {
                missing.add("the services of " + server + ": " + reply.fault());
              }
            });
  }

  /// Asks all servers.
  ///
  /// @throws UserMistake if none answers
  public static JobSurvey take(StorageNodes nodes) {
    // On a busy machine, a new JVM can use up the first wait for its own first connection.
    for (int attempt = 0; attempt < 2; attempt++) {
      JobSurvey survey = new JobSurvey(nodes, nodes.services().keySet(), nodes.cluster().proxies());
      if (survey.isAnswered) {
        return survey;
      }
    }
    throw new UserMistake("no server answers; 'martlet status' says why");
  }

  /// Asks the servers that have just answered.
  static JobSurvey of(
      StorageNodes nodes, Collection<Endpoint> storage, List<ProxyReading> proxies) {
    List<Endpoint> answering =
        proxies.stream()
            .filter(one -> one.status().node().reachable())
            .map(ProxyReading::proxy)
            .toList();
    return new JobSurvey(nodes, storage, answering);
  }

  MirrorOverview mirrors() {
    return teller
        .map(
            server ->
                nodes
                    .ask(List.of(server), "GET", JobsPage.MIRRORS, strict(MirrorOverview.class))
                    .get(server))
        .map(
            reply ->
                Optional.ofNullable(reply.message())
                    .orElseGet(() -> MirrorOverview.unknown(String.valueOf(reply.fault()))))
        .orElse(MirrorOverview.unknown(NO_PROXY));
  }

  /// The jobs that are not complete, the last check of the cluster, and paused services.
  List<Line> notable() {
    return list().jobs().stream()
        .filter(
            line ->
                line.servers().isEmpty()
                    ? (line.job().state() != State.DONE && line.job().state() != State.IDLE)
                        || line.job().name().equals(Fsck.KIND)
                    : line.job().state() == State.PAUSED || tellsOfDeadDisks(line.job()))
        .toList();
  }

  private static boolean tellsOfDeadDisks(JobStatus service) {
    return service.name().equals(JobStatus.DEAD_DISKS) && !service.note().isEmpty();
  }

  private void add(Endpoint server, JobsPage.Report report) {
    report.jobs().forEach(service -> services.add(new Local(server, service)));
    if (report.hasStored() && teller.isEmpty()) {
      teller = Optional.of(server);
    }
  }

  /// The jobs, then the services.
  public Listing list() {
    List<String> lacking = new ArrayList<>(missing);
    List<Line> lines = new ArrayList<>();
    try {
      List<JobStatus> jobs = askTeller("GET", JobsPage.STORED);
      jobs.stream()
          .sorted(Comparator.comparing(JobStatus::state).thenComparing(JobStatus::name))
          .forEach(job -> lines.add(new Line(job, List.of())));
      Findings.grouped(jobs.stream(), JobStatus::kind)
          .forEach(
              (kind, some) -> {
                if (some.size() >= StoredJobs.MAX_LISTED) {
                  lacking.add("jobs of the kind " + kind + " beyond the first " + some.size());
                }
              });
    } catch (IOException e) {
      lacking.add("the cluster's jobs: " + e.getMessage());
    }
    Findings.grouped(services.stream(), local -> Likeness.of(local.service())).values().stream()
        .map(JobSurvey::merged)
        .sorted(Comparator.comparing(line -> line.job().name()))
        .forEach(lines::add);
    return new Listing(lines, lacking);
  }

  /// What servers on one line have in common.
  private record Likeness(String name, boolean isPaused, Rate rate, JobStatus.Controls controls) {
    static Likeness of(JobStatus one) {
      return new Likeness(one.name(), one.state() == State.PAUSED, one.rate(), one.controls());
    }
  }

  private static Line merged(List<Local> alike) {
    List<JobStatus> all =
        alike.stream().map(Local::service).sorted(Comparator.comparing(JobStatus::state)).toList();
    JobStatus first = all.getFirst();
    return new Line(
        new JobStatus(
            first.name(),
            first.state(),
            all.stream().map(JobStatus::progress).reduce(Figures::beside).orElseThrow(),
            all.stream()
                .map(JobStatus::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse(""),
            first.rate(),
            first.controls()),
        alike.stream().map(local -> local.server().toString()).toList());
  }

  /// See [JobsPage#FSCK].
  ///
  /// @throws IllegalArgumentException if it is refused
  public FsckReport fsck(String method, String query) throws IOException {
    return askTeller(method, JobsPage.FSCK + "?" + query, FsckReport.class);
  }

  private List<JobStatus> askTeller(String method, String target) throws IOException {
    return askTeller(method, target, JobsPage.Report.class).jobs();
  }

  private <T> T askTeller(String method, String target, Class<T> type) throws IOException {
    Endpoint server = teller.orElseThrow(() -> new IOException(NO_PROXY));
    StorageNodes.Reply<T> reply =
        Objects.requireNonNull(
            nodes.ask(List.of(server), method, target, strict(type)).get(server));
    if (reply.status() == JobsPage.NO_SUCH_NAME || reply.status() == 400) {
      throw new IllegalArgumentException(
          String.valueOf(reply.fault()).replaceFirst("^it answers [0-9]+: ", ""));
    }
    return Optional.ofNullable(reply.message())
        .orElseThrow(() -> new IOException(server + ": " + reply.fault()));
  }

  /// Steers a job, or a service on all its servers.
  ///
  /// @return what has been done, and how long it lasts
  /// @throws IllegalArgumentException if there is no such job, or it does not offer that; nothing
  ///     has changed
  /// @throws IOException if it may not have reached all servers
  public String steer(Steering steering) throws IOException {
    List<Local> named =
        services.stream().filter(local -> local.service().name().equals(steering.name())).toList();
    if (named.isEmpty()) {
      return steering.told(askTeller("POST", steering.target()).getFirst());
    }
    List<Local> able =
        named.stream().filter(local -> steering.control(local.service()).possible()).toList();
    JobStatus sample = (able.isEmpty() ? named : able).getFirst().service();
    steering.check(sample);
    List<String> lacking = new ArrayList<>(missing);
    named.stream()
        .filter(local -> !able.contains(local) && steering.act() != Steering.Act.RESUME)
        .map(local -> local.server() + ": " + steering.control(local.service()).text())
        .forEach(lacking::add);
    nodes
        .ask(
            "POST",
            able.stream()
                .map(local -> new StorageNodes.Question(local.server(), steering.target())),
            (asked, json) -> Lenient.object(json))
        .forEach(
            (asked, reply) ->
                Optional.ofNullable(reply.fault())
                    .ifPresent(fault -> lacking.add(asked.server() + ": " + fault)));
    if (!lacking.isEmpty()) {
      throw new IOException(
          "it holds for the other servers, but not for " + String.join("; ", lacking));
    }
    return steering.told(sample);
  }
}
