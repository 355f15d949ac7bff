package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;
import tools.jackson.databind.JsonNode;

/// An operator grows, repairs and shrinks a cluster, with the commands that the pages show.
@Tag("browser")
class MachineStepsIT extends MachinesCase {
  private static final int OBJECTS = 20;

  private Machine first;
  private Machine second;
  private Machine third;

  @AfterEach
  void stop() {
    if (first != null) {
      browser.go("about:blank");
      first.close();
      second.close();
      third.close();
    }
  }

  @Test
  void machinesAndDisksComeAndGo(@TempDir Path root) throws IOException {
    first = ConsoleMachine.of(root, 1, 2);
    second = ConsoleMachine.of(root, 2, 1);
    third = ConsoleMachine.of(root, 3, 1);
    first.init().awaitReady();
    SwiftClient owner = first.client();
    owner.createContainer("kept");
    for (int i = 0; i < OBJECTS; i++) {
      assertThat(owner.put("/kept/" + i, new byte[10_000 + i]).statusCode()).isEqualTo(201);
    }
    open(first);

    replaceOneOfTwoDisks();
    readAll(owner);
    addADisk();
    addTheSecondMachine();
    replaceADeadDisk();
    swapADiskThatWorks();
    keepTheSecondMachineAfterAll();
    replaceTheSecondMachine();
    removeTheThirdMachine();
    seeTheRequestsInTheCharts();

    readAll(owner);
    Path audit = first.home().resolve("audit/changes.log");
    List<String> entry = List.of("cluster:Apply", Machine.USER, "add machine " + second.name());
    Waiting.await(
        "the change is audited",
        () ->
            Files.readAllLines(audit).stream()
                .anyMatch(line -> entry.stream().allMatch(line::contains)));
  }

  private static void readAll(SwiftClient owner) throws IOException {
    for (int i = 0; i < OBJECTS; i++) {
      assertThat(owner.get("/kept/" + i).body()).hasSize(10_000 + i);
    }
  }

  /// One replica of two is no majority, but the operator stays signed in.
  private void replaceOneOfTwoDisks() throws IOException {
    keyboard.press("d2");
    keyboard.press("Replace this disk");
    browser.awaitText("With two replicas, requests fail");
    String replace = Pasted.line(browser, "martlet disk replace");
    noScriptHasFailed();
    first.paste(Pasted.line(browser, "martlet disk close"));
    browser.reload();
    Pasted.line(browser, "martlet disk replace");

    Files.move(first.disk("d2"), first.disk("old"));
    Files.createDirectory(first.disk("d2"));
    first.paste(replace);
    browser.await(API + ".then(api => api.resume()).then(() => true, () => false)");
    browser.awaitText("The disk is online, and has all its data.");
    assertThat(browser.complaints()).allMatch(line -> line.contains("status of 503"));
    awaitResponse("status", "all.devices.every(one => one.objects >= " + OBJECTS + ")");
  }

  private void addADisk() throws IOException {
    keyboard.press(first.name());
    keyboard.press("Add a disk");
    first.paste(
        Pasted.line(browser, "martlet disk add " + Files.createDirectory(first.disk("d3"))));
    confirm("Add disk d3 of " + first.name(), "Keep 3 replicas");
    browser.awaitText("The last change is done");
    assertThat(disks()).containsExactly("d1", "d2", "d3");
  }

  private void addTheSecondMachine() throws IOException {
    keyboard.press("All machines");
    keyboard.press("Add a machine");
    browser.awaitText("Join the new machine");
    look("machine-add");
    join(second, first);
    browser.awaitText("If one machine stops meanwhile");
    look("machine-plan");
    first.paste("martlet repair pause");
    confirm("Add machine " + second.name());
    browser.awaitText("The move waits, because repair is paused");
    browser.reload();
    browser.awaitText("The move waits, because repair is paused");
    assertThat(browser.text()).doesNotContain("minute left");
    open(second);
    browser.awaitText("begun by " + Machine.USER);
    look("machines-moving");
    keyboard.press("Resume repair");
    browser.awaitNoText("begun by");
    assertThat(disks()).containsExactly("d1", "d2", "d3", "d1");
  }

