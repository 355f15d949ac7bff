package org.martlet.control.change;

import com.google.common.base.Suppliers;
import java.util.function.Supplier;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.AddedPolicy;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.Layout;
import org.martlet.control.status.PolicyBuckets;

/// Applies [FiveReplicas] to a plan in which the operator has chosen no replicas. It asks the
/// cluster once at most, so what is stored is what was shown.
public final class UsualReplicas {
  private final StoragePolicies ofFile;
  private final Supplier<Boolean> hasNoBuckets;

  public UsualReplicas(Cluster cluster) {
    this.ofFile = cluster.config().policies();
    this.hasNoBuckets =
        Suppliers.memoize(
            () -> ofFile.find(0).filter(one -> !PolicyBuckets.mayExist(cluster, one)).isPresent());
  }

  /// @param keepsOthers whether the first policy keeps its replicas in any case
  public Layout in(Layout stored, Layout wished, boolean keepsOthers) {
    boolean hasCodedDefault =
        wished.policies().stream().anyMatch(AddedPolicy::isDefault)
            || ofFile.byDefault().erasure().isPresent();
    return FiveReplicas.raised(
        stored, wished, () -> !keepsOthers && hasCodedDefault && hasNoBuckets.get());
  }
}
