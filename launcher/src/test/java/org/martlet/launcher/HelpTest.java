package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class HelpTest {
  private final CommandLine martlet = Martlet.commandLine();

  /// The list of commands shows the first part of each description.
  @Test
  void everyCommandIsListedWithAWholeSentence() {
    for (Map.Entry<String, CommandLine> command : martlet.getSubcommands().entrySet()) {
      String[] description = command.getValue().getCommandSpec().usageMessage().description();
      assertThat(description[0]).as(command.getKey()).endsWith(".");
    }
  }

  @Test
  void whatHasADefaultIsShownAsOptional() {
    for (String server : new String[] {"object-server", "container-server", "proxy-server"}) {
      assertThat(usage(server)).contains("[CONFIG]");
    }
    assertThat(usage("node")).contains("[DIRECTORY]");
    assertThat(usage("device-info")).contains(" DEVICE").doesNotContain("[DEVICE]");
  }

  @Test
  void commandsAreListedInGroups() {
    String help = martlet.getUsageMessage(Ansi.OFF);
    assertThat(help)
        .contains("S3", "console")
        .containsSubsequence("Start:", "  up ", "Inspect:", "  status ");
    assertThat(martlet.getSubcommands().keySet())
        .allMatch(name -> help.contains("\n  " + name + " "));
    assertThat(help.lines()).allMatch(line -> line.length() <= 100);
    assertThat(usage("ring")).contains("Commands:", "  push ").doesNotContain("Inspect:");
  }

  @Test
  void helpIsACommandToo() {
    assertThat(printed(0, "help")).isEqualTo(printed(0, "--help"));
    assertThat(printed(0, "help", "ring", "push")).startsWith("Usage: martlet ring push");
  }

  @Test
  void aWordThatIsNoCommandIsNamed() {
    assertThat(printed(2, "statsu"))
        .contains("no command \"martlet statsu\"", "Did you mean \"status\"?");
    assertThat(printed(2, "help", "ring", "shove")).contains("no command \"martlet ring shove\"");
    assertThat(printed(2, "status", "--jsno")).contains("Unknown option");
  }

  private static String printed(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Martlet.commandLine(arguments).setOut(out).setErr(out).execute(arguments))
        .as("%s", text)
        .isEqualTo(exitCode);
    return text.toString();
  }

  private String usage(String command) {
    return martlet.getSubcommands().get(command).getUsageMessage(Ansi.OFF);
  }
}
