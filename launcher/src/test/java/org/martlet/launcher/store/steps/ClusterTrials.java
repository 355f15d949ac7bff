package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.control.change.Removal;
import org.martlet.control.health.Candidate;
import org.martlet.control.health.StopCheck;
import org.martlet.control.health.Verdict;
import org.martlet.control.layout.Presence;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// Trials of what repair must keep while a machine is away, and of what an operator may not do.
record ClusterTrials(TrialClient client) {
  /// The last machine is cut off for longer than tombstones are usually kept.
  void absentMachine() throws IOException {
    Stage stage = client.stage;
    if (stage.site.machines.size() != 3 || stage.faults.isPending()) {
      return;
    }
    TrialObject deleted = client.store(client.path(TrialBucket.PLAIN, "deleted"), Map.of());
    stage.services.replicate();
    String absent = stage.site.machines.getLast().host;
    List<TrialObject> objects = new ArrayList<>();
    // The first handoff of a name may be on the machine that is away.
    for (String key : List.of("a", "b", "c")) {
      String path = client.path(TrialBucket.PLAIN, key);
      stage.world.network.without(absent, () -> objects.add(client.put(path)));
    }
    // A copy also stays while its row is due, so the machine must get the rows before it goes.
    long begun = System.nanoTime();
    do {
      Skipped.unless(!World.isOverdue(begun));
      stage.world.awaitIdle();
    } while (!where(objects.getLast())
        .get("rows")
        .valueStream()
        .allMatch(row -> row.path("listed").asBoolean(false)));
    stage.world.network.cut(absent);
    client.must(Call.s3("DELETE", deleted.path()));
    objects.removeIf(object -> disks(object, "live") < 3);
    stage.services.replicate();
    Safeguard handoff = Safeguard.A_HANDOFF_COPY_STAYS_WHILE_A_PRIMARY_LACKS_IT;
    objects.forEach(object -> client.holds(handoff, disks(object, "live") >= 3, object));
    for (int stride = 0; stride < 2; stride++) {
      stage.world.leap(Duration.ofHours(4 * 24 + 12));
      stage.services.run(Service.HORIZON, stage.machines());
      stage.services.replicate();
    }
    Safeguard tombstone = Safeguard.A_TOMBSTONE_STAYS_WHILE_A_PRIMARY_LACKS_IT;
    client.holds(tombstone, disks(deleted, "deleted") >= 2, deleted);
    stage.world.network.heal();
    stage.services.replicate();
    client.isAbsent(tombstone, deleted.path());
  }

  /// The number of disks in reach that have a name in this state, as `martlet where` tells it.
  private long disks(TrialObject object, String state) {
    return where(object)
        .get("copies")
        .valueStream()
        .filter(copy -> copy.get("state").asString().equals(state))
        .count();
  }

  private JsonNode where(TrialObject object) {
    return client.must(Call.admin("GET", "/cluster/where?path=/AUTH_main" + object.path())).json();
  }

  /// Asks to give up a disk that works, and to stop a machine that a majority needs.
  void operator() {
    Stage stage = client.stage;
    List<Machine> machines = stage.site.machines;
    Machine first = stage.site.first();
    Removal asDead = new Removal(List.of(first.host), Optional.of("d1"), Presence.LOST);
    String refusal =
        stage.world.call(
            "a removal",
            () -> {
              try {
                asDead.marked(first.cluster().layout().orElseThrow(), first.nodes(), true);
                return "";
              } catch (UserMistake | IllegalArgumentException e) {
                return e.getMessage();
              }
            });
    client.holds(Safeguard.A_DISK_THAT_ANSWERS_IS_NOT_REMOVED_AS_DEAD, !refusal.isEmpty(), asDead);

    // After a machine has joined, the others may be enough.
    if (machines.size() > stage.site.shape.machines()) {
      return;
    }
    if (machines.size() > 1) {
      stage.world.network.cut(machines.getLast().host);
    }
    StopCheck check =
        new StopCheck(first.cluster(), first.nodes(), Candidate.named(first.host, first.cluster()));
    Verdict verdict = stage.world.call("may-stop", check::look);
    client.holds(
        Safeguard.A_MACHINE_THAT_IS_NEEDED_MAY_NOT_STOP,
        verdict.answer() != Verdict.Answer.YES,
        verdict);
  }
}
