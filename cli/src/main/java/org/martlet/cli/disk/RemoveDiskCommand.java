package org.martlet.cli.disk;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.change.ApiChanges;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.status.ApiSource;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.terminal.LastCopy;
import org.martlet.cli.user.NamedLogin;
import org.martlet.control.api.ClusterChanges.Act;
import org.martlet.control.api.ClusterChanges.Wish;
import org.martlet.control.change.LoneMachine;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.disk.Bay;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet disk remove`.
@Command(
    name = "remove",
    mixinStandardHelpOptions = true,
    description = {
      "Move the data of a disk to the others, and take it out of the cluster.",
      "It runs martlet cluster apply, which shows the plan and asks. If it is interrupted, run it"
          + " again."
    })
final class RemoveDiskCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private NamedLogin login = new NamedLogin();

  @Parameters(paramLabel = "DISK", description = DiskCommand.DISK)
  private String disk = "";

  @Option(
      names = "--dead",
      description = "It is gone for good: its data is copied from the other replicas.")
  private boolean dead;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Option(
      names = "--machine",
      paramLabel = "ADDRESS",
      description = "The disk's machine, if it is not this one. A proxy then takes the steps.")
  private @Nullable String machine;

  @Option(names = "--force", description = LastCopy.FORCE)
  private boolean force;

  @Override
  public Integer call() {
    Logging.quiet();
    if (force && (!dead || machine != null)) {
      throw new UserMistake("--force needs --dead, and works only on the disk's own machine");
    }
    if (machine != null) {
      throughApi(machine);
    } else if (login.localCluster().isPresent()) {
      DiskCommand.onThisMachine(login.files(), spec, this::run);
    } else {
      throw new UserMistake("with a log-in, name the disk's machine: --machine ADDRESS");
    }
    return 0;
  }

  private void throughApi(String address) {
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    try (ApiSource api = new ApiSource(login)) {
      ApiChanges cluster = new ApiChanges(api);
      ApiChanges.Proposal proposal =
          cluster.plan(
              Optional.of(new Wish(dead ? Act.DROP : Act.DRAIN, address, Optional.of(disk))));
      out.println(proposal.text());
      proposal.check();
      if (!yes) {
        Confirmation.ask();
      }
      cluster.apply(proposal, Optional.empty(), out);
    }
    out.println(
        "Before you unmount the disk, run this on its machine: martlet disk remove " + disk);
  }

  private void run(Workshop here) throws IOException {
    Bay bay = here.bays().called(disk);
    Member member = here.member().orElseThrow(() -> madeByHand(bay));
    if (here.bays().all().size() == 1) {
      throw new UserMistake(
          "%s is the last disk of this machine. Add another one first, or remove the machine: martlet cluster remove %s"
              .formatted(bay.name(), member.name()));
    }
    LayoutStore usual = LoneMachine.store(here.cluster(), here.client());
    LayoutStore store = force ? usual.withoutMajority() : usual;
    Layout layout = store.read();
    Member known = layout.member(member.endpoint()).orElse(member);
    Optional<Disk> listed = known.disk(bay.name());
    if (listed.isPresent()) {
      check(here, bay, layout.isInRings(known, listed.get()));
      here.bays().vacate(bay, here);
      store.change(now -> marked(now, known, bay));
      apply(here, known, bay);
      if (store.read().member(known.endpoint()).flatMap(now -> now.disk(bay.name())).isPresent()) {
        throw new UserMistake(bay.name() + " stays in the cluster: its removal was cancelled");
      }
    }
    here.bays().vacate(bay, here);
    here.servers().close(bay);
    here.out().println(bay.name() + " has left the cluster. " + here.bays().forget(bay, dead));
    here.changeExposedSecret();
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
    if (dead && !force) {
      here.mustSeeOtherCopies(bay);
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

  private void apply(Workshop here, Member member, Bay bay) {
    Path file =
        here.bays() instanceof HomeBays own ? own.home().clusterFile() : login.files().path();
    List<String> arguments = new ArrayList<>(List.of("--cluster", file.toString()));
    if (yes) {
      arguments.add("--yes");
    }
    if (force) {
      arguments.add("--force");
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
