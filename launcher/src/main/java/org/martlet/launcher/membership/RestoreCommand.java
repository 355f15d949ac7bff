package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.Backup;
import org.martlet.control.admission.JoinResponse;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.machine.DiskRecord;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet cluster restore`.
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Bring this machine back from its data disks and a backup of the secrets.",
      "Run it on each machine, in any order. The addresses, disks and rings are read from the data disks, so the backup may be old. Where systemd runs, this starts martlet.service."
    })
public final class RestoreCommand extends MemberCommand {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description =
          "From martlet cluster backup; or a directory with a copy of any machine's home.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "OLD=NEW",
      description = "If several machines have new addresses: all of them, the same on each.")
  private List<String> pairs = List.of();

  @Option(
      names = "--force",
      description = "Take a new address, though machines that keep theirs are down.")
  private boolean force;

  @Override
  Finish setUp(NewMember member, Optional<JoinSecret> secret) throws IOException {
    if (member.options().location().region().isPresent()) {
      throw new UserMistake(
          "a machine comes back into its region: leave out --region, and change that later with martlet cluster place");
    }
    Readdressing moves = Relocation.parse(pairs);
    JoinResponse backup = Backup.read(file);
    Home home = member.home();
    if (home.exists()) {
      complete(member, backup);
      moves = hasSwapped(member, moves) ? Relocation.parse(List.of()) : moves;
    } else {
      Homecoming homecoming = new Homecoming(member, backup, moves);
      homecoming.restore(homecoming.formerMachine().orElseThrow(homecoming::noMachine));
      homecoming.advise();
    }
    authorize(member, home.machine().network().https() != Network.Https.OFF);
    Endpoint own = home.machine().network().storage(RingKind.OBJECT);
    String address = member.options().network().address().orElse(moves.after(own).host());
    Relocation relocation = new Relocation(home, Relocation.including(moves, own, address), force);
    if (relocation.isOwn()) {
      Addresses.checkOwn(relocation.network(), member.options().serve());
      member.stopServer();
    }
    if (!relocation.moves().moves().isEmpty()) {
      relocation.run();
    }
    Network known = home.machine().network();
    // A loopback address alone would also change where the machine listens.
    Setup.follow(home, member.disks(), member.options().network().applyToKnown(known));
    if (home.hasAuthority()) {
      member.certify();
    }
    return () -> finish(member);
  }

  /// A swap that is repeated must not be taken back.
  private static boolean hasSwapped(NewMember member, Readdressing moves) {
    Endpoint own = member.home().machine().network().storage(RingKind.OBJECT);
    return moves.of(own).isPresent()
        && member.options().network().address().equals(Optional.of(own.host()));
  }

  /// A home that exists keeps what it has.
  private static void complete(NewMember member, JoinResponse backup) throws IOException {
    Home home = member.home();
    if (!home.machine().cluster().equals(backup.cluster())) {
      throw new UserMistake(
          "%s belongs to another cluster than the backup: name another backup, or another home with --home. Nothing was changed"
              .formatted(home.root()));
    }
    backup.complete(home);
    authorize(
        member,
        DiskRecord.readAll(home.machine().paths(), backup.cluster()).stream()
            .anyMatch(record -> record.machine().network().https() != Network.Https.OFF));
    member.catchUp();
    home.ownAll();
    home.ownDisks(home.machine());
  }

  private static void authorize(NewMember member, boolean isNeeded) throws IOException {
    if (isNeeded && !member.home().hasAuthority()) {
      Authority.create(member.home(), Instant.now());
      member.say(
          "The backup is older than martlet cluster init, so the cluster gets a new authority,"
              + " which clients must trust.\nMake a new backup here, and restore the other"
              + " machines from THAT one.\n");
    }
    if (isNeeded) {
      member.home().change(machine -> machine);
    }
  }

  private static void finish(NewMember member) throws IOException {
    int machines = member.record().members().size();
    if (!member.start("This machine is restored.")) {
      member.say("Start this machine's server: " + member.serveCommand());
    }
    if (machines > 1) {
      member.say(
          "The cluster has %d machines. When all of them run: martlet status".formatted(machines));
    }
  }
}
