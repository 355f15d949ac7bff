package org.martlet.launcher.store.steps;

import java.time.Duration;
import java.time.Instant;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// The import of one bucket from the second site. Each step takes it one stage further.
final class Imports {
  private enum Phase {
    AT_SOURCE,
    ATTACHED,
    OPEN,
    COPYING,
    VERIFYING,
    VERIFIED,
    ENDED
  }

  private static final String PATH = "/imports/other";

  private final Stage stage;
  private Phase phase = Phase.AT_SOURCE;
  private Instant opened = Instant.MAX;
  private boolean mayHaveEnded;
  private String findings = "";

  Imports(Stage stage) {
    this.stage = stage;
  }

  boolean hasBegun() {
    return phase != Phase.AT_SOURCE;
  }

  boolean isOpenSince(Instant moment) {
    return phase != Phase.ENDED && opened.isBefore(moment);
  }

  void advance(Step step) {
    Bucket bucket = stage.buckets.open(step, Buckets.OLD);
    if (phase == Phase.AT_SOURCE) {
      open(step, bucket);
    }
    if (phase == Phase.ATTACHED) {
      stage.requests.need(stage.site, Call.admin("POST", PATH + "/start").document("{}"));
      phase = Phase.OPEN;
    }
    if (!mayHaveEnded && step.flag(Feature.IMPORT, phase == Phase.VERIFIED ? 6 : 3, "again")) {
      phase = Phase.OPEN;
    }
    switch (phase) {
      case OPEN -> {
        if (!step.flag(Feature.IMPORT, 4, "later")) {
          begin(step, "/copy", "{}", Phase.COPYING);
        }
      }
      case COPYING -> {
        if (hasPassed()) {
          begin(
              step,
              "/verify",
              "{'bytes': " + step.flag(Feature.IMPORT, 5, "bytes") + "}",
              Phase.VERIFYING);
        }
      }
      case VERIFYING -> {
        if (hasPassed()) {
          bucket.importShowsAll();
          phase = Phase.VERIFIED;
        }
      }
      case VERIFIED -> {
        bucket.importMayEnd();
        Answer answer =
            stage.requests.ask(stage.site, Call.admin("POST", PATH + "/finish").document("{}"));
        Violation.unless(
            answer.isSuccess() || answer.isFailure() || mayHaveEnded,
            "a verified import can end",
            answer);
        mayHaveEnded = true;
        phase = answer.isFailure() ? phase : Phase.ENDED;
      }
      default -> Skipped.unless(false);
    }
    stage.comparison.touchRecent();
  }

  private void open(Step step, Bucket bucket) {
    Skipped.unless(
        stage.machines().stream().noneMatch(Machine::isAway)
            && bucket.names().stream().filter(name -> !name.ids().isEmpty()).count()
                > (step.chance(9) ? 2 : 0));
    stage.services.release();
    stage.world.leap(Duration.ofMinutes(1));
    stage.requests.need(stage.site, Call.swift("PUT", "/" + bucket.name));
    String versioning =
        Answer.element(
            stage
                .requests
                .need(stage.other.orElseThrow(), Call.s3("GET", "/" + bucket.name + "?versioning"))
                .text(),
            "Status");
    if (!versioning.isEmpty()) {
      stage.requests.need(
          stage.site, Buckets.versioning(bucket.name, versioning.equals("Enabled")));
    }
    boolean readsThrough = step.flag(Feature.IMPORT, 4, "attach");
    stage.requests.insist(
        stage.site,
        Call.admin("POST", PATH + "/buckets")
            .document(
                "{'buckets': [{'source_account': '', 'source_bucket': '%1$s', 'account': 'AUTH_main', 'bucket': '%1$s'}], 'attach': %2$s}",
                bucket.name, readsThrough));
    opened = stage.world.time.instant();
    bucket.importBegins();
    stage.jobs.forget(bucket);
    if (readsThrough) {
      bucket.importShowsAll();
    }
    phase = readsThrough ? Phase.ATTACHED : Phase.OPEN;
  }

  private void begin(Step step, String pass, String json, Phase next) {
    Answer answer =
        stage.jobs.start(
            step,
            Service.IMPORT_JOB,
            Call.admin("POST", PATH + pass).document("%s", json.replace('\'', '"')));
    stage.world.awaitIdle();
    phase = answer.isSuccess() ? next : Phase.OPEN;
  }

  /// After a pass that has found problems, the import begins again.
  private boolean hasPassed() {
    stage.services.run(Service.IMPORT_JOB, stage.site.machines);
    stage.world.awaitIdle();
    JsonNode last = stage.requests.need(stage.site, Call.admin("GET", PATH)).json().get("last");
    findings = last.toString();
    String state = last.get("state").asString();
    phase = state.equals("failed") ? Phase.OPEN : phase;
    return state.equals("done");
  }

  /// Nothing is broken any more.
  void finish() {
    int copies = 0;
    long begun = System.nanoTime();
    while (hasBegun() && phase != Phase.ENDED) {
      Violation.unless(
          phase != Phase.OPEN || ++copies <= 3, "an import without faults is verified", findings);
      World.checkPatience("the import " + findings, begun);
      stage.world.leap(Duration.ofSeconds(1));
      advance(Step.parse("import"));
    }
  }
}
