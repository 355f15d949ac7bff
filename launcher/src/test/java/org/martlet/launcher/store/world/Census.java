package org.martlet.launcher.store.world;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.PeerRecord;
import org.martlet.replicator.run.ObjectReplica;
import org.martlet.replicator.run.RecordFrame;
import org.martlet.replicator.run.http.HttpObjectReplica;

/// Asks the devices of a site what they hold, as replication does.
public record Census(Machine at) {
  private static final HashRange ALL = new HashRange(ObjectHash.MIN, ObjectHash.MAX);
  private static final int PAGE = 1000;

  /// A line for each record, which begins with its path, and for each fragment.
  public SortedSet<String> all() throws ReplicaFault {
    SortedSet<String> found = new TreeSet<>();
    for (StoragePolicy policy : at.cluster().policies().all()) {
      for (RingDevice device : at.cluster().objectRing(policy).current().devices()) {
        records(device, policy.index())
            .forEach(
                record ->
                    found.add(
                        "%s %s %s on %s/%s"
                            .formatted(
                                record.path(),
                                record.key().facet(),
                                record.state().isLive() ? "live" : "deleted",
                                device.ip(),
                                device.device())));
        new HttpDeviceFragments(at.callsTo(device))
            .list(policy.index(), ALL, Optional.empty(), PAGE)
            .forEach(fragment -> found.add("fragment " + fragment.name()));
      }
    }
    return found;
  }

  private List<ObjectRecord> records(RingDevice device, int policy) throws ReplicaFault {
    ObjectReplica replica = new HttpObjectReplica(at.callsTo(device), policy);
    List<RecordName> names =
        replica.records(RecordRange.of(ALL), PAGE).page().entries().stream()
            .map(RecordEntry::name)
            .toList();
    return names.isEmpty()
        ? List.of()
        : replica.fetch(names).stream().map(frame -> decode(policy, frame)).toList();
  }

  private static ObjectRecord decode(int policy, RecordFrame frame) {
    ByteBuffer bytes = frame.bytes();
    FrameHead head = frame.head();
    return PeerRecord.decode(
            ObjectKey.whole(policy, head.name()),
            bytes.slice(bytes.position() + head.bytes(), head.recordBytes()))
        .record();
  }
}
