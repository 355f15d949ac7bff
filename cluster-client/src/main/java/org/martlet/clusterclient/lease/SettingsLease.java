package org.martlet.clusterclient.lease;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Leases;

/// A service's lease on the settings by which it works. It is taken and renewed when somebody asks
/// for it, and ends for good when the settings have changed or no majority confirms them.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
/// - Threads: any; blocks while it renews.
public final class SettingsLease {
  /// Requests need most of the term to reach their devices.
  private static final long RENEW_BELOW = Leases.TERM.toNanos() * 3 / 4;

  private final LeasedListings listings;
  private final ObjectPath path;
  private final Predicate<Headers> areSame;
  private final Ticker clock;
  private long end;
  private volatile boolean hasEnded;

  /// @param areSame whether settings are those by which the service has judged
  public SettingsLease(
      LeasedListings listings, ObjectPath path, Predicate<Headers> areSame, Ticker clock) {
    this.listings = listings;
    this.path = path;
    this.areSame = areSame;
    this.clock = clock;
    this.end = clock.read();
  }

  /// For how long no change of the settings can be acknowledged; zero or less if one may have been.
  public Duration remaining() {
    long wanted = clock.read() + RENEW_BELOW;
    synchronized (this) {
      if (!hasEnded && end - wanted < 0) {
        renew();
      }
      return hasEnded ? Duration.ZERO : Duration.ofNanos(end - clock.read());
    }
  }

  /// Whether a renewal has failed. It sends nothing.
  public boolean hasEnded() {
    return hasEnded;
  }

  private void renew() {
    long asked = clock.read();
    try {
      Settings found = listings.settings(path, true);
      hasEnded = !found.isConfirmed() || !found.exists() || !areSame.test(found.headers());
      if (found.basis() == Settings.Basis.MAJORITY) {
        end = asked + Leases.TERM.toNanos();
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      hasEnded = true;
    }
  }
}
