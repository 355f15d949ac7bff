package org.martlet.common.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// The limits of a job or a service: null for one that it does not have, 0 for any number.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Rate(
    @Nullable Long bytesPerSecond,
    @Nullable Long objectsPerSecond,
    @Nullable Long requestsPerSecond) {
  public static final Rate NONE = new Rate(null, null, null);

  /// Devices give up a body that comes too slowly.
  private static final long LEAST_BYTES = 1 << 20;

  /// These limits, with those in their place that an operator has given.
  ///
  /// @throws IllegalArgumentException with a text for the operator
  public Rate with(Rate given) {
    return new Rate(
        changed(bytesPerSecond, given.bytesPerSecond, LEAST_BYTES, "bytes"),
        changed(objectsPerSecond, given.objectsPerSecond, 1, "objects"),
        changed(requestsPerSecond, given.requestsPerSecond, 1, "requests"));
  }

  private static @Nullable Long changed(
      @Nullable Long old, @Nullable Long given, long least, String unit) {
    if (given == null) {
      return old;
    }
    if (old == null) {
      throw new IllegalArgumentException("it has no limit of " + unit + " per second");
    }
    if (given != 0 && given < least) {
      throw new IllegalArgumentException(
          "the least rates are 1 MiB, 1 object and 1 request a second; 0 is no limit");
    }
    return given;
  }
}
