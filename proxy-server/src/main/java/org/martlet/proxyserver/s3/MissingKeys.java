package org.martlet.proxyserver.s3;

import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.policy.Action;

/// Who learns that a key is missing. As at Amazon, that goes by the right to list it, whether or
/// not the sender may read objects.
record MissingKeys(Containers containers) {
  /// For a read that has found nothing: returns if the sender may know that.
  void mustBeVisible(S3Request request) {
    ContainerInfo bucket = containers.info(request.bucket());
    if (bucket.exists() && !mayList(request, bucket)) {
      throw new S3Exception(ErrorCode.ACCESS_DENIED);
    }
  }

  /// For a read that was denied. The listing answers, so the sender learns no more than it could by
  /// asking for that: nothing of versions, or of the target of a link.
  boolean isVisiblyMissing(S3Request request) throws InterruptedException {
    ContainerInfo bucket = containers.info(request.bucket());
    if (request.versionId().isPresent() || !bucket.exists() || !mayList(request, bucket)) {
      return false;
    }
    String key = request.address().key().orElseThrow();
    S3Caller caller = request.caller();
    return containers
        .read(
            new ClusterCaller(caller.transactionId(), caller.at()),
            request.bucket(),
            Optional.of(ListingPart.first(1).withPrefix(key)),
            false)
        .parsed()
        .stream()
        .noneMatch(row -> row.name().equals(key));
  }

  /// Whether the sender may list all of the bucket, the key itself, or the key's folder.
  private static boolean mayList(S3Request request, ContainerInfo bucket) {
    String key = request.address().key().orElseThrow();
    String folder = key.substring(0, key.lastIndexOf('/') + 1);
    S3Caller caller = request.caller();
    return Stream.of(
            ListingPart.first(1),
            ListingPart.first(1).withPrefix(key),
            new ListingPart(1, "", "", folder, "/", Optional.empty(), false))
        .anyMatch(
            part -> caller.may(Effect.listing(Action.LIST_BUCKET, request.bucket(), part), bucket));
  }
}
