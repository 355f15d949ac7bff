package org.martlet.storageservice.policy.minio;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.storageservice.policy.Action;

/// Which requests of the user `ann` MinIO RELEASE.2025-01-20 allows, as it was observed from
// outside.
record MinioModel(List<Statement> statements) {
  /// @param condition an operator, a key and a value; empty for none
  record Statement(
      boolean allows,
      boolean notAction,
      List<String> actions,
      boolean notResource,
      List<String> resources,
      List<String> condition) {
    String json() {
      return "{'Effect': '%s', '%sAction': %s, '%sResource': %s%s}"
          .formatted(
              allows ? "Allow" : "Deny",
              notAction ? "Not" : "",
              list("s3:", actions),
              notResource ? "Not" : "",
              list("arn:aws:s3:::", resources),
              condition.isEmpty()
                  ? ""
                  : ", 'Condition': {'%s': {'%s': '%s'}}".formatted(condition.toArray()))
          .replace('\'', '"');
    }

    private static String list(String prefix, List<String> texts) {
      return texts.stream()
          .map(text -> "'" + prefix + text + "'")
          .collect(Collectors.joining(", ", "[", "]"));
    }

    boolean applies(String action, String resource, Map<String, String> values) {
      boolean hasAction =
          actions.stream().anyMatch(one -> matches(one, action))
              || (action.equals("GetObject") && actions.contains("GetObjectVersion"));
      boolean hasResource =
          resources.stream()
              .map(one -> one.replace("${aws:username}", "ann").replace("${aws:userid}", "ann"))
              .anyMatch(one -> matches(one, resource) || resource.equals(one + "/"));
      return hasAction != notAction && hasResource != notResource && holds(values);
    }

    private boolean holds(Map<String, String> values) {
      return condition.isEmpty()
          || condition.get(2).equals(values.get(condition.get(1)))
              == condition.getFirst().equals("StringEquals");
    }

    private static boolean matches(String pattern, String text) {
      return text.matches(pattern.replace(".", "\\.").replace("*", ".*").replace('?', '.'));
    }
  }

  /// An operation, by the action that it takes here.
  ///
  /// @param key empty for a bucket
  /// @param tag the value of the tag `t` of the object that is read or uploaded; empty for none
  record Request(Action action, String bucket, String key, String tag) {
    boolean namesVersion() {
      return action.text().contains("ObjectVersion");
    }

    /// Whether conditions see the tag in both systems.
    boolean showsTag() {
      return !tag.isEmpty()
          && action.text().matches("s3:(PutObject|GetObject(Version)?(Tagging|Attributes)?)");
    }
  }

  boolean allows(Request r) {
    String name = r.action().text().substring("s3:".length());
    if (name.matches(".*(Acl|Website|Accelerate|Logging|Payment|Ownership|Access|Inventory).*")) {
      Request ofBucket = new Request(r.action(), r.bucket(), "", "");
      return may(name.startsWith("Get") ? "GetBucketPolicy" : "PutBucketPolicy", ofBucket);
    }
    return switch (name) {
      case "ListBucketVersions" -> may(name, r) || may("ListBucket", r);
      case "DeleteObjectVersion" -> may("DeleteObject", r) && !says(false, name, r);
      case "GetObjectAttributes" -> may(name, r) && may("GetObject", r);
      case "GetObjectVersionAttributes" -> may(name, r) && may("GetObjectVersion", r);
      case "PutBucketCORS" ->
          Stream.of("PutBucketCors", "DeleteBucketCors").allMatch(one -> may(one, r));
      case "GetBucketCORS" -> may("GetBucketCors", r);
      default -> may(name.replace("ObjectVersion", "Object"), r);
    };
  }

  private boolean may(String action, Request request) {
    return says(true, action, request) && !says(false, action, request);
  }

  private boolean says(boolean allow, String action, Request r) {
    String tag = r.showsTag() ? r.tag() : "none";
    Map<String, String> values =
        Map.of(
            "aws:username",
            "ann",
            "aws:userid",
            "ann",
            "s3:versionid",
            r.namesVersion() ? "1" : "",
            "s3:ExistingObjectTag/t",
            tag,
            "s3:RequestObjectTag/t",
            tag);
    return statements.stream()
        .anyMatch(
            one -> one.allows == allow && one.applies(action, r.bucket() + "/" + r.key(), values));
  }
}
