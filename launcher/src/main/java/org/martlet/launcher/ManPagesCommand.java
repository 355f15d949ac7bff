package org.martlet.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.runtime.Version;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/// `martlet man-pages`: the help of each command, in the format of `man`.
@Command(
    name = "man-pages",
    mixinStandardHelpOptions = true,
    description = "Write a man page for each command.",
    footer = {"", "martlet man-pages /usr/local/share/man/man1"})
final class ManPagesCommand extends AboutCommands implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "Gets martlet.1, martlet-status.1 and so on.")
  private Path directory = Path.of("");

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(directory);
    write(root());
    return 0;
  }

  private void write(CommandLine command) throws IOException {
    Files.writeString(directory.resolve(title(command) + ".1"), page(command));
    for (CommandLine below : below(command)) {
      write(below);
    }
  }

  private static List<CommandLine> below(CommandLine command) {
    return command.getSubcommands().values().stream().distinct().toList();
  }

  private static String title(CommandLine command) {
    return command.getCommandSpec().qualifiedName("-");
  }

  private static String page(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    Help help = new Help(spec, Help.defaultColorScheme(Ansi.OFF));
    return ".TH %s 1 \"\" \"Martlet %s\"\n.nh\n.ad l\n"
            .formatted(title(command).toUpperCase(Locale.ROOT), Version.text())
        + section("NAME", text(title(command) + " - " + CommandGroup.firstSentence(command)))
        + section(
            "SYNOPSIS",
            paragraphs(
                spec.usageMessage().customSynopsis().length > 0
                    ? help.synopsis(0)
                    : help.synopsis(0).replaceAll("\\s+", " ")))
        + section("DESCRIPTION", paragraphs(spec.usageMessage().description()))
        + section("ARGUMENTS", entries(spec.positionalParameters()))
        + section("OPTIONS", entries(spec.options()))
        + section(
            "COMMANDS",
            below(command).stream()
                .map(one -> entry(title(one) + "(1)", CommandGroup.firstSentence(one)))
                .collect(Collectors.joining()))
        + section("NOTES", paragraphs(spec.usageMessage().footer()));
  }

  private static String section(String heading, String body) {
    return body.isEmpty() ? "" : ".SH " + heading + "\n" + body;
  }

  private static String entries(List<? extends ArgSpec> all) {
    return all.stream()
        .filter(one -> !one.hidden())
        .map(one -> entry(label(one), String.join(" ", one.description())))
        .collect(Collectors.joining());
  }

  private static String label(ArgSpec one) {
    return one instanceof OptionSpec option
        ? String.join(", ", option.names()) + (one.arity().max() > 0 ? " " + one.paramLabel() : "")
        : one.paramLabel();
  }

  private static String entry(String label, String description) {
    return ".TP\n.B\n" + text(label) + text(description);
  }

  private static String paragraphs(String... texts) {
    return Stream.of(texts)
        .flatMap(one -> one.replace("%n", "\n").lines())
        .filter(line -> !line.isBlank())
        .map(ManPagesCommand::text)
        .collect(Collectors.joining(".PP\n"));
  }

  /// One line, of which nothing is taken for a request or an escape.
  private static String text(String plain) {
    return "\\&"
        + plain
            .replace("%n", " ")
            .replace("%%", "%")
            .strip()
            .replace("\\", "\\e")
            .replace("-", "\\-")
            .replace("'", "\\(aq")
        + "\n";
  }
}
