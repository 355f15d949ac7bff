package org.martlet.proxyserver.front;

import java.net.InetAddress;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.martlet.common.event.EventKind;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Origin;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.rights.Verdict;

/// The sender of a request, as the service sees it. An API adds its own facts and its own error.
public abstract class RequestCaller implements Caller {
  /// An effect, and the state of its container when it was allowed.
  private record Allowed(Effect effect, ContainerInfo container) {}

  protected final RequestContext request;
  private final PolicyRequest.Facts facts;
  private final RequestAudit audit;

  /// Each layer of an operation declares the same effect again; a policy judges it once.
  private volatile @Nullable Allowed last;

  /// @param own values for a policy's conditions that only requests to this API have
  protected RequestCaller(RequestContext request, PolicyRequest.Facts own, RequestAudit audit) {
    this.audit = audit;
    this.request = request;
    this.facts = request.facts().or(own);
  }

  /// The exception by which the API refuses a request.
  protected abstract RuntimeException denial(Effect effect, Verdict verdict);

  /// The kind of event when the caller creates an object.
  protected abstract EventKind creation();

  @Override
  public final void must(Effect effect, ContainerInfo container) {
    Allowed wanted = new Allowed(effect, container);
    if (wanted.equals(last)) {
      return;
    }
    Verdict verdict = request.verdict(effect, container, facts);
    audit.judged(effect, verdict, request.headers());
    if (!verdict.isAllowed()) {
      throw denial(effect, verdict);
    }
    last = wanted;
  }

  @Override
  public final boolean needsTags(ContainerInfo container) {
    for (IdentityPolicy policy : request.identityPolicies()) {
      if (policy.needsTags()) {
        return container.exists();
      }
    }
    return container.rules().needTags();
  }

  @Override
  public final boolean may(Effect effect, ContainerInfo container) {
    boolean isAllowed = request.verdict(effect, container, facts).isAllowed();
    if (isAllowed) {
      audit.granted(effect, request.headers());
    }
    return isAllowed;
  }

  @Override
  public final boolean isDenied(Effect effect, ContainerInfo container) {
    return request.verdict(effect, container, facts).isExplicitDenial();
  }

  @Override
  public final String transactionId() {
    return request.transactionId();
  }

  @Override
  public final Instant at() {
    return request.start();
  }

  @Override
  public final Origin origin() {
    String address = request.source().map(InetAddress::getHostAddress).orElse("");
    return new Origin(creation(), request.user(), address);
  }

  @Override
  public final boolean setsQuotasOf(String account) {
    return request.managesAccount(account);
  }

  @Override
  public final void concerns(int policyIndex) {
    request.concerns(policyIndex);
  }
}
