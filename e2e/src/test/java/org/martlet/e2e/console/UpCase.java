package org.martlet.e2e.console;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;

/// The console of a `martlet up` that the class has to itself. It offers the sample users.
abstract class UpCase extends ConsoleCase {
  static final Pattern CONSOLE = Pattern.compile("console +(http://127\\.0\\.0\\.1:\\d+)");

  @AutoClose UpMachine cluster;

  @BeforeAll
  void start(@TempDir Path data) {
    cluster = UpMachine.up(data);
    client = cluster.client();
    url = console() + "/";
  }

  /// The console's address, which changes when the cluster starts again.
  final String console() {
    return cluster.server().await(CONSOLE).group(1);
  }

  @Override
  final void enter() {
    browser.press("Open as test:tester");
  }
}
