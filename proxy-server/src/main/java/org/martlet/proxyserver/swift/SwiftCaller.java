package org.martlet.proxyserver.swift;

import com.google.common.base.Strings;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.event.EventKind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestCaller;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.rights.Verdict;

/// The sender of a request to Swift's API. Header fields of the S3 API have no meaning here, so
/// conditions of policies find none of them.
public final class SwiftCaller extends RequestCaller {
  /// A POST does what takes a copy onto itself in the S3 API, and can even replace the content.
  private static final Set<String> CREATING = Set.of("PUT", "COPY", "POST");

  /// The object to which a link led; null if the request did not follow one.
  private final @Nullable ObjectPath target;

  public SwiftCaller(RequestContext request) {
    this(request, null);
  }

  private SwiftCaller(RequestContext request, @Nullable ObjectPath target) {
    super(
        request,
        key -> CREATING.contains(request.method()) ? ofCreation(request, key) : null,
        request.audit());
    this.target = target;
  }

  private static @Nullable String ofCreation(RequestContext request, String key) {
    return switch (key) {
      case "s3:objectcreationoperation" -> "true";
      case ConditionKey.STORAGE_CLASS ->
          Strings.emptyToNull(request.headers().get(Attributes.ASKED_CLASS));
      default -> null;
    };
  }

  @Override
  protected RuntimeException denial(Effect effect, Verdict verdict) {
    ApiException denial = request.denial(effect.path().account());
    return target == null ? denial : SymlinkHeaders.locate(denial, target);
  }

  @Override
  protected EventKind creation() {
    if (request.method().equals("COPY") || request.headers().contains("X-Copy-From")) {
      return EventKind.CREATED_BY_COPY;
    }
    if (request.query().get("multipart-manifest").filter("put"::equals).isPresent()) {
      return EventKind.CREATED_BY_UPLOAD;
    }
    return request.isPosted() ? EventKind.CREATED_BY_POST : EventKind.CREATED_BY_PUT;
  }

  @Override
  public Caller sentTo(ObjectPath next) {
    return new SwiftCaller(request, next);
  }

  @Override
  public boolean marksAllDeletions() {
    return false;
  }

  @Override
  public ObjectVisibility visibility() {
    return RequestFlags.isTrue(request.headers(), "X-Open-Expired")
        ? ObjectVisibility.EXPIRED
        : ObjectVisibility.CURRENT;
  }
}
