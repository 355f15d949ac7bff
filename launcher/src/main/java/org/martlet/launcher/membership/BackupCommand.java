package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.martlet.cli.encryption.ScopeKeyBackup;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.runtime.Failures;
import org.martlet.control.admission.Backup;
import org.martlet.control.admission.JoinResponse;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet cluster backup`.
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Save the cluster's secrets, settings and encryption keys in a file.",
      "With the data disks, it is all that martlet cluster restore needs. It has no objects."
    })
public final class BackupCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "Only its owner can read it. It is not encrypted.")
  private Path file = Path.of("");

  @Mixin private HomeOption homes = new HomeOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    Home home = homes.existing();
    PrintWriter out = spec.commandLine().getOut();
    try {
      // This machine's files do not tell whether there are any: settings and variables count, too.
      ScopeKeyBackup keys = ScopeKeyBackup.of(home.clusterFile());
      JoinResponse saved = Backup.write(home, file, keys.documents());
      out.println(
          """
          %s has the secrets of this cluster. Whoever has it can read and change all data: encrypt
          it, and keep it away from the cluster. It stays good when machines, disks or addresses change.
          Make a new one after martlet cluster init, and when a secret or a master key changes."""
              .formatted(file));
      if (saved.encryption().keys().reveal().isEmpty()
          && !(saved.encryption().settings().reveal().isEmpty() && keys.documents().isEmpty())) {
        out.println(
            "It has NO master key, since there is no %s: save your key file or key manager, too."
                .formatted(home.keyFile()));
      }
      if (!keys.documents().isEmpty()) {
        out.println(
            "It has the scope keys of encrypted objects (%d). New accounts get new ones, so repeat this regularly."
                .formatted(keys.documents().size()));
      }
      out.flush();
      if (keys.lack().isPresent() && mayHaveScopeKeys(home)) {
        throw new UserMistake(
            "the backup may lack scope keys of encrypted objects (%s): keep the earlier backups, and repeat this when the cluster is healthy"
                .formatted(Sheet.shown(keys.lack().get())));
      }
      return 0;
    } catch (IOException e) {
      throw new UserMistake("there is no backup: " + Failures.inWords(e), e);
    }
  }

  /// A lone machine whose server has never run has none.
  private static boolean mayHaveScopeKeys(Home home) throws IOException {
    for (var disk : home.machine().disks()) {
      if (!Disks.isDevice(disk.path()) || KeptDisks.holdsData(disk.path())) {
        return true;
      }
    }
    return new LayoutFile(home.rings()).read().map(all -> all.members().size() > 1).orElse(true);
  }
}
