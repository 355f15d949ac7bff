package org.martlet.storageservice.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.Timestamp;

class RuleDatesTest {
  private Mirror mirror =
      new Mirror(
          "1".repeat(16),
          0,
          new MirrorTarget(MirrorTarget.Kind.MARTLET, "far", "", "", "b"),
          "",
          List.of(),
          at(0),
          at(0),
          0,
          false,
          at(0));

  private static Timestamp at(int ticks) {
    return Timestamp.ofTicks(ticks);
  }

  private MirrorRule set(int time, String id, boolean enabled) {
    MirrorRule all = MirrorRule.forAll(MirrorRule.Option.REMOVALS);
    var given =
        new MirrorRule(id, enabled, 0, all.filter(), all.options(), "", "", Map.of(), at(0));
    MirrorRule dated = new RuleDates(mirror, at(time)).dated(given);
    mirror = mirror.withRules(List.of(dated), at(time));
    return dated;
  }

  @Test
  void aRuleCoversAllSinceItWasFirstEnabled() {
    assertThat(set(1, "a", false).isSuspended()).isFalse();
    assertThat(set(2, "a", true).since()).isEqualTo(at(2));
    assertThat(set(3, "a", false)).isEqualTo(set(4, "a", false)).matches(MirrorRule::isSuspended);
    MirrorRule resumed = set(5, "a", true);
    assertThat(resumed.since()).isEqualTo(at(2));
    assertThat(resumed.added()).as("no walk has passed its markers").isEqualTo(at(5));
    assertThat(set(6, "a", true)).isEqualTo(resumed);
    assertThat(set(7, "renamed", true).since()).isEqualTo(at(2));
  }

  @Test
  void aRuleWhoseRemovalsMayBeForgottenOnlyBeginsAnew() {
    set(1, "a", true);
    set(2, "a", false);
    mirror = mirror.withProgress(0, false, at(3));
    assertThatThrownBy(() -> set(4, "a", true)).hasMessageContaining("another ID");
    assertThat(set(5, "b", true).since()).isEqualTo(at(5));
  }
}
