package org.martlet.storageservice.policy;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where a tag comes from that conditions compare, as `s3:ExistingObjectTag/KEY`.
///
/// A tag whose key has the same upper and lower case as KEY comes first. Otherwise case makes no
/// difference.
public enum TagSource {
  /// The object as it is stored.
  OBJECT(
      ImmutableSet.of("s3:existingobjecttag/"),
      Action.GET_OBJECT,
      Action.GET_OBJECT_ACL,
      Action.GET_OBJECT_ATTRIBUTES,
      Action.GET_OBJECT_TAGGING,
      Action.GET_OBJECT_VERSION,
      Action.GET_OBJECT_VERSION_ACL,
      Action.GET_OBJECT_VERSION_ATTRIBUTES,
      Action.GET_OBJECT_VERSION_TAGGING,
      Action.PUT_OBJECT_ACL,
      Action.PUT_OBJECT_VERSION_ACL,
      Action.PUT_OBJECT_TAGGING,
      Action.PUT_OBJECT_VERSION_TAGGING,
      Action.DELETE_OBJECT_TAGGING,
      Action.DELETE_OBJECT_VERSION_TAGGING),

  /// The request, which sets the tags of a new object, or new tags of an old one.
  REQUEST(
      ImmutableSet.of("s3:requestobjecttag/"),
      Action.PUT_OBJECT,
      Action.PUT_OBJECT_TAGGING,
      Action.PUT_OBJECT_VERSION_TAGGING),

  /// The bucket as it is stored, also for actions on its objects.
  BUCKET(
      ImmutableSet.of("s3:buckettag/", "aws:resourcetag/"),
      Stream.of(Action.values()).filter(Action::isInPolicies).toArray(Action[]::new)),

  /// The request that creates a bucket.
  NEW_BUCKET(ImmutableSet.of("aws:requesttag/"), Action.CREATE_BUCKET);

  private final ImmutableSet<String> prefixes;
  private final ImmutableSet<Action> actions;

  TagSource(ImmutableSet<String> prefixes, Action... actions) {
    this.prefixes = prefixes;
    this.actions = ImmutableSet.copyOf(actions);
  }

  /// The key of a condition in lower case, except for that of a tag.
  static String normal(String condition) {
    int slash = condition.indexOf('/');
    String lower = Actions.lower(condition);
    return of(lower).isPresent() ? lower.substring(0, slash) + condition.substring(slash) : lower;
  }

  /// @param condition the normal key of a condition
  static Optional<TagSource> of(String condition) {
    for (TagSource source : values()) {
      if (source.isNamedBy(condition)) {
        return Optional.of(source);
      }
    }
    return Optional.empty();
  }

  /// Whether the normal key of a condition names a tag from here.
  public boolean isNamedBy(String condition) {
    int key = condition.indexOf('/') + 1;
    return key > 0 && key < condition.length() && prefixes.contains(condition.substring(0, key));
  }

  /// Whether requests for this action have tags from here.
  boolean belongsTo(Action action) {
    return actions.contains(action);
  }

  /// The value of the tag that a condition names.
  ///
  /// @param condition the normal key of a condition
  /// @param tags those from this source
  /// @return null if the condition names no tag from here, or there is no such tag, or several with
  ///     other cases
  public @Nullable String valueOf(String condition, Map<String, String> tags) {
    if (!isNamedBy(condition)) {
      return null;
    }
    String key = condition.substring(condition.indexOf('/') + 1);
    @Nullable String exact = tags.get(key);
    if (exact != null) {
      return exact;
    }
    List<String> values =
        tags.entrySet().stream()
            .filter(tag -> tag.getKey().equalsIgnoreCase(key))
            .map(Map.Entry::getValue)
            .toList();
    return values.size() == 1 ? values.getFirst() : null;
  }
}
