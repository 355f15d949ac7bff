package org.martlet.launcher.store.steps;

import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.launcher.store.model.Reads;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Census;
import org.martlet.launcher.store.world.Site;

/// The last two steps of a seed.
record Ending(Stage stage) {
  /// What a cluster keeps for itself, whatever it has stored; and what restores remember "for a
  /// year".
  private static final Pattern KEPT =
      Pattern.compile(
          "/\\.(cluster|users|encryption|fsck"
              + "|mirrors/queues/census|mirrors/gaps/all|restores/jobs/choices).*");

  private static final String LAST_VAULT = "/" + Buckets.VAULT + "-last";
  private static final List<String> MODES = List.of(LockCalls.COMPLIANCE, LockCalls.GOVERNANCE);

  /// Heals, lets 40 days pass, and reads everything again.
  void age(Step step) throws IOException {
    settle(step);
    new Losses(stage).removeStrandedRows();
    stage.services.live(Duration.ofDays(40), () -> false);
    stage.jobs.finish();
    stage.mirror.finish();
    stage.comparison.all(Comparison.Rigour.SETTLED);
    stage.trials.checkLasting();
    stage.uploads.checkNoSpareParts(leftovers());
    stage.health.check("--bytes");
    new Salvaging(stage).compare();
  }

  /// After each step. Martlet stops an import or a mirror that is held up for 90 days, and `status`
  /// warns after 30. The next step may take 31 days, and the repair eight.
  void heedWarnings(Step step) throws IOException {
    Instant longAgo = stage.world.time.instant().minus(Duration.ofDays(45));
    if (!stage.buckets.all().isEmpty()
        && (stage.imports.isOpenSince(longAgo) || stage.mirror.mayBeBehindSince(longAgo))) {
      heal(step);
      stage.imports.finish();
      stage.mirror.finish();
    }
  }

  private void settle(Step step) throws IOException {
    heal(step);
    stage.requests.calm();
    stage.imports.finish();
    stage.mirror.finish();
  }

  private void heal(Step step) throws IOException {
    stage.services.release();
    stage.writes.endAll();
    stage.site.machines.forEach(machine -> machine.skew(Duration.ZERO));
    stage.health.repair(step);
  }

  /// Deletes everything. The devices must then become empty.
  void deleteAll(Step step) throws IOException {
    settle(step);
    boolean byReaper = step.flag(Feature.ALWAYS, 4, "account");
    for (Site site : stage.sites()) {
      List<String> buckets =
          Answer.elements(stage.requests.insist(site, Call.s3("GET", "/")).text(), "Name");
      buckets.forEach(bucket -> unprotect(site, "/" + bucket));
      if (byReaper) {
        if (site == stage.site) {
          lockVersionsForTheReaper();
        }
        stage.requests.insist(site, Call.swift("DELETE", ""));
      } else {
        buckets.forEach(bucket -> delete(site, "/" + bucket));
      }
    }
    stage.buckets.all().clear();
    if (byReaper) {
      checkTheReaperSparesLocks();
    }
    stage.services.live(Duration.ofDays(90), () -> leftovers().isEmpty());
    Violation.unless(leftovers().isEmpty(), "nothing is left of what was deleted", leftovers());
  }

  private void lockVersionsForTheReaper() {
    Instant until = stage.clocks.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
    TrialBucket.LOCKABLE
        .creation(LAST_VAULT)
        .forEach(call -> stage.requests.insist(stage.site, call));
    for (String mode : MODES) {
      stage.requests.insist(
          stage.site,
          Call.s3("PUT", LAST_VAULT + "/" + mode).with(LockCalls.retained(mode, until)).checked());
    }
  }

  /// "When an account is deleted, its locked versions stay on the disks until their locks end."
  private void checkTheReaperSparesLocks() {
    stage.services.round();
    List<String> records = leftovers().stream().filter(line -> line.contains(LAST_VAULT)).toList();
    Safeguard rule = Safeguard.THE_REAPER_SPARES_LOCKED_VERSIONS;
    for (String mode : MODES) {
      Violation.unless(
          records.stream().anyMatch(line -> line.contains(mode + " VERSION live ")),
          rule.promise(),
          mode,
          records);
      stage.refusals.add(rule);
    }
  }

  private void unprotect(Site site, String bucket) {
    stage.requests.insist(site, Call.s3("DELETE", bucket + "?replication"));
    stage.requests.insist(site, Call.swift("POST", bucket).with("X-Remove-Versions-Location", "x"));
    if (bucket.startsWith("/" + Buckets.VAULT)) {
      versions(site, bucket)
          .forEach(
              (key, row) -> {
                if (row.size() >= 0) {
                  stage.requests.insist(
                      site, LockCalls.hold(bucket + "/" + key + "?versionId=" + row.id(), false));
                }
              });
    }
  }

  private void delete(Site site, String bucket) {
    versions(site, bucket)
        .forEach(
            (key, row) ->
                stage.requests.insist(
                    site, Call.s3("DELETE", bucket + "/" + key + "?versionId=" + row.id())));
    stage.requests.insist(site, Call.s3("DELETE", bucket));
  }

  private ListMultimap<String, Reads.Row> versions(Site site, String bucket) {
    return Comparison.rows(stage.requests.insist(site, Call.s3("GET", bucket + "?versions")));
  }

  private List<String> leftovers() {
    List<String> found = new ArrayList<>();
    for (Site site : stage.sites()) {
      try {
        found.addAll(new Census(site.first()).all());
      } catch (ReplicaFault e) {
        found.add(e.getMessage());
      }
    }
    return found.stream().filter(KEPT.asMatchPredicate().negate()).toList();
  }
}
