package org.martlet.proxyserver.usage;

import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.status.AccountSurvey;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.cluster.ControlErrors;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.usage.UsageService.AccountUsage;
import org.martlet.proxyserver.usage.UsageService.BucketUsage;

/// The admin API's operations that tell what accounts and buckets use.
public record UsageRequests(UsageService usage, GivenNames names, ClusterFacts cluster) {
  public static final Operation<Extent, None, AccountSurvey.Report> TOTAL =
      Operation.read(
              "getUsage",
              "GET /usage",
              Right.OBSERVER,
              "What all accounts use together, and the 1,000 largest.")
          .with(Extent.class)
          .returns(AccountSurvey.Report.class);
  static final Operation<Paging, None, AccountPage> ACCOUNTS =
      Operation.read(
              "listAccountUsage",
              "GET /usage/accounts",
              Right.OBSERVER,
              "Usage and quota of each account.")
          .with(Paging.class)
          .returns(AccountPage.class);
  public static final Operation<OfAccount, None, AccountUsage> OF_ACCOUNT =
      Operation.read(
              "getAccountUsage",
              "GET /usage/accounts/{account}",
              Right.GRANTEE,
              "What one account uses.")
          .with(OfAccount.class)
          .returns(AccountUsage.class);
  static final Operation<BucketsOf, None, BucketPage> BUCKETS =
      Operation.read(
              "listBucketUsage",
              "GET /usage/accounts/{account}/buckets",
              Right.GRANTEE,
              "What each bucket of an account uses.")
          .with(BucketsOf.class)
          .returns(BucketPage.class);

  /// @param sample see [ClusterFacts#someAccounts]
  public record Extent(@OrEmpty boolean sample) {}

  public record OfAccount(String account) {}

  record BucketsOf(String account, @OrEmpty String after, Optional<Integer> limit) {}

  /// @param time of the survey
  /// @param complete whether every device has told all its accounts
  record AccountPage(
      String time, boolean complete, List<AccountSurvey.Account> accounts, Optional<String> next) {}

  record BucketPage(List<BucketUsage> buckets, Optional<String> next) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        TOTAL.to(
            call ->
                call.parameters().sample
                    ? cluster.someAccounts()
                    : ControlErrors.asked(cluster::accounts)),
        ACCOUNTS.to(call -> accounts(call.parameters())),
        GivenNames.missingAs(
            ApiCode.NO_SUCH_ACCOUNT,
            OF_ACCOUNT.to(
                call -> usage.ofAccount(call.request(), names.account(call.parameters().account)))),
        GivenNames.missingAs(ApiCode.NO_SUCH_ACCOUNT, BUCKETS.to(this::buckets)));
  }

  private AccountPage accounts(Paging paging) {
    AccountSurvey.Report all = ControlErrors.asked(cluster::allAccounts);
    Paging.Slice<AccountSurvey.Account> some =
        paging.of(all.accounts(), AccountSurvey.Account::account);
    return new AccountPage(all.time(), all.complete(), some.items(), some.next());
  }

  private BucketPage buckets(AdminCall<BucketsOf, None> call) throws InterruptedException {
    BucketsOf given = call.parameters();
    int size = new Paging(given.after, given.limit).size();
    List<BucketUsage> found =
        usage.ofBuckets(call.request(), names.account(given.account), given.after, size + 1);
    return found.size() <= size
        ? new BucketPage(found, Optional.empty())
        : new BucketPage(found.subList(0, size), Optional.of(found.get(size - 1).bucket()));
  }
}
