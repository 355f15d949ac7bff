package org.martlet.keymanager;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.Secret;
import org.martlet.keymanager.KeyManagerException.Kind;
import org.martlet.keymanager.VaultHttp.Call;
import org.martlet.keymanager.VaultHttp.Reply;

/// Sends requests to Vault with Martlet's token, and logs in when it has no valid one.
///
/// - Threads: any; blocks. One logs in for all.
final class VaultSession {
  /// Between log-ins. Each costs a use of the secret id, or counts towards a lockout.
  static final Duration PAUSE = Duration.ofSeconds(5);

  private final VaultConfig.Auth auth;
  private final VaultHttp http;
  private final InstantSource clock;
  private @Nullable Secret current;
  private @Nullable Attempt last;

  private record Attempt(Secret credential, Reply reply, Instant at) {}

  VaultSession(VaultConfig config, InstantSource clock) {
    this.auth = config.auth();
    this.http = new VaultHttp(config);
    this.clock = clock;
  }

  /// If the token has ended, repeats the call once with a new one.
  Reply send(Call call) throws KeyManagerException, InterruptedException {
    Secret used = token();
    Reply reply = http.send(call, Optional.of(used));
    if (reply.status() != 403) {
      return reply;
    }
    // Vault has one status for an invalid token and for a path that the policy denies.
    if (logsIn() && http.send(Call.LOOKUP_SELF, Optional.of(used)).status() == 403) {
      forget(used);
    }
    Secret next = token();
    return next.equals(used) ? reply : http.send(call, Optional.of(next));
  }

  boolean logsIn() {
    return auth instanceof VaultConfig.LogIn;
  }

  Secret token() throws KeyManagerException, InterruptedException {
    return switch (auth) {
      case VaultConfig.Token given -> given.token().value();
      case VaultConfig.LogIn logIn -> token(logIn);
    };
  }

  private synchronized Secret token(VaultConfig.LogIn logIn)
      throws KeyManagerException, InterruptedException {
    if (current == null) {
      current = new Secret(attempt(logIn).word("/auth/client_token", Kind.DENIED));
    }
    return current;
  }

  private Reply attempt(VaultConfig.LogIn logIn) throws KeyManagerException, InterruptedException {
    Secret credential = logIn.credential().value();
    if (last != null
        && last.credential().equals(credential)
        && Duration.between(last.at(), clock.instant()).abs().compareTo(PAUSE) < 0) {
      return last.reply();
    }
    Map<String, String> fields =
        Map.of(logIn.roleField(), logIn.role(), logIn.credentialField(), credential.reveal());
    Reply reply =
        http.send(Call.post("auth/" + logIn.mount() + "/login", fields), Optional.empty());
    if (reply.status() < 500 && reply.status() != 429) {
      last = new Attempt(credential, reply, clock.instant());
    }
    return reply;
  }

  private synchronized void forget(Secret refused) {
    if (refused.equals(current)) {
      current = null;
    }
  }
}
