package org.martlet.clusterclient.parts;

import java.util.function.UnaryOperator;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.protocol.LedgerMark;

/// The ledgers of uploads. Each is a register that changes atomically.
///
/// - Errors: a [Refusal] if no majority agrees. The change may still take effect.
/// - Threads: any; blocks.
public interface Ledgers {
  /// Whether an upload that begins can have a ledger. It writes nothing.
  boolean isAvailable(LedgerMark mark) throws InterruptedException;

  /// Creates the ledger of an upload whose record is stored. Only the end of that leads to it.
  ///
  /// @return false if it may be missing. The first manifest then leaves the parts to the scan
  boolean create(LedgerMark mark, Ledger.Name upload) throws InterruptedException;

  /// What a majority shows. A change that is under way may yet replace it, even if it is closed.
  /// So only the result of [#change] justifies a manifest or a removal.
  Ledger look(LedgerMark mark) throws InterruptedException, Refusal;

  /// Changes a ledger.
  ///
  /// @param change may be called several times, also with its own result
  /// @return the result, from which every later change begins
  Ledger change(LedgerMark mark, UnaryOperator<Ledger> change) throws InterruptedException, Refusal;

  /// Leaves the parts of a manifest without a mark to the scan, whichever policy has the ledger.
  /// Mostly such an upload has none, and nothing is written.
  void overrule(String upload) throws InterruptedException, Refusal;
}
