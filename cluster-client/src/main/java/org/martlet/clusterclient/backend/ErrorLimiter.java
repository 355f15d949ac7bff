package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.common.config.DurationText;
import org.martlet.common.ring.RingDevice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers which devices failed lately, so that reads ask others first, and writes do not wait
/// for them.
///
/// A device is limited after more than `limit` errors, or at once if it says that it is full or
/// offline (507). This ends when it has had no error for `interval`, as in Swift, or as soon as it
/// accepts a write. Some devices accept one write and fail the next, such as a full one. So after
/// the log has told of the end of a limit, it says nothing about the device for `interval`.
///
/// - Bounds: remembers at most [#MAX_DEVICES] devices. Beyond that it forgets everything. This
///   costs some requests to dead devices, but no correctness.
/// - Threads: any; never blocks.
public final class ErrorLimiter {
  static final int MAX_DEVICES = 20_000;

  /// Counting stops here, so that sums do not overflow.
  private static final int MOST = 1 << 29;

  private static final Logger LOG = LoggerFactory.getLogger(ErrorLimiter.class);

  private volatile Rule rule;
  private final InstantSource clock;
  private final ConcurrentHashMap<String, Errors> devices = new ConcurrentHashMap<>();
  private final LongAdder errors = new LongAdder();

  public ErrorLimiter(int limit, Duration interval, InstantSource clock) {
    this.rule = new Rule(limit, interval);
    this.clock = clock;
  }

  private record Rule(int limit, Duration interval) {}

  /// Changes the rule. Errors that were counted before still count.
  public void set(int limit, Duration interval) {
    rule = new Rule(limit, interval);
  }

  /// @param isLogged whether the log says that the device is limited
  /// @param quietUntil the log says nothing about it before this
  private record Errors(int count, Instant last, boolean isLogged, Instant quietUntil) {
    Errors plus(int more, Instant now) {
      return new Errors(Math.min(MOST, count + more), now, isLogged, quietUntil);
    }

    Errors logged() {
      return new Errors(count, last, true, quietUntil);
    }

    Errors forgiven(Instant quietIfLogged) {
      return new Errors(0, last, false, isLogged ? quietIfLogged : quietUntil);
    }
  }

  /// Whether the device has failed too often lately.
  public boolean isLimited(RingDevice device) {
    if (devices.isEmpty()) {
      return false;
    }
    String key = BackendNode.key(device);
    Errors errors = devices.get(key);
    if (errors == null) {
      return false;
    }
    if (isOver(errors, clock.instant())) {
      devices.remove(key, errors);
      return false;
    }
    return errors.count > rule.limit;
  }

  /// Counts a fault or a status of 500 and above.
  ///
  /// @param why for the log
  public void failed(RingDevice device, String why) {
    add(device, 1, why);
  }

  /// Notes that the device cannot accept anything (507).
  public void unusable(RingDevice device) {
    add(device, rule.limit + 1, "insufficient storage");
  }

  /// Notes that the device has accepted a write, which ends its limit.
  void accepted(RingDevice device) {
    if (!isLimited(device)) {
      return;
    }
    String key = BackendNode.key(device);
    Errors before = devices.get(key);
    if (before != null
        && devices.replace(key, before, before.forgiven(clock.instant().plus(rule.interval)))
        && before.isLogged) {
      LOG.info("{} accepts writes again, and is no longer error-limited", key);
    }
  }

  /// How many devices are limited now.
  public int limitedDevices() {
    Instant now = clock.instant();
    int limit = rule.limit;
    return (int)
        devices.values().stream().filter(of -> of.count > limit && !isOver(of, now)).count();
  }

  /// How many errors all devices had since the start.
  public long errors() {
    return errors.sum();
  }

  private void add(RingDevice device, int weight, String why) {
    errors.increment();
    Instant now = clock.instant();
    Rule inForce = rule;
    int limit = inForce.limit;
    if (devices.size() >= MAX_DEVICES) {
      devices.clear();
    }
    String key = BackendNode.key(device);
    Errors after =
        devices.merge(
            key,
            new Errors(weight, now, false, Instant.MIN),
            (old, added) -> isOver(old, now) ? added : old.plus(weight, now));
    boolean tells = !after.isLogged && !now.isBefore(after.quietUntil);
    if (tells && after.count <= limit) {
      LOG.info("{} failed: {} ({} of {} errors)", key, why, after.count, limit);
    } else if (tells && devices.replace(key, after, after.logged())) {
      LOG.warn(
          "{} fails too often: reads ask it last and writes do not wait for it, until it accepts a"
              + " write or has had no error for {}: {}",
          key,
          DurationText.format(inForce.interval),
          why);
    } else {
      LOG.debug("{} failed again: {}", key, why);
    }
  }

  private boolean isOver(Errors errors, Instant now) {
    return Duration.between(errors.last, now).abs().compareTo(rule.interval) > 0;
  }
}
