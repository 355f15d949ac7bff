package org.martlet.launcher.role;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.runtime.Readiness;

/// When the devices of a storage service let its process be ready: one must serve, and the others
/// get some time, so that a restart is usually over when the process says so.
///
/// @param opening the names of the devices that are being opened
record DeviceReadiness(String service, BooleanSupplier anyServes, Supplier<List<String>> opening) {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  void addTo(Readiness readiness) {
    readiness.add(() -> anyServes.getAsBoolean() ? Optional.empty() : whyNoneServes());
    readiness.addForAWhile(
        PATIENCE, () -> anyServes.getAsBoolean() ? beingOpened() : Optional.empty());
  }

  private Optional<String> whyNoneServes() {
    return beingOpened().or(() -> Optional.of(service + ": no device is online"));
  }

  private Optional<String> beingOpened() {
    return Optional.of(opening.get())
        .filter(names -> !names.isEmpty())
        .map(names -> service + ": devices are being opened: " + String.join(", ", names));
  }
}
