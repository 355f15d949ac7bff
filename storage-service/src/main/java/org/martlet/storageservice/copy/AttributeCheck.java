package org.martlet.storageservice.copy;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Differences;
import org.martlet.storageservice.likeness.Differences.Verdict;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.object.Symlink;

/// Holds each header that the source sends for a version against its copy, with tags, ACL and
/// locks. It does not ask [SourceAttributes] what to expect, so it sees what that drops.
///
/// @param here the attributes of the copy
record AttributeCheck(
    ClusterName local, ListedVersion listed, SourceVersion version, Headers here) {
  private static final String REDIRECT = "x-amz-website-redirect-location";

  Comparison run() throws SourceFault {
    if (local.of().lockable()) {
      local.source().mustShowLocks(version);
    }
    // The bucket here decides which grants may count.
    Optional<String> acl =
        local.source().acl(version).flatMap(all -> SourceAttributes.acl(all, local.container()));
    Differences all =
        Likeness.of(version)
            .withoutHeader(REDIRECT)
            .withTags(local.source().tags(version))
            .withAcl(acl.orElse(""))
            .against(Likeness.of(here, false))
            .without(Aspect.SIZE, Aspect.ETAG, Aspect.ENCRYPTION);
    Map<String, Verdict> found = new HashMap<>(all.verdicts());
    // A client may have extended it, which no clock tells.
    found.remove(Aspect.RETENTION.label(), Verdict.STRICTER);
    if (version.details() instanceof SourceVersion.Swift swift) {
      Map<String, Boolean> same = new HashMap<>();
      compare(swift, same);
      Maps.filterValues(same, is -> !is).forEach((name, no) -> found.put(name, Verdict.DIFFERENT));
    }
    if (!found.isEmpty()) {
      return new Comparison(Comparison.Kind.DIFFERENT, new Differences(found).sentences());
    }
    return version.headers().containsKey(REDIRECT)
        ? Comparison.EQUAL.noting(
            "Some objects have lost " + REDIRECT + ", which Martlet does not store.")
        : Comparison.EQUAL;
  }

  private void compare(SourceVersion.Swift swift, Map<String, Boolean> same) {
    same.put("x-object-manifest", hasSameSegments(version, here));
    if (swift.form() instanceof SourceVersion.Symlink link) {
      same.put("symlink-target", Symlink.of(here).filter(ours -> isSame(link, ours)).isPresent());
    }
    Optional<Instant> end =
        Optional.of(here.getOr(Attributes.HIDE_AT, here.getOr(Attributes.DELETE_AT, "")))
            .filter(text -> !text.isEmpty())
            .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
    // Swift tells only the expiry of a current version, and only until its time.
    same.put(
        "x-delete-at",
        end.equals(swift.deleteAt())
            || !listed.latest()
            || (hasPassed(end) && hasPassed(swift.deleteAt())));
  }

  /// Whether both are the same dynamic large object, or neither is one.
  static boolean hasSameSegments(SourceVersion version, Headers here) {
    String there =
        version.details() instanceof SourceVersion.Swift swift
                && swift.form() instanceof SourceVersion.DynamicManifest dynamic
            ? dynamic.segments()
            : "";
    return here.getOr(Attributes.DLO_MANIFEST, "").equals(there);
  }

  private static boolean isSame(SourceVersion.Symlink there, Symlink ours) {
    return PercentCoding.decodeName(there.target())
            .equals(Optional.of(ours.container() + "/" + ours.object()))
        && there.account().map(PercentCoding::decodeLeniently).equals(ours.account())
        && there.etag().equals(ours.etag());
  }

  private boolean hasPassed(Optional<Instant> end) {
    return end.filter(time -> !time.isAfter(local.cluster().clock().instant())).isPresent();
  }
}
