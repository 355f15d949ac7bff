package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.e2e.machine.UpMachine;

/// An operator changes all rings of a cluster without a record.
@Tag("browser")
class RingStepsIT extends AdminCase {
  @Test
  void aWeightChangesInAllRings(@TempDir Path data) throws Exception {
    try (UpMachine own = UpMachine.up(data)) {
      url = own.server().await(UpCase.CONSOLE).group(1) + "/";
      asOperator("#/cluster/machines/");
      keyboard.press("d4");
      browser.awaitText("Compared with its peers");
      look("disk");
      keyboard.press("Remove this disk");
      assertThat(Pasted.block(browser, "remove --yes"))
          .contains("object.builder", "account.builder", "container.builder");
      String removal = (String) browser.await("location.href");
      browser.go(removal.replace("/d4", "/d9"));
      browser.awaitText("The cluster has no disk d9");
      browser.go(removal.replaceFirst("machines/.*/d4", "machines/nowhere"));
      browser.awaitText("The cluster has no machine nowhere.");
      assertThat((String) browser.await("document.querySelector('main').innerText"))
          .doesNotContain("Take it out of all rings");

      keyboard.press("Rings");
      browser.awaitText("no disk has data that belongs elsewhere");
      keyboard.fill("Weight of d4", "50");
      keyboard.press("Show what would move");
      keyboard.press("Move the data");
      assertThat((String) browser.await("document.querySelector('dialog[open]')?.innerText"))
          .contains("/d4: 100 to 50 (object, account, container)", "Time", "If one machine stops");
      look("rings-move");
      keyboard.press("Move the data");
      browser.await("!document.querySelector('dialog')");
      browser.go("about:blank");
      for (String name : List.of("account", "container", "object")) {
        assertThat(RingFile.read(data.resolve("rings/" + name + ".ring.gz")).devices())
            .extracting(RingDevice::weight)
            .containsExactly(100.0, 100.0, 100.0, 50.0);
      }
    }
  }
}
