package org.martlet.proxyserver.s3.event;

import java.util.Set;
import org.martlet.common.event.EventRules;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;

/// GetBucketNotificationConfiguration and PutBucketNotificationConfiguration.
///
/// - Rights: the caller checks the right to change the bucket.
/// - Threads: any; blocks.
public final class Notifications {
  /// The limit for one attribute of a container.
  private static final int MAX_BYTES = 12 * 1024;

  private final Containers containers;
  private final Set<String> receivers;

  /// @param receivers names of the receivers that operators have configured
  public Notifications(Containers containers, Set<String> receivers) {
    this.containers = containers;
    this.receivers = Set.copyOf(receivers);
  }

  public Response get(Caller caller, ObjectPath bucket) throws InterruptedException {
    EventRules rules =
        EventRules.parse(containers.fresh(caller, bucket).header(ListingAttributes.EVENT_RULES));
    return NotificationDocument.write(rules).response();
  }

  /// Checks a configuration, and gives it the form in which it would be read back.
  ///
  /// @param receivers names of the receivers that operators have configured
  public static byte[] asShown(byte[] document, Set<String> receivers) {
    return NotificationDocument.write(checked(document, receivers)).bytes();
  }

  private static EventRules checked(byte[] document, Set<String> receivers) {
    EventRules rules = NotificationDocument.read(document, receivers);
    if (rules.stored().length() > MAX_BYTES) {
      throw S3Errors.invalidArgument(
          "QueueConfiguration",
          "",
          "The configurations take too much space together: use fewer, or shorter names.");
    }
    return rules;
  }

  /// Replaces all rules of a bucket; an empty document removes them.
  public Response put(Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    String stored = checked(document, receivers).stored();
    // This fails if the bucket is missing.
    containers.fresh(caller, bucket);
    containers.update(caller, bucket, Headers.of(ListingAttributes.EVENT_RULES, stored));
    return Response.empty(200, new Headers());
  }
}
