package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.martlet.e2e.machine.Machine;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A browser at the console of machines that a test starts itself.
abstract class MachinesCase extends AdminCase {
  static final String API = "import(new URL('js/api.js', location))";

  final void join(Machine machine, Machine member) throws IOException {
    String invitation = member.paste(Pasted.line(browser, "martlet cluster invite"));
    machine.setUp(invitation.substring(invitation.indexOf("cluster join")).strip()).awaitReady();
  }

  final void open(Machine machine) {
    browser.go(machine.console() + "#/cluster/machines/");
    keyboard.fill("User", Machine.USER);
    keyboard.fill("Password", Machine.SECRET);
    browser.keys(Keys.ENTER);
  }

  final void confirm(String... changes) {
    confirmWith("Move the data", changes);
  }

  final void confirmWith(String button, String... changes) {
    keyboard.press(button);
    assertThat((String) browser.await("document.querySelector('dialog[open]')?.innerText"))
        .contains(changes);
    keyboard.press(button);
    browser.await("!document.querySelector('dialog')");
  }

  /// Asks the API below `cluster/` until a condition holds for its response, `all`.
  final JsonNode awaitResponse(String path, String condition) {
    String asked =
        ".then(api => api.ask('GET', '/api/v1/cluster/%s')).then(one => one.json()).then(all => %s && JSON.stringify(all))";
    return JsonMapper.shared()
        .readTree((String) browser.await(API + asked.formatted(path, condition)));
  }

  /// Waits until the last change is done.
  final JsonNode machines() {
    return awaitResponse("machines", "!all.record.pending.length && all.progress.state === 'DONE'")
        .at("/record/machines");
  }

  final List<String> disks() {
    return machines()
        .valueStream()
        .flatMap(machine -> machine.path("disks").valueStream())
        .map(disk -> disk.path("name").asString())
        .toList();
  }
}
