package org.martlet.control.change;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.PercentCoding;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a disk its vote just before it enters a ring. Its place has acknowledged nothing, so it
/// lacks nothing, and is like any other disk that gains partitions. Without this, it would count as
/// away until it is filled, and no machine could fail meanwhile.
///
/// Only the record can tell such a disk from an empty one that replaces another.
public final class FirstVotes {
  private static final Logger LOG = LoggerFactory.getLogger(FirstVotes.class);

  private FirstVotes() {}

  /// A disk that does not hear it votes when it is filled.
  ///
  /// @param settled a record whose data is in place, so that no server knows an earlier ring
  /// @param next the step after it
  public static void grant(NodeClient client, Layout settled, Layout next) {
    List<HttpClient.Call> calls = new ArrayList<>();
    for (LayoutRing before : settled.rings()) {
      LayoutRing after = next.ring(before.name()).orElseThrow();
      for (Member member : next.members()) {
        for (Disk disk : member.disks()) {
          if (after.scheme().isEmpty()
              && before.deviceOf(member, disk).isEmpty()
              && after.deviceOf(member, disk).isPresent()) {
            Endpoint server = new Endpoint(member.address(), member.ports().of(after.name()));
            calls.add(client.send(server, "POST", target(after, disk)));
          }
        }
      }
    }
    calls.stream()
        .map(NodeClient::await)
        .filter(answer -> answer.fault() != null)
        .forEach(answer -> LOG.debug("a new disk has not got its vote: {}", answer.fault()));
  }

  private static String target(LayoutRing ring, Disk disk) {
    String policy = ring.name().equals(Layout.OBJECT) ? "0" : ring.name().replace("object-", "");
    return "/%s/replication/in-touch?whole=%s"
        .formatted(PercentCoding.encodePath(disk.name()), ring.hasObjects() ? policy : "true");
  }
}
