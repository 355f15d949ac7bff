package org.martlet.background.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.clusterclient.backend.MirrorBacklogs.Survey;
import org.martlet.common.json.Golden;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;

class CensusTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
  private static final Instant LATER = NOW.plus(Census.GRACE);
  private static final Timestamp OLD = Timestamp.ofTicks(1);
  private static final Timestamp NEW = Timestamp.of(NOW);
  private static final QueueId BEHIND = new QueueId(1);

  private final Census three = Golden.roundTrip("census", Census.class);

  private static Survey survey(Map<String, Timestamp> whole, String... silent) {
    return new Survey(
        Map.of(
            BEHIND,
            new MirrorBacklogs.Backlog(1, 1, Optional.of(NOW), false),
            new QueueId(2),
            new MirrorBacklogs.Backlog(1, 1, Optional.of(LATER), false)),
        whole,
        List.of(silent));
  }

  @Test
  void aSilentOrNewDeviceIsNoLoss() {
    assertThat(three.after(survey(Map.of("a", OLD), "b", "c"), 1, NOW))
        .isEqualTo(new Census.Step(three, false, List.of()));
    assertThat(three.after(survey(Map.of("d", NEW), "a", "b", "c"), 1, NOW).isGapForAll())
        .isFalse();
  }

  @Test
  void oneLossIsAGapOnlyForMirrorsThatStayBehind() {
    Survey replaced = survey(Map.of("a", NEW, "b", OLD, "c", OLD));
    Census noticed = three.after(replaced, 2, NOW).next();
    assertThat(noticed.after(replaced, 2, NOW).gaps()).isEmpty();
    assertThat(noticed.after(replaced, 2, LATER))
        .isEqualTo(
            new Census.Step(
                new Census(replaced.wholeSince(), 0, Timestamp.ZERO), false, List.of(BEHIND)));
  }

  @Test
  void lossesAddUpWhileADeviceIsSilent() {
    Survey one = survey(Map.of("c", OLD), "b");
    Census waiting = three.after(one, 2, NOW).next().after(one, 2, LATER).next();
    assertThat(waiting.after(survey(Map.of("c", OLD)), 2, LATER).isGapForAll()).isTrue();
  }

  @Test
  void theFirstCensusDistrustsDevicesThatAreYoungerThanAMirror() {
    Survey young = survey(Map.of("a", NEW));
    assertThat(Census.first(young, OLD).after(young, 1, NOW).isGapForAll()).isTrue();
    assertThat(Census.first(young, NEW).after(young, 1, NOW).isGapForAll()).isFalse();
  }
}
