package org.martlet.control.change;

import java.util.List;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;

/// A cluster of one machine loses the majority for its record with one of two disks. No other
/// machine can have changed the record, so the copy in its home counts without `--force`.
public final class LoneMachine {
  private LoneMachine() {}

  /// The store with which a command changes the disks of any cluster.
  public static LayoutStore store(Cluster cluster, NodeClient client) {
    LayoutStore usual = new LayoutStore(cluster, client);
    return cluster.layout().filter(layout -> hasLostItsMajority(layout, client)).isPresent()
        ? usual.withoutMajority()
        : usual;
  }

  private static boolean hasLostItsMajority(Layout layout, NodeClient client) {
    if (layout.members().size() > 1 || layout.objects().ring().rows() > 2) {
      return false;
    }
    Member only = layout.members().getFirst();
    List<Boolean> serving =
        only.disks().stream()
            .filter(disk -> layout.isInRings(only, disk))
            .map(disk -> DiskSurvey.serves(client, only, disk))
            .toList();
    return serving.contains(true) && serving.contains(false);
  }
}
