package org.martlet.control.status;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.cluster.Cluster;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ListingPart;

/// The accounts that have a bucket of some name.
///
/// - Bound: it asks the accounts that claim the name, and the 1,000 largest, since Swift's API
///   makes buckets without a claim. It begins no request after [#PATIENCE].
///
/// @param accounts as in URLs
/// @param complete whether it is certain that no other account has one
public record BucketOwners(List<String> accounts, boolean complete) {
  private static final Duration PATIENCE = Duration.ofSeconds(25);
  private static final int MISSING = 404;

  /// @throws IllegalArgumentException if no bucket can have that name
  public static BucketOwners of(Cluster cluster, String bucket) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    try (StorageNodes nodes = new StorageNodes(cluster)) {
      Response claims = head(nodes, BucketNames.place(bucket));
      Set<String> asked =
          new LinkedHashSet<>(BucketNames.claimsIn(ContainerInfo.of(claims.headers())));
      boolean complete = addLargest(nodes, asked);
      Set<String> owners = new TreeSet<>();
      for (String account : asked) {
        if (System.nanoTime() - end >= 0) {
          return new BucketOwners(List.copyOf(owners), false);
        }
        Response response = head(nodes, ObjectPath.container(account, bucket));
        if (response.isSuccess()) {
          owners.add(account);
        }
        complete &= response.isSuccess() || response.status() == MISSING;
      }
      return new BucketOwners(List.copyOf(owners), complete);
    }
  }

  /// @return whether these are all accounts
  private static boolean addLargest(StorageNodes nodes, Set<String> accounts) {
    try {
      AccountSurvey.Report report =
          new AccountSurvey(nodes.cluster(), nodes.cluster().timing()).take(nodes);
      report.accounts().forEach(one -> accounts.add(one.account()));
      return report.complete() && report.count() == report.accounts().size();
    } catch (IOException e) {
      return false;
    }
  }

  private static Response head(StorageNodes nodes, ObjectPath bucket) {
    Response response = nodes.list(bucket, ListingPart.first(1));
    response.body().close();
    return response;
  }
}
