package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.background.backend.Place;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.ring.RingDevice;

/// Counts all requests to the servers of three replicas while lifecycle rules remove versions.
@Tag("repair")
class RemovalCostIT extends RemovalCase {
  private static final int COUNT = Integer.getInteger("removal.count", 600);

  RemovalCostIT() {
    super("4 s");
  }

  @ParameterizedTest
  @EnumSource
  void aRemovedVersionCostsLessThanOneRequest(Kind kind) throws Exception {
    Place bucket = fill("AUTH_" + kind, kind, COUNT);

    Map<String, Long> before = requests();
    setRule(bucket, kind);
    polls = 0;
    awaitRemovals(bucket, kind, COUNT);
    Map<String, Long> sent = requests();
    before.forEach((what, count) -> sent.merge(what, -count, Long::sum));
    sent.merge("container container HEAD", (long) -polls, Long::sum);
    sent.values().removeIf(count -> count == 0);
    System.out.printf("%s: requests for %d versions: %s%n", kind, COUNT, sent);
    assertThat(sent.values().stream().mapToLong(count -> count).sum())
        .as("%s", sent)
        .isLessThan(COUNT);
    setOnAll(bucket, ListingAttributes.LIFECYCLE, "");
  }

  /// By server, resource and verb.
  private Map<String, Long> requests() throws ReplicaFault {
    RingDevice any = devices.place(ObjectPath.container("a", "c")).primaries().getFirst();
    Matcher line =
        Pattern.compile(
                "martlet_http_requests_total\\{.*resource=\"(\\w+)\",server=\"(\\w+)\",verb=\"(\\w+)\"} (.*)")
            .matcher(new String(devices.askServer(any, "/metrics").body(), StandardCharsets.UTF_8));
    Map<String, Long> counts = new TreeMap<>();
    while (line.find()) {
      counts.merge(
          line.group(2) + " " + line.group(1) + " " + line.group(3),
          (long) Double.parseDouble(line.group(4)),
          Long::sum);
    }
    assertThat(counts).isNotEmpty();
    return counts;
  }
}
