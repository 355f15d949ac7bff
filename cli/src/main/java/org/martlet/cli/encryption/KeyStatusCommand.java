package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.cli.move.JobReport;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// `martlet encryption status`.
@Command(
    name = "status",
    description = "Show the settings, and which master keys and versions the scope keys need.")
final class KeyStatusCommand extends ScopeKeyCommand {
  @Option(names = "--json", description = "Print JSON, with every scope key.")
  private boolean asJson;

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    JsonNode overview = api.overview();
    List<ListedKey> keys = api.keys("GET", "/keys");
    JobReport job = EncryptJob.ifKnown(api.proxy());
    if (asJson) {
      ObjectNode all = UserApi.object();
      overview.forEachEntry(all::set);
      keys.stream().map(ListedKey::fields).forEach(all.putArray("keys")::add);
      all.set("stored_objects", job.fields());
      out.println(all.toPrettyString());
    } else {
      out.print(job.addTo(sheet(overview, keys)));
    }
    out.flush();
    requireNoProblem(
        keys, ScopeKeyApi.problemsIn(overview), "'martlet encryption check' tries every scope key");
  }

  private static Sheet sheet(JsonNode overview, List<ListedKey> keys) {
    Sheet sheet = new Sheet().section("Settings");
    sheet.table(
        Stream.of("key", "objects", "scope")
            .map(name -> List.of(name, overview.path(name).asString("")))
            .toList());
    sheet.section("Master keys in use");
    Map<String, List<ListedKey>> groups =
        new TreeMap<>(
            keys.stream()
                .filter(ListedKey::isWrapped)
                .collect(Collectors.groupingBy(key -> key.master() + " " + key.version())));
    sheet.table(groups.values().stream().map(KeyStatusCommand::row).toList());
    if (keys.isEmpty()) {
      sheet.line("none: there is no scope key yet");
    }
    if (keys.stream().anyMatch(ListedKey::isErased)) {
      sheet.line("erased: " + count(keys, ListedKey::isErased));
    }
    Predicate<ListedKey> isDue = key -> key.needsRewrap(overview.path("newest_versions"));
    if (keys.stream().anyMatch(isDue)) {
      sheet.line(
          "under an old master key or version: "
              + count(keys, isDue)
              + "; run 'martlet encryption rewrap'");
    }
    Set<String> withKeys = keys.stream().map(ListedKey::account).collect(Collectors.toSet());
    List<String> idle =
        overview
            .path("accounts")
            .valueStream()
            .map(name -> name.asString(""))
            .filter(name -> !withKeys.contains(name))
            .toList();
    if (!idle.isEmpty()) {
      sheet.line("in [encryption.accounts], but unused or misspelt: " + String.join(", ", idle));
    }
    return sheet;
  }

  private static List<String> row(List<ListedKey> group) {
    return List.of(
        group.getFirst().master(), group.getFirst().version(), count(group, key -> true));
  }
}
