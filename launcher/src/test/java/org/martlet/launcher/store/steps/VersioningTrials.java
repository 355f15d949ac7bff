package org.martlet.launcher.store.steps;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.world.Call;

/// Trials of what buckets keep: their content, and the earlier versions of their objects.
record VersioningTrials(TrialClient client) {
  /// Tries to delete a bucket at each stage of being emptied. One replica may lack its last row.
  void filledBucket() {
    String bucket = TrialBucket.PLAIN.create(client, "filled");
    TrialObject first = client.without("unlisted", () -> client.store(bucket + "/a", Map.of()));
    deleteBucket(Safeguard.A_BUCKET_WITH_OBJECTS_STAYS, bucket);
    client.refused(Safeguard.A_BULK_DELETION_SPARES_THE_ACCOUNT, Writes.bulkDeletion("/"), 400);
    client.must(Buckets.versioning(bucket.substring(1), true));
    String marker = client.must(Call.s3("DELETE", first.path())).versionId().orElseThrow();
    Safeguard rule = Safeguard.A_BUCKET_WITH_ONLY_OLD_VERSIONS_OR_MARKERS_STAYS;
    deleteBucket(rule, bucket);
    client.isIntact(rule, first);
    client.must(Call.s3("DELETE", first.version()));
    deleteBucket(rule, bucket);
    client.must(Call.s3("DELETE", first.path() + "?versionId=" + marker));
    client.must(Call.s3("DELETE", bucket));
  }

  private void deleteBucket(Safeguard rule, String bucket) {
    client.refused(rule, Call.s3("DELETE", bucket), 409);
    client.refused(rule, Call.swift("DELETE", bucket), 409);
    client.refused(rule, Writes.bulkDeletion(bucket), 400);
  }

  /// Replaces a version `null` while versioning is enabled, and another while it is suspended.
  void versioning() {
    String bucket = TrialBucket.PLAIN.create(client, "versions");
    TrialObject unversioned = client.store(bucket + "/a", Map.of());
    client.refused(Safeguard.A_RESTORE_NEEDS_VERSIONING, restore(client, bucket), 409);
    setVersioning(bucket, true);
    client.must(Call.s3("PUT", bucket));
    replacements(client, unversioned).forEach(client::send);
    client.stay(Safeguard.VERSIONING_KEEPS_WHAT_IS_REPLACED, unversioned);
    TrialObject renamed = client.store(bucket + "/b", Map.of());
    client.must(Copies.rename(renamed.path(), bucket + "/c"));
    client.stay(Safeguard.VERSIONING_KEEPS_WHAT_IS_REPLACED, renamed);
    TrialObject versioned = client.store(bucket + "/d", Map.of());
    setVersioning(bucket, false);
    client.refused(Safeguard.A_RESTORE_NEEDS_VERSIONING, restore(client, bucket), 409);
    replacements(client, versioned).forEach(client::send);
    client.stay(Safeguard.SUSPENDED_VERSIONING_KEEPS_EARLIER_VERSIONS, versioned);
  }

  /// The request to put a bucket back by a minute.
  static Call restore(TrialClient client, String bucket) {
    Instant then = client.stage.clocks.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
    return Call.admin("POST", "/buckets/restores?account=AUTH_main&bucket=" + bucket.substring(1))
        .document("{'to': '%s'}", then);
  }

  private void setVersioning(String bucket, boolean isEnabled) {
    client.must(
        client.step.pick("api", "s3", "swift").equals("s3")
            ? Buckets.versioning(bucket.substring(1), isEnabled)
            : Call.swift("POST", bucket).with("X-Versions-Enabled", isEnabled));
  }

  /// The requests that overwrite or delete a name. The step chooses which of them comes first, and
  /// so meets the object as the current version.
  static List<Call> replacements(TrialClient client, TrialObject object) {
    String path = object.path();
    List<Call> calls =
        new ArrayList<>(
            List.of(
                Call.s3("PUT", path).body(client.content().bytes()).checked(),
                Copies.ontoItself(path),
                Call.s3("DELETE", path),
                Call.swift("PUT", path).body(client.content().bytes()),
                object.deleteInList(""),
                Call.swift("DELETE", path),
                Writes.bulkDeletion(path),
                Call.swift("DELETE", path + "?multipart-manifest=delete")));
    calls.addFirst(calls.remove(calls.indexOf(client.step.oneOf("first", calls))));
    return calls;
  }

  static void refusesSuspension(TrialClient client, Safeguard rule, String bucket) {
    client.refused(rule, Buckets.versioning(bucket.substring(1), false), 409);
    client.refused(rule, Call.swift("POST", bucket).with("X-Versions-Enabled", false), 409);
    client.refused(rule, Call.swift("PUT", bucket).with("X-Versions-Enabled", false), 409);
  }

  /// Swift's legacy versioning, first without its archive and then with it.
  void archive() {
    String bucket = TrialBucket.PLAIN.create(client, "archived");
    String archive = bucket + "-archive";
    boolean keepsHistory = !client.step.flag(Feature.ALWAYS, 4, "stack");
    TrialObject first = client.store(bucket + "/a", Map.of());
    client.must(
        Call.swift("POST", bucket)
            .with(
                keepsHistory ? "X-History-Location" : "X-Versions-Location", archive.substring(1)));
    Safeguard rule = Safeguard.LEGACY_VERSIONING_REFUSES_WHAT_IT_CANNOT_ARCHIVE;
    client.refused(rule, Call.swift("PUT", first.path()), 412);
    if (keepsHistory) {
      client.refused(rule, Call.swift("DELETE", first.path()), 412);
    }
    client.must(Call.swift("PUT", archive));
    client.refused(rule, Copies.rename(first.path(), bucket + "/b"), 409);
    client.refused(rule, LifecycleTrials.rules(bucket, List.of(LifecycleTrials.due("a"))), 409);
    List<TrialObject> replaced = new ArrayList<>(List.of(first, client.put(first.path())));
    replaced.add(client.complete(client.beginUpload(first.path(), Map.of())));
    client.must(keepsHistory ? Call.s3("DELETE", first.path()) : Call.swift("PUT", first.path()));
    var rows = Comparison.rows(client.must(Call.s3("GET", archive + "?list-type=2")));
    for (TrialObject object : replaced) {
      String key =
          rows.entries().stream()
              .filter(row -> row.getValue().size() == object.content().size())
              .map(Map.Entry::getKey)
              .findFirst()
              .orElse("missing");
      client.stay(
          Safeguard.LEGACY_VERSIONING_ARCHIVES_WHAT_IS_REPLACED,
          new TrialObject(archive + "/" + key, Version.NULL, object.content(), ""));
    }
  }
}
