package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.Network.Https;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet cluster init`.
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Make this machine the first of a cluster, with TLS and an operator.",
      "A machine that runs martlet serve keeps its data, users and keys. Where systemd runs, this"
          + " starts martlet.service. It prints the command with which other machines join."
    })
public final class InitCommand extends MemberCommand {
  private static final Duration PAUSE = Duration.ofMillis(700);

  @Parameters(paramLabel = "DIR", description = "The same as --disk DIR.")
  private List<Path> disks = List.of();

  @Option(
      names = "--accept-plain",
      negatable = true,
      description = {
        "Let clients use plain HTTP beside HTTPS, also on machines that join. Default: only if they"
            + " do so already."
      })
  private @Nullable Boolean acceptPlain;

  @Option(
      names = "--or-join",
      paramLabel = "ADDRESS",
      split = ",",
      description = {
        "If this machine is new and one of these belongs to a cluster, join that instead. It creates"
            + " a cluster only when all of them wait in martlet cluster join --serve. It needs"
            + " MARTLET_JOIN_SECRET."
      })
  private List<String> others = List.of();

  @Override
  List<Path> moreDisks() {
    return disks;
  }

  @Override
  Finish setUp(NewMember member, Optional<JoinSecret> secret) throws IOException {
    List<Endpoint> members = others.stream().map(Addresses::member).toList();
    if (!members.isEmpty()) {
      JoinSecret given =
          secret.orElseThrow(() -> new UserMistake("--or-join needs " + JoinSecret.VARIABLE));
      Joining joining = new Joining(member);
      boolean isNew = !member.home().exists();
      if (!isNew) {
        member.catchUp();
      }
      if (isNew ? joinsUnlessAllAreNew(member, members, given) : member.hasCompany()) {
        if (!isNew) {
          joining.resume(Optional.empty());
        }
        joining.setUp(true);
        return joining::finish;
      }
    }
    Founding founding =
        new Founding(
            member,
            Optional.ofNullable(acceptPlain).map(plain -> plain ? Https.OFFERED : Https.REQUIRED));
    founding.setUp();
    return founding::finish;
  }

  /// Silence proves nothing, because the machines of a cluster may be restarting.
  ///
  /// @return false if all other machines have answered that they are new
  private static boolean joinsUnlessAllAreNew(
      NewMember member, List<Endpoint> members, JoinSecret secret) throws IOException {
    List<Endpoint> silent = new ArrayList<>(members);
    silent.remove(member.network(Network.ALONE).storage(RingKind.OBJECT));
    String told = "";
    while (!new Joining(member).enter(members, secret).isEmpty()) {
      silent.removeIf(new NewMachineProbe(secret)::isNew);
      if (silent.isEmpty()) {
        return false;
      }
      String why =
          "this machine creates no cluster until %s answer that they are new, too. Start their servers, or martlet cluster join --serve with the same join secret"
              .formatted(silent);
      if (!member.options().serve()) {
        throw new UserMistake(why);
      }
      if (!why.equals(told)) {
        member.say("Waiting: " + why);
        told = why;
      }
      Pause.of(PAUSE);
    }
    return true;
  }
}
