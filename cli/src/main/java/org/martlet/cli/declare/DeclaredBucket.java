package org.martlet.cli.declare;

import java.util.List;
import java.util.Optional;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.user.PolicyApi;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.BucketName;
import org.martlet.proxyserver.swift.PolicyChangeController;

/// A table `[[bucket]]`.
///
/// @param storagePolicy empty for any; a new bucket then gets the default
record DeclaredBucket(
    int line, String account, String name, Optional<String> storagePolicy, BucketSettings given)
    implements Plan.Entry {
  private static final String STORAGE_POLICY = "X-Storage-Policy";

  /// An element with this text in a document of the bucket.
  ///
  /// @param reason for the operator
  record Conflict(int line, String subresource, String element, String text, String reason) {}

  static DeclaredBucket read(ConfigTable table) {
    String account = DeclaredAccount.name(table, "account");
    String name = table.requiredText("name");
    if (table.has("name") && !BucketName.isValid(name)) {
      table.problem("name", "is refused: " + BucketName.RULE);
    }
    Optional<String> storagePolicy = table.optionalText("storage_policy");
    if (storagePolicy.filter(text -> !text.matches("[A-Za-z0-9-]+")).isPresent()) {
      table.problem("storage_policy", "must be the name of a storage policy in cluster.toml");
    }
    return new DeclaredBucket(
        table.line(), account, name, storagePolicy, new BucketSettings(table, name));
  }

  List<Setting> settings() {
    return given.settings();
  }

  @Override
  public String subject() {
    return "bucket " + name;
  }

  @Override
  public void addTo(Plan plan) throws Refused {
    Target target = Target.find(subject(), plan.account(account), "/" + name);
    if (target.head().isEmpty()) {
      addCreation(plan, target);
    } else {
      String now = target.head().get().firstValue(STORAGE_POLICY).orElse("");
      if (storagePolicy.filter(wanted -> !wanted.equalsIgnoreCase(now)).isPresent()) {
        addChange(plan, target, now, storagePolicy.get());
      }
      for (Conflict conflict : given.conflicts()) {
        if (Xml.text(target.document(conflict.subresource), conflict.element)
            .equals(conflict.text)) {
          plan.obstacle(conflict.line, subject(), conflict.reason);
        }
      }
    }
    addSettings(plan, target);
    if (given.policy().isPresent()) {
      new PolicyApi(plan.api(), Optional.of(account))
          .warnings(name, given.policy().get(), plan.planned(account))
          .forEach(warning -> plan.warn(line, subject() + ": " + warning));
    }
  }

  private void addSettings(Plan plan, Target target) throws Refused {
    Feasibility feasibility = new Feasibility(plan, target);
    for (Setting setting : settings()) {
      Optional<Step> step = setting.step(plan, target);
      if (step.isPresent()) {
        feasibility.check(step.get());
        plan.add(step.get());
      }
      if (step.isPresent() && setting.name().equals("lifecycle") && target.head().isPresent()) {
        feasibility.checkStorage(Optional.empty(), given.classes());
      }
    }
  }

  private void addChange(Plan plan, Target target, String now, String wanted) throws Refused {
    mustBeOffered(plan, wanted);
    new Feasibility(plan, target).checkStorage(storagePolicy, List.of());
    Headers change = Headers.of(PolicyChangeController.CHANGE, wanted);
    plan.add(
        new Step(
            subject(),
            "storage_policy",
            line,
            List.of(now),
            List.of(wanted + ", to which the cluster moves all objects"),
            () -> UserApi.body(target.account().swift("POST", target.path(), change))));
  }

  private void addCreation(Plan plan, Target target) throws Refused {
    if (Buckets.isTaken(target.account(), name)) {
      throw new Refused(409, "another account has a bucket of that name");
    }
    Headers headers = new Headers();
    if (storagePolicy.isPresent()) {
      mustBeOffered(plan, storagePolicy.get());
      headers.set(STORAGE_POLICY, storagePolicy.get());
    }
    new Feasibility(plan, target).checkStorage(storagePolicy, given.classes());
    target.account().planBucket();
    DeclaredAccount.warnIfUnused(plan, line, account);
    String where = "of account " + account + storagePolicy.map(text -> ", in " + text).orElse("");
    plan.add(
        new Step(
            subject(),
            "",
            line,
            List.of(),
            List.of(where),
            () -> Buckets.create(target.account(), name, headers)));
  }

  private static void mustBeOffered(Plan plan, String policy) throws Refused {
    List<String> offered = plan.api().storagePolicies();
    if (!offered.isEmpty() && offered.stream().noneMatch(policy::equalsIgnoreCase)) {
      throw new Refused(
          400,
          "there is no storage policy %s for new buckets, only %s"
              .formatted(policy, String.join(", ", offered)));
    }
  }
}
