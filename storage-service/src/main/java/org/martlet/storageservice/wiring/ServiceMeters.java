package org.martlet.storageservice.wiring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.martlet.clusterclient.backend.AgreedReads;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.RowMajority;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.clusterclient.listing.MajorityPages;

/// The metrics of the storage service: problems with storage servers, and how it gets around them.
final class ServiceMeters {
  private static final double NANOS = 1e9;

  private final MeterRegistry registry;

  ServiceMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  void register(ErrorLimiter limiter, StorageCluster storage) {
    register(storage.withoutMajority());
    register(storage.rows());
    Gauge.builder("martlet.proxy.error.limited.devices", limiter, ErrorLimiter::limitedDevices)
        .description("devices that the proxy asks last, because they failed recently")
        .register(registry);
    FunctionCounter.builder("martlet.proxy.device.errors", limiter, ErrorLimiter::errors)
        .description("requests to devices that failed or got a server error")
        .register(registry);
  }

  void register(LeasedListings listings) {
    FunctionCounter.builder(
            "martlet.proxy.settings.unconfirmed", listings, LeasedListings::unconfirmed)
        .description("reads of an account's or container's settings that no majority confirmed")
        .register(registry);
    FunctionCounter.builder(
            "martlet.proxy.settings.wait", listings, of -> of.waited().toNanos() / NANOS)
        .description("time that changes of settings waited for the leases of other proxies")
        .baseUnit("seconds")
        .register(registry);
  }

  void register(RowMajority rows) {
    FunctionCounter.builder("martlet.proxy.rows.sent", rows, RowMajority::sent)
        .description(
            "writes whose row the proxy sent itself, because the object servers had brought it to"
                + " no majority of the container's replicas")
        .register(registry);
  }

  void register(MajorityPages pages) {
    FunctionCounter.builder("martlet.proxy.listing.reconciled", pages, MajorityPages::reconciled)
        .description("pages and counts of listings whose replicas differed, and were reconciled")
        .register(registry);
    FunctionCounter.builder("martlet.proxy.listing.copied.rows", pages, MajorityPages::copiedRows)
        .description("rows that the proxy brought from one replica to another while it read")
        .register(registry);
  }

  void register(WithoutMajority cases) {
    Gauge.builder(
            "martlet.proxy.without.majority.last", cases, of -> of.lastContinued().getEpochSecond())
        .description("when work last continued without a majority, since 1970; 0 for never")
        .baseUnit("seconds")
        .register(registry);
    for (WithoutMajority.Work work : WithoutMajority.Work.values()) {
      for (boolean wentOn : List.of(true, false)) {
        FunctionCounter.builder(
                "martlet.proxy.without.majority", cases, of -> of.count(work, wentOn))
            .description("work without a majority of the primaries: refused with 503, or continued")
            .tag("work", work.name().toLowerCase(Locale.ROOT))
            .tag("result", wentOn ? "continued" : "refused")
            .register(registry);
      }
    }
  }

  void register(AgreedReads reads) {
    FunctionCounter.builder("martlet.proxy.differing.reads", reads, AgreedReads::differing)
        .description("reads of objects whose primaries showed different states")
        .register(registry);
    for (boolean isWhole : new boolean[] {true, false}) {
      FunctionCounter.builder("martlet.proxy.write.backs", reads, of -> of.writeBacks(isWhole))
          .description(
              "how often a read had to copy an object between devices before it could answer")
          .tag("result", isWhole ? "done" : "failed")
          .register(registry);
    }
  }

  void register(FragmentCounts counts) {
    for (FragmentCounts.Event event : FragmentCounts.Event.values()) {
      String[] words = event.name().toLowerCase(Locale.ROOT).split("_", 2);
      FunctionCounter.builder("martlet.proxy.coded." + words[0] + "s", counts, of -> of.of(event))
          .description(
              words[0].equals("read")
                  ? "reads of erasure-coded bodies: direct, decoded, or failed"
                  : "uploads for erasure coding: complete, degraded, deferred (replicated for now), or failed")
          .tag("result", words[1])
          .register(registry);
    }
  }

  /// @param reads `objects`, `fragments` or `listings`
  void register(Hedging hedging, String reads) {
    hedges(hedging, reads, "sent", Hedging::sent);
    hedges(hedging, reads, "denied", Hedging::denied);
    Gauge.builder("martlet.proxy.hedge.delay", hedging, of -> of.delay().toNanos() / NANOS)
        .description("how long a read waits before it asks one more device")
        .baseUnit("seconds")
        .tag("reads", reads)
        .register(registry);
  }

  private void hedges(
      Hedging hedging, String reads, String result, ToDoubleFunction<Hedging> number) {
    FunctionCounter.builder("martlet.proxy.hedges", hedging, number)
        .description(
            "slow reads for which the proxy asked one more device, or lacked the budget to do so")
        .tags("reads", reads, "result", result)
        .register(registry);
  }
}
