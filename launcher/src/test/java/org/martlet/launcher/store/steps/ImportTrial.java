package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Client;
import org.martlet.launcher.store.world.World;

/// Lets an import meet the changes of clients, and tries to end it early. The site is its own
/// remote, so the trial needs no second site.
final class ImportTrial {
  private static final String PATH = "/imports/itself";

  private final TrialClient client;
  private final String source;
  private final String bucket;

  ImportTrial(TrialClient client) {
    this.client = client;
    TrialBucket kind =
        Step.constant(TrialBucket.class, client.step.pick("in", "plain", "versioned"));
    this.source = kind.create(client, "old");
    this.bucket = kind.create(client, "imported");
  }

  void play() throws IOException {
    Instant twoDaysOld = client.midnightAfter(2);
    TrialObject control = client.put(client.path(TrialBucket.PLAIN, "due"));
    TrialObject leftover = client.store(source + "/leftover", Map.of());
    TrialObject changed = client.put(source + "/changed");
    client.put(source + "/overwritten");
    client.put(source + "/deleted");
    client.stage.world.leap(Duration.ofMinutes(1));
    open();
    TrialObject overwritten = client.without("stale", () -> client.put(bucket + "/overwritten"));
    client.without("stale", () -> client.must(Call.s3("DELETE", bucket + "/deleted")));
    Call finish = Call.admin("POST", PATH + "/finish").document("{}");
    client.refused(Safeguard.AN_IMPORT_ENDS_ONLY_IF_VERIFIED, finish, 409);
    pass("/verify", "{}");
    client.refused(Safeguard.AN_IMPORT_ENDS_ONLY_IF_VERIFIED, finish, 409);

    pass("/copy", "{}");
    TrialObject copy = leftover.at(bucket + "/leftover");
    Skipped.unless(client.exists(copy));
    Safeguard below = Safeguard.AN_IMPORT_STAYS_BELOW_THE_WRITES_OF_CLIENTS;
    client.isCurrent(below, overwritten);
    client.isAbsent(below, bucket + "/deleted");
    client.refused(Safeguard.AN_IMPORT_ENDS_ONLY_IF_VERIFIED, finish, 409);

    TrialObject rewritten = client.put(bucket + "/changed");
    client.must(Call.s3("DELETE", leftover.version()));
    client.must(Call.s3("DELETE", changed.version()));
    client.put(source + "/overwritten");
    client.stage.world.leap(Duration.ofMinutes(1));
    pass("/copy", "{}");
    client.isCurrent(Safeguard.AN_IMPORT_REMOVES_LEFTOVERS_ONLY_IF_ASKED, copy);
    pass("/copy", "{'remove_leftovers': true}");
    client.isCurrent(below, rewritten);
    client.isCurrent(below, overwritten);

    for (TrialObject due : List.of(control, rewritten)) {
      client.atEnd(Call.s3("DELETE", due.bucket() + "?lifecycle"));
      client.must(LifecycleTrials.rules(due.bucket(), List.of(LifecycleTrials.due(due.key()))));
    }
    client.waitUntilShortlyBefore(twoDaysOld);
    client.runUntil(Service.LIFECYCLE, () -> !client.exists(control));
    client.isCurrent(Safeguard.LIFECYCLE_RESTS_DURING_AN_IMPORT, rewritten);
  }

  private void open() {
    Client operator = client.stage.site.client();
    client.must(
        Call.admin("PUT", "/remotes/itself?replace=true")
            .document(
                "{'url': '%s', 'access_key': '%s', 'secret': '%s'}",
                Client.url(client.stage.site.first()), operator.key.id(), operator.key.secret()));
    client.atEnd(Call.admin("POST", PATH + "/cancel").document("{}"));
    client.must(
        Call.admin("POST", PATH + "/buckets")
            .document(
                "{'buckets': [{'source_account': '', 'source_bucket': '%s', 'account': 'AUTH_main', 'bucket': '%s'}]}",
                source.substring(1), bucket.substring(1)));
  }

  /// Begins a pass, and waits for its end.
  private void pass(String kind, String json) {
    client.must(Call.admin("POST", PATH + kind).document(json));
    long begun = System.nanoTime();
    String state;
    do {
      World.checkPatience("a pass of the import", begun);
      client.stage.services.run(Service.IMPORT_JOB, client.stage.site.machines);
      client.stage.world.awaitIdle();
      state = client.must(Call.admin("GET", PATH)).json().at("/last/state").asString();
    } while (!state.matches("done|failed"));
  }
}
