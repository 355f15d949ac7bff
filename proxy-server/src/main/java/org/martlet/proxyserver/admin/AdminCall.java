package org.martlet.proxyserver.admin;

import com.google.common.base.Preconditions;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.policy.Principal;

/// A request whose sender has the operation's [Right].
///
/// - Threads: the request's own.
public final class AdminCall<P extends Record, B> {
  private final Operation<P, B, ?> operation;
  private final RequestContext request;
  private final Principal by;
  private final P parameters;
  private byte @Nullable [] content;
  private int status;

  AdminCall(Operation<P, B, ?> operation, RequestContext request, Principal by, P parameters) {
    this.operation = operation;
    this.request = request;
    this.by = by;
    this.parameters = parameters;
    this.status = operation.output().statuses().getFirst();
  }

  public RequestContext request() {
    return request;
  }

  /// The sender. Under a `Deny`, it owns nothing, unless the right is [Right#GRANTEE].
  public Principal by() {
    return by;
  }

  public P parameters() {
    return parameters;
  }

  /// Reads the body, which a handler does after its own checks of rights.
  public B body() throws IOException {
    return Bodies.read(content(), operation.input().type());
  }

  /// Whether the body has a field, even if that is null.
  public boolean has(String field) throws IOException {
    return Bodies.tree(content()).has(field);
  }

  /// The body as it was sent.
  public byte[] content() throws IOException {
    if (content == null) {
      content = JsonApi.bytes(request);
    }
    return content;
  }

  /// Tells the audit log what the operation is about to change.
  public RequestAudit changes(String resource) {
    return request.audit().changes(operation.head().audit().orElseThrow(), resource);
  }

  /// Chooses another of the operation's statuses than the first.
  public void respondWith(int other) {
    Preconditions.checkArgument(
        operation.output().statuses().contains(other), "%s lacks the status %s", operation, other);
    status = other;
  }

  int status() {
    return status;
  }
}
