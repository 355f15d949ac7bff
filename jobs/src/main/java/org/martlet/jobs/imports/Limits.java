package org.martlet.jobs.imports;

import java.util.Optional;
import org.martlet.storageservice.container.Failure;

/// How hard an import may work. The rates hold for the whole cluster; 0 is no limit.
///
/// @param transfers names at once, in each proxy
public record Limits(int transfers, long bytesPerSecond, long objectsPerSecond) {
  static final Limits USUAL = new Limits(16, 0, 0);
  private static final int MAX_TRANSFERS = 128;
  private static final int MAX_PROXIES = 32;
  private static final long LEAST_BYTES = 1 << 20;

  /// The rate that a long body gets before another one runs beside it: devices give up slow ones.
  static final long STREAM_BYTES = 4 << 20;

  /// What an operator gives. The rest stays as it is.
  public record LimitChange(
      Optional<Integer> transfers, Optional<Long> bytesPerSecond, Optional<Long> objectsPerSecond) {
    public static final LimitChange NONE =
        new LimitChange(Optional.empty(), Optional.empty(), Optional.empty());

    /// What is wrong with it, for the operator.
    public Optional<String> mistake() {
      if (transfers.filter(n -> n < 1 || n > MAX_TRANSFERS).isPresent()) {
        return Optional.of("The transfers must be from 1 to " + MAX_TRANSFERS + ".");
      }
      return bytesPerSecond.filter(n -> n != 0 && n < LEAST_BYTES).isPresent()
              || objectsPerSecond.orElse(0L) < 0
          ? Optional.of("The least rates are 1 MiB and 1 object a second; 0 is no limit.")
          : Optional.empty();
    }
  }

  Limits with(LimitChange given) {
    if (given.mistake().isPresent()) {
      throw new Failure(Failure.Kind.INVALID, given.mistake().get());
    }
    return new Limits(
        given.transfers.orElse(transfers),
        given.bytesPerSecond.orElse(bytesPerSecond),
        given.objectsPerSecond.orElse(objectsPerSecond));
  }

  /// How many proxies can share these rates.
  int proxies() {
    return Math.min(
        shares(bytesPerSecond, STREAM_BYTES, MAX_PROXIES),
        shares(objectsPerSecond, 1, MAX_PROXIES));
  }

  /// How many long bodies can share the rate.
  int streams() {
    return shares(bytesPerSecond, STREAM_BYTES, transfers);
  }

  private static int shares(long rate, long each, int most) {
    return rate == 0 ? most : Math.clamp(rate / each, 1, most);
  }

  Limits dividedBy(int proxies) {
    return new Limits(
        transfers, Math.ceilDiv(bytesPerSecond, proxies), Math.ceilDiv(objectsPerSecond, proxies));
  }
}
