package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.runtime.Failures;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet cluster readdress`.
@Command(
    name = "readdress",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Give this machine, or several at once, a new address. No data moves.",
      "For several, run the same command on each of them, with all their addresses. Where systemd"
          + " runs, this restarts martlet.service; elsewhere, stop the server first."
    })
public final class ReaddressCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "OLD=NEW",
      description = "A machine as martlet cluster show names it, and its new address.")
  private List<String> pairs = List.of();

  @Option(names = "--address", paramLabel = "HOST", description = "This machine's new address.")
  private @Nullable String address;

  @Option(
      names = "--force",
      description = "Go on without a majority, though machines that keep their addresses are down.")
  private boolean force;

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    if (pairs.isEmpty() && address == null) {
      throw new UserMistake(
          "give this machine's new address with --address, or several as OLD=NEW");
    }
    Readdressing moves = Relocation.parse(pairs);
    Home home = homes.existing();
    PrintWriter out = spec.commandLine().getOut();
    NewMember member =
        new NewMember(home, List.of(), new MemberOptions(), ServiceUnit.of(home), out);
    try {
      member.catchUp();
      if (address != null) {
        Relocation.parse(List.of("this=" + address));
        moves =
            Relocation.including(moves, home.machine().network().storage(RingKind.OBJECT), address);
      }
      run(member, new Relocation(home, moves, force));
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private static void run(NewMember member, Relocation relocation) throws IOException {
    boolean isOwn = relocation.isOwn();
    if (isOwn) {
      Addresses.checkOwn(relocation.network(), false);
      member.stopServer();
    }
    Layout after;
    try {
      after = relocation.run();
    } catch (UserMistake e) {
      throw isOwn && member.unit().isPresent()
          ? new UserMistake(e.getMessage() + "\n" + ServiceUnit.NAME + " is stopped", e)
          : e;
    }
    String all =
        "The cluster's machines are "
            + String.join(", ", after.members().stream().map(Member::name).toList())
            + ".";
    if (!member.start(all)) {
      member.say("Start this machine's server: " + member.serveCommand());
    }
    if (relocation.moves().moves().size() > (isOwn ? 1 : 0)) {
      member.say("Run the same command on every machine whose address changes.");
    }
  }
}
