package org.martlet.identity.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.identity.RefusedCredential;

/// Binds as `bind_dn`, so that an outdated password causes one failure, however many users log in.
///
/// - Threads: any; blocks. Unless a bind has just succeeded, one tries at a time.
final class SearchUser {
  private static final Duration JUST = Duration.ofMillis(100);

  private final LdapServers servers;
  private final InstantSource clock;
  private final RefusedCredential credential;

  /// By server, so that a silent one does not hold up the others.
  private final Map<String, ReentrantLock> turns = new ConcurrentHashMap<>();

  private volatile Instant accepted = Instant.EPOCH;

  SearchUser(LdapServers servers, InstantSource clock) {
    this.servers = servers;
    this.clock = clock;
    this.credential = new RefusedCredential(clock);
  }

  boolean isRefused() {
    return credential.pause().isPresent();
  }

  void checkNotRefused() throws IOException {
    Optional<String> pause = credential.pause();
    if (pause.isPresent()) {
      throw refusal(pause.get());
    }
  }

  void bind(LDAPConnection connection) throws LDAPException, IOException {
    if (servers.bindDn().isEmpty()) {
      return;
    }
    ReentrantLock trying =
        turns.computeIfAbsent(connection.getHostPort(), any -> new ReentrantLock());
    takeTurn(trying);
    try {
      if (Duration.between(accepted, clock.instant()).abs().compareTo(JUST) >= 0) {
        attempt(connection);
        return;
      }
    } finally {
      trying.unlock();
    }
    attempt(connection);
  }

  private void takeTurn(ReentrantLock trying) throws IOException {
    try {
      if (!trying.tryLock(servers.link().timeout().toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException("no response to an earlier bind within the timeout");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the proxy is stopping");
    }
  }

  private void attempt(LDAPConnection connection) throws LDAPException, IOException {
    checkNotRefused();
    try {
      connection.bind(servers.bindDn(), servers.bindPassword().reveal());
      credential.accepted();
      accepted = clock.instant();
    } catch (LDAPException e) {
      // The second is how 389 Directory Server says that the account is locked.
      if (e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)
          || e.getResultCode().equals(ResultCode.CONSTRAINT_VIOLATION)) {
        throw refusal(credential.refused());
      }
      throw e;
    }
  }

  private static IOException refusal(String pause) {
    return new IOException(
        "it refuses bind_dn with bind_password. " + pause + "; after a reload, it tries at once");
  }
}
