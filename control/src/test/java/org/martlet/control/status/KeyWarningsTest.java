package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.storageservice.keystore.KeyWatch;

class KeyWarningsTest {
  private static final KeyWatch.Report WELL = new KeyWatch.Report("same", "file:v1:a", List.of());

  private static final ClusterStatus NO_NODES =
      new ClusterStatus(
          1,
          "",
          true,
          List.of(),
          List.of(),
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          MirrorOverview.NONE);

  private static List<String> problems(KeyWatch.Report first, KeyWatch.Report second) {
    Findings found = new Findings(NO_NODES);
    new KeyWarnings(new TreeMap<>(Map.of("p1", first, "p2", second)), found).find();
    return found.warnings().stream().map(ClusterStatus.Warning::problem).toList();
  }

  @Test
  void aProblemIsNamedOnceWithItsProxies() {
    KeyWatch.Report sealed = new KeyWatch.Report("same", "", List.of("sealed"));
    assertThat(problems(sealed, sealed)).containsExactly("sealed (seen by p1, p2)");
    assertThat(problems(WELL, sealed)).containsExactly("sealed (seen by p2)");
  }

  @Test
  void proxiesThatDifferAreNamed() {
    assertThat(problems(WELL, WELL)).isEmpty();
    assertThat(problems(WELL, KeyWatch.Report.OFF))
        .singleElement()
        .asString()
        .contains("different settings", "p1 against p2");
    assertThat(problems(WELL, new KeyWatch.Report("same", "file:v1:b", List.of())))
        .singleElement()
        .asString()
        .contains("different master keys");
  }
}
