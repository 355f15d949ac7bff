package org.martlet.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.options.GivenBucket;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The rules of `docs/reference/commands.md`, for the whole tree of commands.
@Tag("slow")
class GrammarTest {
  /// Commands that change or run something, and tell only that they did. All others report.
  private static final Pattern ACTING =
      Pattern.compile(
          String.join(
              "|",
              "up|serve|node|(proxy|object|container)-server|keep-ports|object-server rebuild-index",
              "cluster (init|join|remove|place|readdress|backup|restore|adopt|change-(secret|ca))",
              "disk (add|replace|remove|close|fast)",
              "users (set-groups|password|disable|enable|remove)",
              "groups (create|add|drop|remove|disable|enable)",
              "keys (disable|enable|revoke)",
              "policies (set|attach|detach|remove|import|reset)",
              "realm (add|remove)|remote (allow|disallow|remove)|import (start|finish|cancel)",
              "mirror (retry|break|resync|dismiss|accept-removals)|identity revoke",
              "encryption (rewrap|rotate|erase|backup|restore)",
              "rejoin-device|confirm-clock|init-device|ring (create|push|wait|pull|seal)",
              "help|completion|man-pages|notices"));

  /// These have the command lines of Swift's and MinIO's programs.
  private static final Pattern FOREIGN = Pattern.compile("ring-builder.*|get-nodes|server");

  /// Here `--bucket` names a bucket of another store.
  private static final Pattern OF_REMOTES = Pattern.compile("remote .*|import (run|attach)");

  private final CommandLine martlet = Martlet.commandLine();

  private record Argument(String command, ArgSpec spec) {
    String name() {
      return spec instanceof OptionSpec option ? option.longestName() : spec.paramLabel();
    }

    String label() {
      return spec.arity().max() == 0 ? "" : spec.paramLabel();
    }

    @Override
    public String toString() {
      return command + " " + name();
    }
  }

  @Test
  void theFirstPageHasAtMostTwentyCommandsAndLeadsToAll() {
    String page = printed("--help");
    assertThat(page.lines().filter(line -> line.matches("  [a-z].*"))).hasSizeBetween(10, 20);
    assertThat(page).contains("martlet help all").doesNotContain("by hand");
    assertThat(printed("help", "all")).contains("by hand", "\n  ring-builder ");
  }

