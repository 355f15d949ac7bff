package org.martlet.proxyserver.service.keystore;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/// The metrics of scope keys.
record KeyMeters(MeterRegistry registry) {
  void called(String outcome) {
    calls(outcome).increment();
  }

  private Counter calls(String outcome) {
    return Counter.builder("martlet.proxy.key.manager.calls")
        .description("calls of key managers, by outcome: ok, unavailable, denied or no_key")
        .tag("outcome", outcome)
        .register(registry);
  }

  void register(StoredScopeKeys keys, KeyWatch watch) {
    calls("ok");
    Gauge.builder("martlet.proxy.scope.keys", keys, StoredScopeKeys::cached)
        .description("scope keys in the proxy's cache")
        .register(registry);
    Gauge.builder("martlet.proxy.key.problems", watch, of -> of.problems().size())
        .description("problems with key managers and scope keys; martlet status names them")
        .register(registry);
  }
}
