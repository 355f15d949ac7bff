package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Machines whose devices have one name and whose addresses have moved, as containers' do.
@Tag("repair")
class StaleNamesProbeIT {
  @TempDir Path work;

  @Test
  void aMachineThatIsReachedByTheNamesOfOthersDoesNotCountForThem() throws IOException {
    String one = "127.0.0.1";
    Map<String, String> stale = Map.of("node1", one, "node2", one, "node3", one);
    try (NodeCluster cluster = NodeCluster.startNamed(work, 3, stale)) {
      SwiftClient client = cluster.client();
      byte[] body = "content".getBytes(StandardCharsets.UTF_8);

      assertThat(client.put("/c", new byte[0]).statusCode()).isEqualTo(503);
      MartletProcess listings = cluster.process("node1-listings");
      listings.await(Pattern.compile("requests for node2:"));
      listings.await(Pattern.compile("requests for node3:"));
      assertThat(listings.output()).doesNotContain("requests for node1:");

      cluster.writeHosts("proxy", NodeCluster.trueNames(3));
      client.createContainer("c");
      assertThat(client.put("/c/o", body).statusCode()).isEqualTo(201);
      assertThat(client.list("c")).containsExactly("o");
    }
  }
}
