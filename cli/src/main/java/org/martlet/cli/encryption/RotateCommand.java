package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Rotate;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Rotated;
import org.martlet.storageservice.keystore.StoredScopeKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet encryption rotate`.
@Command(
    name = "rotate",
    description = {
      "Give new objects a new scope key.",
      "Stored objects keep theirs. For master keys, see rewrap."
    })
final class RotateCommand extends ScopeKeyCommand {
  @Parameters(paramLabel = "ACCOUNT", arity = "0..1", description = "Such as main.")
  private @Nullable String account;

  @Option(names = "--all", description = "All accounts.")
  private boolean all;

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    if (all == (account != null)) {
      throw new UserMistake("name either an ACCOUNT or --all");
    }
    String stored = account == null ? "" : StorageAccounts.named(api.proxy(), account);
    Function<JsonNode, Rotated> read = page -> api.proxy().read(page, Rotated.class);
    Rotate body = new Rotate(stored, all);
    long scopes =
        api.pages(EncryptionRequests.ROTATE, body, read.andThen(Rotated::next)).stream()
            .map(read)
            .mapToLong(Rotated::scopes)
            .sum();
    if (scopes == 0
        && !all
        && api.keys(EncryptionRequests.LIST).stream().noneMatch(key -> key.belongsTo(stored))) {
      throw refused(account + " has no scope key; martlet accounts lists the accounts");
    }
    say(
        out,
        "rotated %s %s: the next write to a scope makes its new key, and all proxies follow within %d seconds"
            .formatted(
                Words.count(scopes),
                scopes == 1 ? "scope" : "scopes",
                StoredScopeKeys.RECHECK.toSeconds()));
  }
}
