package org.martlet.replicator.run;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The numbers of one [FragmentStatus] as metrics.
record FragmentMeters(MeterRegistry metrics, Tags tags, Supplier<Optional<FragmentStatus>> status) {
  void register() {
    for (FragmentStatus.State state : FragmentStatus.State.values()) {
      gauge("bodies", of -> of.bodiesIn(state))
          .tag("state", state.name().toLowerCase(Locale.ROOT))
          .description(
              "coded bodies by the fragments within reach; of devices that reach each other, one counts each body")
          .register(metrics);
    }
    Gauge.builder(
            "martlet.replication.fragments.reached.ratio",
            () -> status.get().map(FragmentStatus::reached).orElse(Double.NaN))
        .tags(tags)
        .description(
            "share of the primaries of the device's partitions that its count of bodies has reached; NaN if it has none")
        .register(metrics);
    gauge("fragments.left", FragmentStatus::left)
        .description("fragments that the device has yet to get or to hand over")
        .register(metrics);
    gauge("fragments.eta", of -> of.eta().map(eta -> (double) eta.toSeconds()).orElse(Double.NaN))
        .description("estimated time until no fragment is left; NaN if it is unknown")
        .baseUnit("seconds")
        .register(metrics);
    counter("copied", "fragments that the device has fetched or sent", of -> of.done().copied());
    counter(
        "rebuilt", "fragments that the device has computed from others", of -> of.done().rebuilt());
    counter(
        "handed.over",
        "fragments that the device has left to their primaries",
        of -> of.done().handedOver());
  }

  private Gauge.Builder<?> gauge(String name, ToDoubleFunction<FragmentStatus> number) {
    return Gauge.builder("martlet.replication." + name, () -> read(number)).tags(tags);
  }

  private void counter(String name, String description, ToDoubleFunction<FragmentStatus> number) {
    FunctionCounter.builder("martlet.replication.fragments." + name, this, of -> read(number))
        .description(description)
        .tags(tags)
        .register(metrics);
  }

  private double read(ToDoubleFunction<FragmentStatus> number) {
    return status.get().map(number::applyAsDouble).orElse(0.0);
  }
}
