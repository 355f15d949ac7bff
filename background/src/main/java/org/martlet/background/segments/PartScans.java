package org.martlet.background.segments;

import java.time.InstantSource;
import java.util.List;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;

/// What the [SegmentRemover] must know about a container of parts.
public interface PartScans {
  /// Whether its oldest upload has no ledger that could free the parts.
  boolean hasOlderData(ObjectPath parts) throws ReplicaFault;

  /// Whether a device says that a request uses the parts.
  boolean isHeld(String upload) throws ReplicaFault;

  /// Asks the cluster.
  static PartScans over(Backends backends, PartHolds holds, InstantSource clock) {
    Ledgers ledgers = backends.ledgers(clock);
    return new PartScans() {
      @Override
      public boolean hasOlderData(ObjectPath parts) throws ReplicaFault {
        Headers ofPolicy = Backends.ofPolicy(UploadNames.policyOfParts(parts).orElse(0));
        // Ids begin with their time, so the first name is that of the oldest upload.
        List<ListedObject> first =
            new JoinedListing<>(backends, parts, ofPolicy, JoinedListing.OBJECTS).page();
        if (first.isEmpty()) {
          return false;
        }
        ObjectPath records = UploadNames.uploads(UploadNames.bucketOf(parts));
        int policy = SegmentContainer.of(backends, records).map(SegmentContainer::policy).orElse(0);
        String upload = UploadNames.uploadOfPart(first.getFirst().name());
        if (upload.isEmpty()) {
          return true;
        }
        LedgerMark mark = new LedgerMark(upload, policy, parts);
        return Majorities.about(parts, () -> ledgers.look(mark)) == Ledger.Final.UNKNOWN;
      }

      @Override
      public boolean isHeld(String upload) throws ReplicaFault {
        backends.paid(Majorities.REQUESTS);
        return holds.state(upload) == PartHolds.State.HELD;
      }
    };
  }
}
