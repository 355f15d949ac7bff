package org.martlet.clusterclient.parts;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger.Holder;
import org.martlet.clusterclient.parts.Ledger.Written;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;

/// One write of a manifest, as its ledger must know it: each clock enters before it is sent. So the
/// ledger needs no further word from a writer, who may die at any time.
///
/// - Threads: one; blocks.
public final class ManifestWrite {
  private final Ledgers ledgers;
  private final LedgerMark mark;
  private final Manifest manifest;

  /// One for each clock with which a device may have it.
  private final List<Holder> sent = new ArrayList<>();

  private final List<Holder> refused = new ArrayList<>();

  /// @param begun a clock that no other write has
  public record Manifest(Timestamp begun, Ledger.Name name, PartList parts, boolean addsVersion) {}

  public ManifestWrite(Ledgers ledgers, LedgerMark mark, Manifest manifest) {
    this.ledgers = ledgers;
    this.mark = mark;
    this.manifest = manifest;
  }

  /// Until when devices take a manifest whose write begins now. Scans wait twice as long for it,
  /// since clocks differ.
  public static Timestamp deadline(Timestamp now) {
    return Timestamp.of(now.toInstant().plus(Duration.ofMinutes(30)));
  }

  /// Call this before a device can get the manifest with this clock.
  ///
  /// @return false if it must not be sent, because its parts may be gone
  public boolean announce(Timestamp at) throws InterruptedException, Refusal {
    Holder holder = holder(at);
    if (sent.contains(holder)) {
      return true;
    }
    refused.remove(holder);
    Ledger next =
        ledgers.change(mark, old -> old.entering(holder, manifest.parts).without(refused, false));
    refused.clear();
    if (next.admits(holder)) {
      sent.add(holder);
    }
    return next.admits(holder);
  }

  /// Whether a device may have the manifest, now or later.
  public boolean mayBeStored() {
    return !sent.isEmpty();
  }

  /// Notes that no device has the manifest with this clock, and that none will.
  public void refused(Timestamp at) {
    if (sent.remove(holder(at))) {
      refused.add(holder(at));
    }
  }

  /// Takes the clocks that were refused out of the ledger. Mostly there are none.
  ///
  /// @return false if the ledger may not have heard of it
  @CanIgnoreReturnValue
  public boolean end() throws InterruptedException {
    try {
      if (!refused.isEmpty()) {
        ledgers.change(mark, old -> old.without(refused, false));
      }
      return true;
    } catch (Refusal unavailable) {
      return false;
    }
  }

  private Holder holder(Timestamp at) {
    return new Holder(manifest.begun, manifest.name, new Written(at, manifest.addsVersion));
  }
}
