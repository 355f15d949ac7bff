package org.martlet.proxyserver.swift.rules;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Sleeper;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.swift.Destination;
import org.martlet.proxyserver.swift.Router;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// Slows down clients that change or list containers too fast. A request that would have to wait
/// too long gets 498.
///
/// Each proxy counts only its own requests.
///
/// - Source: Swift's documentation of its ratelimit.
public final class RateLimits implements Filter, Rule {
  private static final int MAX_REMEMBERED = 100_000;
  private static final Set<String> MAKING = Set.of("PUT", "DELETE");
  private static final Set<String> CHANGING = Set.of("PUT", "DELETE", "POST");

  private final Config config;
  private final InfoCache info;
  private final Ticker ticker;
  private final Sleeper pause;
  private final Cache<String, Turn> turns;

  /// @param accountRate containers that one account may create and delete per second; 0 for no
  ///     limit
  /// @param writes limits for writes to one container's objects
  /// @param listings limits for listings of one container
  /// @param maxSleep requests that would have to wait longer are refused
  /// @param buffer the longest pause that a later burst can make up for
  /// @param free accounts that are not limited
  /// @param refused accounts whose requests are always refused
  public record Config(
      double accountRate,
      RateCurve writes,
      RateCurve listings,
      Duration maxSleep,
      Duration buffer,
      Set<String> free,
      Set<String> refused) {
    public static Config read(ConfigTable table) {
      return new Config(
          table.decimal("account_ratelimit", 0, 0, 1e6),
          RateCurve.parse("container_ratelimits", table.texts("container_ratelimits", List.of())),
          RateCurve.parse(
              "container_listing_ratelimits",
              table.texts("container_listing_ratelimits", List.of())),
          table.duration("max_sleep_time", Duration.ofMinutes(1)),
          table.duration("rate_buffer", Duration.ofSeconds(5)),
          Set.copyOf(table.texts("account_whitelist", List.of())),
          Set.copyOf(table.texts("account_blacklist", List.of())));
    }

    /// A curve in the form for `/info`: pairs of size and rate.
    public static List<List<Number>> shown(RateCurve curve) {
      return curve.points().stream()
          .map(point -> List.<Number>of(point.size(), point.rate()))
          .toList();
    }

    boolean isOn() {
      return accountRate > 0 || !writes.isEmpty() || !listings.isEmpty() || !refused.isEmpty();
    }
  }

  /// The time when the next request of a kind may run.
  private static final class Turn {
    private long due;

    private Turn(long now) {
      this.due = now;
    }

    /// @return nanoseconds to wait; if more than `max`, the request is not counted
    synchronized long take(long now, long interval, long buffer, long max) {
      if (now - due > buffer) {
        due = now;
      }
      long wait = due - now;
      if (wait <= max) {
        due += interval;
      }
      return wait;
    }
  }

  private record Limit(String key, double rate) {}

  public RateLimits(Config config, InfoCache info, Ticker ticker, Sleeper pause) {
    this.config = config;
    this.info = info;
    this.ticker = ticker;
    this.pause = pause;
    this.turns =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_REMEMBERED)
            .expireAfterAccess(config.maxSleep().plus(config.buffer()))
            .ticker(ticker)
            .build();
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (config.isOn()) {
      Optional<ObjectPath> path = path(request);
      if (path.isPresent()) {
        Optional<Destination> to = Destination.of(request);
        limit(
            to.filter(Destination::isRename).isPresent() ? "DELETE" : request.method(), path.get());
        if (to.isPresent()) {
          limit("PUT", to.get().path());
        }
      }
    }
    return next.handle(request);
  }

  @Override
  public void check(String method, ObjectPath path) throws InterruptedException {
    if (config.isOn()) {
      limit(method, path);
    }
  }

  private static Optional<ObjectPath> path(RequestContext request) {
    try {
      return Optional.of(Router.parse(request.rawPath()));
    } catch (ApiException e) {
      // The router answers this request with the proper error.
      return Optional.empty();
    }
  }

  private void limit(String method, ObjectPath path) throws InterruptedException {
    if (config.refused().contains(path.account())) {
      throw new ApiException(497, "Your account has been blacklisted");
    }
    if (config.free().contains(path.account())) {
      return;
    }
    Optional<Limit> limit = limitOf(method, path).filter(of -> !Double.isInfinite(of.rate));
    if (limit.isPresent()) {
      await(limit.get());
    }
  }

  private Optional<Limit> limitOf(String method, ObjectPath path) {
    if (path.container() == null) {
      return Optional.empty();
    }
    String container = path.account() + "/" + path.container();
    if (path.object() != null) {
      return CHANGING.contains(method) && !config.writes().isEmpty()
          ? Optional.of(new Limit("w " + container, config.writes().rate(size(path))))
          : Optional.empty();
    }
    if (method.equals("GET") && !config.listings().isEmpty()) {
      return Optional.of(new Limit("l " + container, config.listings().rate(size(path))));
    }
    return MAKING.contains(method) && config.accountRate() > 0
        ? Optional.of(new Limit("a " + path.account(), config.accountRate()))
        : Optional.empty();
  }

  private long size(ObjectPath path) {
    try {
      return info.containerOf(path).objects();
    } catch (Failure unknown) {
      return 0;
    }
  }

  private void await(Limit limit) throws InterruptedException {
    long now = ticker.read();
    Turn turn = turns.asMap().computeIfAbsent(limit.key, key -> new Turn(now));
    long max = config.maxSleep().toNanos();
    long wait = turn.take(now, (long) (1e9 / limit.rate), config.buffer().toNanos(), max);
    if (wait > max) {
      throw new ApiException(498, "Slow down");
    }
    if (wait > 0) {
      pause.sleep(Duration.ofNanos(wait));
    }
  }
}
