package org.martlet.proxyserver.bucket;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.policy.Action;

/// `GET /api/v1/buckets/event-receivers` and `POST /api/v1/buckets/lifecycle-preview`, both with
/// `?account=AUTH_test&bucket=photos`.
///
/// - Threads: any; blocks.
public final class BucketRequests implements Filter.Next {
  public static final String PATH = "/api/v1/buckets";

  private final Containers containers;
  private final ObjectTags tags;
  private final Uploads uploads;
  private final List<String> receivers;

  /// @param receivers their ARNs
  public record Receivers(List<String> receivers) {}

  /// @param receivers the names of the event receivers
  public BucketRequests(
      Containers containers, ObjectTags tags, Uploads uploads, Set<String> receivers) {
    this.containers = containers;
    this.tags = tags;
    this.uploads = uploads;
    this.receivers = receivers.stream().sorted().map(EventReceiver::arn).toList();
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    request.audit().changesNothing();
    try {
      return switch (request.rawPath()) {
        case PATH + "/event-receivers" -> receivers(request);
        case PATH + "/lifecycle-preview" -> preview(request);
        default -> throw new ApiException(404);
      };
    } catch (S3Exception refusal) {
      throw new ApiException(refusal.code().status(), refusal.text());
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING
          ? new ApiException(404, "There is no such bucket.")
          : new ApiException(503, "The bucket cannot be read now: try again.");
    }
  }

  private Response receivers(RequestContext request) {
    bucket(request, "GET", Action.GET_BUCKET_NOTIFICATION);
    return JsonApi.answer(200, new Receivers(receivers));
  }

  private Response preview(RequestContext request) throws IOException, InterruptedException {
    ObjectPath bucket = bucket(request, "POST", Action.GET_LIFECYCLE_CONFIGURATION);
    Rules rules = BucketLifecycle.rules(request.headers(), JsonApi.bytes(request));
    return JsonApi.answer(
        200,
        new LifecyclePreview(containers, tags, uploads, new SwiftCaller(request), bucket, rules)
            .run());
  }

  /// The bucket of a request that has this method, and whose sender has this right.
  private ObjectPath bucket(RequestContext request, String method, Action right) {
    if (!request.method().equals(method)) {
      throw JsonApi.notAllowed(method);
    }
    if (request.principal().isEmpty()) {
      throw RequestContext.unauthorized("buckets");
    }
    ObjectPath bucket = bucketIn(QueryString.parse(request.received().rawQuery()));
    new SwiftCaller(request).must(Effect.of(right, bucket), containers.known(bucket));
    return bucket;
  }

  static ObjectPath bucketIn(QueryString query) {
    String account = query.getOr("account", "");
    String name = query.getOr("bucket", "");
    if ((account + name).contains("\0")) {
      throw ApiException.badRequest("No account or bucket has a NUL in its name.");
    }
    try {
      return ObjectPath.container(account, name);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest("Name the bucket, as in ?account=AUTH_test&bucket=photos.");
    }
  }
}
