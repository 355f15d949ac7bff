package org.martlet.control.status;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.control.recon.ClientFigures;

/// The requests of clients to all proxies, from look to look.
///
/// - Bound: remembers the last 1,000 processes.
/// - Threads: one.
final class Traffic {
  private static final int MAX_PROCESSES = 1000;
  private static final double MOST = 0.99;
  private static final double HALF = 0.5;

  private final MeterRegistry registry;
  private final String instance;

  /// What each process had answered at the last look. Several of them can share an address.
  private final Map<String, ClientFigures> last = new LinkedHashMap<>();

  /// @param registry with the requests to the proxy of this process
  /// @param instance identifies this process
  Traffic(MeterRegistry registry, String instance) {
    this.registry = registry;
    this.instance = instance;
    since(List.of());
  }

  /// @param failed requests that got a server error
  /// @param readMillis within this time, 99 of 100 reads of objects had begun to answer; null if
  ///     there were none
  /// @param writeMillis the same for the end of writes
  record Since(
      long requests,
      long failed,
      @Nullable Long readMillis,
      @Nullable Long readMedianMillis,
      @Nullable Long writeMillis,
      @Nullable Long writeMedianMillis) {
    static Since of(ClientFigures figures) {
      return new Since(
          figures.requests(),
          figures.failed(),
          ClientFigures.quantile(figures.reads(), MOST),
          ClientFigures.quantile(figures.reads(), HALF),
          ClientFigures.quantile(figures.writes(), MOST),
          ClientFigures.quantile(figures.writes(), HALF));
    }
  }

  /// @param fault why it does not answer; null if it does
  /// @param since null without a report, which a proxy only gives to signed requests
  record OfProxy(String address, @Nullable String fault, @Nullable Since since) {}

  /// @param all requests together
  record Look(Since all, List<OfProxy> proxies) {}

  /// The requests since the last call.
  ///
  /// @param named the proxies that the cluster's file names; this one may be among them
  Look since(List<ClusterStatus.Proxy> named) {
    List<OfProxy> proxies = new ArrayList<>();
    ClientFigures all = ClientFigures.NONE;
    if (named.stream().noneMatch(proxy -> proxy.instance().equals(instance))) {
      all = since(instance, ClientFigures.of(registry));
      proxies.add(new OfProxy("this proxy", null, Since.of(all)));
    }
    for (ClusterStatus.Proxy proxy : named) {
      String address = proxy.node().address();
      ClientFigures clients = proxy.clients();
      if (clients == null) {
        proxies.add(new OfProxy(address, proxy.node().fault(), null));
      } else {
        ClientFigures since = since(proxy.instance(), clients);
        all = all.and(since);
        proxies.add(new OfProxy(address, null, Since.of(since)));
      }
    }
    return new Look(Since.of(all), proxies);
  }

  /// The next look counts nothing.
  void forget() {
    last.clear();
  }

  /// Earlier requests to a process that was not known do not count.
  private ClientFigures since(String process, ClientFigures now) {
    ClientFigures before = last.remove(process);
    last.put(process, now);
    if (last.size() > MAX_PROCESSES) {
      last.remove(last.keySet().iterator().next());
    }
    return before == null ? ClientFigures.NONE : now.since(before);
  }
}
