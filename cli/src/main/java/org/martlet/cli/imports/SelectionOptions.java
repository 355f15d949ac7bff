package org.martlet.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.jobs.imports.Selection;
import picocli.CommandLine.Option;

/// Chooses among the buckets that are open for an import.
final class SelectionOptions {
  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "Only the buckets of this account here.")
  private Optional<String> account = Optional.empty();

  @Option(
      names = "--bucket",
      paramLabel = GivenBucket.LABEL,
      description = "Only this bucket; can be repeated. Default: all that are open.")
  private List<String> buckets = new ArrayList<>();

  /// Refuses a name that selects nothing.
  Selection checked(ImportApi api) throws Refused {
    if (account.filter(String::isEmpty).isPresent()) {
      throw new UserMistake("--account is empty");
    }
    List<GivenBucket> names =
        buckets.stream().map(text -> GivenBucket.parse(text, account.orElse(null))).toList();
    if (names.stream().map(GivenBucket::account).distinct().count() > 1) {
      throw new UserMistake("name the same account for each --bucket, or none");
    }
    String whose =
        names.stream()
            .flatMap(name -> name.account().stream())
            .findFirst()
            .or(() -> account)
            .orElse("");
    List<String> plain = names.stream().map(GivenBucket::bucket).toList();
    Set<String> unknown = new TreeSet<>(plain);
    if (!unknown.isEmpty()) {
      api.buckets().forEach(open -> unknown.remove(open.names().bucket()));
    }
    if (!unknown.isEmpty()) {
      throw new Refused(
          404,
          Sheet.shown(
              "Not being imported from " + api.remote() + ": " + String.join(", ", unknown)));
    }
    return new Selection(whose, plain);
  }
}
