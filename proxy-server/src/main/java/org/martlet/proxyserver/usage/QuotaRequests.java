package org.martlet.proxyserver.usage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;

/// The admin API's operations on quotas.
public record QuotaRequests(QuotaService quotas, GivenNames names, StoragePolicies policies) {
  public static final Operation<OfAccount, None, Quota> OF_ACCOUNT =
      Operation.read(
              "getAccountQuota",
              "GET /quotas/{account}",
              Right.GRANTEE,
              "An account's quota, as a whole or in one storage policy.")
          .with(OfAccount.class)
          .returns(Quota.class);
  public static final Operation<OfAccount, Quota, None> SET_OF_ACCOUNT =
      Operation.change(
              "setAccountQuota",
              "PUT /quotas/{account}",
              Right.OPERATOR,
              "quota:SetAccount",
              "Replaces an account's quota. A limit that is left out is removed.")
          .with(OfAccount.class)
          .takes(Quota.class);
  public static final Operation<OfBucket, None, Quota> OF_BUCKET =
      Operation.read(
              "getBucketQuota",
              "GET /quotas/{account}/{bucket}",
              Right.GRANTEE,
              "A bucket's quota.")
          .with(OfBucket.class)
          .returns(Quota.class);
  public static final Operation<OfBucket, Quota, None> SET_OF_BUCKET =
      Operation.change(
              "setBucketQuota",
              "PUT /quotas/{account}/{bucket}",
              Right.GRANTEE,
              "quota:SetBucket",
              "Replaces a bucket's quota. A limit that is left out is removed.")
          .with(OfBucket.class)
          .takes(Quota.class);

  /// @param policy the name of a storage policy; empty for all together
  public record OfAccount(String account, Optional<String> policy) {}

  public record OfBucket(String account, String bucket) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        GivenNames.missingAs(ApiCode.NO_SUCH_ACCOUNT, OF_ACCOUNT.to(this::ofAccount)),
        GivenNames.missingAs(ApiCode.NO_SUCH_ACCOUNT, SET_OF_ACCOUNT.to(this::setOfAccount)),
        GivenNames.missingAs(
            ApiCode.NO_SUCH_BUCKET,
            OF_BUCKET.to(call -> quotas.ofBucket(call.request(), bucket(call.parameters())))),
        GivenNames.missingAs(ApiCode.NO_SUCH_BUCKET, SET_OF_BUCKET.to(this::setOfBucket)));
  }

  private Quota ofAccount(AdminCall<OfAccount, None> call) throws InterruptedException {
    OfAccount given = call.parameters();
    return quotas.ofAccount(call.request(), names.account(given.account), policy(given));
  }

  private None setOfAccount(AdminCall<OfAccount, Quota> call)
      throws IOException, InterruptedException {
    String account = names.account(call.parameters().account);
    call.changes(ObjectPath.account(account).toString());
    quotas.setOfAccount(call.request(), account, policy(call.parameters()), call.body());
    return None.NONE;
  }

  private None setOfBucket(AdminCall<OfBucket, Quota> call)
      throws IOException, InterruptedException {
    ObjectPath bucket = bucket(call.parameters());
    call.changes(bucket.toString());
    quotas.setOfBucket(call.request(), bucket, call.body());
    return None.NONE;
  }

  private ObjectPath bucket(OfBucket given) {
    return names.bucket(given.account, given.bucket);
  }

  private @Nullable StoragePolicy policy(OfAccount given) {
    return given.policy.isEmpty()
        ? null
        : policies
            .find(given.policy.get())
            .orElseThrow(
                () ->
                    ApiException.badRequest("No storage policy has that name: /info lists them."));
  }
}
