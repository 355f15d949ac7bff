package org.martlet.cli.encryption;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Overview;
import org.martlet.storageservice.keystore.StoredScopeKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet encryption erase`.
@Command(
    name = "erase",
    description = {
      "Erase an account's scope keys, so that nobody can read its encrypted objects.",
      "Without --confirm, the command erases nothing, and only explains what would become unreadable."
    })
final class EraseCommand extends ScopeKeyCommand {
  @Parameters(paramLabel = "ACCOUNT", description = "Such as main.")
  private String account = "";

  @Option(
      names = "--confirm",
      paramLabel = "ACCOUNT",
      description = "Repeat the account's name to confirm the erasure.")
  private @Nullable String confirmed;

  /// The account as URLs name it.
  private String stored = "";

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    if (confirmed != null && !confirmed.equals(account)) {
      throw new UserMistake("--confirm names another account: nothing was erased");
    }
    stored = StorageAccounts.named(api.proxy(), account);
    // Without ids, the proxy only says whether it would refuse.
    erase(api, List.of());
    List<ListedKey> all = api.keys(EncryptionRequests.LIST);
    requireNoProblem(all, List.of(), "nothing was erased, since these keys may be the account's");
    if (all.stream().noneMatch(this::isOwn)) {
      throw refused(account + " has no scope key; martlet accounts lists the accounts");
    }
    List<ListedKey> own = all.stream().filter(this::isOwn).filter(ListedKey::hasMaster).toList();
    if (own.isEmpty()) {
      say(out, "the scope keys of " + account + " are erased already");
      return;
    }
    String usualMaster = api.overview(Overview.class).key();
    if (confirmed == null) {
      say(out, "would erase " + count(own, key -> true) + " of " + account);
      explain(all, own, usualMaster, out);
      throw refused("nothing was erased: add --confirm " + account);
    }
    List<ListedKey> done = new ArrayList<>();
    for (List<ListedKey> some : Lists.partition(own, EncryptionRequests.MAX_ERASED)) {
      done.addAll(erase(api, some));
    }
    say(
        out,
        "erased %s of %s; all proxies follow within %d seconds"
            .formatted(
                count(done, ListedKey::wasErased), account, StoredScopeKeys.RECHECK.toSeconds()));
    requireNoProblem(done, List.of(), "the erasure is not complete: run it again");
    explain(all, own, usualMaster, out);
  }

  private boolean isOwn(ListedKey key) {
    return key.belongsTo(stored);
  }

  @CanIgnoreReturnValue
  private List<ListedKey> erase(ScopeKeyApi api, List<ListedKey> keys) throws UserApi.Refused {
    List<String> ids = keys.stream().map(ListedKey::id).toList();
    return api.change(EncryptionRequests.ERASE, new EncryptionRequests.Erase(stored, ids));
  }

  private void explain(
      List<ListedKey> all, List<ListedKey> own, String usualMaster, PrintWriter out) {
    say(out, "Names, tags and objects that are not encrypted stay readable.");
    if (all.stream().anyMatch(key -> key.hasMaster() && key.belongsTo(""))) {
      say(out, "So do objects that were written with scope = \"cluster\".");
    }
    say(
        out,
        "Wrapped copies of the keys stay on disks and in backups, where their master key opens them:");
    for (String master :
        own.stream().flatMap(key -> key.master().stream()).distinct().sorted().toList()) {
      boolean isShared =
          master.equals(usualMaster)
              || all.stream()
                  .anyMatch(key -> !isOwn(key) && key.master().equals(Optional.of(master)));
      say(
          out,
          master
              + (isShared
                  ? " serves other accounts too. Rotate it, rewrap, and destroy its old versions."
                  : " wraps no key of another account. Destroy it."));
    }
    say(
        out,
        "The erasure is final only if their master keys from before any rewrap are destroyed, too.");
  }
}
