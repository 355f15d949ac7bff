package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.martlet.common.runtime.Waiting;

/// A script of the tests' resources that runs a server from Debian, and answers line by line.
final class Script implements AutoCloseable {
  private final Process process;
  private final Path log;

  Script(String module, String debianPackage, Path files) throws IOException {
    assumeTrue(
        Files.isDirectory(Path.of("/usr/lib/python3/dist-packages", module)),
        debianPackage + " is not installed: this test is skipped");
    String name = "serve_" + module + ".py";
    try (InputStream script = Script.class.getResourceAsStream("/" + name)) {
      Files.copy(script, files.resolve(name));
    }
    log = files.resolve(module + ".log");
    process = inHome(files, "/usr/bin/python3", name).redirectError(log.toFile()).start();
  }

  /// A command that sees none of the developer's own settings.
  static ProcessBuilder inHome(Path home, String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().put("HOME", home.toString());
    return builder;
  }

  String ask(String line) throws IOException {
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    process.outputWriter().append(line).append('\n').flush();
    return answer();
  }

  String answer() throws IOException {
    Waiting.await(
        "the script answers",
        Duration.ofMinutes(4),
        () -> process.inputReader().ready() || !process.isAlive());
    String line = process.inputReader().readLine();
    assertThat(line).as(Files.readString(log)).isNotNull();
    return line;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
