package org.martlet.proxyserver.s3;

import java.util.Optional;
import org.martlet.common.event.EventKind;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.proxyserver.front.RequestCaller;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectEffects;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.rights.Verdict;

/// The signer of a request to the S3 API, or nobody if it has no signature.
final class S3Caller extends RequestCaller {
  private final S3Request asking;

  S3Caller(S3Request asking) {
    this(asking, asking.context().audit());
  }

  /// @param audit of one of the request's many keys
  S3Caller(S3Request asking, RequestAudit audit) {
    super(asking.context(), new S3Facts(asking), audit);
    this.asking = asking;
  }

  @Override
  public boolean ignoresMissing() {
    return true;
  }

  @Override
  public void failedLate(int status, Throwable why) {
    asking.context().failures().answeredInPart(status, why);
  }

  /// Returns if the caller may have an effect on one of the request's buckets.
  void must(Effect effect) {
    must(effect, containerOf(effect.path()));
  }

  /// Whether the caller may also see a further property of an object that was read, such as its
  /// tags.
  boolean maySee(Action action, Found found, Optional<String> version) {
    ContainerInfo bucket = containerOf(found.path()).forObject(ObjectTags.in(found.attributes()));
    return may(ObjectEffects.on(action, found.path(), version, bucket), bucket);
  }

  /// Returns unless it is certain that the caller may delete no object of the request's bucket.
  /// What a policy allows or denies depends on each key.
  void mustDeleteSomething() {
    ContainerInfo bucket = containerOf(asking.bucket());
    if (bucket.rules().policy().filter(this::mayAllowDeletion).isEmpty()
        && request.identityPolicies().isEmpty()) {
      ObjectPath any = S3Request.object(asking.bucket(), "-");
      must(Effect.of(Action.DELETE_OBJECT, any), bucket.withoutBucketPolicy());
    }
  }

  private boolean mayAllowDeletion(BucketPolicy policy) {
    return policy.mayAllow(request.principal(), Action.DELETE_OBJECT)
        || policy.mayAllow(request.principal(), Action.DELETE_OBJECT.onVersion());
  }

  private ContainerInfo containerOf(ObjectPath path) {
    return path.container() == null
        ? ContainerInfo.missing()
        : asking.buckets().apply(S3Request.bucketOf(path));
  }

  @Override
  protected RuntimeException denial(Effect effect, Verdict verdict) {
    Action action = effect.action();
    if (action.need() == Action.Need.OWNER_ALONE && verdict.rule() == Verdict.Rule.OWNERS_ONLY) {
      return new S3Exception(ErrorCode.ACCESS_DENIED, "Only the account's owners may do this.");
    }
    if (verdict.rule() == Verdict.Rule.WOULD_WIDEN
        || verdict.rule() == Verdict.Rule.TAGS_GIVE_RIGHTS
        || verdict.rule() == Verdict.Rule.POLICIES_UNUSABLE) {
      return new S3Exception(ErrorCode.ACCESS_DENIED, "Access Denied: " + verdict.text() + ".");
    }
    if (action.replicates()) {
      return new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "Access Denied: replication takes an operator's key, or a member of .replicator whom a policy allows s3:ReplicateObject for the bucket and its objects.");
    }
    // The operation's own action is no news, and the usual message is the one that programs know.
    return action == asking.operation().action()
        ? new S3Exception(ErrorCode.ACCESS_DENIED)
        : new S3Exception(
            ErrorCode.ACCESS_DENIED, "Access Denied: the request needs " + action.text() + ".");
  }

  @Override
  protected EventKind creation() {
    return switch (asking.operation()) {
      case COPY_OBJECT, UPLOAD_PART_COPY -> EventKind.CREATED_BY_COPY;
      case COMPLETE_MULTIPART_UPLOAD -> EventKind.CREATED_BY_UPLOAD;
      default -> request.isPosted() ? EventKind.CREATED_BY_POST : EventKind.CREATED_BY_PUT;
    };
  }
}