  private void replaceADeadDisk() throws IOException {
    browser.go(second.console() + "#/cluster/machines/" + first.name() + "/d2");
    keyboard.press("Replace this disk");
    Files.delete(first.disk("d2").resolve("device.json"));
    browser.awaitText("Put an empty disk in its place");
    first.paste(Pasted.line(browser, "martlet disk close"));
    look("disk-replace");
    Files.move(first.disk("d2"), first.disk("broken"));
    Files.createDirectory(first.disk("d2"));
    browser.awaitText("If the disk is only unmounted, mount it.");
    awaitResponse("status", "all.devices.find(one => one.device === 'd2').disk === null");
    keyboard.press("Health");
    keyboard.press("Mount or replace it");
    first.paste(Pasted.line(browser, "martlet disk replace"));
    browser.awaitText("The disk is online, and has all its data.");
  }

  private void swapADiskThatWorks() throws IOException {
    keyboard.press("add the new one first");
    keyboard.fill(
        "Directory of the new disk", Files.createDirectory(first.disk("spare")).toString());
    first.paste(Pasted.line(browser, "martlet disk add " + first.disk("spare")));
    first.paste("martlet repair pause");
    confirm("Drain and remove disk d2 of " + first.name(), "Add disk spare");
    browser.go(second.console() + "#/cluster/machines/" + first.name() + "/d2?p=swap");
    browser.reload();
    browser.awaitText("The move waits");
    assertThat(browser.text()).doesNotContain("Mount the new disk");
    keyboard.press("All machines");
    keyboard.press("Resume repair");
    keyboard.press("Take it out");
    first.paste(Pasted.line(browser, "martlet disk remove"));
    browser.awaitText("The machine has let go of it.");
    assertThat(disks()).containsExactly("d1", "d3", "spare", "d1");
  }

  private void keepTheSecondMachineAfterAll() {
    keyboard.press("All machines");
    browser.awaitText("2 machines");
    keyboard.press(second.name());
    browser.awaitText("Add a disk");
    look("machine");
    first.paste("martlet repair pause");
    keyboard.press("Remove this machine");
    confirm("Drain and remove machine " + second.name());
    awaitResponse("machines", "all.record.machines[1].disks[0].share === 0");
    browser.awaitText("Step 1 of");
    keyboard.press(second.name());
    keyboard.press("Follow or undo its removal");
    keyboard.press("Keep it after all");
    browser.awaitText("Keep machine " + second.name());
    confirmWith("Keep it", "Keep " + second.name());
    first.paste("martlet repair resume");
    browser.awaitText("The last change is done");
    JsonNode kept = machines().get(1);
    assertThat(kept.path("presence").asString()).isEqualTo("staying");
    assertThat(kept.at("/disks/0/share").asDouble()).isPositive();
  }

  /// At its own console, which takes the steps.
  private void replaceTheSecondMachine() throws IOException {
    keyboard.press("All machines");
    keyboard.press(second.name());
    keyboard.press("Replace this machine");
    join(third, first);
    confirm("Drain and remove machine " + second.name(), "Add machine " + third.name());
    Pasted.line(browser, "systemctl disable");
    browser.go(first.console() + "#/cluster/machines/");
    browser.awaitText("2 machines");
    assertThat(machines().valueStream().map(machine -> machine.path("name").asString()))
        .containsExactly(first.name(), third.name());
    second.close();
  }

  private void removeTheThirdMachine() {
    keyboard.press(third.name());
    keyboard.press("Remove this machine");
    confirm("Drain and remove machine " + third.name());
    Pasted.line(browser, "systemctl disable");
    assertThat(disks()).containsExactly("d1", "d3", "spare");
    third.close();
  }

  /// Here, because the minute after which they are counted has passed meanwhile. The console's own
  /// requests, of which some have failed, must not count.
  private void seeTheRequestsInTheCharts() {
    int sent = 1 + 2 * OBJECTS;
    awaitResponse("history", "all.requests.reduce((sum, n) => sum + n, 0) >= " + sent);
    keyboard.press("Charts");
    browser.awaitText("requests in all");
    browser.picture("charts-of-requests");
    assertThat((String) browser.await("document.querySelector('main').innerText"))
        .contains("\n" + sent + " requests in all", "\n0 errors in all")
        .containsPattern("to the first byte\\s+Peak: \\d+ m?s")
        .containsPattern("with the upload\\s+Peak: \\d+ m?s");
  }
}
