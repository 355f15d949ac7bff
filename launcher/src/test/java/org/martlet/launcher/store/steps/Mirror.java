package org.martlet.launcher.store.steps;

import com.google.common.collect.ListMultimap;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Destination;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Reads;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// The mirror of one bucket to the second site, and its claims "in sync" and "verified".
final class Mirror {
  private static final String BUCKET = "/" + Buckets.SENT;
  private static final String PATH = "/mirrors/AUTH_main" + BUCKET;

  private final Stage stage;
  private final boolean sendsRemovals;
  private final Destination destination;
  private Instant caughtUp = Instant.MAX;

  Mirror(Stage stage, boolean sendsRemovals) {
    this.stage = stage;
    this.sendsRemovals = sendsRemovals;
    this.destination = new Destination(sendsRemovals);
  }

  boolean mayBeBehindSince(Instant moment) {
    return caughtUp.isBefore(moment);
  }

  void begin() {
    caughtUp = stage.world.time.instant();
    Site there = stage.other.orElseThrow();
    stage.requests.need(there, Call.swift("PUT", BUCKET));
    stage.requests.need(there, Buckets.versioning(Buckets.SENT, true));
    stage.requests.need(
        there, Call.admin("PUT", PATH + "/removals").document("{'accepted': %s}", sendsRemovals));
    stage.requests.need(
        stage.site,
        Call.s3("PUT", BUCKET + "?replication")
            .document(
                """
        <ReplicationConfiguration><Role/><Rule><Status>Enabled</Status><Priority>1</Priority>
        <Filter/><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>
        <DeleteReplication><Status>%s</Status></DeleteReplication>
        <Destination><Bucket>arn:martlet:replication::other:%s</Bucket></Destination>
        </Rule></ReplicationConfiguration>""",
                sendsRemovals ? "Enabled" : "Disabled", Buckets.SENT));
  }

  void check(Step step) {
    Bucket bucket = stage.buckets.open(step, Buckets.SENT);
    if (step.flag(Feature.MIRROR, 7, "send")) {
      send();
    }
    JsonNode status = status();
    compare(bucket, isInSync(status));
    if (step.flag(Feature.MIRROR, 3, "verify")) {
      String target = PATH + "/to/" + status.get("id").asString() + "/verification";
      Instant asked = stage.clocks.now().minus(stage.clocks.skew()).minusSeconds(1);
      Skipped.unless(
          stage.jobs.start(step, Service.MIRROR_JOB, Call.admin("POST", target)).isSuccess());
      JsonNode result = stage.requests.need(stage.site, Call.admin("GET", target)).json();
      boolean isVerified =
          result.get("done").asBoolean()
              && result.get("problems").asInt() == 0
              && Instant.parse(result.get("started").asString()).isAfter(asked);
      compare(bucket, isVerified);
      if (isVerified) {
        compareReport(bucket, target, result.get("pages").asInt());
      }
    }
  }

  private void compareReport(Bucket bucket, String verification, int pages) {
    Set<String> named = new HashSet<>();
    for (int page = 0; page < pages; page++) {
      stage
          .requests
          .need(stage.site, Call.admin("GET", verification + "/report?page=" + page))
          .json()
          .get("named")
          .forEach(finding -> named.add(finding.get("version").asString()));
    }
    var rows = rowsThere();
    bucket.names().forEach(name -> destination.compareReport(name, rows.get(name.key), named));
  }

  private ListMultimap<String, Reads.Row> rowsThere() {
    return Comparison.rows(
        stage.requests.need(stage.other.orElseThrow(), Call.s3("GET", BUCKET + "?versions")));
  }

  void send() {
    stage.world.leap(Duration.ofMinutes(1));
    stage.services.run(Service.MIRROR, stage.site.machines);
    stage.services.run(Service.MIRROR_JOB, stage.site.machines);
    stage.world.awaitIdle();
  }

  private JsonNode status() {
    return stage.requests.need(stage.site, Call.admin("GET", PATH)).json().at("/sending/0");
  }

  private static boolean isInSync(JsonNode status) {
    return status.get("state").asString().equals("in_sync");
  }

  private void compare(Bucket bucket, boolean isComplete) {
    Site there = stage.other.orElseThrow();
    var rows = rowsThere();
    for (Name name : bucket.names()) {
      Set<String> ids = rows.get(name.key).stream().map(Reads.Row::id).collect(Collectors.toSet());
      destination.compare(
          name,
          ids,
          id ->
              Optional.of(
                      stage.requests.insist(
                          there, Call.s3("GET", name.path() + "?versionId=" + id)))
                  .filter(Answer::isSuccess)
                  .map(Answer::body),
          isComplete);
      if (isComplete) {
        destination.compareCurrent(
            name,
            ids,
            () ->
                Optional.of(stage.requests.insist(there, Call.s3("HEAD", name.path())))
                    .filter(Answer::isSuccess)
                    .flatMap(answer -> answer.header("x-amz-version-id")));
      }
    }
  }

  /// Nothing is broken any more.
  void finish() {
    for (Bucket bucket : stage.buckets.existing()) {
      if (bucket.name.equals(Buckets.SENT)) {
        long begun = System.nanoTime();
        for (JsonNode status = status(); !isInSync(status); status = status()) {
          Violation.unless(
              !status.get("state").asString().matches("broken|incomplete"),
              "a mirror without faults gets in sync",
              status);
          World.checkPatience("the mirror " + status, begun);
          send();
        }
        caughtUp = stage.world.time.instant();
        compare(bucket, true);
      }
    }
  }
}
