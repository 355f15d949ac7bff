package org.martlet.proxyserver;

import java.util.Map;
import java.util.Optional;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.storageservice.remote.Remotes;
import org.martlet.storageservice.seal.SealCheck;
import org.martlet.storageservice.sync.Realms.RealmInfo;
import org.martlet.storageservice.wiring.StorageService;

/// Lists every lasting kind of entry that the cluster seals, for a [SealCheck]. Sessions end by
/// themselves, and each machine reports on the cluster's settings.
record SealedEntries(StoredIdentities identities, StorageService services) {
  private static final int PAGE = 256;

  Map<String, SealCheck.Source> sources() {
    return Map.of(
        "access keys", after -> identities.keys().seals(after, PAGE),
        "identity policies of accounts", after -> identities.policies().seals(after, PAGE),
        "users", this::users,
        "remotes", this::remotes,
        "realms",
            after ->
                SealCheck.Page.of(
                    services.realms().list(),
                    RealmInfo::name,
                    RealmInfo::usable,
                    Optional.empty()));
  }

  private SealCheck.Page users(String after) throws InterruptedException {
    StoredUsers.Page page = identities.users().list("", after, PAGE);
    return SealCheck.Page.of(
        page.users(), one -> one.user().login(), StoredUsers.Listed::isValid, page.next());
  }

  private SealCheck.Page remotes(String after) throws InterruptedException {
    var page = services.remotes().list(after, PAGE);
    return SealCheck.Page.of(
        page.found(), Remotes.RemoteInfo::name, Remotes.RemoteInfo::usable, page.last());
  }
}
