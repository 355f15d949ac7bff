package org.martlet.proxyserver.usage;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.Quotas;
import org.martlet.storageservice.container.Quotas.Kind;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.wiring.StorageService;

/// Reads and sets quotas for the sender of a request. Owners limit their buckets, and operators
/// limit accounts.
///
/// - Errors: an [ApiException] for a missing right or a wrong number; a `Failure` of the storage
///   service, `MISSING` if there is no such bucket.
/// - Threads: any; blocks.
public final class QuotaService {
  private final StorageService storage;
  private final Rule rules;

  /// @param rules the operator's, such as read-only accounts
  public QuotaService(StorageService storage, Rule rules) {
    this.storage = storage;
    this.rules = rules;
  }

  public Quota ofBucket(RequestContext request, ObjectPath bucket) throws InterruptedException {
    Headers facts =
        facts(storage.containers().read(new SwiftCaller(request), bucket, Optional.empty(), false));
    return new Quota(
        Quotas.limit(facts.get(Kind.BYTES.containerField())),
        Quotas.limit(facts.get(Kind.COUNT.containerField())));
  }

  /// Replaces both limits.
  public void setOfBucket(RequestContext request, ObjectPath bucket, Quota quota)
      throws InterruptedException {
    change(
        request,
        bucket,
        Headers.of(
            Kind.BYTES.containerField(), value(request, "bytes", quota.bytes()),
            Kind.COUNT.containerField(), value(request, "objects", quota.objects())));
  }

  /// Sets or removes the limit of bytes; that of objects stays.
  public void setBytesOfBucket(RequestContext request, ObjectPath bucket, Optional<Long> bytes)
      throws InterruptedException {
    change(
        request, bucket, Headers.of(Kind.BYTES.containerField(), value(request, "bytes", bytes)));
  }

  private void change(RequestContext request, ObjectPath bucket, Headers fields)
      throws InterruptedException {
    Caller caller = new SwiftCaller(request);
    ContainerInfo known = storage.containers().known(bucket);
    caller.must(Effect.of(Action.CONFIGURE_CONTAINER, bucket), known);
    caller.must(Effect.ofMetadata(bucket), known);
    rules.check("POST", bucket);
    storage.containers().update(caller, bucket, fields);
  }

  /// @param policy null for all storage policies together
  public Quota ofAccount(RequestContext request, String account, @Nullable StoragePolicy policy)
      throws InterruptedException {
    request.authorize(Action.LIST_ALL_MY_BUCKETS, account);
    Headers facts =
        facts(storage.accounts().read(new SwiftCaller(request), account, Optional.empty(), false));
    String older = policy == null ? facts.getOr(Quotas.OLD_ACCOUNT_BYTES, "") : "";
    return new Quota(
        Quotas.limit(facts.getOr(Quotas.accountField(Kind.BYTES, policy), older)),
        Quotas.limit(facts.get(Quotas.accountField(Kind.COUNT, policy))));
  }

  /// Replaces both limits.
  ///
  /// @param policy null for all storage policies together
  public void setOfAccount(
      RequestContext request, String account, @Nullable StoragePolicy policy, Quota quota)
      throws InterruptedException {
    request.authorize(Action.CHANGE_ACCOUNT, account);
    if (!request.managesAccount(account)) {
      throw new ApiException(403, "Only operators set the quota of an account.");
    }
    Headers fields =
        Headers.of(
            Quotas.accountField(Kind.BYTES, policy), value(request, "bytes", quota.bytes()),
            Quotas.accountField(Kind.COUNT, policy), value(request, "objects", quota.objects()));
    if (policy == null) {
      // It would count again as soon as the newer field is removed.
      fields.set(Quotas.OLD_ACCOUNT_BYTES, "");
    } else {
      request.audit().detail("policy", policy.name());
    }
    rules.check("POST", ObjectPath.account(account));
    storage.accounts().update(new SwiftCaller(request), account, fields);
  }

  /// A limit as it is stored; the audit entry gets it, too.
  private static String value(RequestContext request, String name, Optional<Long> limit) {
    String text = limit.map(Object::toString).orElse("");
    if (!Quotas.limit(text).equals(limit)) {
      throw ApiException.badRequest(
          "The quota of " + name + " must be 0 or more, with at most 18 digits.");
    }
    request.audit().detail(name, text.isEmpty() ? "none" : text);
    return text;
  }

  private static Headers facts(Listing head) {
    head.rows().close();
    return head.facts();
  }
}
