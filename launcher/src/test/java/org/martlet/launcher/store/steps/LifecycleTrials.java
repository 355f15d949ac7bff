package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Trials with objects that miss being due by one detail each. The services run an hour before the
/// youngest of them would be due.
final class LifecycleTrials {
  private static final String TWO_TAGS = Changes.TAG + "<Tag><Key>z</Key><Value>1</Value></Tag>";

  private final TrialClient client;
  private final Map<String, List<String>> rulesByBucket = new LinkedHashMap<>();
  private final Map<TrialObject, Safeguard> spared = new LinkedHashMap<>();

  /// When what is written now will be two days old for a rule.
  private final Instant twoDaysOld;

  LifecycleTrials(TrialClient client) {
    this.client = client;
    this.twoDaysOld = client.midnightAfter(2);
  }

  static Call rules(String bucket, List<String> rules) {
    return Call.s3("PUT", bucket + "?lifecycle")
        .document("<LifecycleConfiguration>%s</LifecycleConfiguration>", String.join("", rules));
  }

  /// A rule that ends the current and the noncurrent versions with a prefix after one day.
  static String due(String prefix) {
    return rule("Enabled", prefix, "", expiration(1) + noncurrent(1, ""));
  }

  private static String rule(String status, String prefix, String filters, String action) {
    String filter = "<Prefix>" + prefix + "</Prefix>" + filters;
    return "<Rule><ID>%s</ID><Status>%s</Status><Filter>%s</Filter>%s</Rule>"
        .formatted(
            prefix, status, filters.isEmpty() ? filter : "<And>" + filter + "</And>", action);
  }

  private static String expiration(int days) {
    return "<Expiration><Days>" + days + "</Days></Expiration>";
  }

  private static String noncurrent(int days, String more) {
    return "<NoncurrentVersionExpiration><NoncurrentDays>%d</NoncurrentDays>%s</NoncurrentVersionExpiration>"
        .formatted(days, more);
  }

  private static String abort(int days) {
    return "<AbortIncompleteMultipartUpload><DaysAfterInitiation>%d</DaysAfterInitiation></AbortIncompleteMultipartUpload>"
        .formatted(days);
  }

  /// Adds a rule whose prefix is the key of this path.
  private void addRule(String status, String path, String filters, String action) {
    int slash = path.indexOf('/', 1);
    rulesByBucket
        .computeIfAbsent(path.substring(0, slash), bucket -> new ArrayList<>())
        .add(rule(status, path.substring(slash + 1), filters, action));
  }

  private TrialObject under(TrialObject object, String filters, String action) {
    addRule("Enabled", object.path(), filters, action);
    return object;
  }

  private void setRules() {
    rulesByBucket.forEach(
        (bucket, rules) -> {
          client.atEnd(Call.s3("DELETE", bucket + "?lifecycle"));
          client.must(rules(bucket, rules));
        });
  }

  private void runAndCheck(TrialObject control) {
    client.runUntil(Service.LIFECYCLE, () -> !client.exists(control));
    spared.forEach((object, rule) -> client.stay(rule, object));
  }

  /// Stores an object for each filter that misses it narrowly.
  ///
  /// @param isNoncurrent whether a further version replaces each object
  private void missFilters(TrialBucket bucket, String action, boolean isNoncurrent) {
    List<TrialObject> objects = new ArrayList<>();
    for (String tags : List.of("new=yes", "old=no", "old=yes")) {
      TrialObject tagged =
          client.put(client.path(bucket, "tag" + objects.size()), Map.of("x-amz-tagging", tags));
      objects.add(under(tagged, tags.equals("old=yes") ? TWO_TAGS : Changes.TAG, action));
      spared.put(tagged, Safeguard.LIFECYCLE_OBEYS_THE_TAGS);
    }
    for (String limit : List.of("ObjectSizeGreaterThan", "ObjectSizeLessThan")) {
      TrialObject sized = client.put(client.path(bucket, limit));
      objects.add(
          under(sized, "<%1$s>%2$d</%1$s>".formatted(limit, sized.content().size()), action));
      spared.put(sized, Safeguard.LIFECYCLE_OBEYS_THE_SIZES);
    }
    addRule("Enabled", client.path(bucket, "m-prefix"), "", action);
    for (String key : List.of("m-prefi", "m-prefiy")) {
      objects.add(client.put(client.path(bucket, key)));
      spared.put(objects.getLast(), Safeguard.LIFECYCLE_OBEYS_THE_PREFIX);
    }
    objects.add(client.put(client.path(bucket, "disabled")));
    addRule("Disabled", objects.getLast().path(), "", action);
    spared.put(objects.getLast(), Safeguard.LIFECYCLE_SKIPS_DISABLED_RULES);
    if (isNoncurrent) {
      objects.forEach(this::replaced);
    }
  }

