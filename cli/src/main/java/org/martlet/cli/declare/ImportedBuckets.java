package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.minio.Archive;
import org.martlet.cli.minio.BucketExport;
import org.martlet.cli.minio.Policies;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.bucket.BucketRequests;
import org.martlet.proxyserver.s3.BucketName;
import tools.jackson.databind.JsonNode;

/// Plans the buckets of archives, and the settings of any import. A bucket gets each setting once,
/// and only if it has none of that kind.
///
/// - Threads: one.
final class ImportedBuckets {
  private static final String POLICY = "policy";
  private static final String VERSIONING = "versioning";
  private static final String LIFECYCLE = "lifecycle";

  private final Import run;
  private final Account account;
  private final JsonNode info;
  private final Set<String> receivers;

  ImportedBuckets(Import run) throws Refused {
    this.run = run;
    this.account = run.plan().account(run.account());
    this.info = run.api().info();
    var anyBucket = new BucketRequests.Bucket(account.storageName(), "-");
    this.receivers =
        run.api().call(BucketRequests.RECEIVERS, anyBucket).receivers().stream()
            .flatMap(arn -> EventReceiver.nameIn(arn).stream())
            .collect(Collectors.toSet());
  }

  void plan(Archive archive, String name) throws Refused {
    String subject = "bucket " + name;
    if (!BucketName.isValid(name)) {
      run.warn(subject, "it is left out: " + BucketName.RULE);
      return;
    }
    Target target = Target.find(subject, account, "/" + name);
    if (!(target.head().isEmpty() ? create(target, name) : adopt(target))) {
      return;
    }
    BucketExport export = new BucketExport(archive, name, note -> run.warn(subject, note));
    export.noteOthers();
    List<Setting.Whole> settings = new ArrayList<>(settings(export));
    // It is always there, so that a bucket that is public only here is named.
    settings.add(policy(export.policy().orElse("")));
    for (Setting.Whole setting : fitting(target, settings)) {
      step(target, setting).ifPresent(step -> run.add(fact(target, setting), step));
    }
  }

  /// The settings that mean the same for this bucket as at the source.
  List<Setting.Whole> fitting(Target target, List<Setting.Whole> settings) throws Refused {
    String subject = target.subject();
    List<Setting.Whole> fitting = new ArrayList<>();
    for (Setting.Whole setting : settings) {
      if (setting.name().equals(LIFECYCLE) && lacksVersioning(target, settings)) {
        run.warn(
            subject + ": " + LIFECYCLE,
            "it is left out: versioning is suspended here, so expired objects would leave no version");
      } else {
        fitting.add(setting);
      }
    }
    if (settings.stream().anyMatch(ImportedBuckets::bindsOthers)) {
      run.warn(subject, "it has a quota or a Deny, so s3:DeleteBucket is for owners only");
    }
    return fitting;
  }

  /// The import enables versioning only where it has never been set.
  private static boolean lacksVersioning(Target target, List<Setting.Whole> settings)
      throws Refused {
    return target.head().isPresent()
        && settings.stream()
            .anyMatch(one -> one.name().equals(VERSIONING) && one.wanted().contains("Enabled"))
        && Xml.text(target.document(VERSIONING), "Status").equals("Suspended");
  }

  /// Such a setting would end with the bucket.
  private static boolean bindsOthers(Setting.Whole setting) {
    return setting.name().equals("quota")
        || (setting.name().equals(POLICY)
            && setting.wanted().stream().anyMatch(line -> line.contains("\"Effect\":\"Deny\"")));
  }

  private boolean create(Target target, String name) throws Refused {
    String subject = target.subject();
    if (Buckets.isTaken(account, name)) {
      run.warn(subject, "it is left out: another account has a bucket of that name");
      return false;
    }
    return create(target, Optional.empty(), () -> Buckets.create(account, name, new Headers()));
  }

  /// @return false if it was removed after an earlier import
  boolean create(Target target, Optional<String> storagePolicy, Plan.Action creation)
      throws Refused {
    if (!run.isNew(target.subject())) {
      return false;
    }
    new Feasibility(run.plan(), target).checkStorage(storagePolicy, List.of());
    account.planBucket();
    run.create(
        target.subject(),
        List.of("of account " + run.account()),
        () -> {
          if (Buckets.exists(account.swift("HEAD", target.path(), new Headers()))) {
            throw overtaken();
          }
          creation.run();
        });
    return true;
  }

  static Refused overtaken() {
    return new Refused(409, "somebody has changed it here since the plan was made");
  }

