package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.cli.user.UserApi;
import picocli.CommandLine.Command;

/// `martlet encryption check`.
@Command(name = "check", description = "Have a proxy unwrap every scope key, past its cache.")
final class CheckCommand extends ScopeKeyCommand {
  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<ListedKey> keys = api.keys("GET", "/check");
    say(out, "unwrapped " + count(keys, key -> key.isWrapped() && key.problem().isEmpty()));
    requireNoProblem(keys, ScopeKeyApi.problemsIn(api.overview()), "not all keys can be used");
  }
}
