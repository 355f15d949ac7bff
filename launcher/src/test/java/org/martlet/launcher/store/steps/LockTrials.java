package org.martlet.launcher.store.steps;

import static org.martlet.launcher.store.steps.LockCalls.BYPASS;
import static org.martlet.launcher.store.steps.LockCalls.COMPLIANCE;
import static org.martlet.launcher.store.steps.LockCalls.GOVERNANCE;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;

/// Trials that lock one version, and try to remove it or to weaken its lock.
record LockTrials(TrialClient client) {
  private static final Duration PERIOD = Duration.ofHours(3);

  void compliance() throws IOException {
    Instant until = end();
    TrialObject locked = retained(COMPLIANCE, until);
    String version = locked.version();
    for (Map<String, String> bypass : List.of(Map.<String, String>of(), BYPASS)) {
      for (Call call : shortenings(version, COMPLIANCE, until)) {
        client.refused(Safeguard.COMPLIANCE_RETENTION_CANNOT_BE_SHORTENED, call.with(bypass), 403);
      }
      client.refused(
          Safeguard.COMPLIANCE_RETENTION_KEEPS_ITS_MODE,
          LockCalls.retain(version, GOVERNANCE, until.plus(PERIOD)).with(bypass),
          403);
    }
    hasRetention(Safeguard.COMPLIANCE_RETENTION_CANNOT_BE_SHORTENED, locked, COMPLIANCE, until);
    removeWithBypass(Safeguard.COMPLIANCE_RETENTION_CANNOT_BE_BYPASSED, locked);
    destroy(Safeguard.COMPLIANCE_RETENTION_REFUSES_REMOVAL, locked);
  }

  void governance() throws IOException {
    Instant until = end();
    TrialObject locked = retained(GOVERNANCE, until);
    String version = locked.version();
    for (Call call : shortenings(version, GOVERNANCE, until)) {
      client.refused(Safeguard.GOVERNANCE_RETENTION_IS_SHORTENED_ONLY_BY_A_BYPASS, call, 403);
    }
    client.refused(
        Safeguard.GOVERNANCE_RETENTION_CHANGES_MODE_ONLY_BY_A_BYPASS,
        LockCalls.retain(version, COMPLIANCE, until),
        403);
    client.refused(
        Safeguard.GOVERNANCE_RETENTION_REFUSES_REMOVAL,
        Call.s3("DELETE", version).with("x-amz-bypass-governance-retention", false),
        403);
    deny(locked, "s3:BypassGovernanceRetention");
    removeWithBypass(Safeguard.A_BYPASS_NEEDS_ITS_RIGHT, locked);
    for (Call call : shortenings(version, GOVERNANCE, until)) {
      client.refused(Safeguard.A_BYPASS_NEEDS_ITS_RIGHT, call.with(BYPASS), 403);
    }
    deny(locked, "s3:PutObjectRetention");
    client.refused(
        Safeguard.A_CHANGE_OF_A_LOCK_NEEDS_ITS_RIGHT,
        LockCalls.endRetention(version).with(BYPASS),
        403);
    hasRetention(
        Safeguard.GOVERNANCE_RETENTION_IS_SHORTENED_ONLY_BY_A_BYPASS, locked, GOVERNANCE, until);
    destroy(Safeguard.GOVERNANCE_RETENTION_REFUSES_REMOVAL, locked);
  }

  void legalHold() {
    TrialObject locked = lock(LockCalls.HELD, version -> LockCalls.hold(version, true));
    if (client.step.flag(Feature.ALWAYS, 5, "retention-ended")) {
      client.must(LockCalls.retain(locked.version(), GOVERNANCE, end()));
      client.must(LockCalls.endRetention(locked.version()).with(BYPASS));
    }
    removeWithBypass(Safeguard.A_LEGAL_HOLD_CANNOT_BE_BYPASSED, locked);
    deny(locked, "s3:PutObjectLegalHold");
    client.refused(
        Safeguard.A_CHANGE_OF_A_LOCK_NEEDS_ITS_RIGHT, LockCalls.hold(locked.version(), false), 403);
    destroy(Safeguard.A_LEGAL_HOLD_REFUSES_REMOVAL, locked);
  }