  private TrialObject replaced(TrialObject object) {
    client.must(Call.s3("DELETE", object.path()));
    return object;
  }

  private TrialObject put(TrialBucket bucket, String key) {
    return client.put(client.path(bucket, key));
  }

  void currentObjects() throws IOException {
    TrialBucket bucket = TrialBucket.PLAIN;
    TrialObject control = under(put(bucket, "due"), "", expiration(1));
    missFilters(bucket, expiration(1), false);
    spared.put(
        under(put(bucket, "young"), "", expiration(2)), Safeguard.LIFECYCLE_WAITS_FOR_THE_AGE);
    spared.put(
        under(put(bucket, "date"), "", "<Expiration><Date>" + twoDaysOld + "</Date></Expiration>"),
        Safeguard.LIFECYCLE_WAITS_FOR_THE_DATE);
    TrialObject rewritten = under(put(bucket, "rewritten"), "", expiration(1));
    addRule("Enabled", client.path(bucket, "upload-young"), "", abort(2));
    addRule("Enabled", client.path(bucket, "upload-due"), "", abort(1));
    addRule("Disabled", client.path(bucket, "upload-disabled"), "", abort(1));
    List<TrialClient.OpenUpload> uploads = new ArrayList<>();
    for (String key : List.of("upload-young", "upload-disabled", "due-upload")) {
      uploads.add(client.beginUpload(client.path(bucket, key), Map.of()));
      client.atEnd(Call.s3("DELETE", uploads.getLast().target()));
    }
    setRules();
    client.waitUntilShortlyBefore(twoDaysOld);
    spared.put(
        client.without("stale", () -> client.put(rewritten.path())),
        Safeguard.LIFECYCLE_WAITS_FOR_THE_AGE);
    runAndCheck(control);
    for (TrialClient.OpenUpload upload : uploads) {
      Answer parts = client.send(Call.s3("GET", upload.target()));
      client.holds(
          Safeguard.LIFECYCLE_SPARES_UPLOADS_THAT_ARE_NOT_DUE, parts.isSuccess(), upload, parts);
    }
  }

  void noncurrentVersions() throws IOException {
    TrialBucket bucket =
        Step.constant(TrialBucket.class, client.step.pick("in", "versioned", "lockable"));
    String action = noncurrent(1, "");
    TrialObject control = under(put(bucket, "due"), "", action);
    Safeguard current = Safeguard.LIFECYCLE_ONLY_HIDES_A_CURRENT_VERSION;
    spared.put(put(bucket, "due"), current);
    spared.put(under(put(bucket, "expired"), "", expiration(1)), current);
    missFilters(bucket, action, true);
    Safeguard days = Safeguard.LIFECYCLE_WAITS_FOR_THE_NONCURRENT_DAYS;
    spared.put(replaced(under(put(bucket, "young"), "", noncurrent(2, ""))), days);
    TrialObject replacedLate = under(put(bucket, "late"), "", action);
    spared.put(replacedLate, days);
    TrialObject chosen = under(put(bucket, "chosen"), "", action);
    spared.put(chosen, current);
    spared.put(put(bucket, "chosen"), days);
    under(
        put(bucket, "counted"),
        "",
        noncurrent(1, "<NewerNoncurrentVersions>2</NewerNoncurrentVersions>"));
    spared.put(replaced(put(bucket, "counted")), Safeguard.LIFECYCLE_KEEPS_THE_NEWER_VERSIONS);
    spared.put(put(bucket, "counted"), Safeguard.LIFECYCLE_KEEPS_THE_NEWER_VERSIONS);
    put(bucket, "counted");
    TrialObject hidden = replaced(put(bucket, "hidden"));
    under(
        hidden,
        "",
        "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>");
    lockNoncurrentVersions(action);
    setRules();
    client.waitUntilShortlyBefore(twoDaysOld);
    replaced(replacedLate);
    client.without(
        "stale",
        () -> client.must(Call.swift("PUT", chosen.path() + "?version-id=" + chosen.id())));
    runAndCheck(control);
    client.isAbsent(Safeguard.LIFECYCLE_KEEPS_A_MARKER_THAT_HIDES_A_VERSION, hidden.path());
  }

