package org.martlet.storageservice.keystore;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;

/// The metrics of scope keys.
public record KeyMeters(MeterRegistry registry) {
  void called(String outcome) {
    calls(outcome).increment();
  }

  private Counter calls(String outcome) {
    return Counter.builder("martlet.proxy.key.manager.calls")
        .description("calls of key managers, by outcome: ok, unavailable, denied or no_key")
        .tag("outcome", outcome)
        .register(registry);
  }

  /// @param keys empty without a master key; then all stay 0
  public void register(Optional<KeyServices> keys) {
    calls("ok");
    Gauge.builder("martlet.proxy.scope.keys", () -> keys.map(KeyServices::cached).orElse(0))
        .description("scope keys in the proxy's cache")
        .register(registry);
    Gauge.builder(
            "martlet.proxy.key.problems",
            () -> keys.map(of -> of.watch().problems().size()).orElse(0))
        .description("problems with key managers and scope keys; martlet status names them")
        .register(registry);
  }
}
