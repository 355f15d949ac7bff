package org.martlet.e2e.rights;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A right that an effect takes: a row of the tables in `docs/reference/permissions.md`.
///
/// @param action without `s3:`
/// @param key empty for the bucket
/// @param versionId if the request names a version, and the action is one for versions
/// @param object if its own ACL and tags count
/// @param passesOn the rights that others get by the effect
record Need(
    String action,
    String key,
    Optional<String> versionId,
    Optional<Version> object,
    Waiver waiver,
    List<Need> passesOn) {
  /// Who can do without the right, as long as no policy denies it.
  enum Waiver {
    NOBODY,
    /// Users whom Swift's write ACL names, and TempURLs.
    SWIFT_WRITERS,
    /// Those who may delete the object.
    DELETERS,
    EVERYBODY
  }

  static Need ofBucket(String action) {
    return of(action, "");
  }

  static Need of(String action, String key) {
    return new Need(action, key, Optional.empty(), Optional.empty(), Waiver.NOBODY, List.of());
  }

  /// @param action for the current object; with an id, its counterpart for versions is taken
  static Need of(String action, Version version, Optional<String> id) {
    boolean hasCounterpart = action.matches("(Get|Delete)Object|.*Object(Tagging|Acl)");
    String taken =
        id.isPresent() && hasCounterpart ? action.replace("Object", "ObjectVersion") : action;
    return new Need(
        taken,
        version.key(),
        hasCounterpart ? id : Optional.empty(),
        Optional.of(version),
        Waiver.NOBODY,
        List.of());
  }

  /// The right to read every object whose name begins with a key, whatever its tags and ACL are.
  static Need toReadEachFrom(String key) {
    return of("GetObject", key + "*");
  }

  boolean isOfEach() {
    return key.endsWith("*");
  }

  Need waivedFor(Waiver who) {
    return new Need(action, key, versionId, object, who, passesOn);
  }

  /// The same for an effect that gives others these actions: on the object, or else on the bucket
  /// and all its objects.
  Need passingOn(List<String> actions) {
    List<Need> passed = new ArrayList<>();
    for (String each : actions) {
      boolean isOfObjects = each.matches(".*(Object(?!Lock)|Upload$|Parts|Governance).*");
      List<String> keys = key.isEmpty() && isOfObjects ? Bucket.KEYS : List.of(key);
      keys.forEach(one -> passed.add(of(each, one)));
    }
    return new Need(action, key, versionId, object, waiver, passed);
  }

  Need withoutVersionInAction() {
    return new Need(
        action.replace("ObjectVersion", "Object"), key, versionId, object, waiver, passesOn);
  }

  boolean onlyReads() {
    return action.startsWith("Get") || action.startsWith("List");
  }

  @Override
  public String toString() {
    return action + "(" + key + versionId.map(id -> " " + id).orElse("") + ")";
  }
}
