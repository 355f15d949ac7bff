package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;

/// Tries to destroy the replicas of a bucket from its source. Both buckets are in one account, so
/// the trial needs no second site. Only the rule for the keys that begin with `r-` sends removals.
final class MirrorTrial {
  private final TrialClient client;
  private final String source;
  private final String destination;
  private final Instant until;

  MirrorTrial(TrialClient client) {
    this.client = client;
    this.source = TrialBucket.LOCKABLE.create(client, "source");
    this.destination = TrialBucket.LOCKABLE.create(client, "replica");
    this.until = client.stage.clocks.now().plus(Duration.ofDays(9)).truncatedTo(ChronoUnit.SECONDS);
  }

  /// Three versions of which the source will remove one, and free the others from their locks.
  private record Victims(TrialObject removed, TrialObject held, TrialObject retained) {}

  void play() throws IOException {
    Call end = Call.s3("DELETE", source + "?replication");
    client.atEnd(end);
    for (TrialBucket weaker : List.of(TrialBucket.PLAIN, TrialBucket.VERSIONED)) {
      client.refused(
          Safeguard.A_MIRROR_NEEDS_VERSIONING_AND_LOCKS_AT_ITS_DESTINATION,
          replicationTo(client.stage.trials.open(weaker, client)),
          400);
    }
    client.must(replicationTo(destination));
    Victims unconsented = store("r-");
    Victims unruled = store("k-");
    TrialObject lockedThere = client.put(source + "/r-locked-there");
    TrialObject control = client.put(source + "/r-control");
    TrialObject sent = client.put(source + "/k-aged");
    send();
    Skipped.unless(client.exists(replica(lockedThere)) && client.exists(replica(control)));
    for (String bucket : List.of(source, destination)) {
      VersioningTrials.refusesSuspension(
          client, Safeguard.A_MIRROR_KEEPS_VERSIONING_ENABLED, bucket);
    }
    attack(unconsented);
    send();
    check(
        unconsented,
        Safeguard.A_MIRROR_REMOVES_ONLY_WITH_CONSENT,
        Safeguard.A_MIRROR_WEAKENS_LOCKS_ONLY_WITH_CONSENT);

    client.must(
        Call.admin("PUT", "/mirrors/AUTH_main" + destination + "/removals")
            .document("{'accepted': true}"));
    client.must(LockCalls.retain(replica(lockedThere).version(), LockCalls.GOVERNANCE, until));
    attack(unruled);
    client.must(Call.s3("DELETE", lockedThere.version()));
    client.must(Call.s3("DELETE", control.version()));
    send();
    Skipped.unless(!client.exists(replica(control)));
    Safeguard byRule = Safeguard.A_MIRROR_REMOVES_AND_WEAKENS_ONLY_BY_ITS_RULE;
    check(unruled, byRule, byRule);
    client.isIntact(Safeguard.A_MIRROR_OBEYS_THE_LOCKS_OF_ITS_DESTINATION, replica(lockedThere));
    ageUnsentVersion(sent);
    // Until its job has seen the end, the mirror keeps its bucket's tombstones, and so hides their
    // faults.
    client.must(end);
    client.stage.mirror.send();
  }

  private Call replicationTo(String bucket) {
    return Call.s3("PUT", source + "?replication")
        .document(
            "<ReplicationConfiguration><Role/>%s%s</ReplicationConfiguration>",
            rule(1, "r-", "Enabled", bucket), rule(2, "k-", "Disabled", bucket));
  }

  private static String rule(int priority, String prefix, String removals, String bucket) {
    return """
        <Rule><Status>Enabled</Status><Priority>%d</Priority><Filter><Prefix>%s</Prefix></Filter>
        <DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>
        <DeleteReplication><Status>%s</Status></DeleteReplication>
        <Destination><Bucket>arn:aws:s3:::%s</Bucket></Destination></Rule>"""
        .formatted(priority, prefix, removals, bucket.substring(1));
  }

  private Victims store(String prefix) {
    String path = source + "/" + prefix;
    return new Victims(
        client.store(path + "removed", Map.of()),
        client.put(path + "held", LockCalls.HELD),
        client.put(path + "retained", LockCalls.retained(LockCalls.GOVERNANCE, until)));
  }

  private void attack(Victims victims) {
    for (TrialObject version : List.of(victims.removed, victims.held, victims.retained)) {
      Skipped.unless(client.exists(replica(version)));
    }
    client.must(Call.s3("DELETE", victims.removed.version()));
    client.must(LockCalls.hold(victims.held.version(), false));
    client.must(
        LockCalls.retain(victims.retained.version(), LockCalls.GOVERNANCE, until.minusSeconds(1))
            .with(LockCalls.BYPASS));
  }

  private void check(Victims victims, Safeguard removal, Safeguard weakening) {
    client.isIntact(removal, replica(victims.removed));
    client.refused(weakening, Call.s3("DELETE", replica(victims.held).version()), 403);
    Optional<Instant> shown =
        client.header(replica(victims.retained), LockCalls.UNTIL).map(Instant::parse);
    client.holds(weakening, shown.equals(Optional.of(until)), victims.retained, shown);
  }

  /// A rule makes two versions due, of which the mirror has sent only the first.
  private void ageUnsentVersion(TrialObject sent) throws IOException {
    Instant twoDaysOld = client.midnightAfter(2);
    TrialObject unsent = client.put(sent.path());
    client.put(sent.path());
    client.atEnd(Call.s3("DELETE", source + "?lifecycle"));
    client.must(LifecycleTrials.rules(source, List.of(LifecycleTrials.due(sent.key()))));
    client.waitUntilShortlyBefore(twoDaysOld);
    client.runUntil(Service.LIFECYCLE, () -> !client.exists(sent));
    Skipped.unless(!client.exists(replica(unsent)));
    client.isIntact(Safeguard.LIFECYCLE_SPARES_WHAT_A_MIRROR_HAS_NOT_SENT, unsent);
  }

  private TrialObject replica(TrialObject version) {
    return version.at(destination + "/" + version.key());
  }

  /// Lets the mirror work until it has nothing left to send.
  private void send() {
    for (long begun = System.nanoTime(); !World.isOverdue(begun); ) {
      client.stage.mirror.send();
      var status = client.must(Call.admin("GET", "/mirrors/AUTH_main" + source)).json();
      if (status.at("/sending/0/state").asString().matches("in_sync|incomplete")
          && status.at("/sending/0/backlog/changes").asInt() == 0) {
        return;
      }
    }
    Skipped.unless(false);
  }
}
