package org.martlet.storageservice.mirror.martlet;

import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.object.Retention;

/// Which of a source's locks replace those of a destination. They have the order in which devices
/// merge them, by the clocks of their origin.
record LockChanges(VersionContent there, Function<Register, Stamped> here) {
  private static final List<Register> LOCKS = List.of(Register.RETENTION, Register.LEGAL_HOLD);

  /// An extended retention keeps its clock, and one in compliance mode can only be extended.
  private static final Comparator<Stamped> ORDER =
      Comparator.comparing((Stamped lock) -> retention(lock).isCompliance())
          .thenComparing(lock -> retention(lock).isCompliance() ? Timestamp.ZERO : lock.clock())
          .thenComparing(Stamped::value);

  /// The registers to set.
  Map<Register, String> due(boolean mayWeaken) {
    Map<Register, String> due = new EnumMap<>(Register.class);
    for (Register kind : LOCKS) {
      Stamped offered = there.register(kind);
      Stamped own = here.apply(kind);
      if (ORDER.compare(offered, own) > 0 && (mayWeaken || !weakens(kind, offered, own))) {
        due.putAll(offered.stored(kind));
      }
    }
    return due;
  }

  private static boolean weakens(Register kind, Stamped offered, Stamped own) {
    return kind == Register.LEGAL_HOLD
        ? offered.value().isEmpty() && !own.value().isEmpty()
        : retention(own).until() > retention(offered).until();
  }

  /// Ends the locks that the source has set before it removed a version: its tombstone no longer
  /// says that it has ended them. If any other lock is there, all stay.
  static Map<Register, String> lifted(ObjectHead body, Timestamp removal, Instant now) {
    Map<Register, String> lifted = new EnumMap<>(Register.class);
    for (Register kind : LOCKS) {
      Stamped lock = Stamped.of(body, kind);
      if (binds(kind, lock, now)) {
        if (retention(lock).isCompliance()
            || !Stamped.followed(body, kind).equals(Optional.of(lock))
            || lock.clock().isAfter(removal)) {
          return Map.of();
        }
        lifted.putAll(new Stamped(removal, "").stored(kind));
      }
    }
    return lifted;
  }

  static boolean isLocked(VersionContent content, Instant now) {
    return LOCKS.stream().anyMatch(kind -> binds(kind, content.register(kind), now));
  }

  private static boolean binds(Register kind, Stamped lock, Instant now) {
    return kind == Register.LEGAL_HOLD
        ? !lock.value().isEmpty()
        : retention(lock).until() > now.getEpochSecond();
  }

  private static Retention retention(Stamped lock) {
    return Retention.parse(lock.value()).orElse(new Retention(false, 0));
  }
}
