package org.martlet.storageservice.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.config.NearestName;

/// The actions that patterns of a policy mean. Amazon ignores case in them.
final class Actions {
  private static final Pattern OF_SERVICE = Pattern.compile("([a-z0-9-]+):[\\w*?-]+");
  private static final List<String> FOREIGN =
      List.of(
          "DeleteBucketCors",
          "DescribeJob",
          "DescribeMultiRegionAccessPointOperation",
          "ForceDeleteBucket",
          "GetAccountPublicAccessBlock",
          "GetAnalyticsConfiguration",
          "GetIntelligentTieringConfiguration",
          "GetMetricsConfiguration",
          "GetObjectTorrent",
          "GetObjectVersionForReplication",
          "GetObjectVersionTorrent",
          "HeadBucket",
          "ListAccessPoints",
          "ListenBucketNotification",
          "ListenNotification",
          "PutAnalyticsConfiguration",
          "PutIntelligentTieringConfiguration",
          "PutMetricsConfiguration",
          "PutObjectFanOut",
          "ReplicateDelete",
          "ReplicateTags",
          "ResetBucketReplicationState");

  private Actions() {}

  static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /// The actions that match a pattern, in identity policies.
  static List<Action> meantBy(String pattern) {
    Glob glob = new Glob(lower(pattern));
    return Stream.of(Action.values())
        .filter(action -> action.isInIdentityPolicies() && glob.matches(action.lower()))
        .toList();
  }

  /// Whether a pattern means an action of S3 that only MinIO or Amazon have.
  static boolean isForeign(String pattern) {
    Glob glob = new Glob(lower(pattern));
    return FOREIGN.stream().anyMatch(name -> glob.matches("s3:" + lower(name)));
  }

  /// Whether a pattern has the form of an action of S3.
  static boolean isOfS3(String pattern) {
    return service(pattern).filter("s3"::equals).isPresent();
  }

  /// The same for another service. One whose name is nearly `s3` is a slip.
  static boolean isOfOtherService(String pattern) {
    return service(pattern).filter(name -> NearestName.distance(name, "s3") > 1).isPresent();
  }

  private static Optional<String> service(String pattern) {
    Matcher parts = OF_SERVICE.matcher(lower(pattern));
    return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
  }

  /// The action from whose name a text differs by one or two letters.
  static Optional<Action> mistypedAs(String text) {
    String name = lower(text).replace("*", "");
    return meantBy("*").stream()
        .filter(action -> !action.replicates())
        .filter(action -> Math.abs(action.lower().length() - name.length()) <= 2)
        .filter(action -> NearestName.distance(name, action.lower()) <= 2)
        .min(Comparator.comparingInt(action -> NearestName.distance(name, action.lower())));
  }
}
