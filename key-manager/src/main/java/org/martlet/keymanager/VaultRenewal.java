package org.martlet.keymanager;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.config.Secret;
import org.martlet.common.runtime.Failures;
import org.martlet.keymanager.KeyManagerException.Kind;
import org.martlet.keymanager.VaultHttp.Call;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Renews the token when half of its time has passed. Proxies cache their scope keys, so hours may
/// go by without a call, and a token that has expired cannot be renewed.
///
/// - Threads: one of its own.
final class VaultRenewal implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(VaultRenewal.class);
  private static final Duration LONGEST = Duration.ofHours(1);

  private final String name;
  private final VaultSession session;
  private final InstantSource clock;
  private @Nullable Secret renewed;
  private @Nullable Secret warnedOf;
  private Instant due = Instant.MIN;

  /// Why the last attempt has failed; null if it has not.
  private @Nullable String failure;

  VaultRenewal(String name, VaultSession session, InstantSource clock) {
    this.name = name;
    this.session = session;
    this.clock = clock;
  }

  @Override
  public void run() {
    try {
      while (true) {
        Thread.sleep(Duration.ofSeconds(1));
        renewIfDue();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  void renewIfDue() throws InterruptedException {
    Instant now = clock.instant();
    if (failure != null && now.isBefore(due)) {
      return;
    }
    try {
      if (session.logsIn()) {
        session.keepLoggedIn();
      } else {
        Secret token = session.token();
        if (!token.equals(renewed) || !now.isBefore(due)) {
          due = now.plus(Comparators.min(renew(token), LONGEST));
          renewed = token;
        }
      }
      failure = null;
    } catch (KeyManagerException e) {
      String reason = Failures.reason(e);
      if (failure == null || (e.kind() == Kind.DENIED && !reason.equals(failure))) {
        LOG.warn("key manager {}: cannot get or renew its token: {}", name, reason);
      }
      failure = reason;
      due = now.plus(VaultSession.PAUSE);
    }
  }

  /// Renews a token that the operator supplies.
  ///
  /// @return the time until the next renewal
  private Duration renew(Secret token) throws KeyManagerException, InterruptedException {
    VaultHttp.Reply reply = session.send(Call.LOOKUP_SELF);
    JsonNode about = reply.body(Kind.DENIED).path("data");
    long left =
        about
            .path("ttl")
            .longValueOpt()
            .orElseThrow(() -> reply.unavailable(", but without a ttl"));
    if (!about.hasNonNull("expire_time")) {
      return LONGEST;
    }
    boolean isRenewable = about.path("renewable").asBoolean(false);
    if (isRenewable) {
      left =
          session
              .send(Call.post("auth/token/renew-self", Map.of()))
              .body(Kind.DENIED)
              .at("/auth/lease_duration")
              .asLong(0);
    }
    boolean ends = !isRenewable || left < about.path("creation_ttl").asLong(0);
    if (ends && !token.equals(warnedOf)) {
      warnedOf = token;
      LOG.warn(
          "key manager {}: its token ends in {} s, and Vault will not extend it:"
              + " replace it in time, or use a periodic token or AppRole",
          name,
          left);
    }
    return Duration.ofSeconds(Math.max(left, 0) / 2);
  }
}
