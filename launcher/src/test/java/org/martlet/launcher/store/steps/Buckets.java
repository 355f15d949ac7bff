package org.martlet.launcher.store.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Rule;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Site;

/// The buckets, which are created when a step first names them, and their settings.
final class Buckets {
  static final String PLAIN = "plain";
  static final String SPARE = "spare";
  static final String KEPT = "kept";

  /// With Object Lock, and a default retention.
  static final String VAULT = "vault";

  /// With a mirror to the second site.
  static final String SENT = "sent";

  /// At the second site, until it is imported.
  static final String OLD = "old";

  /// With `X-History-Location`.
  static final String ARCHIVED = "archived";

  static final String ARCHIVE = "archive";
  static final Duration RETENTION = Duration.ofDays(3);

  /// The mode of all retentions in [#VAULT].
  final String lockMode;

  private final Stage stage;
  private final List<String> used = new ArrayList<>();

  private final Map<String, Bucket> all = new TreeMap<>();
  private final Set<Bucket> ready = new HashSet<>();

  /// Those whose deletion has failed. Their next step repeats it.
  private final Set<Bucket> doubtful = new HashSet<>();

  Buckets(Stage stage, Step first) {
    this.stage = stage;
    this.lockMode =
        first.flag(Feature.LOCKS, 5, "governance") ? LockCalls.GOVERNANCE : LockCalls.COMPLIANCE;

    new EnumMap<>(
            Map.of(
                Feature.VERSIONS,
                KEPT,
                Feature.LOCKS,
                VAULT,
                Feature.MIRROR,
                SENT,
                Feature.IMPORT,
                OLD,
                Feature.ARCHIVE,
                ARCHIVED))
        .forEach(
            (feature, name) -> {
              if (first.has(feature)) {
                used.add(name);
              }
            });
    if (first.has(Feature.COPIES)) {
      used.addAll(List.of(PLAIN, SPARE));
    } else if (used.isEmpty() || first.chance(5)) {
      used.add(PLAIN);
    }
  }

  List<Bucket> existing() {
    return all.values().stream().filter(ready::contains).toList();
  }

  Site site(Bucket bucket) {
    return bucket.name.equals(OLD) && !stage.imports.hasBegun()
        ? stage.other.orElseThrow()
        : stage.site;
  }

  boolean isHere(Bucket bucket) {
    return site(bucket) == stage.site;
  }

  /// Whether it takes what Object Lock refuses, and what an import by S3 does not bring.
  boolean takesSwiftFeatures(Bucket bucket) {
    return isHere(bucket) && !bucket.name.equals(VAULT);
  }

  /// Those among which a seed chooses.
  List<Bucket> used() {
    return used.stream().map(this::model).toList();
  }

  /// Mostly that of the last step.
  Bucket bucket(Step step) {
    return open(
        step,
        step.draw(
            "bucket",
            PLAIN,
            stage.names.stays(step) || step.chance(6)
                ? List.of(stage.names.focus().bucket.name)
                : used));
  }

  private Bucket model(String name) {
    return all.computeIfAbsent(name, first -> new Bucket(name, stage.clocks));
  }

  Bucket open(Step step, String name) {
    Skipped.unless(stage.other.isPresent() || !(name.equals(OLD) || name.equals(SENT)));
    Bucket bucket = model(name);
    if (doubtful.contains(bucket)) {
      stage.requests.finishParked();
    }
    if (doubtful.contains(bucket)) {
      delete(Step.parse("again"), bucket);
      Skipped.unless(!doubtful.contains(bucket));
    }
    if (!ready.contains(bucket)) {
      create(step, bucket);
      ready.add(bucket);
    }
    return bucket;
  }

  private void create(Step step, Bucket bucket) {
    Site site = site(bucket);
    String path = "/" + bucket.name;
    Call call = Call.s3("PUT", path);
    if (site.shape.erasure().isPresent() && step.flag(Feature.ERASURE, 6, "coded-bucket")) {
      call = call.with("X-Storage-Policy", "coded");
    }
    Skipped.unless(stage.requests.ask(site, call).isSuccess());
    if (Set.of(KEPT, VAULT, SENT).contains(bucket.name)) {
      setVersioning(Step.parse("enable"), bucket, true);
      Skipped.unless(bucket.versioning.must(on -> on));
    }
    switch (bucket.name) {
      case VAULT ->
          stage.requests.need(site, LockCalls.defaultRetention(path, lockMode, RETENTION.toDays()));
      case SENT -> stage.mirror.begin();
      case ARCHIVED -> {
        stage.requests.need(site, Call.swift("PUT", "/" + ARCHIVE));
        stage.requests.need(site, Call.swift("POST", path).with("X-History-Location", ARCHIVE));
      }
      default -> {}
    }
  }

  void versioning(Step step) {
    Bucket bucket = bucket(step);
    Skipped.unless(!Set.of(VAULT, SENT, ARCHIVED).contains(bucket.name));
    setVersioning(step, bucket, step.pick("to", "on", "on", "off").equals("on"));
  }

