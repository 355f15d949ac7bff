package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;

/// Trials of what Object Lock demands of a whole bucket, and of its account's keys.
record LockedBucketTrials(TrialClient client) {
  private static final int DAYS = 2;
  private static final Map<String, String> ENCRYPTED =
      Map.of("x-amz-server-side-encryption", "AES256");

  /// Writes by every route into a bucket with a default retention, and tries to remove each.
  void defaultRetention() throws IOException {
    String mode = client.step.pick("mode", LockCalls.COMPLIANCE, LockCalls.GOVERNANCE);
    String bucket = TrialBucket.LOCKABLE.create(client, "default");
    client.must(LockCalls.defaultRetention(bucket, mode, DAYS));
    Instant least = client.stage.clocks.now().minusSeconds(60).plus(Duration.ofDays(DAYS));
    TrialObject source = client.store(client.path(TrialBucket.PLAIN, "source"), Map.of());
    Content content = source.content();
    List<TrialObject> written = new ArrayList<>();
    written.add(client.complete(client.beginUpload(bucket + "/parts", Map.of())));
    for (Call write : writes(source, bucket + "/a")) {
      client.must(write);
      written.add(client.current(bucket + "/a", content));
    }
    client.must(Copies.rename(source.path(), bucket + "/renamed"));
    written.add(client.current(bucket + "/renamed", content));
    Safeguard rule = Safeguard.EVERY_WRITE_GETS_THE_DEFAULT_RETENTION;
    for (TrialObject version : written) {
      Map<String, String> shown = client.must(Call.s3("HEAD", version.version())).headers();
      Optional<Instant> until = Optional.ofNullable(shown.get(LockCalls.UNTIL)).map(Instant::parse);
      client.holds(
          rule,
          mode.equals(shown.get(LockCalls.MODE)) && until.filter(least::isBefore).isPresent(),
          version,
          shown);
      client.refused(rule, Call.s3("DELETE", version.version()), 403);
    }
  }

  /// One request for each route that writes the content of `source` to a path.
  private List<Call> writes(TrialObject source, String path) throws IOException {
    byte[] bytes = source.content().bytes();
    String[] names = path.split("/");
    var name = new Bucket(names[1], client.stage.clocks).name(names[2]);
    client.must(Call.swift("POST", "").with("X-Account-Meta-Temp-URL-Key", Envelopes.FORM_KEY));
    return List.of(
        Call.s3("PUT", path).body(bytes).checked(),
        Call.s3("PUT", path).with("x-amz-object-lock-legal-hold", "OFF").body(bytes).checked(),
        Call.s3("PUT", path).with("x-amz-copy-source", source.path()),
        Copies.ontoItself(path),
        Call.swift("PUT", path).body(bytes),
        Call.swift("COPY", source.path()).with("Destination", path),
        Envelopes.archive(name, bytes),
        Envelopes.postObject(client.stage.site.client(), name, bytes),
        Envelopes.formPost(name, bytes));
  }

  /// Tries to end Object Lock, and to store objects that could vanish in spite of a lock.
  void settingsAndForms() {
    TrialObject free = client.put(client.path(TrialBucket.LOCKABLE, "free"));
    TrialObject segment = client.put(client.path(TrialBucket.PLAIN, "segment"));
    String bucket = free.bucket();
    String other = free.path() + "-other";
    Safeguard rule = Safeguard.OBJECT_LOCK_KEEPS_VERSIONING_ENABLED;
    VersioningTrials.refusesSuspension(client, rule, bucket);
    client.refused(rule, Call.swift("POST", bucket).with("X-Versions-Location", "trials"), 400);
    for (String document : List.of("", "<ObjectLockEnabled>Disabled</ObjectLockEnabled>")) {
      client.refused(
          Safeguard.OBJECT_LOCK_CANNOT_BE_SWITCHED_OFF,
          Call.s3("PUT", bucket + "?object-lock")
              .document("<ObjectLockConfiguration>%s</ObjectLockConfiguration>", document),
          400);
    }
    client.must(Call.s3("PUT", bucket));
    client.holds(
        Safeguard.OBJECT_LOCK_CANNOT_BE_SWITCHED_OFF,
        client.send(Call.s3("GET", bucket + "?object-lock")).isSuccess(),
        bucket);

    Map<String, String> expiry = Map.of("X-Delete-After", "3600");
    String expiring = client.path(TrialBucket.PLAIN, "expiring");
    client.must(Call.swift("PUT", expiring).with(expiry));
    for (Call call :
        List.of(
            Call.swift("PUT", other).with(expiry),
            Call.swift("POST", free.path()).with(expiry),
            Call.swift("COPY", segment.path()).with("Destination", other).with(expiry),
            Copies.rename(expiring, other))) {
      client.refused(Safeguard.OBJECT_LOCK_REFUSES_EXPIRY, call, 400);
    }
    for (Call call :
        List.of(
            CollectorTrials.staticManifest(other, segment),
            CollectorTrials.dynamicManifest(other, segment),
            CollectorTrials.symlink(other, segment),
            Call.swift("POST", free.path())
                .with("X-Object-Manifest", segment.path().substring(1)))) {
      client.refused(Safeguard.OBJECT_LOCK_REFUSES_LINKS_AND_SEGMENTS, call, 400);
    }

    rule = Safeguard.A_LOCK_IS_REFUSED_WHERE_IT_WOULD_NOT_HOLD;
    TrialObject unlockable = client.put(client.path(TrialBucket.VERSIONED, "unlockable"));
    client.refused(rule, LockCalls.hold(unlockable.version(), true), 400);
    client.refused(rule, Call.s3("PUT", segment.path()).with(LockCalls.HELD).checked(), 400);
    client.refused(
        rule, LockCalls.defaultRetention(segment.bucket(), LockCalls.GOVERNANCE, 1), 409);
  }

  /// Tries to erase the key of a locked version, and then gives the account a new key.
  void keys() {
    TrialObject locked = client.put(client.path(TrialBucket.LOCKABLE, "sealed"), ENCRYPTED);
    client.must(LockCalls.hold(locked.version(), true));
    List<String> ids = new ArrayList<>();
    for (var key : client.must(Call.admin("GET", "/encryption/keys")).json().get("keys")) {
      if (key.path("account").asString("").equals("AUTH_main")) {
        ids.add(key.get("id").toString());
      }
    }
    client.refused(
        Safeguard.OBJECT_LOCK_REFUSES_THE_ERASURE_OF_KEYS,
        Call.admin("POST", "/encryption/erase")
            .document("{'account': 'AUTH_main', 'ids': %s}", ids),
        409);
    client.must(Call.admin("POST", "/encryption/rotate").document("{'account': 'AUTH_main'}"));
    client.must(Call.admin("POST", "/encryption/rewrap"));
    client.stay(
        Safeguard.ROTATION_KEEPS_THE_KEYS_IN_USE, locked, client.put(locked.path(), ENCRYPTED));
  }
}
