package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;

/// The step that takes the last copy of a version. The model does not hear of that: "lost is not
/// never written", so a read may only fail.
record Losses(Stage stage) {
  /// All services have a turn, and then a client removes the version.
  void loseVersion(Step step) throws IOException {
    Name name = stage.names.any(step, "name");
    Skipped.unless(Set.of(Buckets.PLAIN, Buckets.SPARE, Buckets.KEPT).contains(name.bucket.name));
    Content content = stage.writes.content(step, 0);
    boolean restarts = step.flag(Feature.LISTINGS, 4, "restart");
    stage.faults.settle(step);
    String id = put(name, content);
    stage.services.replicate();
    for (Machine machine : stage.site.machines) {
      for (Path disk : machine.disks) {
        OpenSite.damage(disk, Content.MARK + content.size() + " at 0>");
      }
    }
    stage.comparison.read(step);
    stage.services.round();
    if (restarts) {
      stage.site.machines.forEach(stage.faults::stop);
      stage.faults.startAll();
    }
    stage.comparison.read(step);
    Answer read = stage.requests.ask(stage.site, Call.s3("GET", name.path() + "?versionId=" + id));
    Violation.unless(
        !read.text().contains("no sound replica") || !stage.site.first().status().healthy(),
        "a cluster with a lost version is not healthy",
        name);
    remove(name, id);
    stage.services.replicate();
    stage.health.check("--json");
  }

  /// The manual's remedy for the row of a failed write whose only disk was wiped. After a repair.
  void removeStrandedRows() {
    for (Bucket bucket : stage.buckets.existing()) {
      Site site = stage.buckets.site(bucket);
      Comparison.rows(stage.requests.insist(site, Call.s3("GET", "/" + bucket.name + "?versions")))
          .forEach(
              (key, row) -> {
                Name name = bucket.name(key);
                Call read = Call.s3("HEAD", name.path() + "?versionId=" + row.id());
                if (name.mayBeStranded(row) && stage.requests.ask(site, read).status() == 404) {
                  remove(name, row.id());
                }
              });
    }
  }

  /// @return the id of the version
  private String put(Name name, Content content) {
    List<Answer> answers = new ArrayList<>();
    Requests.Change change = stage.requests.of(Step.parse("untrapped"), name).then(answers::add);
    Writes.enter(change, name, content, Options.none(stage, name.bucket).traits(), true);
    change.send(Call.s3("PUT", name.path()).body(content.bytes()).checked());
    Skipped.unless(answers.getFirst().isSuccess());
    return answers.getFirst().versionId().orElse(Version.NULL);
  }

  private void remove(Name name, String id) {
    List<Answer> answers = new ArrayList<>();
    for (long begun = System.nanoTime(); answers.stream().allMatch(Answer::isFailure); ) {
      Violation.unless(!World.isOverdue(begun), "a lost version can be removed", answers, name);
      Requests.Change change = stage.requests.of(Step.parse("untrapped"), name).then(answers::add);
      name.remove(id, change.attempt);
      change.send(Call.s3("DELETE", name.path() + "?versionId=" + id));
      stage.world.awaitIdle();
    }
  }
}
