package org.martlet.proxyserver.s3.lifecycle;

import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.object.ObjectTags;

/// The headers that tell when lifecycle rules will delete an object (`x-amz-expiration`) or abort
/// an upload (`x-amz-abort-date`, `x-amz-abort-rule-id`). An object's own expiry counts as a rule.
///
/// - Threads: any; blocks.
public final class LifecycleHeaders {
  /// The name that Swift's S3 API gives to an object's own expiry.
  private static final String OWN_RULE = "swift-object-expiration";

  private final Function<ObjectPath, ContainerInfo> buckets;

  /// @param buckets finds a bucket's settings by its path
  public LifecycleHeaders(Function<ObjectPath, ContainerInfo> buckets) {
    this.buckets = buckets;
  }

  /// For an object that was read.
  ///
  /// @param head of its current version
  public void ofRead(ObjectPath object, ObjectHead head, Headers answer) {
    head.namedData()
        .ifPresent(written -> ofWritten(object, head.attributes(), size(head), written, answer));
  }

  /// The size of the whole object, also if a part of it was read.
  private static long size(ObjectHead head) {
    return head.attributes().contains(Attributes.SLO_SIZE)
        ? ContainerInfo.number(head.attributes(), Attributes.SLO_SIZE)
        : head.sizeForRules(head.size().orElse(0));
  }

  /// For an object that was written.
  ///
  /// @param attributes with its tags
  public void ofWritten(
      ObjectPath object, Headers attributes, long size, Timestamp at, Headers answer) {
    long own = ObjectHead.of(attributes).deleteAt();
    rules(object)
        .flatMap(rules -> rules.end(key(object), size, ObjectTags.in(attributes).values(), at))
        .filter(end -> own == 0 || end.day() * Days.SECONDS < own)
        .ifPresentOrElse(
            end -> show(date(end), id(end), answer), () -> ofVersion(attributes, answer));
  }

  /// For a version that was read by its id. Only its own expiry counts.
  public static void ofVersion(Headers attributes, Headers answer) {
    long own = ObjectHead.of(attributes).deleteAt();
    if (own > 0) {
      show(HttpDate.format(own), OWN_RULE, answer);
    }
  }

  private static void show(String date, String rule, Headers answer) {
    answer.set("x-amz-expiration", "expiry-date=\"" + date + "\", rule-id=\"" + rule + "\"");
  }

  /// For an open upload.
  public void ofUpload(OpenUpload upload, Headers answer) {
    rules(upload.path())
        .flatMap(rules -> rules.endOfUpload(key(upload.path()), upload.token().begun()))
        .ifPresent(
            end -> answer.set("x-amz-abort-date", date(end)).set("x-amz-abort-rule-id", id(end)));
  }

  private Optional<Rules> rules(ObjectPath object) {
    ObjectPath bucket = ObjectPath.container(object.account(), String.valueOf(object.container()));
    return buckets.apply(bucket).activeLifecycle().map(Rules::parse);
  }

  private static String key(ObjectPath object) {
    return String.valueOf(object.object());
  }

  private static String date(Rules.End end) {
    return HttpDate.format(end.day() * Days.SECONDS);
  }

  private static String id(Rules.End end) {
    return PercentCoding.encode(end.rule());
  }
}
