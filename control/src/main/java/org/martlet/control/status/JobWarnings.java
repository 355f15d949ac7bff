package org.martlet.control.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.job.JobStatus;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.JobSurvey.Line;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.hold.Hold;

/// Paused and failed jobs. They are notes, since an operator may leave one for good, and a tenant
/// can make one fail. A paused service is a warning; replication has its own.
final class JobWarnings {
  /// The jobs beyond these are only in the list.
  private static final int NAMED = 10;

  private JobWarnings() {}

  static void find(List<Line> lines, Findings found) {
    lines.stream()
        .map(Line::job)
        .filter(job -> job.kind().equals(Fsck.KIND) && job.progress().errors() > 0)
        .forEach(job -> addDamage(job, found));
    lines.stream()
        .filter(line -> !line.servers().isEmpty())
        .filter(line -> !line.job().name().equals(JobStatus.REPLICATION))
        .forEach(line -> add(line.job(), Level.WARNING, Findings.some(line.servers()), found));
    lines.stream()
        .filter(line -> line.servers().isEmpty())
        .limit(NAMED)
        .forEach(line -> add(line.job(), Level.NOTE, "jobs", found));
  }

  static void findLongImport(Hold oldest, HealthConfig health, Instant now, Findings found) {
    Duration open = Duration.between(oldest.since().toInstant(), now);
    if (oldest.kind().equals(Hold.STOPPED)) {
      found.add(
          Problem.IMPORT_OPEN,
          Level.WARNING,
          "jobs",
          "the import of %s from %s was stopped by hold_limit: what was not copied by then is missing here"
              .formatted(oldest.bucket(), oldest.holderName()),
          Remedy.anywhere(
              "martlet import verify names what is missing. After the import's end, martlet import run --again with this --bucket copies that, and may bring back what was deleted here. To end it",
              BucketImport.cancelCommand(oldest.holderName(), oldest.bucket())));
    } else if (open.compareTo(health.importWarning()) > 0) {
      found.add(
          Problem.IMPORT_OPEN,
          Level.WARNING,
          "jobs",
          "the import from %s has been open for %s: its buckets keep their tombstones, and their lifecycle rules rest. It is stopped after %s"
              .formatted(
                  oldest.holder(),
                  Words.duration(open.toSeconds()),
                  Words.duration(health.holdLimit().toSeconds())),
          Remedy.anywhere(
              "if it needs longer, raise import_warning and hold_limit in [health] of cluster.toml. Otherwise give it up with martlet import cancel, or finish it",
              "martlet import finish " + quoted(oldest.holder())));
    }
  }

  private static void add(JobStatus job, Level level, String about, Findings found) {
    String resume = "martlet jobs resume " + quoted(job.name());
    if (job.state() == JobStatus.State.PAUSED) {
      found.add(
          Problem.JOB_PAUSED,
          level,
          about,
          job.name() + " is paused",
          Remedy.anywhere("unless the pause is still wanted, end it", resume));
    } else if (job.state() == JobStatus.State.FAILED && !job.kind().equals(Fsck.KIND)) {
      found.add(
          Problem.JOB_FAILED,
          level,
          about,
          "%s has ended, and %s failed; the first: %s"
              .formatted(
                  job.name(),
                  Words.count(job.progress().errors(), "object has", "objects have"),
                  job.note()),
          Remedy.anywhere("the proxies' logs name all. Remove the cause, and try again", resume));
    }
  }

  private static void addDamage(JobStatus check, Findings found) {
    String bucket = check.name().substring(Fsck.KIND.length());
    String command = bucket.isEmpty() ? "martlet fsck" : "martlet fsck " + quoted(bucket);
    found.add(
        Problem.FSCK_DAMAGE,
        Level.CRITICAL,
        "objects",
        "%s has found damage in %s: %s"
            .formatted(
                check.name(),
                Words.count(check.progress().errors(), "place", "places"),
                check.note()),
        Remedy.anywhere(
            command
                + " --last names them. Store lost versions again, or delete them. Then check again, which also mends the listings",
            command + " --repair"));
  }

  /// For a shell: tenants choose the names of buckets.
  static String quoted(String name) {
    return name.matches("[\\w./-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
  }
}
