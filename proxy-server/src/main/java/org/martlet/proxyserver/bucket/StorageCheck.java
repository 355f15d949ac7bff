package org.martlet.proxyserver.bucket;

import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// Tells operators whether a bucket, which need not exist yet, could
/// have a storage policy and transitions to storage classes. It changes nothing.
///
/// - Threads: any; blocks.
public final class StorageCheck {
  public static final Operation<Question, None, None> CHECK =
      Operation.read(
              "checkStorage",
              "GET /storage-check",
              Right.OPERATOR,
              "Refuses with 409 unless a bucket could have a storage policy and storage classes.")
          .with(Question.class)
          .refusing("Only operators, members of .reseller_admin, may ask this.")
          .lenient();

  public record Question(
      String account,
      String bucket,
      Optional<String> storagePolicy,
      @OrEmpty List<String> storageClass,
      @OrEmpty int otherNewBuckets) {}

  private final Containers containers;
  private final StoragePolicies policies;
  private final StorageClasses classes;

  public StorageCheck(Containers containers, StoragePolicies policies, StorageClasses classes) {
    this.containers = containers;
    this.policies = policies;
    this.classes = classes;
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(CHECK.to(call -> answer(call.parameters())));
  }

  private None answer(Question asked) {
    ObjectPath bucket = BucketRequests.path(asked.account, asked.bucket);
    if (asked.otherNewBuckets < 0 || asked.otherNewBuckets > 999_999_999) {
      throw ApiException.badRequest("other_new_buckets must be a number of up to nine digits.");
    }
    try {
      check(
          bucket, asked.storagePolicy.map(this::policy), asked.storageClass, asked.otherNewBuckets);
      return None.NONE;
    } catch (Failure failure) {
      throw switch (failure.kind()) {
        case INVALID, DENIED -> new ApiException(409, String.valueOf(failure.text()));
        default ->
            new ApiException(503, "The bucket cannot be read now: try again.").because(failure);
      };
    }
  }

  private StoragePolicy policy(String name) {
    return policies
        .find(name)
        .orElseThrow(() -> new ApiException(409, "There is no such storage policy."));
  }

  private void check(
      ObjectPath bucket, Optional<StoragePolicy> policy, List<String> transitions, int others) {
    ContainerInfo known = containers.known(bucket);
    int records = known.exists() ? known.policy() : policy.orElseGet(policies::byDefault).index();
    if (!known.exists()) {
      containers.mustHaveRoom(bucket, others);
    } else if (policy.isPresent()) {
      classes.mustTakeLater(bucket, records, policy.get());
    }
    for (String name : transitions) {
      StoragePolicy target =
          policies
              .ofClass(name)
              .orElseThrow(() -> new ApiException(409, classes.noTransition(name)));
      classes.mustTakeLater(bucket, records, target);
    }
  }
}
