package org.martlet.clusterclient.parts;

import java.util.function.UnaryOperator;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.protocol.LedgerMark;

/// The ledgers of uploads. Each is a register that changes atomically.
///
/// - Errors: a [Refusal] if no majority agrees. The change may still take effect.
/// - Threads: any; blocks.
public interface Ledgers {
  /// Creates the ledger of an upload that begins.
  ///
  /// @return false if the upload must do without one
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
