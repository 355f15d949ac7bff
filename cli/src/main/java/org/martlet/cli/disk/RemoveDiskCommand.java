package org.martlet.cli.disk;

import java.io.Console;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.disk.Bay;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet disk remove`.
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = {
      "Move the data of a disk to the others, and take it out of the cluster.",
      "It runs martlet cluster apply, which shows the plan and asks. If it is interrupted, run it"
          + " again."
    })
final class RemoveDiskCommand extends DiskCommand {
  @Parameters(paramLabel = "DISK", description = DISK)
  private String disk = "";

  @Option(
      names = "--dead",
      description = "It is gone for good: its data is copied from the other replicas.")
  private boolean dead;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Override
  void run(Workshop here) throws IOException {
    Bay bay = here.bays().called(disk);
    here.bays().checkClosable(bay);
    Member member = here.member().orElseThrow(() -> madeByHand(bay));
    if (here.bays().all().size() == 1) {
      throw new UserMistake(
          "%s is the last disk of this machine. Add another one first, or remove the machine: martlet cluster remove %s"
              .formatted(bay.name(), member.name()));
    }
    LayoutStore store = LoneMachine.store(here.cluster(), here.client());
    Layout layout = store.read();
    Member known = layout.member(member.endpoint()).orElse(member);
    Optional<Disk> listed = known.disk(bay.name());
    if (listed.isPresent()) {
      check(here, bay, layout.isInRings(known, listed.get()));
      store.change(now -> marked(now, known, bay));
      apply(known, bay);
      if (store.read().member(known.endpoint()).flatMap(now -> now.disk(bay.name())).isPresent()) {
        throw new UserMistake(bay.name() + " stays in the cluster: its removal was cancelled");
      }
    }
    here.servers().close(bay);
    here.out().println(bay.name() + " has left the cluster. " + here.bays().forget(bay));
  }

  private void check(Workshop here, Bay bay, boolean inRings) {
    LocalServers.State state = here.servers().state(bay);
    if (dead && state instanceof LocalServers.State.Served) {
      throw new UserMistake(
          bay.name() + " works, so it is not dead. Without --dead, it hands over its data first");
    }
    if (!dead && inRings && state instanceof LocalServers.State.NotServed offline) {
      throw new UserMistake(
          "%s cannot hand over its data: %s. If it is sound, mount it, and run martlet disk add %s first. If it is gone for good, add --dead"
              .formatted(bay.name(), offline.reason(), bay.directory()));
    }
    if (!yes && Optional.ofNullable(System.console()).filter(Console::isTerminal).isEmpty()) {
      throw new UserMistake("nothing was changed: without a terminal, add --yes");
    }
    if (dead) {
      here.servers().close(bay);
    }
  }

  private Layout marked(Layout layout, Member member, Bay bay) {
    Presence presence = dead ? Presence.LOST : Presence.DRAINING;
    Layout marked =
        layout.changing(member.endpoint(), one -> one.changing(bay.name(), d -> d.with(presence)));
    Steps.check(marked, Instant.now());
    return marked;
  }

  private void apply(Member member, Bay bay) {
    List<String> arguments = new ArrayList<>(List.of("--cluster", file.path().toString()));
    if (yes) {
      arguments.add("--yes");
    }
    CommandLine own = spec.commandLine();
    CommandLine apply =
        new CommandLine(new ApplyCommand())
            .setOut(own.getOut())
            .setErr(own.getErr())
            .setExecutionExceptionHandler(own.getExecutionExceptionHandler());
    if (apply.execute(arguments.toArray(String[]::new)) != 0) {
      throw new UserMistake(
          "%1$s is marked to leave, but has not left. Run this again, or keep it: martlet cluster remove %2$s --disk %1$s --cancel"
              .formatted(bay.name(), member.name()));
    }
  }

  private static UserMistake madeByHand(Bay bay) {
    return new UserMistake(
        "the cluster has no record of this machine. If its rings are made by hand, remove the"
            + " device with martlet ring-builder, push, and wait; then: martlet disk close "
            + bay.name()
            + ". Or let Martlet keep the rings: martlet cluster adopt");
  }
}
