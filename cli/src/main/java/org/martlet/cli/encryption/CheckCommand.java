package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.cli.user.UserApi;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Overview;
import picocli.CommandLine.Command;

/// `martlet encryption check`.
@Command(name = "check", description = "Have a proxy unwrap every scope key, past its cache.")
final class CheckCommand extends ScopeKeyCommand {
  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<ListedKey> keys = api.keys(EncryptionRequests.CHECK);
    say(out, "unwrapped " + count(keys, key -> key.hasMaster() && key.problem().isEmpty()));
    requireNoProblem(keys, api.overview(Overview.class).problems(), "not all keys can be used");
  }
}