  static boolean isEmpty(HttpHeaders bucket) {
    return Stream.of("X-Container-Object-Count", "X-Container-Bytes-Used")
        .allMatch(name -> bucket.firstValue(name).equals(Optional.of("0")));
  }

  /// The settings could publish or remove objects that MinIO has never had.
  private boolean adopt(Target target) throws Refused {
    String subject = target.subject();
    if (!isEmpty(target.head().orElseThrow())
        && !run.record().has(subject)
        && !run.options().adoptBuckets()) {
      run.warn(
          subject,
          "its settings are left out, because it has objects, and no import has created it. If"
              + " they are MinIO's, say --adopt-buckets");
      return false;
    }
    run.record().notice(subject);
    return true;
  }

  static String fact(Target target, Setting setting) {
    return target.subject() + ": " + setting.name();
  }

  /// Empty if the target has, or has had, a setting of this kind.
  Optional<Step> step(Target target, Setting.Whole setting) throws Refused {
    String fact = fact(target, setting);
    Optional<Step> step = setting.step(run.plan(), target);
    if (step.isEmpty()) {
      if (!setting.wanted().isEmpty()) {
        run.record().notice(fact);
      }
    } else if (!step.get().before().isEmpty()) {
      run.stays(fact, "it differs");
      run.record().notice(fact);
    } else if (isBlocked(target, setting)) {
      run.warn(fact, "it is left out: the bucket's public access block forbids it");
    } else if (run.isNew(fact)) {
      new Feasibility(run.plan(), target).check(step.get());
      return step;
    }
    return Optional.empty();
  }

  /// Whether a policy allows something.
  static boolean allows(Setting.Whole setting) {
    return setting instanceof Setting.InDocument policy
        && policy.name().equals(POLICY)
        && Policies.mayAllow(policy.document());
  }

  private static boolean isBlocked(Target target, Setting.Whole setting) throws Refused {
    return allows(setting)
        && target.head().isPresent()
        && Xml.text(target.document("publicAccessBlock"), "BlockPublicPolicy").equals("true");
  }

  /// All but the policy, in an order in which they can be written.
  List<Setting.Whole> settings(BucketExport export) {
    List<Optional<Setting.Whole>> all = new ArrayList<>();
    all.add(document(VERSIONING, VERSIONING, export.versioning(), texts("Status")));
    all.add(
        document("object_lock", "object-lock", export.lock(), lines("ObjectLockConfiguration")));
    Optional<String> encryption =
        export.encryption(
            info.has("encryption"), info.at("/s3api/encrypted_disks").asBoolean(false));
    all.add(document("encryption", "encryption", encryption, texts("SSEAlgorithm")));
    export.quota().ifPresent(bytes -> all.add(Optional.of(HeaderSettings.bucketQuota(bytes))));
    all.add(document("tags", "tagging", export.tags(), lines("Tag")));
    all.add(export.lifecycle().map(ImportedBuckets::lifecycle));
    all.add(document("cors", "cors", export.cors(), lines("CORSRule")));
    Optional<String> events = export.notifications(receivers);
    all.add(document("notifications", "notification", events, lines("QueueConfiguration")));

    return all.stream().flatMap(Optional::stream).toList();
  }

  static Setting.Whole policy(String document) {
    return new Setting.InDocument(POLICY, Plan.NO_LINE, POLICY, document, Policies::lines);
  }

  static Setting.Whole lifecycle(String document) {
    return new Setting.InDocument(LIFECYCLE, Plan.NO_LINE, LIFECYCLE, document, lines("Rule"));
  }

  static Optional<Setting.Whole> document(
      String name,
      String subresource,
      Optional<String> document,
      Function<String, List<String>> shown) {
    return document.map(
        text -> new Setting.InDocument(name, Plan.NO_LINE, subresource, text, shown));
  }

  private static Function<String, List<String>> texts(String element) {
    return found -> Xml.texts(found, element);
  }

  private static Function<String, List<String>> lines(String element) {
    return found -> Xml.lines(found, element).stream().sorted().toList();
  }

  /// Names the buckets that imported policies can open although MinIO did not have them.
  void warnOfOthers(Set<String> archived) throws Refused {
    List<String> others =
        UserApi.body(account.swift("GET", "?format=plain&limit=1000", new Headers()))
            .lines()
            .filter(name -> !archived.contains(name) && !run.record().has("bucket " + name))
            .toList();
    if (!others.isEmpty()) {
      run.warn(
          "account " + run.account(),
          "imported policies for all buckets also open those that are not imported: "
              + Stream.concat(
                      others.stream().limit(10), others.stream().skip(10).limit(1).map(any -> "…"))
                  .collect(Collectors.joining(", ")));
    }
  }
}
