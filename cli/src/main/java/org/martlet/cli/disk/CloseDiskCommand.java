package org.martlet.cli.disk;

import java.io.IOException;
import java.util.Optional;
import org.martlet.control.disk.Bay;
import org.martlet.control.disk.FragmentPlaces;
import org.martlet.control.health.Votes;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet disk close`.
@Command(
    name = "close",
    mixinStandardHelpOptions = true,
    description = {
      "Close all files on a disk, so that you can unmount it.",
      "It stays in the cluster, and the other replicas serve its data. The server opens it when it"
          + " has been mounted again, with martlet disk add, or at its next start."
    })
final class CloseDiskCommand extends DiskCommand {
  @Parameters(paramLabel = "DISK", description = DISK)
  private String disk = "";

  @Option(
      names = "--force",
      description = "Close the disk even if requests then lack a majority of replicas.")
  private boolean force;

  @Override
  void run(Workshop here) throws IOException {
    Bay bay = here.bays().called(disk);
    if (!force && here.servers().state(bay) instanceof LocalServers.State.Served) {
      Optional<String> lost = Votes.ask(here.cluster(), here.client()).lostWithout(bay::is);
      if (lost.isPresent()) {
        throw new UserMistake(
            "without %s, requests would lack a majority of replicas: %s. Nothing was changed; --force closes it all the same"
                .formatted(bay.name(), lost.get()));
      }
      if (!new FragmentPlaces(here.cluster(), here.client()).areFilledAround(bay)) {
        throw new UserMistake(
            "without %s, bodies might lack fragments: others are still missing or moving, see martlet status. Nothing was changed; --force closes it all the same"
                .formatted(bay.name()));
      }
    }
    here.bays().vacate(bay, here);
    here.servers().close(bay);
    if (here.servers().state(bay) instanceof LocalServers.State.Silent silent) {
      throw new UserMistake(
          silent.why() + ". If the server is stopped, you can unmount " + bay.directory());
    }
    here.out().println(bay.name() + " is closed: you can unmount " + bay.directory() + ".");
  }
}