  private void lockNoncurrentVersions(String action) {
    String path = client.path(TrialBucket.LOCKABLE, "locked");
    addRule("Enabled", path, "", action);
    for (Map<String, String> lock :
        List.of(
            LockCalls.retained(LockCalls.COMPLIANCE, twoDaysOld),
            LockCalls.retained(LockCalls.GOVERNANCE, twoDaysOld),
            LockCalls.HELD)) {
      spared.put(client.put(path, lock), Safeguard.LIFECYCLE_SPARES_LOCKED_VERSIONS);
    }
    client.put(path);
  }

  /// Buckets whose rules were set before a restore, or before legacy versioning.
  void pausedRules() throws IOException {
    TrialObject control = under(put(TrialBucket.PLAIN, "due"), "", expiration(1));
    String archived = TrialBucket.PLAIN.create(client, "resting");
    String restored = TrialBucket.VERSIONED.create(client, "restored");
    spared.put(
        under(client.put(archived + "/a"), "", expiration(1)),
        Safeguard.LIFECYCLE_RESTS_WITH_LEGACY_VERSIONING);
    spared.put(
        replaced(under(client.put(restored + "/a"), "", noncurrent(1, ""))),
        Safeguard.LIFECYCLE_RESTS_AFTER_A_RESTORE);
    client.atEnd(Call.swift("POST", archived).with("X-Remove-Versions-Location", "x"));
    setRules();
    client.must(Call.swift("POST", archived).with("X-History-Location", "trials"));
    client.stage.world.leap(Duration.ofMinutes(2));
    client.must(VersioningTrials.restore(client, restored));
    client.stage.services.run(Service.RESTORE_JOB, client.stage.site.machines);
    client.waitUntilShortlyBefore(twoDaysOld);
    runAndCheck(control);
  }

  void expiry() throws IOException {
    Instant now = client.stage.clocks.now();
    Instant later = now.plus(Duration.ofHours(3));
    Map<String, String> soon = deleteAt(now.plus(Duration.ofHours(1)));
    TrialObject control = client.put(client.path(TrialBucket.PLAIN, "due"), soon);
    TrialObject early = client.put(client.path(TrialBucket.PLAIN, "early"), deleteAt(later));
    TrialObject extended = client.put(client.path(TrialBucket.PLAIN, "extended"), soon);
    TrialObject ended = client.put(client.path(TrialBucket.PLAIN, "ended"), soon);
    TrialObject rewritten = client.put(client.path(TrialBucket.PLAIN, "rewritten"), soon);
    for (Call post :
        List.of(
            Call.swift("POST", extended.path()).with(deleteAt(later)),
            Call.swift("POST", ended.path()))) {
      client.without("stale", () -> client.must(post));
    }
    spared.put(ended, Safeguard.EXPIRY_ENDS_WITH_A_LATER_WRITE);
    spared.put(
        client.without("stale", () -> client.put(rewritten.path())),
        Safeguard.EXPIRY_ENDS_WITH_A_LATER_WRITE);
    TrialObject older = put(TrialBucket.VERSIONED, "kept");
    spared.put(older, Safeguard.EXPIRY_KEEPS_VERSIONS);
    spared.put(client.put(older.path(), soon), Safeguard.EXPIRY_KEEPS_VERSIONS);
    client.waitUntilShortlyBefore(later);
    // An expired object is unreadable at once, so only its listing shows the expirer's work.
    Call listing = Call.s3("GET", control.bucket() + "?list-type=2&prefix=" + control.key());
    client.runUntil(Service.EXPIRER, () -> Comparison.rows(client.must(listing)).isEmpty());
    spared.forEach((object, rule) -> client.stay(rule, object));
    client.isIntact(Safeguard.EXPIRY_WAITS_FOR_ITS_TIME, early);
    client.isIntact(Safeguard.EXPIRY_WAITS_FOR_ITS_TIME, extended);
    client.isAbsent(Safeguard.EXPIRY_KEEPS_VERSIONS, older.path());
  }

  private static Map<String, String> deleteAt(Instant moment) {
    return Map.of("X-Delete-At", Long.toString(moment.getEpochSecond()));
  }
}
