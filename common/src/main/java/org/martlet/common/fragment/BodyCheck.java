package org.martlet.common.fragment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.MergeResult;

/// Decides about coded records that a replica brings after their commit window. Such a record may
/// come from a disk that was away while the sweeper removed its body.
///
/// - Source: `docs/internals/erasure-removal.md`, "Disks that return".
/// - Threads: any; blocks.
public interface BodyCheck {
  /// What the record would replace on the receiving device.
  enum Replaces {
    NO_OBJECT,
    ANOTHER_WRITE,
    /// An earlier form of the same write, with the same content, and no older metadata or locks.
    ANOTHER_FORM
  }

  /// @param replaced the body of what it replaces, if that is coded
  record Offer(
      ObjectPath owner,
      ObjectHash hash,
      CodedBody body,
      Replaces replaces,
      Optional<CodedBody> replaced) {
    public BodyName name() {
      return new BodyName(hash, body.id());
    }
  }

  /// @return the offers that must not be merged, with the response for each. The caller merges the
  ///     others at once
  Map<Offer, MergeResult.Outcome> refusals(List<Offer> offers);
}
