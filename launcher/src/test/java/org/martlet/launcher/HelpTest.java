package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

@Tag("slow")
class HelpTest {
  private static final Pattern SWIFTS =
      Pattern.compile(
          ".{0,30}(AUTH_|(?i:(?<!for |other )\\bcontainers?\\b(?![- ](server|ring|sync)))).{0,30}");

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
    String help = printed(0, "help", "all");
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "user | users",
        "policy | policies",
        "start | serve",
        "STATUS | status",
        "repa | repair",
        "invite | cluster invite",
        "users add | create",
        "users rm | remove",
        "keys delete | revoke",
        "keys lsit | list",
        "status --jsno | --json",
        "status --wacth=2 | --watch"
      })
  void aNearWordIsProposed(String line, String meant) {
    assertThat(printed(2, line.split(" "))).contains("Did you mean \"" + meant + "\"?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "buckets",
        "admin",
        "heal",
        "repl",
        "cp",
        "users freeze",
        "ring shove",
        "status --clean"
      })
  void aFarWordIsNotProposed(String line) {
    assertThat(printed(2, line.split(" ")))
        .containsPattern("(help all|--help)\" lists all\\.")
        .doesNotContain("Did you mean", "Possible solutions");
  }

  @Test
  void bucketsLeadToTheCommandThatMakesThem() {
    assertThat(printed(2, "buckets", "list")).contains("\"martlet apply\" makes the buckets");
  }

  /// Servers and rings of containers have that name in Swift, and Docker has containers, too.
  @Test
  void helpSaysBucketAndNamesAccountsAsPeopleDo() {
    assertThat(martlet.getSubcommands().values().stream().flatMap(HelpTest::withSwiftsWords))
        .isEmpty();
  }

  private static Stream<String> withSwiftsWords(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    if (name.matches("martlet (ring-builder|get-nodes|container-server|node)")) {
      return Stream.empty();
    }
    String help = command.getUsageMessage(Ansi.OFF).replaceAll("\\s+", " ");
    return Stream.concat(
        SWIFTS.matcher(help).results().map(found -> name + ": " + found.group()),
        command.getSubcommands().values().stream().flatMap(HelpTest::withSwiftsWords));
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
