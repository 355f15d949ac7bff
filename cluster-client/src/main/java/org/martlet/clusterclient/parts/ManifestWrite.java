package org.martlet.clusterclient.parts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger.Holder;
import org.martlet.clusterclient.parts.Ledger.Written;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;

/// One write of a manifest, as its ledger must know it: it enters before it is sent, and tells its
/// clock when it has ended. A write that never ends keeps the parts.
///
/// - Threads: one; blocks.
public final class ManifestWrite {
  private final Ledgers ledgers;
  private final LedgerMark mark;
  private final Holder holder;
  private final boolean addsVersion;

  /// The clocks with which a device may have it.
  private final NavigableSet<Timestamp> sent = new TreeSet<>();

  private ManifestWrite(Ledgers ledgers, LedgerMark mark, Holder holder, boolean addsVersion) {
    this.ledgers = ledgers;
    this.mark = mark;
    this.holder = holder;
    this.addsVersion = addsVersion;
  }

  /// @param holder without a clock of writing
  /// @return empty if the manifest must not be written, because its parts may be gone
  public static Optional<ManifestWrite> begin(
      Ledgers ledgers, LedgerMark mark, Holder holder, PartList parts, boolean addsVersion)
      throws InterruptedException, Refusal {
    return ledgers.change(mark, ledger -> ledger.entering(holder, parts)).admits(holder)
        ? Optional.of(new ManifestWrite(ledgers, mark, holder, addsVersion))
        : Optional.empty();
  }

  /// Notes that a device may have the manifest with this clock, now or later.
  public void sent(Timestamp at) {
    sent.add(at);
  }

  /// Call this only when the manifest will be sent with no further clock.
  ///
  /// @return false if the ledger may not have heard of it; the parts then wait for the scan
  @CanIgnoreReturnValue
  public boolean end() throws InterruptedException {
    Optional<Written> last =
        sent.isEmpty() ? Optional.empty() : Optional.of(new Written(sent.last(), addsVersion));
    // Each clock may have made a version of its own, and nothing would show that one has not.
    boolean isUnclear = addsVersion && sent.size() > 1;
    try {
      ledgers.change(mark, old -> isUnclear ? old.abandoning() : old.settling(holder, last));
      return true;
    } catch (Refusal unavailable) {
      return false;
    }
  }
}
