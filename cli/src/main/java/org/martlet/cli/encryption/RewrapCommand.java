package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.cli.user.UserApi;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Page;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/// `martlet encryption rewrap`.
@Command(
    name = "rewrap",
    description = {
      "Wrap every scope key with the newest version of the master key that the settings name.",
      "Run it after rotating a master key or changing the key manager. It touches no object, and can be repeated."
    })
final class RewrapCommand extends ScopeKeyCommand {
  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<JsonNode> pages = api.pages(EncryptionRequests.REWRAP);
    List<ListedKey> keys = api.keysIn(pages);
    say(out, "rewrapped " + count(keys, ListedKey::changed));
    requireNoProblem(
        keys,
        api.proxy().read(pages.getFirst(), Page.class).problems().orElse(List.of()),
        "the rewrap is not complete: keep the old master keys, and run it again");
    say(
        out,
        "All scope keys are up to date. Earlier backups need the old master keys: make a new one with 'martlet encryption backup'.");
  }
}
