package org.martlet.storageservice.copy;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.object.Symlink;

/// Holds each header that the source sends for a version against its copy, with tags, ACL and
/// locks. It does not ask [SourceAttributes] what to expect, so it sees what that drops.
///
/// @param here the attributes of the copy
record AttributeCheck(
    ClusterName local, ListedVersion listed, SourceVersion version, Headers here) {
  private static final String TYPE = "content-type";
  private static final String REDIRECT = "x-amz-website-redirect-location";

  Comparison run() throws SourceFault {
    Map<String, Boolean> same = new TreeMap<>();
    headers(same);
    same.put("tags", local.source().tags(version).equals(ObjectTags.in(here).values()));
    // The bucket here decides which grants may count.
    same.put(
        "acl",
        local
            .source()
            .acl(version)
            .flatMap(acl -> SourceAttributes.acl(acl, local.container()))
            .filter(PublicAcl::isOpen)
            .equals(ObjectAcls.in(here).filter(PublicAcl::isOpen)));
    switch (version.details()) {
      case SourceVersion.S3 s3 -> compare(s3, same);
      case SourceVersion.Swift swift -> compare(swift, same);
    }
    same.values().removeIf(Boolean::booleanValue);
    if (!same.isEmpty()) {
      return new Comparison(
          Comparison.Kind.DIFFERENT, "It differs in: " + String.join(", ", same.keySet()) + ".");
    }
    return version.headers().containsKey(REDIRECT)
        ? Comparison.EQUAL.noting(
            "Some objects have lost " + REDIRECT + ", which Martlet does not store.")
        : Comparison.EQUAL;
  }

  private void headers(Map<String, Boolean> same) {
    Map<String, String> there = new HashMap<>(version.headers());
    there.remove(REDIRECT);
    there.putIfAbsent(TYPE, "application/octet-stream");
    version.metadata().forEach((name, value) -> there.put("x-object-meta-" + name, value));
    here.forEach(
        (name, value) -> {
          if (Attributes.kind(name) == Attributes.Kind.METADATA
              && !Attributes.isHidden(name)
              && !FieldName.same(name, Attributes.DELETE_AT)) {
            there.putIfAbsent(FieldName.lower(name), "");
          }
        });
    there.forEach((name, value) -> same.put(name, here.getOr(name, "").equals(value)));
  }

  private void compare(SourceVersion.S3 s3, Map<String, Boolean> same) throws SourceFault {
    if (local.of().lockable()) {
      local.source().mustShowLocks(version);
    }
    String[] sum = here.getOr(Attributes.CHECKSUM, "").split(" ", 3);
    same.put(
        "s3-checksum",
        sum.length < 3 ? s3.checksums().isEmpty() : sum[2].equals(s3.checksums().get(sum[0])));
    ObjectHead head = ObjectHead.of(here);
    same.put("legal-hold", s3.legalHold() == head.register(Register.LEGAL_HOLD).equals("ON"));
    // A client may have extended it, which no clock tells.
    Retention kept =
        Retention.parse(head.register(Register.RETENTION)).orElse(new Retention(false, 0));
    same.put(
        "retention",
        s3.retention().stream()
            .allMatch(
                wanted ->
                    !wanted.until().isAfter(Instant.ofEpochSecond(kept.until()))
                        && (kept.isCompliance() || !wanted.compliance())));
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
