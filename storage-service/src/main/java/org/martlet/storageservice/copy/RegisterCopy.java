package org.martlet.storageservice.copy;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Retention;

/// Brings the tags, ACL and locks that the source has set on a version after its copy. What a
/// client has set here stays, and a lock only gets stronger.
record RegisterCopy(ClusterName local, Placed placed) {
  void run() throws SourceFault, InterruptedException {
    ObjectHead here = local.record(placed.id());
    Map<Register, String> due = due(here);
    local.allowAcl(Optional.ofNullable(due.get(Register.ACL)));
    Slot slot = new Slot(local.path(), local.of(), placed.clock(), !placed.id().isNull());
    for (var one : due.entrySet()) {
      local.cluster().writes().set(local.caller(), slot, here, one.getKey(), one.getValue());
    }
  }

  private Map<Register, String> due(ObjectHead here) throws SourceFault {
    Map<Register, String> due = new EnumMap<>(Register.class);
    if (!here.isLive() || !here.data().equals(placed.held().clock())) {
      return due;
    }
    SourceVersion version = local.source().describe(placed.version().in(local.of().bucket()));
    Headers there = local.translate(version, SourceAttributes.aclInForce(local.source(), version));
    for (Register kind : Register.OF_CLIENTS) {
      if (!isSetByClient(here, kind) && replaces(kind, there, here.attributes())) {
        due.put(kind, there.getOr(kind.header(), ""));
      }
    }
    return due;
  }

  /// It does not tell an extended retention, which keeps its clock.
  static boolean isSetByClient(ObjectHead head, Register kind) {
    Timestamp clock = head.registerClock(kind);
    return clock.isAfter(head.data()) && !ForeignClock.is(clock);
  }

  private static boolean replaces(Register kind, Headers there, Headers here) {
    return switch (kind) {
      case TAGS -> !ObjectTags.in(there).values().equals(ObjectTags.in(here).values());
      case ACL ->
          !ObjectAcls.in(there)
              .filter(PublicAcl::isOpen)
              .equals(ObjectAcls.in(here).filter(PublicAcl::isOpen));
      case LEGAL_HOLD -> there.contains(kind.header()) && here.getOr(kind.header(), "").isEmpty();
      case RETENTION -> retainsMore(there, here);
      default -> false;
    };
  }

  /// Whether one version's retention is longer or stricter than the other's, and in no way weaker.
  private static boolean retainsMore(Headers one, Headers other) {
    Retention a = retention(one);
    Retention b = retention(other);
    return !a.equals(b) && a.until() >= b.until() && (a.isCompliance() || !b.isCompliance());
  }

  private static Retention retention(Headers attributes) {
    return Retention.parse(attributes.getOr(Register.RETENTION.header(), ""))
        .orElse(new Retention(false, 0));
  }
}
