package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.control.status.Problem;
import tools.jackson.databind.JsonNode;

/// A problem and its remedy, as `martlet status --json` prints them.
record Warning(Site site, JsonNode json) {
  Problem kind() {
    return Problem.valueOf(json.path("kind").asString());
  }

  String text() {
    return json.path("problem").asString() + " -> " + json.path("advice").asString();
  }

  /// For steps that are no commands: the test does them, and names the words that ask for them.
  Warning says(String... words) {
    assertThat(text()).contains(words);
    return this;
  }

  /// The machine that it is about.
  MountedMachine machine() {
    return site.machineAt(json.path("about").asString());
  }

  /// Runs the command below the advice, on the machine where it belongs.
  String runCommand() {
    return json.path("command").isString()
        ? site.here().paste(json.path("command").asString())
        : machine().paste(json.path("local_command").asString());
  }

  /// The first command within the sentences that begins with these words.
  String command(String beginning) {
    Matcher found =
        Pattern.compile(Pattern.quote(beginning) + ".*?(?=[,.;:]( |$)|[')]| and |$)")
            .matcher(text());
    assertThat(found.find()).as("%s in: %s", beginning, text()).isTrue();
    return found.group();
  }

  @Override
  public String toString() {
    return "%s %s %s: %s"
        .formatted(json.path("level").asString(), kind(), json.path("about").asString(), text());
  }
}
