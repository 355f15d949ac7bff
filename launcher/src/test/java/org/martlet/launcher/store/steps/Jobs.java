package org.martlet.launcher.store.steps;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Rule;
import org.martlet.launcher.store.model.Snapshot;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Trap;
import org.martlet.launcher.store.world.World;

/// Steps that start the jobs within one site. Encrypting and moving change nothing in the model.
final class Jobs {
  private record Restore(String target, Runnable succeeded) {}

  private final Stage stage;
  private final Map<Bucket, Snapshot> marks = new HashMap<>();
  private final Map<Bucket, Restore> restores = new LinkedHashMap<>();

  /// Where the jobs that rewrite objects tell their state.
  private final Set<String> rewrites = new TreeSet<>();

  Jobs(Stage stage) {
    this.stage = stage;
  }

  void encrypt(Step step) {
    rewrite(
        step,
        Service.ENCRYPT_JOB,
        Call.admin("PUT", "/encrypt-stored")
            .document("{'bytes_per_second': 1000000000, 'objects_per_second': 10000}"));
  }

  void changePolicy(Step step) {
    Bucket bucket = stage.buckets.bucket(step);
    Skipped.unless(stage.buckets.site(bucket).shape.erasure().isPresent());
    rewrite(
        step,
        Service.MOVE_JOB,
        Call.admin("PUT", "/moves" + query(bucket))
            .document("{'policy': '%s'}", step.pick("to", "coded", "Policy-0")));
  }

  private void rewrite(Step step, Service job, Call call) {
    if (start(step, job, call).isSuccess()) {
      rewrites.add(call.target());
    }
  }

  /// The proxy that gets the request begins at once.
  Answer start(Step step, Service job, Call call) {
    return start(step, job, call, answer -> {});
  }

  private Answer start(Step step, Service job, Call call, Consumer<Answer> first) {
    Machine proxy = stage.requests.proxy(stage.site, step);
    stage.services.trap(step, 6, Trap.Sender.JOB, proxy.host, job.rivals());
    Answer answer = stage.site.client().send(proxy, call);
    first.accept(answer);
    Violation.unless(
        answer.isSuccess() || answer.status() > 500 || answer.status() == 409,
        "a right request is not refused",
        call,
        answer);
    stage.services.run(job, List.of(proxy));
    stage.comparison.touchRecent();
    return answer;
  }

  private static String query(Bucket bucket) {
    return "?account=AUTH_main&bucket=" + bucket.name;
  }

  /// Notes a time for a later restore.
  void mark(Step step) {
    Bucket bucket = stage.buckets.bucket(step);
    Skipped.unless(!restores.containsKey(bucket) && bucket.versioning.may(on -> on));
    stage.world.leap(Duration.ofSeconds(30));
    marks.put(bucket, new Snapshot(bucket));
    stage.world.leap(Duration.ofSeconds(30));
  }

  void restore(Step step) {
    Bucket bucket = stage.buckets.bucket(step);
    Skipped.unless(
        marks.containsKey(bucket)
            && !restores.containsKey(bucket)
            && stage.buckets.isHere(bucket)
            && bucket.versioning.must(on -> on));
    stage.requests.finishParked();
    stage.world.leap(Duration.ofSeconds(30));
    Attempt attempt = new Attempt(stage.clocks.now());
    Runnable succeeded = marks.get(bucket).restore(attempt);
    // "A restore pauses all rules of the bucket."
    bucket.rule.set(Rule.NONE, attempt);
    Call call =
        Call.admin("POST", "/buckets/restores" + query(bucket))
            .document("{'to': '%s'}", marks.get(bucket).time.truncatedTo(ChronoUnit.SECONDS));
    start(
        step,
        Service.RESTORE_JOB,
        call,
        answer -> {
          attempt.end(
              answer.isSuccess()
                  ? Attempt.Outcome.ACKNOWLEDGED
                  : answer.isFailure() ? Attempt.Outcome.UNKNOWN : Attempt.Outcome.REFUSED,
              stage.clocks);
          if (answer.isSuccess()) {
            restores.put(
                bucket,
                new Restore(
                    "/buckets/restores/" + answer.json().get("number").asLong() + query(bucket),
                    succeeded));
          }
        });
  }

  /// Enters the restores that have ended.
  void collect() {
    if (stage.site.isConnected()) {
      restores.values().removeIf(this::hasEnded);
    }
  }

  /// Nothing has been broken for weeks.
  void finish() {
    long begun = System.nanoTime();
    for (int rounds = 0; ; rounds++) {
      collect();
      rewrites.removeIf(
          target ->
              !stage
                  .requests
                  .insist(stage.site, Call.of(Call.Api.ADMIN, "GET", target))
                  .json()
                  .path("state")
                  .asString("")
                  .matches("running|waiting"));
      if (restores.isEmpty() && rewrites.isEmpty()) {
        return;
      }
      Violation.unless(
          rounds < 20 || !World.isOverdue(begun),
          "a job without faults ends",
          restores.values(),
          rewrites);
      stage.services.round();
    }
  }

  private boolean hasEnded(Restore restore) {
    Answer answer = stage.requests.ask(stage.site, Call.admin("GET", restore.target));
    boolean isDone = answer.isSuccess() && answer.json().get("state").asString().equals("done");
    if (isDone
        && Stream.of("changed", "failed")
            .allMatch(left -> answer.json().at("/progress/tally/" + left).asInt() == 0)) {
      restore.succeeded.run();
    }
    return isDone || answer.status() == 404;
  }

  void forget(Bucket bucket) {
    rewrites.removeIf(target -> target.endsWith(query(bucket)));
    marks.remove(bucket);
    restores.remove(bucket);
  }
}
