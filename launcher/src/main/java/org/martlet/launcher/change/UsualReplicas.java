package org.martlet.launcher.change;

import com.google.common.base.Suppliers;
import java.util.function.Supplier;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.launcher.cluster.Cluster;
import org.martlet.launcher.layout.AddedPolicy;
import org.martlet.launcher.layout.FiveReplicas;
import org.martlet.launcher.layout.Layout;
import org.martlet.launcher.status.PolicyBuckets;

/// Applies [FiveReplicas] to a plan in which the operator has chosen no replicas. It asks the
/// cluster once at most, so what is stored is what was shown.
final class UsualReplicas {
  private final StoragePolicies ofFile;
  private final Supplier<Boolean> hasNoBuckets;

  UsualReplicas(Cluster cluster) {
    this.ofFile = cluster.config().policies();
    this.hasNoBuckets =
        Suppliers.memoize(
            () -> ofFile.find(0).filter(one -> !PolicyBuckets.mayExist(cluster, one)).isPresent());
  }

  /// @param keepsOthers whether the first policy keeps its replicas in any case
  Layout in(Layout stored, Layout wished, boolean keepsOthers) {
    boolean hasCodedDefault =
        wished.policies().stream().anyMatch(AddedPolicy::isDefault)
            || ofFile.byDefault().erasure().isPresent();
    return FiveReplicas.raised(
        stored, wished, () -> !keepsOthers && hasCodedDefault && hasNoBuckets.get());
  }
}
