package org.martlet.proxyserver.usage;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.usage.OpenParts;
import org.martlet.storageservice.wiring.StorageService;

/// Tells what an account and its buckets use, to a sender who may list all its buckets. Bytes count
/// as for quotas: with earlier versions and open uploads.
///
/// - Errors: as those of [QuotaService].
/// - Threads: any; blocks.
public final class UsageService {
  private final StorageService storage;

  public record AccountUsage(String account, long buckets, long objects, long bytes) {}

  public record BucketUsage(String bucket, long objects, long bytes) {}

  public UsageService(StorageService storage) {
    this.storage = storage;
  }

  public AccountUsage ofAccount(RequestContext request, String account)
      throws InterruptedException {
    Listing head = read(request, account, Optional.empty());
    head.rows().close();
    AccountInfo sums = AccountInfo.of(head.facts());
    return new AccountUsage(
        account, sums.containers(), sums.objects(), sums.bytes() + openParts(account).bytes());
  }

  /// Some buckets, in the order of their names.
  public List<BucketUsage> ofBuckets(
      RequestContext request, String account, String after, int limit) throws InterruptedException {
    List<ListedRow> rows =
        read(request, account, Optional.of(ListingPart.first(limit).after(after))).parsed();
    OpenParts open = openParts(account);
    return rows.stream()
        .map(
            row ->
                new BucketUsage(
                    row.name(), row.count().orElse(0L), row.size() + open.bytesIn(row.name())))
        .toList();
  }

  private Listing read(RequestContext request, String account, Optional<ListingPart> part)
      throws InterruptedException {
    request.authorize(Action.LIST_ALL_MY_BUCKETS, account);
    return storage.accounts().read(new SwiftCaller(request), account, part, false);
  }

  private OpenParts openParts(String account) {
    return storage.openParts().current(ObjectPath.account(account));
  }
}
