package org.martlet.control.change;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.recon.NodeReport;

/// Which servers are not upgraded yet. The newest disk format that a server knows tells its
/// release.
public final class Releases {

  private Releases() {}

  /// An older release cannot read a record with regions, and reports its former zone again.
  ///
  /// @throws UserMistake if a machine answers with one
  public static void requireRegions(NodeClient client, Layout layout) {
    requireLayout(LayoutFormat.REGIONS_VERSION, "regions", client, layout);
  }

  /// @param feature what needs that version of the record
  /// @throws UserMistake if a machine answers with a release that cannot read it
  public static void requireLayout(int version, String feature, NodeClient client, Layout layout) {
    List<Endpoint> servers = layout.living().stream().map(Member::endpoint).toList();
    String older =
        Reports.of(client, servers, NodeReport.PATH, NodeReport.class).entrySet().stream()
            .filter(node -> node.getValue().filter(one -> one.knownLayout() < version).isPresent())
            .map(node -> node.getKey().toString())
            .collect(Collectors.joining(", "));
    if (!older.isEmpty()) {
      throw new UserMistake(
          "these servers run a release without " + feature + "; upgrade them first: " + older);
    }
  }

  /// The storage servers that do not say that they know a disk format.
  static List<Endpoint> before(int format, NodeClient client, Collection<Endpoint> servers) {
    return before(format, Reports.of(client, servers, NodeReport.PATH, NodeReport.class));
  }

  static List<Endpoint> before(int format, Map<Endpoint, Optional<NodeReport>> reports) {
    return reports.entrySet().stream()
        .filter(node -> node.getValue().map(NodeReport::knownFormat).orElse(0) < format)
        .map(Map.Entry::getKey)
        .toList();
  }
}
