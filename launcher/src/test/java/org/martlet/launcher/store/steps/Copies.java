package org.martlet.launcher.store.steps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Steps that give an object a second name, or another one.
record Copies(Stage stage) {
  void copy(Step step) {
    Name from = stage.names.object(step, "from");
    Name to = stage.names.any(step, "to", name -> name != from);
    Skipped.unless(stage.buckets.site(from.bucket) == stage.buckets.site(to.bucket) && from != to);
    Call call =
        switch (step.pick("by", "s3", "swift-copy", "swift-put")) {
          case "s3" ->
              Call.s3("PUT", to.path())
                  .with("x-amz-copy-source", from.path())
                  .with("x-amz-metadata-directive", "REPLACE")
                  .with("x-amz-tagging-directive", "REPLACE");
          case "swift-copy" ->
              Call.swift("COPY", from.path())
                  .with("Destination", to.path())
                  .with("X-Fresh-Metadata", true);
          default ->
              Call.swift("PUT", to.path())
                  .with("X-Copy-From", from.path())
                  .with("X-Fresh-Metadata", true);
        };
    copy(step, from, to, call);
  }

  /// S3's way to change metadata. A long body stays where it is if its class does.
  void ontoItself(Step step) {
    Name name = stage.names.object(step, "name");
    boolean isCoded =
        stage.buckets.site(name.bucket).shape.erasure().isPresent()
            && step.flag(Feature.ERASURE, 4, "coded");
    copy(
        step,
        name,
        name,
        ontoItself(name.path())
            .with("x-amz-tagging-directive", "REPLACE")
            .with(isCoded ? Map.of("x-amz-storage-class", "STANDARD_IA") : Map.of()));
  }

  static Call ontoItself(String path) {
    return Call.s3("PUT", path)
        .with("x-amz-copy-source", path)
        .with("x-amz-metadata-directive", "REPLACE");
  }

  static Call rename(String from, String to) {
    return Call.swift("COPY", from).with("X-Rename-To", to.substring(1));
  }

  private void copy(Step step, Name from, Name to, Call call) {
    Requests.Change change = reading(step, from, to).refusedBy(404);
    List<Content> contents =
        from.mayShow().stream()
            .map(one -> new Content(one.content.size(), false))
            .distinct()
            .toList();
    contents.forEach(
        content ->
            Writes.enter(
                change,
                to,
                content,
                Options.none(stage, to.bucket).traits(),
                contents.size() == 1));
    change.send(call);
  }

  /// Whether a rename leaves nothing behind there.
  static boolean takesRenames(Bucket bucket) {
    return Set.of(Buckets.PLAIN, Buckets.SPARE).contains(bucket.name)
        && bucket.versioning.must(on -> !on);
  }

  void rename(Step step) {
    boolean isAny = !stage.services.isHeld() && step.chance(2);
    Name from =
        stage.names.any(
            step,
            "from",
            name -> !name.mayShow().isEmpty() && (isAny || takesRenames(name.bucket)));
    Name to = stage.names.vacant(step, from);
    Skipped.unless(stage.buckets.site(from.bucket) == stage.buckets.site(to.bucket) && from != to);
    Requests.Change change = reading(step, from, to).refusedBy(400, 404);
    boolean isTaken = !to.mayBeAbsent();
    change.onlyIf(!isTaken, Answer::isSuccess, "a rename overwrites nothing").leftOpenBy(409);
    if (isTaken) {
      change.counting(409, Safeguard.A_RENAME_OVERWRITES_NOTHING);
    }
    // Equal candidates count once, or they would multiply with each rename of unknown outcome.
    Set<List<?>> known = new HashSet<>();
    List<Version> sources =
        from.mayShow().stream()
            .filter(one -> known.add(List.of(one.content, one.traits())))
            .toList();
    List<Version> renamed = new ArrayList<>();
    for (Version source : sources) {
      Version.Traits kept = source.traits();
      renamed.addAll(
          Writes.enter(
              change,
              to,
              source.content,
              new Version.Traits(
                  kept.expiry(),
                  kept.tagged(),
                  Options.none(stage, to.bucket).traits().retention(),
                  kept.note()),
              sources.size() == 1));
    }
    // "If somebody writes or changes the object meanwhile, it keeps its name."
    Attempt deletion = new Attempt(stage.clocks.now());
    from.deleteAfter(renamed, deletion);
    change.then(
        answer ->
            deletion.end(
                answer.isSuccess()
                    ? Attempt.Outcome.ACKNOWLEDGED
                    : answer.isFailure() ? Attempt.Outcome.UNKNOWN : Attempt.Outcome.REFUSED,
                stage.clocks));
    change.send(rename(from.path(), to.path()));
  }

  private Requests.Change reading(Step step, Name from, Name to) {
    return stage
        .requests
        .of(step, from, to)
        .onlyIf(
            from.mayBeAbsent(), answer -> answer.status() == 404, "an acknowledged object is there")
        .onlyIf(
            !from.mayShow().isEmpty(), Answer::isSuccess, "what was deleted or refused is gone");
  }
}
