package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.bucket.StorageCheck;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.policy.Action;

/// Finds what the proxy would refuse of the changes of one bucket, before any is made.
record Feasibility(Plan plan, Target target) {
  /// By the setting's name, the right that a `Deny` in the bucket's policy may take away.
  private static final Map<String, Action> RIGHTS =
      Map.of(
          "versioning", Action.PUT_BUCKET_VERSIONING,
          "object_lock", Action.PUT_BUCKET_OBJECT_LOCK_CONFIGURATION,
          "tags", Action.PUT_BUCKET_TAGGING,
          "lifecycle", Action.PUT_LIFECYCLE_CONFIGURATION,
          "cors", Action.PUT_BUCKET_CORS,
          "readers", Action.PUT_BUCKET_ACL,
          "writers", Action.PUT_BUCKET_ACL,
          "block_public_access", Action.PUT_BUCKET_PUBLIC_ACCESS_BLOCK);

  /// @param policy the storage policy with which the bucket is created, or to which it changes
  /// @param classes those of its new transitions
  void checkStorage(Optional<String> policy, List<String> classes) throws Refused {
    Account account = target.account();
    var question =
        new StorageCheck.Question(
            account.storageName(),
            PercentCoding.decodeLeniently(target.path().substring(1)),
            policy,
            classes,
            account.plannedBuckets());
    plan.api().call(StorageCheck.CHECK, question);
  }

  void check(Step step) throws Refused {
    boolean isAcl = List.of("readers", "writers").contains(step.setting());
    if (isAcl && String.join(",", step.after()).length() > maxHeaderSize()) {
      refuse(step, "the list is longer than max_header_size allows: use groups");
    }
    if (target.head().isEmpty()) {
      return;
    }
    if (List.of("versioning", "lifecycle").contains(step.setting())
        && !step.after().isEmpty()
        && hasArchive(target.head().get())) {
      refuse(step, "it has X-Versions-Location or X-History-Location: remove that first");
    }
    if (isAcl
        && !step.after().isEmpty()
        && Xml.text(target.document("ownershipControls"), "ObjectOwnership")
            .equals(ContainerInfo.NO_ACLS)) {
      refuse(step, "its ownership controls allow no ACL: use a policy");
    }
    Action right = RIGHTS.get(step.setting());
    if (right != null) {
      target
          .account()
          .denial(target.path(), right)
          .ifPresent(rule -> refuse(step, right.text() + " is denied: " + rule));
    }
  }

  private int maxHeaderSize() {
    return plan.api().info().at("/swift/max_header_size").asInt(Integer.MAX_VALUE);
  }

  static boolean hasArchive(HttpHeaders head) {
    return Stream.of("X-Versions-Location", "X-History-Location")
        .anyMatch(name -> head.firstValue(name).isPresent());
  }

  private void refuse(Step step, String reason) {
    plan.obstacle(step.line(), step.subject(), step.setting() + ": " + reason);
  }
}
