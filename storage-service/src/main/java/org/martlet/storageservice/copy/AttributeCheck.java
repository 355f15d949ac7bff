package org.martlet.storageservice.copy;

import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Differences;
import org.martlet.storageservice.likeness.Differences.Verdict;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.object.Symlink;

/// Holds each header that the source sends for a version against its copy, with tags, ACL, locks
/// and encryption. It expects all but the [Losses], so it sees what else [SourceAttributes] drops.
///
/// @param here the attributes of the copy
record AttributeCheck(ClusterName local, Placed placed, SourceVersion version, Headers here) {
  private static final Map<Register, Aspect> REGISTERS =
      Map.of(
          Register.TAGS, Aspect.TAGS,
          Register.ACL, Aspect.ACL,
          Register.RETENTION, Aspect.RETENTION,
          Register.LEGAL_HOLD, Aspect.LEGAL_HOLD);

  Comparison run() throws SourceFault, InterruptedException {
    var protections = new Protections(local, version);
    protections.mustHaveKnownLocks();
    if (protections.lacksEncryption(placed.id())) {
      return new Comparison(
          Kind.DIFFERENT,
          "It is encrypted at the source, but not here. Run 'martlet encryption encrypt'.");
    }
    var losses = new Losses(local, version, SourceAttributes.aclInForce(local.source(), version));
    Map<String, Verdict> all = differences(losses.remainder());
    String lost = String.join(" ", losses.sentences(Attributes.storageClass(here)));
    Differences faults = new Differences(Maps.filterEntries(all, one -> !isOfClient(one)));
    if (!faults.isEmpty()) {
      return new Comparison(Kind.DIFFERENT, faults.sentences());
    }
    return all.isEmpty()
        ? new Comparison(lost.isEmpty() ? Kind.EQUAL : Kind.ALTERED, lost)
        : new Comparison(
            Kind.CHANGED_HERE, (new Differences(all).sentences() + " " + lost).strip());
  }

  /// [ContentCheck] has size and ETag, since a link's are those of its target.
  private Map<String, Verdict> differences(Likeness wanted) {
    Map<String, Verdict> all =
        new HashMap<>(
            wanted
                .against(Likeness.of(here, false))
                .without(Aspect.SIZE, Aspect.ETAG, Aspect.ENCRYPTION)
                .verdicts());
    if (version.details() instanceof SourceVersion.Swift swift) {
      Map<String, Boolean> same = new HashMap<>();
      compare(swift, same);
      Maps.filterValues(same, is -> !is).forEach((name, no) -> all.put(name, Verdict.DIFFERENT));
    }
    return all;
  }

  /// Whether a client's change here explains a difference. No clock tells an extended retention.
  private boolean isOfClient(Map.Entry<String, Verdict> difference) {
    ObjectHead head = ObjectHead.of(200, here);
    for (var register : REGISTERS.entrySet()) {
      if (register.getValue().label().equals(difference.getKey())) {
        return RegisterCopy.isSetByClient(head, register.getKey())
            || (register.getKey() == Register.RETENTION
                && difference.getValue() == Verdict.STRICTER);
      }
    }
    return head.stored().isAfter(head.data());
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
            || !placed.version().latest()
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
