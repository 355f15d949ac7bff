package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.Progress.State;
import tools.jackson.databind.JsonNode;

class ProgressTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final ProgressBoard board = new ProgressBoard();

  private static Progress progress(long started, State state) {
    return new Progress(
        "ann",
        started,
        state,
        List.of("add machine 10.0.0.2"),
        new Progress.Figures(1, 2, 3, 4, 5, 6),
        List.of());
  }

  @Test
  void aChangeThatNoLongerReportsHasStopped() {
    board.post(progress(1, State.RUNNING), NOW);
    assertThat(board.latest(NOW.plusSeconds(90)).map(Progress::state)).contains(State.RUNNING);
    assertThat(board.latest(NOW.plusSeconds(91)).map(Progress::state)).contains(State.STOPPED);
  }

  @Test
  void anEarlierRivalIsShownOnlyIfItAloneRuns() {
    board.post(progress(2, State.RUNNING), NOW);
    board.post(progress(1, State.STOPPED), NOW);
    assertThat(board.latest(NOW)).contains(progress(2, State.RUNNING));
    board.post(progress(2, State.STOPPED), NOW);
    board.post(progress(1, State.RUNNING), NOW);
    assertThat(board.latest(NOW)).contains(progress(1, State.RUNNING));
  }

  @Test
  void itIsSentAsItWas() {
    assertThat(Golden.roundTrip("change-progress", Progress.class))
        .isEqualTo(progress(1, State.DONE));
  }

  @Test
  void aDamagedReportIsRefusedOrWhole() {
    Progress sent = progress(1, State.DONE);
    assertThat(Progress.read(Json.bytes(sent))).contains(sent);
    Random random = new Random(1);
    for (int i = 0; i < 3000; i++) {
      byte[] content = Json.bytes(sent);
      content[random.nextInt(content.length)] = (byte) random.nextInt(256);
      Progress.read(content)
          .ifPresent(
              read ->
                  assertThat(Json.MAPPER.<JsonNode>valueToTree(read)).noneMatch(JsonNode::isNull));
    }
  }
}
