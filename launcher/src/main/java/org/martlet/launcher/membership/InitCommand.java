package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.machine.Network.Https;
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
        "If this machine is new and one of these belongs to a cluster, join that instead. It needs"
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
      if (isNew ? joining.enter(members, given).isEmpty() : member.hasCompany()) {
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
}
