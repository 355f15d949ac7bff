package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// An operator watches and changes a cluster of three machines, and reloads the page on the way.
@Tag("browser")
class ThreeMachinesIT extends MachinesCase {
  private static final int OBJECTS = 10;

  private final List<Machine> all = new ArrayList<>();

  @AfterEach
  void stop() {
    if (browser != null) {
      browser.go("about:blank");
    }
    all.forEach(Machine::close);
  }

  @Test
  void aMachineIsAddedOneIsReplacedAndOneIsRemoved(@TempDir Path root) throws IOException {
    IntStream.rangeClosed(71, 75).forEach(number -> all.add(ConsoleMachine.of(root, number, 1)));
    Machine first = all.getFirst();
    first.init().awaitReady();
    all.get(1).join(first).awaitReady();
    all.get(2).join(first).awaitReady();
    first.must("cluster apply --yes");
    SwiftClient owner = first.client();
    owner.createContainer("kept");
    open(first);
    browser.awaitText("3 machines");

    seeAllProxiesInTheCharts();
    add(all.get(3));
    replace(all.get(1), all.get(4));
    remove(all.get(2));

    assertThat(machines().findValuesAsString("name"))
        .filteredOn(name -> !name.equals("d1"))
        .containsExactly(first.name(), all.get(3).name(), all.get(4).name());
    for (String name : owner.list("kept")) {
      assertThat(owner.get("/kept/" + name).body()).hasSize(10_000);
    }
    assertThat(owner.list("kept")).hasSize(3 * OBJECTS);
  }

  /// A proxy counts from the first time that it has asked another one.
  private void seeAllProxiesInTheCharts() throws IOException {
    awaitResponse("history", "all.proxies.filter(one => one.since).length === 3");
    for (Machine proxy : all.subList(0, 3)) {
      SwiftClient there = proxy.client();
      for (int i = 0; i < OBJECTS; i++) {
        assertThat(there.put("/kept/" + proxy.name() + "-" + i, new byte[10_000]).statusCode())
            .isEqualTo(201);
      }
    }
    awaitResponse("history", "all.requests.reduce((sum, n) => sum + n, 0) >= " + 3 * OBJECTS);
    keyboard.press("Charts");
    browser.await(
        "Number(/(\\d+) requests in all/.exec(document.body.innerText)?.[1]) >= " + 3 * OBJECTS);
    look("charts-of-three");
    keyboard.press("Health");
    browser.awaitText("Requests to 3 proxies");
    keyboard.press("Machines");
  }

  private void add(Machine machine) throws IOException {
    keyboard.press("Add a machine");
    join(machine, all.getFirst());
    browser.reload();
    confirm("Add machine " + machine.name());
    browser.awaitText("The last change is done");
    keyboard.press("All machines");
    browser.awaitText("4 machines");
  }

  private void replace(Machine old, Machine successor) throws IOException {
    keyboard.press(old.name());
    keyboard.press("Replace this machine");
    join(successor, all.getFirst());
    browser.reload();
    confirm("Drain and remove machine " + old.name(), "Add machine " + successor.name());
    keyboard.press("All machines");
    browser.reload();
    keyboard.press("Switch it off");
    Pasted.line(browser, "systemctl disable");
    old.close();
    keyboard.press("All machines");
  }

  private void remove(Machine machine) {
    keyboard.press(machine.name());
    keyboard.press("Remove this machine");
    confirm("Drain and remove machine " + machine.name());
    browser.reload();
    Pasted.line(browser, "systemctl disable");
    machine.close();
  }
}
