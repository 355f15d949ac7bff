package org.martlet.storageservice.container;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.ConditionKey;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.TagSource;

/// One thing that an operation does, and for which its [Caller] needs a right.
///
/// @param values what a policy's conditions compare, by their keys: the values that the operation
///     uses, however the request spelt them
/// @param tags those that it gives to an object, or to a new bucket
/// @param isTentative whether the object's headers and tags are judged at another time: before the
///     operation has them, or when its upload began
/// @param otherwise another action that allows it too, unless the policy denies the first
public record Effect(
    Action action,
    ObjectPath path,
    Map<String, String> values,
    Tags tags,
    boolean isTentative,
    Optional<Action> otherwise)
    implements PolicyRequest.Facts {
  /// A key of `values` that no policy can name.
  private static final String METADATA = "metadata";

  /// Another key that no policy can name.
  private static final String SEGMENT = "segment of a static large object";

  public static Effect of(Action action, ObjectPath path) {
    return new Effect(action, path, Map.of(), Tags.NONE, false, Optional.empty());
  }

  /// An action on each object of a container whose name has a prefix, now or later.
  public static Effect onEach(Action action, ObjectPath container, String prefix) {
    return of(action, container).with(PolicyRequest.EACH_FROM, prefix);
  }

  /// A listing of a container's objects, versions or uploads.
  public static Effect listing(Action action, ObjectPath container, ListingPart part) {
    // A path is another way to ask for the names directly below a prefix.
    String prefix =
        part.path()
            .map(path -> path.isEmpty() ? "" : CharMatcher.is('/').trimTrailingFrom(path) + "/")
            .orElse(part.prefix());
    return of(action, container)
        .with("s3:prefix", prefix)
        .with("s3:delimiter", part.path().isPresent() ? "/" : part.delimiter())
        .with("s3:max-keys", Long.toString(part.limit()));
  }

  /// A change of a container's metadata. It has the action of tags, but leaves them as they are.
  public static Effect ofMetadata(ObjectPath container) {
    return of(Action.PUT_BUCKET_TAGGING, container).with(METADATA, "");
  }

  /// Setting an inventory with these optional columns.
  public static Effect ofInventory(ObjectPath bucket, List<String> fields) {
    return of(Action.PUT_INVENTORY_CONFIGURATION, bucket)
        .with(ConditionKey.INVENTORY_FIELDS, String.join(",", fields));
  }

  /// This effect on a segment that a static large object names with its ETag.
  public Effect onSegment() {
    return with(SEGMENT, "");
  }

  public boolean isOnSegment() {
    return values.containsKey(SEGMENT);
  }

  /// The same on one version.
  public Effect onVersion(String version) {
    return as(action.onVersion()).with("s3:versionid", canonical(version));
  }

  private static String canonical(String version) {
    try {
      return Timestamp.parse(version).internal();
    } catch (IllegalArgumentException noTimestamp) {
      return version;
    }
  }

  /// Setting a container's ACLs. Named writers are an effect of their own: a policy that allows
  /// `public-read` does not allow them.
  public static List<Effect> ofAcls(ObjectPath container, String read, String write) {
    Effect plain = of(Action.PUT_BUCKET_ACL, container);
    Effect canned = plain.withCanned(read, write);
    return write.isEmpty() || PublicAcl.isOpen(write) ? List.of(canned) : List.of(canned, plain);
  }

  /// The same where it sets an object's ACL.
  public Effect withAcl(String read) {
    return withCanned(read, "");
  }

  /// Conditions see the canned ACL that the ACLs amount to, if there is one.
  private Effect withCanned(String read, String write) {
    return PublicAcl.canned(read, write).map(name -> with("s3:x-amz-acl", name)).orElse(this);
  }

  /// The same with a value for conditions.
  public Effect with(String key, String value) {
    Map<String, String> all = new HashMap<>(values);
    all.put(key, value);
    return new Effect(action, path, Map.copyOf(all), tags, isTentative, otherwise);
  }

  public Effect withTags(Tags given) {
    return new Effect(action, path, values, given, isTentative, otherwise);
  }

  public Effect tentative() {
    return new Effect(action, path, values, tags, true, otherwise);
  }

  /// The same, which the right to another action includes.
  public Effect or(Action other) {
    return new Effect(action, path, values, tags, isTentative, Optional.of(other));
  }

  /// Another action with the same values.
  public Effect as(Action other) {
    return new Effect(other, path, values, tags, isTentative, Optional.empty());
  }

  /// The same on another object, such as the target of a link.
  public Effect at(ObjectPath other) {
    return new Effect(action, other, values, tags, isTentative, otherwise);
  }

  /// Whether it sets an ACL that gives nobody a right.
  public boolean isPrivate() {
    return "private".equals(values.get("s3:x-amz-acl"));
  }

  public boolean changesBucketTags() {
    return action == Action.PUT_BUCKET_TAGGING && !values.containsKey(METADATA);
  }

  @Override
  public List<String> all(String key) {
    if (key.equals(ConditionKey.INVENTORY_FIELDS)) {
      return Splitter.on(',').omitEmptyStrings().splitToList(values.getOrDefault(key, ""));
    }
    return key.equals(
            action == Action.CREATE_BUCKET ? ConditionKey.BUCKET_TAG_KEYS : ConditionKey.TAG_KEYS)
        ? List.copyOf(tags.values().keySet())
        : PolicyRequest.Facts.super.all(key);
  }

  @Override
  public @Nullable String of(String key) {
    String value = values.get(key);
    TagSource source = action == Action.CREATE_BUCKET ? TagSource.NEW_BUCKET : TagSource.REQUEST;
    return value == null ? source.valueOf(key, tags.values()) : value;
  }
}