  private Instant end() {
    return client.stage.clocks.now().plus(PERIOD).truncatedTo(ChronoUnit.SECONDS);
  }

  /// Stores a version whose retention has an hour left. It may have been extended to that date.
  private TrialObject retained(String mode, Instant until) throws IOException {
    boolean isExtended = client.step.flag(Feature.ALWAYS, 5, "extended");
    Instant first = isExtended ? until.minus(Duration.ofHours(2)) : until;
    TrialObject locked =
        lock(LockCalls.retained(mode, first), version -> LockCalls.retain(version, mode, first));
    if (isExtended) {
      client.without(
          "unextended", () -> client.must(LockCalls.retain(locked.version(), mode, until)));
    }
    if (client.step.flag(Feature.ALWAYS, 5, "hold-lifted")) {
      client.must(LockCalls.hold(locked.version(), true));
      client.must(LockCalls.hold(locked.version(), false));
    }
    client.waitUntilShortlyBefore(until);
    return locked;
  }

  /// Stores a version that gets its lock with its upload, with its copy, or later.
  private TrialObject lock(Map<String, String> headers, Function<String, Call> later) {
    String path = client.path(TrialBucket.LOCKABLE, "locked");
    String way = client.step.pick("set-by", "upload", "copy", "request", "request");
    TrialObject stored = client.store(path, way.equals("upload") ? headers : Map.of());
    if (way.equals("copy")) {
      client.must(Copies.ontoItself(path).with(headers));
      return client.current(path, stored.content());
    }
    if (way.equals("request")) {
      client.without("unlocked", () -> client.must(later.apply(stored.version())));
    }
    return stored;
  }

  private static List<Call> shortenings(String version, String mode, Instant until) {
    return List.of(
        LockCalls.retain(version, mode, until.minusSeconds(1)), LockCalls.endRetention(version));
  }

  private void hasRetention(Safeguard rule, TrialObject locked, String mode, Instant until) {
    Optional<String> shownMode = client.header(locked, LockCalls.MODE);
    Optional<Instant> shownEnd = client.header(locked, LockCalls.UNTIL).map(Instant::parse);
    client.holds(
        rule,
        shownMode.equals(Optional.of(mode)) && shownEnd.equals(Optional.of(until)),
        locked,
        shownMode,
        shownEnd);
  }

  /// Replaces the bucket's policy by one that denies an action on this key, until the trial ends.
  private void deny(TrialObject locked, String action) {
    OverwriteTrials.deny(client, locked, "'" + action + "'");
  }

  private void removeWithBypass(Safeguard rule, TrialObject locked) {
    client.refused(rule, Call.s3("DELETE", locked.version()).with(BYPASS), 403);
    client.refused(rule, removalInList(locked).with(BYPASS), 403);
  }

  private static Call removalInList(TrialObject version) {
    return version.deleteInList("<VersionId>" + version.id() + "</VersionId>");
  }

  /// Tries every route that could end a version: while it is current, and when it is noncurrent.
  private void destroy(Safeguard rule, TrialObject locked) {
    String path = locked.path();
    client.refused(
        Safeguard.A_LOCKED_VERSION_KEEPS_ITS_METADATA,
        Call.swift("POST", path).with("X-Object-Meta-Note", "changed"),
        403);
    client.refused(
        Safeguard.A_LOCKED_VERSION_KEEPS_ITS_NAME, Copies.rename(path, path + "-renamed"), 409);
    remove(rule, locked);
    for (Call call : VersioningTrials.replacements(client, locked)) {
      client.send(call);
    }
    client.isIntact(Safeguard.A_LOCKED_VERSION_OUTLASTS_WRITES_OF_ITS_NAME, locked);
    remove(rule, locked);
    client.stay(rule, locked);
  }

  private void remove(Safeguard rule, TrialObject locked) {
    String swiftVersion = locked.path() + "?version-id=" + locked.id();
    client.refused(rule, Call.s3("DELETE", locked.version()), 403);
    client.refused(rule, removalInList(locked), 403);
    client.refused(rule, Call.swift("DELETE", swiftVersion), 403);
    client.refused(
        rule, Call.swift("DELETE", swiftVersion + "&multipart-manifest=delete"), 400, 403);
  }
}