  private void setVersioning(Step step, Bucket bucket, boolean isEnabled) {
    Requests.Change change = stage.requests.of(step, bucket).refusedBy(409);
    bucket.versioning.set(isEnabled, change.attempt);
    change.send(versioning(bucket.name, isEnabled));
  }

  static Call versioning(String bucket, boolean isEnabled) {
    return Call.s3("PUT", "/" + bucket + "?versioning")
        .document(
            "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>",
            isEnabled ? "Enabled" : "Suspended");
  }

  void rule(Step step) {
    Bucket bucket = bucket(step);
    Skipped.unless(isHere(bucket) && !bucket.name.equals(ARCHIVED));
    boolean isTakenBack =
        bucket.rule.may(one -> !one.equals(Rule.NONE))
            && step.chance(stage.services.isHeld() ? 8 : step.follows() ? 0 : 2);
    setRule(step, isTakenBack ? Step.parse("none") : step, bucket);
  }

  private void setRule(Step request, Step step, Bucket bucket) {
    boolean needsTag = step.flag(Feature.RULES, 5, "tagged");
    int noncurrent = step.number("noncurrent", 0, 1, step.has(Feature.VERSIONS) ? 2 : 0);
    Rule rule =
        new Rule(
            step.number("days", 0, 1, 1, 1, 3),
            noncurrent,
            noncurrent == 0 ? 0 : step.number("newer", 0, 0, 1),
            !needsTag && step.flag(Feature.MULTIPART, 4, "uploads") ? 1 : 0,
            needsTag);
    boolean moves =
        stage.site.shape.erasure().isPresent() && step.flag(Feature.ERASURE, 6, "transition");
    String actions =
        (moves
                ? "<Transition><Days>0</Days><StorageClass>STANDARD_IA</StorageClass></Transition>"
                : "")
            + element("Expiration", element("Days", rule.days()))
            + element(
                "NoncurrentVersionExpiration",
                element("NoncurrentDays", rule.noncurrentDays())
                    + element("NewerNoncurrentVersions", rule.newer()))
            + element(
                "AbortIncompleteMultipartUpload",
                element("DaysAfterInitiation", rule.uploadDays()));
    Requests.Change change = stage.requests.of(request, bucket);
    bucket.rule.set(rule, change.attempt);
    stage.comparison.touchRecent();
    String target = "/" + bucket.name + "?lifecycle";
    change.send(
        actions.isEmpty()
            ? Call.s3("DELETE", target)
            : Call.s3("PUT", target)
                .document(
                    "<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status><Filter>%s</Filter>%s</Rule></LifecycleConfiguration>",
                    needsTag ? Changes.TAG : "", actions));
  }

  private static String element(String name, Object content) {
    return content.equals(0) || content.equals("")
        ? ""
        : "<%1$s>%2$s</%1$s>".formatted(name, content);
  }

  void inventory(Step step) {
    Bucket bucket = bucket(step);
    stage.requests.need(site(bucket), Call.swift("PUT", "/reports"));
    stage.requests.need(
        site(bucket),
        Call.s3("PUT", "/" + bucket.name + "?inventory&id=all")
            .document(
                """
        <InventoryConfiguration><Id>all</Id><IsEnabled>true</IsEnabled>
        <IncludedObjectVersions>All</IncludedObjectVersions>
        <Schedule><Frequency>Weekly</Frequency></Schedule><Destination><S3BucketDestination>
        <Bucket>arn:aws:s3:::reports</Bucket><Format>CSV</Format>
        </S3BucketDestination></Destination></InventoryConfiguration>"""));
  }

  void delete(Step step) {
    Bucket bucket = bucket(step);
    Skipped.unless(!Set.of(OLD, SENT).contains(bucket.name));
    if (step.flag(Feature.BUCKETS, 7, "emptied")) {
      for (Name name : bucket.names()) {
        name.ids().forEach(id -> stage.changes.remove(Step.parse("empty"), name, id));
      }
    }
    delete(step, bucket);
  }

  private void delete(Step step, Bucket bucket) {
    Requests.Change change = stage.requests.of(step, bucket).refusedBy(404, 409);
    bucket.openUploads().clear();
    stage.jobs.forget(bucket);
    ready.remove(bucket);
    boolean isRepeated = !doubtful.add(bucket);
    change
        .counting(409, Safeguard.A_BUCKET_WITH_OBJECTS_STAYS)
        .then(
            answer -> {
              Violation.unless(
                  answer.status() != 404 || isRepeated,
                  "a bucket stays until it is deleted",
                  bucket.name);
              if (answer.status() == 409) {
                ready.add(bucket);
              } else if (!answer.isFailure()) {
                change.attempt.end(Attempt.Outcome.ACKNOWLEDGED, stage.clocks);
                bucket.deleted(change.attempt);
              }
              if (!answer.isFailure()) {
                doubtful.remove(bucket);
              }
            })
        .send(
            step.pick("api", "s3", "swift").equals("s3")
                ? Call.s3("DELETE", "/" + bucket.name)
                : Call.swift("DELETE", "/" + bucket.name));
  }

  Collection<Bucket> all() {
    return all.values();
  }
}
