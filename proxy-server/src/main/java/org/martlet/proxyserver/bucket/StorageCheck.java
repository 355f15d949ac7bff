package org.martlet.proxyserver.bucket;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// `GET /api/v1/storage-check`: tells operators whether a bucket, which need not exist yet, could
/// have a storage policy and transitions to storage classes. It changes nothing.
///
/// - Threads: any; blocks.
public final class StorageCheck implements Filter.Next {
  public static final String PATH = "/api/v1/storage-check";

  private final Containers containers;
  private final StoragePolicies policies;
  private final StorageClasses classes;

  public StorageCheck(Containers containers, StoragePolicies policies, StorageClasses classes) {
    this.containers = containers;
    this.policies = policies;
    this.classes = classes;
  }

  @Override
  public Response handle(RequestContext request) {
    request.audit().changesNothing();
    if (!request.manager("buckets").isResellerAdmin()) {
      throw new ApiException(403, "Only operators, members of .reseller_admin, may ask this.");
    }
    if (!request.method().equals("GET")) {
      throw JsonApi.notAllowed("GET");
    }
    QueryString query = QueryString.parse(request.received().rawQuery());
    ObjectPath bucket = BucketRequests.bucketIn(query);
    String others = query.getOr("other_new_buckets", "0");
    if (!others.matches("[0-9]{1,9}")) {
      throw ApiException.badRequest("other_new_buckets must be a number.");
    }
    try {
      check(
          bucket,
          Optional.ofNullable(query.get("storage_policy")).map(this::policy),
          query.all("storage_class"),
          Integer.parseInt(others));
      return Response.empty(204);
    } catch (Failure failure) {
      throw switch (failure.kind()) {
        case INVALID, DENIED, OLD_FORMAT -> new ApiException(409, String.valueOf(failure.text()));
        default -> new ApiException(503, "The bucket cannot be read now: try again.");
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
