package org.martlet.common.fragment;

import java.util.List;
import java.util.Map;
import org.martlet.common.erasure.CodedBody;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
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
    /// An earlier form of the same write, so the same content.
    ANOTHER_FORM
  }

  record Offer(ObjectPath owner, ObjectHash hash, CodedBody body, Replaces replaces) {
    public BodyName name() {
      return new BodyName(hash, body.id());
    }
  }

  /// @return the offers that must not be merged, with the response for each. The caller merges the
  ///     others at once
  Map<Offer, MergeResult.Outcome> refusals(List<Offer> offers);
}
