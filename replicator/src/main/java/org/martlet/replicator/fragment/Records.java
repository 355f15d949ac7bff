package org.martlet.replicator.fragment;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.erasure.CodedBody;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Space;

/// Asks the primaries of a record whether they name a body, until one does.
///
/// - Threads: any that may block.
record Records(Site site) {
  Liveness liveness(ObjectHash hash, CodedBody body) throws LocalFault {
    RingHolder rings = site.environment().recordRings().apply(body.recordPolicy()).orElse(null);
    if (rings == null) {
      return Liveness.UNKNOWN;
    }
    PeerHealth health = site.health(Space.objects(body.recordPolicy()), rings);
    Ring ring = rings.current();
    List<RingDevice> primaries = ring.primaries(ring.partition(hash));
    List<Question> question = List.of(new Question(hash, body, primaries.size()));
    List<Verdict> verdicts = new ArrayList<>();
    for (RingDevice primary : primaries) {
      try {
        if (health.isUp(primary) && !verdicts.contains(Verdict.NAMED)) {
          verdicts.addAll(site.environment().references().apply(primary).ask(question).verdicts());
        }
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.STOPPED) {
          throw new LocalFault(e);
        }
        health.failed(primary, e);
      }
    }
    return Liveness.of(verdicts, primaries.size(), !site.now().isAfter(body.commitBy()));
  }
}
