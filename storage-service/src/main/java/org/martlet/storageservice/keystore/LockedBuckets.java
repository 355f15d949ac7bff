package org.martlet.storageservice.keystore;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.object.ObjectLockConfiguration;

/// Keeps an erasure from undoing Object Lock: without its key, a locked version is as good as
/// deleted.
public record LockedBuckets(Accounts accounts, Containers containers, InstantSource clock) {
  private static final int PAGE = 1000;

  /// @throws KeyProblem if the account may have a locked version
  public void requireNone(String account) throws InterruptedException {
    Caller itself = new ClusterCaller("-", clock.instant());
    ListingPager<InterruptedException> rows =
        ListingPager.untilEmpty((after, version) -> buckets(itself, account, after));
    while (rows.hasNext()) {
      FewAtOnce.each(
          rows.nextPage(),
          16,
          row -> requireNoLock(itself, ObjectPath.container(account, row.name())));
    }
  }

  private void requireNoLock(Caller itself, ObjectPath bucket) throws InterruptedException {
    if (ObjectLockConfiguration.of(containers.current(itself, bucket)).isPresent()) {
      throw KeyProblem.refused(
          "the bucket "
              + bucket
              + " has Object Lock: empty and delete it first, when its locks allow that");
    }
  }

  private List<ListedRow> buckets(Caller itself, String account, String after)
      throws InterruptedException {
    try {
      Optional<ListingPart> page = Optional.of(ListingPart.first(PAGE).after(after));
      return accounts.read(itself, account, page, true).parsed();
    } catch (Failure failure) {
      return switch (failure.kind()) {
        case MISSING -> List.of();
        case GONE ->
            throw KeyProblem.refused(
                account
                    + " is deleted, and may still have locked versions: wait until the cluster has forgotten it");
        default -> throw failure;
      };
    }
  }
}
