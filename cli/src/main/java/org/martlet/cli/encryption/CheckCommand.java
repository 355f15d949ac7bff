package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Overview;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet encryption check`.
@Command(
    name = "check",
    description = "Test that a proxy can unwrap every scope key, without using its cache.")
final class CheckCommand extends ScopeKeyCommand {
  @Option(names = "--json", description = "Print one JSON object, with every scope key.")
  private boolean json;

  private record Checked(List<ListedKey> keys, List<String> problems) {}

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<ListedKey> keys = api.keys(EncryptionRequests.CHECK);
    List<String> problems = api.overview(Overview.class).problems();
    if (json) {
      out.println(Json.text(new Checked(keys, problems)));
    } else {
      say(out, "unwrapped " + count(keys, key -> key.hasMaster() && key.problem().isEmpty()));
    }
    requireNoProblem(keys, problems, "not all keys can be used");
  }
}
