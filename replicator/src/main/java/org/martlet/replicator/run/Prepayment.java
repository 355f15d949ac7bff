package org.martlet.replicator.run;

import org.martlet.common.peer.ReplicaFault;

/// Pays for a long transfer in small chunks, one mebibyte in advance at a time.
///
/// Everybody who takes from the budget waits a turn, whatever the amount. If a large copy paid for
/// each chunk, it could send only 64 KiB between two batches of others that are sixteen times as
/// large. With a small budget, the receiver would then give it up.
///
/// Threads: not safe.
public final class Prepayment {
  static final long PIECE = 1 << 20;

  /// The source of the bytes; may wait.
  public interface Payment {
    void take(long bytes) throws ReplicaFault;
  }

  private final Payment payment;
  private long unpaid;
  private long paid;

  /// @param total the length of the transfer in bytes
  public Prepayment(Payment payment, long total) {
    this.payment = payment;
    this.unpaid = total;
  }

  /// Passes on this many bytes now.
  public void use(long bytes) throws ReplicaFault {
    while (paid < bytes) {
      long more = Math.max(bytes - paid, Math.min(PIECE, unpaid));
      payment.take(more);
      paid += more;
      unpaid = Math.max(0, unpaid - more);
    }
    paid -= bytes;
  }
}
