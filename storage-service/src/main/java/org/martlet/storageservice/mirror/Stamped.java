package org.martlet.storageservice.mirror;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;

/// The value of a register, with the clock that it has where a client set it.
public record Stamped(Timestamp clock, String value) {
  /// A register that was never set is empty since the body's clock.
  public static Stamped of(ObjectHead body, Register kind) {
    Timestamp own = Timestamp.max(body.data(), body.registerClock(kind));
    return new Stamped(followed(body, kind).map(Stamped::clock).orElse(own), body.register(kind));
  }

  /// What a lock was at its source, unless a client has set it here since. Each cluster decides on
  /// locks with clocks of its own, so a second register keeps this.
  public static Optional<Stamped> followed(ObjectHead body, Register kind) {
    if (!kind.isLock()
        || body.register(originOf(kind)).isEmpty()
        || body.registerClock(kind).isAfter(body.registerClock(originOf(kind)))) {
      return Optional.empty();
    }
    String[] words = body.register(originOf(kind)).split(" ", 2);
    return Optional.of(new Stamped(Timestamp.parse(words[0]), words.length > 1 ? words[1] : ""));
  }

  private static Register originOf(Register lock) {
    return lock == Register.RETENTION ? Register.RETENTION_ORIGIN : Register.LEGAL_HOLD_ORIGIN;
  }

  /// The registers that store it at a destination.
  public Map<Register, String> stored(Register kind) {
    return kind.isLock()
        ? Map.of(kind, value, originOf(kind), (clock + " " + value).strip())
        : Map.of(kind, value);
  }
}
