package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;

/// Plays the step `trial`, and remembers the versions that must outlast the rest of the seed.
final class TrialRunner {
  private static final int ATTEMPTS = 3;

  private final Stage stage;
  private final Set<TrialBucket> created = EnumSet.noneOf(TrialBucket.class);
  private final Map<TrialObject, Safeguard> lasting = new LinkedHashMap<>();
  private int trials;

  TrialRunner(Stage stage) {
    this.stage = stage;
  }

  /// A trial begins with all machines in reach, and makes its own faults. If damage from earlier
  /// steps leaves it without a verdict, it begins again after a pass of replication.
  void play(Step step) throws IOException {
    SafeguardTrial trial = Step.constant(SafeguardTrial.class, step.draw("of", "", List.of("")));
    stage.services.release();
    stage.world.network.heal();
    stage.faults.startAll();
    for (int attempt = 1; !reachesVerdict(trial, step) && attempt < ATTEMPTS; attempt++) {
      stage.services.replicate();
    }
    stage.comparison.touchRecent();
  }

  private boolean reachesVerdict(SafeguardTrial trial, Step step) throws IOException {
    TrialClient client = new TrialClient(stage, step, ++trials);
    stage.world.log.note("  trial " + client.prefix);
    boolean hasVerdict = true;
    try {
      trial.script.play(client);
    } catch (Skipped noVerdict) {
      hasVerdict = false;
    }
    stage.world.network.heal();
    client.cleanUp();
    return hasVerdict;
  }

  /// Returns the path of a shared bucket, which the first call creates.
  String open(TrialBucket bucket, TrialClient client) {
    if (!created.contains(bucket)) {
      bucket.creation(bucket.path).forEach(client::must);
      created.add(bucket);
    }
    return bucket.path;
  }

  void checkAtEnd(Safeguard rule, TrialObject object) {
    lasting.putIfAbsent(object, rule);
  }

  /// These versions may go from now on.
  void forget(TrialObject... objects) {
    List.of(objects).forEach(lasting::remove);
  }

  /// Reads the lasting versions again. All services have had weeks to remove them.
  void checkLasting() {
    lasting.forEach(
        (object, rule) -> {
          Answer answer = stage.requests.insist(stage.site, object.read());
          Violation.unless(TrialClient.hasBytes(answer, object), rule.promise(), object, answer);
        });
  }
}