  @Test
  void everySpellingThatScriptsMayUseIsTaken() throws IOException {
    List<String> lines =
        Resources.readLines(Resources.getResource(getClass(), "spellings.txt"), UTF_8);
    assertThat(lines).hasSizeGreaterThan(160);
    for (String line : lines.stream().filter(one -> !one.startsWith("#")).toList()) {
      CommandLine command = martlet;
      for (String word : Splitter.on(' ').split(line)) {
        if (word.startsWith("-")) {
          OptionSpec option = command.getCommandSpec().optionsMap().get(word.replace("=", ""));
          assertThat(option).as("%s in: %s", word, line).isNotNull();
          assertThat(option.arity().min() > 0)
              .as("%s in: %s", word, line)
              .isEqualTo(word.endsWith("="));
        } else {
          command = command.getSubcommands().get(word);
          assertThat(command).as(line).isNotNull();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "users create ann --key-file f",
        "status --watch 0.5",
        "storage-policy --account a --bucket b",
        "jobs pause replication"
      })
  void linesOfScriptsNeedNoNewOption(String line) {
    assertThat(Martlet.commandLine(line.split(" ")).parseArgs(line.split(" ")).errors()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "replication pause, replication",
    "users new-key ann, new-key",
    "users reset-password ann --key-file f, --key-file",
    "realm add r a=b --key-file f, --key-file",
    "access explain /b --as ann --do x, --as",
    "where b --policy 1, --policy",
    "quota a --policy p, --policy"
  })
  void aRemovedSpellingIsRefusedByName(String line, String word) {
    StringWriter err = new StringWriter();
    String[] words = line.split(" ");
    assertThat(Martlet.commandLine(words).setErr(new PrintWriter(err, true)).execute(words))
        .isEqualTo(2);
    assertThat(err.toString().lines().findFirst().orElseThrow()).contains(word);
  }

  @Test
  void everyCommandThatReportsHasJson() {
    assertThat(
            commands()
                .filter(one -> !holdsOnlyCommands(one))
                .filter(one -> one.getCommandSpec().findOption("--json") == null)
                .map(GrammarTest::name))
        .filteredOn(name -> !ACTING.matcher(name).matches())
        .isEmpty();
  }

  @Test
  void aBucketIsNamedInOneWay() {
    assertThat(
            arguments()
                .filter(one -> one.name().equals("--bucket") || one.label().contains("BUCKET")))
        .filteredOn(one -> !OF_REMOTES.matcher(one.command()).matches())
        .hasSizeGreaterThan(15)
        .allMatch(
            one ->
                one.label().startsWith(GivenBucket.LABEL)
                    // An account alone, and an object on one device.
                    || List.of("quota ACCOUNT[/BUCKET]", "object-info /ACCOUNT/BUCKET/KEY")
                        .contains(one.toString()));
    for (String text : List.of("main/photos", "/main/photos", "main/photos/")) {
      assertThat(GivenBucket.parse(text)).isEqualTo(new GivenBucket(Optional.of("main"), "photos"));
    }
    for (String text : List.of("photos", "/photos", "photos/", "s3://photos")) {
      assertThat(GivenBucket.parse(text)).isEqualTo(new GivenBucket(Optional.empty(), "photos"));
    }
    for (String text : List.of("", "/", "a/b/c", "s3://a/b", "http://a")) {
      assertThatThrownBy(() -> GivenBucket.parse(text)).as(text).isInstanceOf(UserMistake.class);
    }
  }

  @Test
  void everyDurationTakesAUnit() throws Exception {
    assertThat(arguments()).noneMatch(one -> one.label().matches("SECONDS|MINUTES|HOURS|DAYS"));
    assertThat(
            arguments()
                .filter(
                    one -> one.name().matches("--(timeout|wait|watch|valid|expires|older-than)")))
        .allMatch(one -> one.label().matches("DURATION|TIME|"));
    List<Argument> numbers =
        arguments()
            .filter(one -> one.label().equals("DURATION") && one.spec().type() != String.class)
            .toList();
    assertThat(numbers).hasSizeGreaterThan(5);
    for (Argument one : numbers) {
      assertThat(one.spec().converters()).as("%s", one).hasSize(1);
      int bare = one.name().endsWith("-hours") ? 2 : 7200;
      for (String text : List.of("1 h 60 min", "2h", Integer.toString(bare))) {
        assertThat(((Number) one.spec().converters()[0].convert(text)).intValue())
            .as("%s", one)
            .isEqualTo(bare);
      }
    }
  }

  @Test
  void noSizeIsABareNumber() {
    assertThat(
            arguments()
                .filter(one -> !one.label().isEmpty() && one.name().matches("--.*(bytes|size).*")))
        .hasSizeGreaterThan(10)
        .allMatch(
            one ->
                one.label().startsWith("SIZE") && one.spec().auxiliaryTypes()[0] == String.class);
  }

  @Test
  void secretsComeFromFilesThatAreNamedAfterThem() {
    assertThat(
            arguments().filter(one -> one.name().matches("--.*(password|secret|token|key-file).*")))
        // The file of master keys is no secret of one line.
        .filteredOn(one -> !one.toString().equals("salvage --key-file"))
        .hasSizeGreaterThan(8)
        .allMatch(one -> one.name().matches("--(password|secret|(session-)?token)-file"))
        .allMatch(
            one -> String.join(" ", one.spec().description()).contains("- for standard input"));
  }

  @Test
  void anOptionMeansTheSameEverywhere() {
    Map<String, String> labels =
        Map.of("--as", "[ACCOUNT:]USER", "--policy", "NAME", "--account", "ACCOUNT");
    assertThat(arguments().filter(one -> labels.containsKey(one.name())))
        .allMatch(one -> one.label().startsWith(labels.get(one.name())));
  }

  @Test
  void helpCallsRepairRepairAndAPasswordAPassword() {
    Pattern former =
        Pattern.compile(
            "new-key|martlet replication|(pause|resume) replication|key (to|with which you) log|log-in key");
    assertThat(
            commands()
                .filter(
                    one ->
                        former
                            .matcher(one.getUsageMessage(Ansi.OFF).replaceAll("\\s+", " "))
                            .find())
                .map(GrammarTest::name))
        .isEmpty();
    assertThat(printed("help", "all")).contains("\n  repair ").doesNotContain("\n  replication ");
  }

  @Test
  void bashCompletesCommandsAndOptionsButNoHiddenOnes(@TempDir Path work) throws Exception {
    Path script = Files.writeString(work.resolve("martlet"), printed("completion", "bash"));
    assertThat(completed(script, "rep")).isEqualTo("repair");
    assertThat(completed(script, "users res")).isEqualTo("reset-password");
    assertThat(completed(script, "users create --pas")).isEqualTo("--password-file");
    assertThat(completed(script, "users create --key")).isEmpty();
  }

  private static String completed(Path script, String words) throws Exception {
    String line =
        "source \"$0\"; COMP_LINE=\"martlet $1\"; COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _complete_martlet; echo ${COMPREPLY[*]}";
    Process bash = new ProcessBuilder("bash", "-c", line, script.toString(), words).start();
    try (var out = bash.getInputStream()) {
      return new String(out.readAllBytes(), UTF_8).strip();
    }
  }

  @Test
  void everyCommandHasAManPageWithItsOptions(@TempDir Path pages) {
    printed("man-pages", pages.toString());
    assertThat(pages.resolve("martlet.1")).content().contains("martlet\\-status(1)");
    assertThat(pages.resolve("martlet-up.1"))
        .content()
        .containsPattern("NAME\\W+martlet.*in this process: a proxy");
    assertThat(arguments())
        .allSatisfy(
            one ->
                assertThat(pages.resolve("martlet-" + one.command().replace(' ', '-') + ".1"))
                    .content()
                    .contains(one.name().replace("-", "\\-"))
                    .doesNotContain("${", "%n"));
  }

  /// All that help shows, at any depth.
  private Stream<CommandLine> commands() {
    return below(martlet);
  }

  private static Stream<CommandLine> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(one -> Stream.concat(Stream.of(one), below(one)));
  }

  private Stream<Argument> arguments() {
    return commands()
        .filter(one -> !FOREIGN.matcher(name(one)).matches())
        .flatMap(
            one ->
                one.getCommandSpec().args().stream()
                    .filter(spec -> !spec.hidden())
                    .map(spec -> new Argument(name(one), spec)));
  }

  private static boolean holdsOnlyCommands(CommandLine command) {
    return !command.getSubcommands().isEmpty()
        && command.getCommandSpec().positionalParameters().isEmpty();
  }

  private static String name(CommandLine command) {
    return command.getCommandSpec().qualifiedName().substring("martlet ".length());
  }

  private static String printed(String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Martlet.commandLine(arguments).setOut(out).setErr(out).execute(arguments))
        .as("%s", text)
        .isZero();
    return text.toString();
  }
}
