package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.remote.SourceRequests.Relation;
import org.martlet.proxyserver.s3.BucketName;
import tools.jackson.databind.JsonNode;

/// A bucket or an account that is to get a remote's objects. It keeps the two sides' data from each
/// other's readers.
record Destination(Import run, Target target) {
  /// How many of an account's containers are searched for an object.
  private static final int MAX_CONTAINERS = 1000;

  /// @param name empty for the account
  static Destination find(Import run, String name) throws Refused {
    Account account = run.plan().account(run.account());
    return new Destination(
        run,
        name.isEmpty()
            ? Target.find("account " + run.account(), account, "")
            : Target.find(run.bucketSubject(name), account, "/" + PercentCoding.encode(name)));
  }

  /// Plans one bucket, and tells whether its objects are to be copied.
  @FunctionalInterface
  interface Planner {
    boolean plan(Destination here) throws Refused;
  }

  /// A `Deny` binds operators, too, and an earlier import may have brought it.
  static boolean plan(Import run, String name, Relation relation, Planner planner) throws Refused {
    if (relation == Relation.ENDED) {
      run.warn(
          run.bucketSubject(name),
          "its import has ended, so a run only repairs objects that lack bytes. Only --again opens it again, which may bring back what was deleted here");
      if (!run.options().again()) {
        run.leaveEnded(name);
        return false;
      }
    }
    try {
      return planner.plan(find(run, name));
    } catch (Refused e) {
      if (e.status() == 401 || e.status() >= 500) {
        throw e;
      }
      if (e.status() == 403 && relation.isFromThere()) {
        run.warn(
            run.bucketSubject(name),
            "its settings are not compared, because a Deny hides them here");
        return true;
      }
      run.refuse(
          run.bucketSubject(name), "the cluster refuses it (" + e.getMessage() + "). Mend that");
      return false;
    }
  }

  boolean exists() {
    return target.head().isPresent();
  }

  /// Whether an existing bucket may get the objects. If not, the plan has an obstacle.
  boolean admits(Relation relation, List<? extends Setting.Whole> wanted) throws Refused {
    String subject = target.subject();
    if (relation == Relation.BUSY) {
      run.refuse(subject, "it is being imported from elsewhere: finish that import");
      return false;
    }
    List<String> own = ownRules(wanted);
    boolean isInUse = !relation.isFromThere() && hasObjects();
    if (!relation.isFromThere() && !run.options().adoptBuckets() && (isInUse || !own.isEmpty())) {
      run.refuse(
          subject,
          "it exists here, with its own %s. Say --adopt-buckets to copy into it"
              .formatted(isInUse ? "objects" : String.join(", ", own)));
      return false;
    }
    if (isInUse) {
      run.warn(subject, "it has objects of its own. They stay, and its new settings apply to them");
    }
    announce(own);
    run.record().notice(subject);
    return true;
  }

  void announce(List<String> ownRules) {
    if (!ownRules.isEmpty()) {
      run.warn(
          target.subject(),
          "what it has only here also applies to the imported objects: "
              + String.join(", ", ownRules));
    }
  }

  /// The settings that the source lacks, and that could show or remove its objects.
  List<String> ownRules(List<? extends Setting.Whole> wanted) throws Refused {
    List<String> own = new ArrayList<>();
    if (target.head().isEmpty()) {
      return own;
    }
    List<Setting.Whole> risky = new ArrayList<>(SwiftSettings.unsetGrants());
    if (!target.path().isEmpty() && BucketName.isValid(target.path().substring(1))) {
      risky.add(ImportedBuckets.policy(""));
      risky.add(ImportedBuckets.lifecycle(""));
    }
    for (Setting.Whole setting : risky) {
      List<String> now = setting.read(target, target.head().get());
      if (!now.isEmpty()
          && wanted.stream()
              .noneMatch(one -> one.name().equals(setting.name()) && one.wanted().equals(now))) {
        own.add(setting.name());
      }
    }
    return own;
  }

  /// Whether a setting can be made without opening objects that are here.
  boolean takes(Setting.Whole setting) throws Refused {
    String subject = target.subject() + ": " + setting.name();
    if (opens(setting) && hasObjects()) {
      run.warn(
          subject,
          "it is left out, because it would open objects that are here already: set it yourself if it should");
      return false;
    }
    if (setting instanceof Setting.InHeader header) {
      SwiftSettings.audience(header)
          .ifPresent(who -> run.warn(subject, "it gives rights to " + who));
    } else if (opens(setting)) {
      run.warn(subject, "it gives rights to everybody");
    }
    return true;
  }

  private static boolean opens(Setting.Whole setting) {
    return setting instanceof Setting.InHeader header
        ? SwiftSettings.grants(header)
        : ImportedBuckets.allows(setting);
  }

  private boolean hasObjects() throws Refused {
    if (target.head().isEmpty() || !target.path().isEmpty()) {
      return target.head().filter(head -> !ImportedBuckets.isEmpty(head)).isPresent();
    }
    // An account's own counts lag behind.
    JsonNode containers =
        run.api()
            .json(
                UserApi.body(
                    target
                        .account()
                        .swift("GET", "?format=json&limit=" + MAX_CONTAINERS, new Headers())));
    for (JsonNode container : containers) {
      String path = "/" + PercentCoding.encode(container.path("name").asString());
      if (!ImportedBuckets.isEmpty(target.account().swift("HEAD", path, new Headers()).headers())) {
        return true;
      }
    }
    return containers.size() == MAX_CONTAINERS;
  }

  /// The step, which first looks again: the operator may have read the plan for long.
  Step guarded(Step step, List<? extends Setting.Whole> settings) {
    return !exists()
        ? step
        : new Step(
            step.subject(),
            step.setting(),
            step.line(),
            step.before(),
            step.after(),
            () -> {
              Target now = Target.find(target.subject(), target.account(), target.path());
              HttpHeaders head = now.head().orElseThrow(ImportedBuckets::overtaken);
              for (Setting.Whole setting : settings) {
                if (!setting.read(now, head).isEmpty()
                    || (opens(setting) && new Destination(run, now).hasObjects())) {
                  throw ImportedBuckets.overtaken();
                }
              }
              step.action().run();
            });
  }
}
