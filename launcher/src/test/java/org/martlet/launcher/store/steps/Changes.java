package org.martlet.launcher.store.steps;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Steps that change a version in place, or remove it.
record Changes(Stage stage) {
  static final String TAG = "<Tag><Key>old</Key><Value>yes</Value></Tag>";

  /// Swift's POST, which replaces the metadata, and sets the expiry or removes it.
  void post(Step step) {
    Name name = stage.names.object(step, "name");
    Requests.Change change = ofCurrent(step, name).refusedBy(400, 403).leftOpenBy(307);
    // A POST replaces the header that makes a dynamic large object.
    Skipped.unless(name.mayShow().stream().noneMatch(one -> one.content.isLinked()));
    Instant at = Options.expiry(stage, step, name.bucket, 3);
    name.expire(at, change.attempt);
    String note = stage.clocks.now().toString();
    name.change(change.attempt, (version, attempt) -> version.note.set(note, attempt));
    Call call = Call.swift("POST", name.path()).with("X-Object-Meta-Note", note);
    change.send(at.equals(Instant.MAX) ? call : call.with("X-Delete-At", at.getEpochSecond()));
  }

  void tag(Step step) {
    Name name = stage.names.object(step, "name");
    boolean isTagged =
        step.flag(
            Feature.RULES,
            name.mayShow().stream().anyMatch(one -> one.tagged.may(on -> on)) ? 1 : 9,
            "tagged");
    Requests.Change change = ofCurrent(step, name);
    name.change(
        change.attempt,
        (version, attempt) ->
            version.tagged.set(isTagged, attempt.sureIf(!version.content.isLinked())));
    String target = name.path() + "?tagging";
    change.send(
        isTagged
            ? Call.s3("PUT", target).document("<Tagging><TagSet>%s</TagSet></Tagging>", TAG)
            : Call.s3("DELETE", target));
  }

  void acl(Step step) {
    Name name = stage.names.object(step, "name");
    ofCurrent(step, name).send(Call.s3("PUT", name.path() + "?acl").with("x-amz-acl", "private"));
  }

  private Requests.Change ofCurrent(Step step, Name name) {
    Requests.Change change = stage.requests.of(step, name);
    return change
        .then(
            answer -> {
              if (answer.isSuccess() && change.isPrompt()) {
                name.secured();
              }
            })
        .leftOpenBy(400, 404, 405, 409)
        .onlyIf(
            name.mayBeAbsent(),
            answer -> answer.status() == 404,
            "an acknowledged object is there");
  }

  void lock(Step step) {
    Name name =
        stage.names.any(
            step, "name", one -> one.bucket.name.equals(Buckets.VAULT) && !one.ids().isEmpty());
    String id = id(step, name);
    Skipped.unless(name.bucket.name.equals(Buckets.VAULT) && name.body(id).isPresent());
    Version version = name.body(id).get();
    Requests.Change change = stage.requests.of(step, name).leftOpenBy(400, 403, 404, 409);
    String target = name.path() + "?versionId=" + id;
    String kind = step.pick("with", "retention", "hold", "no-hold", "shorter");
    if (kind.endsWith("hold")) {
      version.held.set(kind.equals("hold"), change.attempt);
      change.send(LockCalls.hold(target, kind.equals("hold")));
      return;
    }
    Duration period = kind.equals("shorter") ? Duration.ofHours(1) : Duration.ofDays(12);
    Instant until = stage.clocks.now().plus(period).truncatedTo(ChronoUnit.SECONDS);
    if (version.retention.must(until::isBefore)) {
      Safeguard rule =
          isGovernance()
              ? Safeguard.GOVERNANCE_RETENTION_IS_SHORTENED_ONLY_BY_A_BYPASS
              : Safeguard.COMPLIANCE_RETENTION_CANNOT_BE_SHORTENED;
      change.refusedBy(403).counting(403, rule).onlyIf(false, Answer::isSuccess, rule.promise());
    }
    version.retention.set(until, change.attempt);
    change.send(LockCalls.retain(target, stage.buckets.lockMode, until));
  }

  private boolean isGovernance() {
    return stage.buckets.lockMode.equals(LockCalls.GOVERNANCE);
  }

  void removeVersion(Step step) {
    Name name = stage.names.any(step, "name", one -> !one.ids().isEmpty());
    remove(step, name, id(step, name));
  }

  void remove(Step step, Name name, String id) {
    Requests.Change change = stage.requests.of(step, name).refusedBy(403).leftOpenBy(400, 404, 409);
    boolean isVault = name.bucket.name.equals(Buckets.VAULT);
    boolean asksForBypass = isVault && step.flag(Feature.LOCKS, 5, "bypass");
    boolean isS3 = step.pick("api", "s3", "swift").equals("s3");
    change.exclusive();
    name.body(id)
        .filter(version -> !name.mayLackBody(id) && version.isLocked(stage.clocks))
        .flatMap(version -> lockAgainstRemoval(version, isS3 && asksForBypass))
        .ifPresent(
            rule -> change.counting(403, rule).onlyIf(false, Answer::isSuccess, rule.promise()));
    name.remove(id, change.attempt);
    Call s3 =
        isVault && isS3 && step.flag(Feature.LOCKS, 4, "in-list")
            ? Writes.deletionInList(name.path(), "<VersionId>" + id + "</VersionId>")
            : Call.s3("DELETE", name.path() + "?versionId=" + id);
    change.send(
        isS3
            ? s3.with(asksForBypass ? LockCalls.BYPASS : Map.of())
            : Call.swift("DELETE", name.path() + "?version-id=" + id));
  }

  /// The rule that refuses the removal of a locked version. Empty if the bypass passes its lock.
  private Optional<Safeguard> lockAgainstRemoval(Version locked, boolean bypasses) {
    if (locked.held.must(on -> on)) {
      return Optional.of(
          bypasses
              ? Safeguard.A_LEGAL_HOLD_CANNOT_BE_BYPASSED
              : Safeguard.A_LEGAL_HOLD_REFUSES_REMOVAL);
    }
    if (isGovernance()) {
      return Optional.of(Safeguard.GOVERNANCE_RETENTION_REFUSES_REMOVAL).filter(any -> !bypasses);
    }
    return Optional.of(
        bypasses
            ? Safeguard.COMPLIANCE_RETENTION_CANNOT_BE_BYPASSED
            : Safeguard.COMPLIANCE_RETENTION_REFUSES_REMOVAL);
  }

  void makeCurrent(Step step) {
    Name name = stage.names.any(step, "name", one -> one.ids().size() > 1);
    String id = id(step, name);
    Requests.Change change =
        stage.requests.of(step, name).exclusive().refusedBy(400).leftOpenBy(404, 409);
    Skipped.unless(name.body(id).isPresent());
    name.makeCurrent(name.body(id).get(), change.attempt);
    change.send(Call.swift("PUT", name.path() + "?version-id=" + id));
  }

  /// Scripts count versions from the newest.
  private static String id(Step step, Name name) {
    List<String> ids = name.ids();
    Skipped.unless(!ids.isEmpty());
    return ids.get(Math.min(step.number("version", 1, 1, 2, 2, 3, 9), ids.size()) - 1);
  }
}
