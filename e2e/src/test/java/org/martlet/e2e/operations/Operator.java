package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.martlet.e2e.MartletProcess;

/// Types the commands of the handbook on machines, and checks what they print. For `TOKEN`, it
/// pastes the join token that it has seen last. It has no terminal, so it gives `join` that token
/// on standard input, and reads the first password from its file.
final class Operator {
  private static final Pattern JOIN_TOKEN = Pattern.compile("mjt1_\\S+");

  private final Hosts machines;
  private final Path transcript;
  private String token = "TOKEN";

  /// @param transcript gets the commands, what they printed, and how long each took
  Operator(Hosts machines, Path transcript) throws IOException {
    this.machines = machines;
    this.transcript = transcript;
    Files.deleteIfExists(transcript);
  }

  /// Runs blocks of a page in `docs/run`.
  ///
  /// @return what they printed
  String follow(String page, Predicate<Handbook.Block> wanted) throws IOException {
    StringBuilder printed = new StringBuilder();
    Path file = MartletProcess.home().resolve("docs/run/" + page + ".md");
    for (Handbook.Block block : Handbook.read(file).blocks().stream().filter(wanted).toList()) {
      for (String machine : block.machines()) {
        String where = "%s.md, %s, line %d".formatted(page, block.chapter(), block.line());
        printed.append(check(where, block, machine));
      }
    }
    return printed.toString();
  }

  /// Runs commands that no page has; they must succeed.
  ///
  /// @return what they printed
  String type(String machine, String commands) throws IOException {
    return check("the test", new Handbook.Block(0, "", List.of(), false, 0, commands, ""), machine);
  }

  private String check(String source, Handbook.Block block, String machine) throws IOException {
    long begun = System.nanoTime();
    // In the checkout, commands would find the cluster that a `./martlet up` has left there.
    Path directory = block.inCheckout() ? MartletProcess.home() : Path.of("/root");
    MartletProcess.Finished finished =
        machines.run(machine, directory, withoutTerminal(block.commands()));
    JOIN_TOKEN.matcher(finished.output()).results().forEach(found -> token = found.group());
    Files.writeString(
        transcript,
        "== %s on %s, %d ms%n%s%n-- exit code %d%n%s%n"
            .formatted(
                source,
                machine,
                (System.nanoTime() - begun) / 1_000_000,
                block.commands(),
                finished.exitCode(),
                finished.output()),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    String where =
        "%s, on %s:%n%s%nprinted:%n%s"
            .formatted(source, machine, block.commands(), finished.output());
    assertThat(finished.exitCode()).as(() -> where + complaints(machine)).isEqualTo(block.exit());
    assertThat(Handbook.missing(block.shown(), finished.output()))
        .as(() -> where + complaints(machine))
        .isEmpty();
    return finished.output();
  }

  private String withoutTerminal(String commands) {
    return commands
        .replaceAll("(?m)^martlet cluster init$", "$0\ncat /var/lib/martlet/first-password")
        .replaceAll("(?m)^martlet cluster join \\S+$", "$0 --token-file - <<<TOKEN")
        .replaceAll("\\bTOKEN\\b", token);
  }

  private String complaints(String machine) {
    String last = "grep -hE ' (WARN|ERROR) ' /run/systemctl/*.log | sort | tail -n 15";
    return "its servers logged:\n" + machines.run(machine, Path.of("/root"), last).output();
  }
}
