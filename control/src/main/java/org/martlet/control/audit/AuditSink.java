package org.martlet.control.audit;

import java.io.IOException;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.event.Webhook;

/// A place to which entries go.
///
/// - Threads: one platform thread; blocks.
@FunctionalInterface
interface AuditSink {
  /// @param lines whole lines, each with its end
  /// @throws IOException if they are to be offered again
  void write(Kind kind, byte[] lines) throws IOException, Rejected;

  /// The sink will never take these lines, but may take others.
  final class Rejected extends Exception {
    private static final long serialVersionUID = 1;

    Rejected(Exception cause) {
      super(cause.getMessage(), cause);
    }
  }

  static AuditSink of(Webhook receiver) {
    return (kind, lines) -> {
      try {
        receiver.send(lines);
      } catch (Webhook.Refusal refusal) {
        if (refusal.isOfMessage()) {
          throw new Rejected(refusal);
        }
        throw new IOException(refusal.getMessage(), refusal);
      }
    };
  }
}
