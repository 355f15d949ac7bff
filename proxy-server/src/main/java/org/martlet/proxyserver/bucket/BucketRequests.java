package org.martlet.proxyserver.bucket;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.policy.Action;

/// Answers questions about a bucket's settings.
///
/// - Threads: any; blocks.
public final class BucketRequests {
  public static final Operation<Bucket, None, Receivers> RECEIVERS =
      Operation.read(
              "listBucketReceivers",
              "GET /buckets/event-receivers",
              Right.GRANTEE,
              "Lists the ARNs to which a bucket can send events. Needs `s3:GetBucketNotification`.")
          .with(Bucket.class)
          .returns(Receivers.class)
          .lenient();
  private static final Operation<Bucket, String, LifecyclePreview.Answer> PREVIEW =
      Operation.read(
              "previewLifecycle",
              "POST /buckets/lifecycle-preview",
              Right.GRANTEE,
              "Tells what lifecycle rules would remove. Needs `s3:GetLifecycleConfiguration`.")
          .with(Bucket.class)
          .takesDocument("application/octet-stream")
          .returns(LifecyclePreview.Answer.class)
          .lenient();

  private final Containers containers;
  private final ListedContent content;
  private final ObjectTags tags;
  private final Uploads uploads;
  private final List<String> receivers;

  /// @param account as in Swift's URLs
  public record Bucket(String account, String bucket) {}

  /// @param receivers their ARNs
  public record Receivers(List<String> receivers) {}

  /// @param receivers the names of the event receivers
  public BucketRequests(
      Containers containers, ObjectLayers layers, Uploads uploads, Set<String> receivers) {
    this.containers = containers;
    this.content = new ListedContent(layers.objects(), containers);
    this.tags = layers.tags();
    this.uploads = uploads;
    this.receivers = receivers.stream().sorted().map(EventReceiver::arn).toList();
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        RECEIVERS.to(this::receivers).failing(BucketRequests::refusal),
        PREVIEW.to(this::preview).failing(BucketRequests::refusal));
  }

  private static ApiException refusal(Failure failure) {
    return failure.kind() == Failure.Kind.MISSING
        ? new ApiException(ApiCode.NO_SUCH_BUCKET, "There is no such bucket.")
        : new ApiException(503, "The bucket cannot be read now: try again.");
  }

  private Receivers receivers(AdminCall<Bucket, None> call) {
    bucket(call, Action.GET_BUCKET_NOTIFICATION);
    return new Receivers(receivers);
  }

  private LifecyclePreview.Answer preview(AdminCall<Bucket, String> call)
      throws IOException, InterruptedException {
    ObjectPath bucket = bucket(call, Action.GET_LIFECYCLE_CONFIGURATION);
    try {
      Rules rules = BucketLifecycle.rules(call.request().headers(), call.content());
      return new LifecyclePreview(
              containers, content, tags, uploads, new SwiftCaller(call.request()), bucket, rules)
          .run();
    } catch (S3Exception refusal) {
      throw new ApiException(refusal.code().status(), refusal.text());
    }
  }

  /// The bucket of a request whose sender has this right.
  private ObjectPath bucket(AdminCall<Bucket, ?> call, Action right) {
    ObjectPath bucket = path(call.parameters().account, call.parameters().bucket);
    new SwiftCaller(call.request()).must(Effect.of(right, bucket), containers.known(bucket));
    return bucket;
  }

  static ObjectPath path(String account, String name) {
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
