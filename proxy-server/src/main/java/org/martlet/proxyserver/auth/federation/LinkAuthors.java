package org.martlet.proxyserver.auth.federation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.common.model.Sha256;
import org.martlet.proxyserver.auth.KnownUser;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.seal.SealingKeys;

/// Ties a share link to the user who made it. The link works while a local user is enabled, and has
/// the same password and the same ownership of the account, or until an external user is revoked.
///
/// - Shape: in URL-safe Base64 the login, a line feed and the SHA-256 of the user's state, sealed
///   for the account. So a link does not tell its reader who made it.
/// - Errors: a [org.martlet.storageservice.container.Failure] if the cluster does not answer.
/// - Threads: any; blocks.
public record LinkAuthors(
    ReloadableAuth users,
    Federation federation,
    Revocations revocations,
    SealingKeys keys,
    RandomGenerator random) {
  private static final String CONTEXT = "author of a share link\n";
  private static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  /// The value of `temp_url_user` for a link that this user makes now.
  public String seal(String login, String account) {
    String text = login + "\n" + state(login, account).orElse("");
    return BASE64.encode(keys.seal(text.getBytes(UTF_8), CONTEXT + account, random));
  }

  /// Whether the links of the user in a sealed text still work.
  public boolean isCurrent(String sealed, String account) {
    return BASE64.canDecode(sealed)
        && keys.open(BASE64.decode(sealed), CONTEXT + account)
            .map(text -> new String(text, UTF_8).split("\n", 2))
            .flatMap(parts -> state(parts[0], account).filter(parts[1]::equals))
            .isPresent();
  }

  private Optional<String> state(String login, String account) {
    return users
        .enabledUser(login)
        .map(user -> "local " + owns(user, account) + " " + user.mark())
        .or(
            () ->
                federation
                    .providers()
                    .providerOf(login)
                    .map(any -> revocations.begin(login.substring(login.indexOf(':') + 1))))
        .map(state -> Sha256.hex(state.getBytes(UTF_8)));
  }

  private boolean owns(KnownUser user, String account) {
    Principal who = users.principal(user.identity());
    return who.isResellerAdmin() || who.owned().contains(account);
  }
}
