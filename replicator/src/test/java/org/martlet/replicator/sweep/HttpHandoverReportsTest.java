package org.martlet.replicator.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Departure;
import org.martlet.replicator.sweep.HandoverReports.Report;

final class HttpHandoverReportsTest {
  private static final Set<Endpoint> FORMER = Set.of(new Endpoint("127.0.0.1", 7));

  private static String report(String more, String... holdings) {
    return """
        {'paused': false, 'repairs': [], 'services': [], 'fragments': [], 'waiting_part_bytes': 0,
         'holdings': [%s], 'rings': {'object': {
          'version': 2, 'settled': false, 'complete': true, 'newcomers': false,
          'former_servers': [{'ip': '127.0.0.1', 'port': 7}] %s}}}
        """
        .formatted(
            String.join(",", holdings),
            more.contains("departed") ? more : more + ", 'departed': []");
  }

  private static String holding(String space, String device, String ring) {
    return """
        {'space': '%s', 'device': '%s', 'ring': {%s}, 'faults': [],
         'pass': {'number': 1, 'phase': 'idle', 'done': 0, 'left': 0, 'waiting': [],
           'peers_down': []},
         'moved': {'objects': 0, 'bytes': 0, 'bytes_per_second': 0},
         'backlog': {'handoff_partitions': 0, 'handoffs_kept': 0, 'handoffs_held': 0,
           'tombstones_kept': 0}}
        """
        .formatted(
            space, device, ring.contains("delivered") ? ring : ring + ", 'delivered': false");
  }

  private static Report read(String json) {
    return HttpHandoverReports.read(json.replace('\'', '"').getBytes(UTF_8), "object");
  }

  @Test
  void aDeviceHasSettledOnlyByTheRingInQuestion() {
    String json =
        report(
            "",
            holding("object", "a", "'version': 2, 'settled': true"),
            holding("object", "b", "'version': 1, 'settled': true"),
            holding("object", "c", "'version': 2, 'settled': false"),
            holding("account", "d", "'version': 2, 'settled': true"));

    assertThat(read(json)).isEqualTo(new Report(2, Set.of("a"), Set.of("b", "c"), FORMER));
  }

  @Test
  void aReportTellsOfDevicesThatOnlyHold() {
    assertThat(read(report(", 'held': {'a': [7]}")).holders()).containsExactly("a");
  }

  @Test
  void aReportTellsOfDeparturesAndOfDevicesThatWaitOnlyForTheSilent() {
    String json =
        report(
            ", 'departed': [{'at': 9, 'devices': ['d9'], 'ip': 'm', 'port': 7, 'share': 0.5}]",
            holding("object", "a", "'version': 2, 'settled': false, 'delivered': true"),
            holding("object", "b", "'version': 1, 'settled': false, 'delivered': true"));
    Departure left = new Departure("m", 7, List.of("d9"), Instant.ofEpochMilli(9), 0.5);

    assertThat(read(json))
        .isEqualTo(
            new Report(2, Set.of(), Set.of("a", "b"), FORMER, true, Set.of("a"), List.of(left)));
  }

  /// Else a server that has left the ring would be done without a word about its devices.
  @Test
  void aReportThatLacksAFieldProvesNothing() {
    String json = report("", holding("object", "a", "'version': 2, 'settled': false"));
    for (String field :
        List.of("complete", "holdings", "space", "settled", "departed", "newcomers", "delivered")) {
      assertThatIllegalArgumentException()
          .as(field)
          .isThrownBy(() -> read(json.replace("'" + field + "':", "'renamed':")));
    }
  }
}
