package org.martlet.replicator.run;

import java.lang.ref.SoftReference;
import java.util.Collection;
import java.util.List;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.plan.PassPlan;
import org.martlet.replicator.plan.PassStep;

/// Plans the passes of one device, and goes through the partitions only once for each ring.
///
/// - Bound: the partitions that the device shares by one ring, while the heap has room for them.
/// - Threads: any.
final class PassPlans {
  private record Known(Ring ring, DeviceId self, List<PassStep.Compare> comparisons) {}

  private volatile SoftReference<Known> last = new SoftReference<>(null);

  PassPlan of(Ring ring, DeviceId self, Collection<PartitionId> held) {
    Known known = last.get();
    if (known == null || known.ring != ring || !known.self.equals(self)) {
      known = new Known(ring, self, PassPlan.comparisons(ring, self));
      last = new SoftReference<>(known);
    }
    return PassPlan.of(ring, self, held, known.comparisons);
  }
}
