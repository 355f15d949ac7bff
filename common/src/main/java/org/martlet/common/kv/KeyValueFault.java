package org.martlet.common.kv;

import com.google.common.base.Throwables;
import java.io.IOException;
import org.martlet.common.disk.DiskFull;

/// A database failed to do something.
///
/// After a fault of a write or a flush, the state of all data that was not durable before is
/// unknown until the database is opened again.
public final class KeyValueFault extends IOException {
  /// The reason, as far as callers need it.
  public enum Kind {
    /// A checksum or a structure is wrong: the data is damaged, not the device.
    CORRUPT,
    /// No space; writes fail until there is some again.
    NO_SPACE,
    /// The device failed, or there was another problem.
    IO
  }

  private final Kind kind;

  public KeyValueFault(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public KeyValueFault(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /// Whether a disk or a database has failed for lack of space, by an exception and its causes.
  public static boolean isLackOfSpace(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof DiskFull
                    || (cause instanceof KeyValueFault fault && fault.kind == Kind.NO_SPACE));
  }

  public Kind kind() {
    return kind;
  }
}
