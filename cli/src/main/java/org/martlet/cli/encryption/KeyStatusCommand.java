package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.cli.move.JobReport;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Overview;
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
    ObjectNode all = api.overview(ObjectNode.class);
    Overview overview = api.proxy().read(all, Overview.class);
    List<JsonNode> pages = api.pages(EncryptionRequests.LIST);
    List<ListedKey> keys = api.keysIn(pages);
    JobReport job = EncryptJob.ifKnown(api.proxy());
    if (asJson) {
      pages.stream()
          .flatMap(page -> page.path("keys").valueStream())
          .forEach(all.putArray("keys")::add);
      all.set("stored_objects", job.fields());
      out.println(all.toPrettyString());
    } else {
      out.print(job.addTo(sheet(overview, keys), StorageAccounts.ifTold(api.proxy())));
    }
    out.flush();
    requireNoProblem(keys, overview.problems(), "'martlet encryption check' tries every scope key");
  }

  private static Sheet sheet(Overview overview, List<ListedKey> keys) {
    Sheet sheet = new Sheet().section("Settings");
    sheet.table(
        List.of(
            List.of("key", overview.key()),
            List.of("objects", overview.objects()),
            List.of("scope", overview.scope())));
    sheet.section("Master keys in use");
    Map<String, List<ListedKey>> groups =
        new TreeMap<>(
            keys.stream()
                .filter(ListedKey::hasMaster)
                .collect(
                    Collectors.groupingBy(
                        key -> key.master().orElse("") + " " + key.version().orElse(""))));
    sheet.table(groups.values().stream().map(KeyStatusCommand::row).toList());
    if (keys.isEmpty()) {
      sheet.line("none: there is no scope key yet");
    }
    if (keys.stream().anyMatch(ListedKey::wasErased)) {
      sheet.line("erased: " + count(keys, ListedKey::wasErased));
    }
    Predicate<ListedKey> isDue = key -> key.needsRewrap(overview.newestVersions());
    if (keys.stream().anyMatch(isDue)) {
      sheet.line(
          "under an old master key or version: "
              + count(keys, isDue)
              + "; run 'martlet encryption rewrap'");
    }
    Set<String> withKeys =
        keys.stream().flatMap(key -> key.account().stream()).collect(Collectors.toSet());
    List<String> idle =
        overview.accounts().stream().filter(name -> !withKeys.contains(name)).toList();
    if (!idle.isEmpty()) {
      sheet.line("in [encryption.accounts], but unused or misspelt: " + String.join(", ", idle));
    }
    return sheet;
  }

  private static List<String> row(List<ListedKey> group) {
    ListedKey first = group.getFirst();
    return List.of(
        first.master().orElse(""), first.version().orElse(""), count(group, key -> true));
  }
}
