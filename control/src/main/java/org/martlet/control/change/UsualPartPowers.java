package org.martlet.control.change;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.PartPowers;

/// Applies [PartPowers] to a plan in which the operator has chosen no part power. It waits for the
/// end of an upgrade: older releases pay for each peer of a disk, and cannot skip a part power when
/// they return from a backup. It asks the cluster once at most, so what is stored is what was
/// shown.
public final class UsualPartPowers {

  private final NodeClient client;
  private @Nullable Boolean isUpgraded;

  public UsualPartPowers(NodeClient client) {
    this.client = client;
  }

  public Layout in(Layout wished) {
    return PartPowers.raised(wished, () -> isUpgraded(wished));
  }

  private boolean isUpgraded(Layout layout) {
    if (isUpgraded == null) {
      List<Endpoint> machines = layout.living().stream().map(Member::endpoint).toList();
      isUpgraded = Releases.before(DeviceIdentity.SCALE_FORMAT, client, machines).isEmpty();
    }
    return isUpgraded;
  }
}
