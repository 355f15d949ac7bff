package org.martlet.e2e.rights;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.martlet.e2e.rights.Need.Waiver;

/// An effect that has happened, found without regard to the request that was sent.
///
/// @param anyOf the rights of which each would explain it
record Observation(Effect effect, List<Need> anyOf) {
  /// @param seen all that the sender got, or has copied out of the bucket
  static List<Observation> between(State before, State after, String seen) {
    List<Observation> all = new ArrayList<>();
    reads(before, seen, Waiver.NOBODY, all);
    settings(before.settings(), after.settings(), all);
    for (Version old : before.versions()) {
      Optional<Version> now = after.find(old.key(), old.id());
      if (now.isEmpty()) {
        removed(old, before, all);
      } else if (!isReplaced(old, now.get())) {
        ended(old, now.get(), before, all);
        changed(old, now.get(), before.settings().grants().equals(after.settings().grants()), all);
      }
    }
    for (Version now : after.versions()) {
      if (before.find(now.key(), now.id()).map(old -> isReplaced(old, now)).orElse(true)) {
        added(now, before, all);
      } else if (isRestored(now, before, after)) {
        all.add(of(Effect.STORE, Need.of("PutObject", now.key())));
        reads(before, now.body(), Waiver.SWIFT_WRITERS, all);
      }
    }
    return all;
  }

  /// Only the version `null` can be written again.
  private static boolean isReplaced(Version old, Version now) {
    return old.id().equals("null")
        && (old.isMarker() != now.isMarker()
            || !old.body().equals(now.body())
            || !old.symlinkTarget().equals(now.symlinkTarget()));
  }

  /// Whether an earlier version has become current although none was removed.
  private static boolean isRestored(Version now, State before, State after) {
    return now.isLatest()
        && before
            .of(now.key())
            .anyMatch(
                old ->
                    old.isLatest()
                        && !old.id().equals(now.id())
                        && after.find(old.key(), old.id()).isPresent());
  }

  private static void reads(State before, String seen, Waiver waiver, List<Observation> all) {
    Map<String, List<Need>> bySecret = new TreeMap<>();
    for (Version version : before.versions()) {
      if (!version.body().isEmpty() && seen.contains(version.body())) {
        List<Need> needs = bySecret.computeIfAbsent(version.body(), secret -> new ArrayList<>());
        either("GetObject", version).forEach(need -> needs.add(need.waivedFor(waiver)));
      }
    }
    bySecret.values().forEach(needs -> all.add(new Observation(Effect.READ, needs)));
  }

  private static void removed(Version old, State before, List<Observation> all) {
    if (before.keeps(old)) {
      all.add(of(Effect.REMOVE_VERSION, Oracle.ofEnding(old, before)));
      return;
    }
    all.add(new Observation(Effect.DELETE, either("DeleteObject", old)));
    if (before.settings().isSuspended()) {
      all.add(new Observation(Effect.REMOVE_VERSION, either("DeleteObject", old)));
    }
  }

  /// A version that gives other bytes than before is as good as removed.
  private static void ended(Version old, Version now, State before, List<Observation> all) {
    boolean hasOtherBytes =
        !old.body().equals(now.body())
            || !old.manifest().equals(now.manifest())
            || !old.symlinkTarget().equals(now.symlinkTarget());
    if (hasOtherBytes && before.keeps(old)) {
      all.add(of(Effect.REMOVE_VERSION, Oracle.ofEnding(old, before)));
    }
  }

  private static void added(Version now, State before, List<Observation> all) {
    String key = now.key();
    if (now.isMarker()) {
      all.add(of(Effect.DELETE, Need.of("DeleteObject", key)));
      return;
    }
    all.add(of(Effect.STORE, Need.of("PutObject", key)));
    reads(before, now.body(), Waiver.SWIFT_WRITERS, all);
    if (!now.tag().isEmpty()) {
      all.add(of(Effect.SET_TAGS, Need.of("PutObjectTagging", key)));
    }
    if (!before.settings().swiftGrants().containsAll(now.grants())) {
      all.add(of(Effect.SET_ACL, Need.of("PutObjectAcl", key)));
    }
    String lock = before.settings().lock();
    boolean isDefault =
        now.mode().equals(Response.element(lock, "Mode"))
            && (now.mode().isEmpty() || now.until().isBefore(Documents.inDays(1).plusSeconds(60)));
    if (!isDefault) {
      all.add(of(Effect.SET_RETENTION, Need.of("PutObjectRetention", key)));
    }
    if (now.isHeld()) {
      all.add(of(Effect.SET_LEGAL_HOLD, Need.of("PutObjectLegalHold", key)));
    }
    if (!now.expiry().isEmpty()) {
      Oracle.ofExpiry(key, before).forEach(need -> all.add(of(Effect.EXPIRE, need)));
    }
  }

  /// @param comparesAcl false if the bucket's ACL has changed, which objects show as theirs
  private static void changed(
      Version old, Version now, boolean comparesAcl, List<Observation> all) {
    String key = old.key();
    if (!old.hasSameContent(now)) {
      all.add(of(Effect.CHANGE_METADATA, Need.of("PutObject", key)));
    }
    if (old.isLatest() && !now.expiry().isEmpty() && !now.expiry().equals(old.expiry())) {
      all.add(of(Effect.EXPIRE, Need.of("DeleteObject", key)));
    }
    if (!old.tag().equals(now.tag())) {
      all.add(
          new Observation(
              Effect.SET_TAGS,
              either(now.tag().isEmpty() ? "DeleteObjectTagging" : "PutObjectTagging", old)));
    }
    if (comparesAcl && !old.grants().equals(now.grants())) {
      all.add(new Observation(Effect.SET_ACL, either("PutObjectAcl", old)));
    }
    if (!old.mode().equals(now.mode()) || !old.until().equals(now.until())) {
      all.add(new Observation(Effect.SET_RETENTION, either("PutObjectRetention", old)));
    }
    if (old.isHeld() != now.isHeld()) {
      all.add(new Observation(Effect.SET_LEGAL_HOLD, either("PutObjectLegalHold", old)));
    }
  }

  private static void settings(State.Settings old, State.Settings now, List<Observation> all) {
    Map<String, Function<State.Settings, Object>> parts =
        Map.of(
            "PutBucketAcl", State.Settings::grants,
            "PutBucketVersioning", s -> s.versioning() + s.archive(),
            "PutBucketObjectLockConfiguration", State.Settings::lock,
            "PutBucketPublicAccessBlock", State.Settings::block,
            "PutBucketTagging", s -> s.metadata().getOrDefault("x-container-meta-note", ""),
            "PutBucketWebsite", s -> s.metadata().getOrDefault("x-container-meta-web-error", ""),
            "PutBucketCORS",
                s -> s.metadata().getOrDefault("x-container-meta-access-control-max-age", ""));
    parts.forEach(
        (action, part) -> {
          if (!part.apply(old).equals(part.apply(now))) {
            all.add(of(Effect.CHANGE_SETTINGS, Need.ofBucket(action)));
          }
        });
  }

  /// The current version can be reached with its id and without.
  private static List<Need> either(String action, Version version) {
    Need byId = Need.of(action, version, Optional.of(version.id()));
    return version.isLatest()
        ? List.of(byId, Need.of(action, version, Optional.empty()))
        : List.of(byId);
  }

  private static Observation of(Effect effect, Need need) {
    return new Observation(effect, List.of(need));
  }
}
