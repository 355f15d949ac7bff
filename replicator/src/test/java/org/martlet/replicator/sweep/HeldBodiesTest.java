package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// Of two bodies that no primary knows, a held record on device 3 names one.
class HeldBodiesTest extends SweepCase {
  private void hold(String... names) {
    Set<String> holders = Set.of(names);
    reports.put(
        6200,
        new Report(
            1,
            Sets.difference(ALL, holders),
            holders,
            Set.of(),
            true,
            Set.of(),
            List.of(),
            holders));
    withoutNote();
    devices.get(3).verdicts.put(withoutNote(), Verdict.NAMED);
  }

  @Test
  void aHeldRecordKeepsOnlyItsOwnBody() {
    hold("d3", "d4");
    assertThat(after(5 * HOUR)).isLessThan(6);
    assertThat(local.fragments.keySet())
        .hasSize(1)
        .allMatch(name -> devices.get(3).verdicts.containsKey(name.body()));
  }

  @Test
  void aSilentHolderKeepsBoth() {
    hold("d3");
    devices.get(3).away = true;
    assertThat(after(5 * HOUR)).isEqualTo(6);
  }

  @Test
  void soDoesOneOutsideTheRing() {
    hold("d9");
    assertThat(after(5 * HOUR)).isEqualTo(6);
  }
}
