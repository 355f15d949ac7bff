package org.martlet.keymanager;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.DurationText;
import org.martlet.common.config.Secret;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Failures;
import org.martlet.keymanager.KeyManagerException.Kind;
import org.martlet.keymanager.VaultHttp.Call;
import org.martlet.keymanager.VaultHttp.Reply;

/// Logs in, but does not soon repeat what Vault has refused: its user lockout locks an AppRole,
/// which all proxies share, after five wrong secret ids without 15 quiet minutes between them.
///
/// - Threads: one at a time; blocks.
/// - Source: "User lockout" in the documents of Vault and OpenBao.
final class VaultLogIn {
  /// It doubles with each refusal, so that several proxies leave quiet times, too.
  private static final ExponentialBackoff AFTER_WRONG_SECRET =
      new ExponentialBackoff(Duration.ofMinutes(20), Duration.ofMinutes(320));

  /// Attempts do not prolong a lock.
  private static final Duration WHILE_LOCKED = Duration.ofMinutes(1);

  private final VaultConfig.LogIn method;
  private final VaultHttp http;
  private final InstantSource clock;
  private @Nullable Refusal last;

  /// @param wrong how often Vault has called this credential wrong
  private record Refusal(
      Secret credential, Kind kind, String message, Instant at, Duration pause, int wrong) {
    KeyManagerException failure() {
      return new KeyManagerException(kind, message);
    }
  }

  VaultLogIn(VaultConfig.LogIn method, VaultHttp http, InstantSource clock) {
    this.method = method;
    this.http = http;
    this.clock = clock;
  }

  VaultToken newToken() throws KeyManagerException, InterruptedException {
    Secret credential = method.credential().value();
    Instant now = clock.instant();
    int wrong = 0;
    if (last != null && last.credential.equals(credential)) {
      if (Duration.between(last.at, now).abs().compareTo(last.pause) < 0) {
        throw last.failure();
      }
      wrong = last.wrong;
    }
    Map<String, String> fields =
        Map.of(method.roleField(), method.role(), method.credentialField(), credential.reveal());
    Reply reply =
        http.send(Call.post("auth/" + method.mount() + "/login", fields), Optional.empty());
    try {
      Secret token = new Secret(reply.word("/auth/client_token", Kind.DENIED));
      last = null;
      return new VaultToken(token, reply.json().path("auth"), now);
    } catch (KeyManagerException e) {
      if (reply.status() >= 500 || reply.status() == 429) {
        throw e;
      }
      last = refusal(credential, reply, e, wrong);
    }
    throw last.failure();
  }

  private Refusal refusal(Secret credential, Reply reply, KeyManagerException e, int wrong) {
    Instant now = clock.instant();
    if (e.kind() != Kind.DENIED || !method.locksOut()) {
      return new Refusal(credential, e.kind(), Failures.reason(e), now, VaultSession.PAUSE, wrong);
    }
    if (reply.status() != 400) {
      String message =
          reply
              + ": Vault's user lockout may have locked the role after wrong secret ids. Wait until"
              + " it ends, or unlock the role: see 'vault read sys/locked-users'. Else check"
              + " auth_mount and namespace";
      return new Refusal(credential, e.kind(), message, now, WHILE_LOCKED, wrong);
    }
    Duration pause = AFTER_WRONG_SECRET.pause(wrong);
    String message =
        reply
            + ": check role_id, and whether the secret id has expired or is used up. To avoid"
            + " Vault's user lockout, the next log-in waits for another secret id, or for "
            + DurationText.format(pause);
    return new Refusal(credential, e.kind(), message, now, pause, wrong + 1);
  }
}
