package org.martlet.e2e.remedies;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import org.martlet.e2e.FakeClock;

/// The clock of a server, which is wrong until it is set.
record Clock(Path file) {
  /// @param offset such as `-2d`
  static Clock off(MountedMachine machine, String offset) throws IOException {
    assumeTrue(FakeClock.isPossible(), "not run: faketime is not installed");
    return new Clock(Files.writeString(machine.root().resolve("clock"), offset + "\n"));
  }

  /// For the start of the server.
  Map<String, String> variables() {
    Map<String, String> all = new HashMap<>(FakeClock.environment(""));
    all.remove("FAKETIME");
    all.put("FAKETIME_TIMESTAMP_FILE", file.toString());
    all.put("FAKETIME_CACHE_DURATION", "1");
    return all;
  }

  void set() throws IOException {
    Path next = Files.writeString(file.resolveSibling("clock.new"), "+0\n");
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
