package org.martlet.e2e.console;

import java.nio.file.Path;
import org.martlet.e2e.machine.Machine;

/// Makes the machines of the console's tests.
final class ConsoleMachine {
  private ConsoleMachine() {}

  /// Its console speaks plain HTTP, so the browser needs no authority.
  static Machine of(Path all, int number, int disks) {
    return new Machine(all.resolve("m" + number), "127.0.4." + number, disks)
        .set("MARTLET_PROXY_SERVER__CONSOLE__TRUSTED_PROXIES", "[\"127.0.0.1\"]")
        .set("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "2 s");
  }
}
