package org.martlet.common.job;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One line of the list of jobs and services.
///
/// - Shape: as JSON, `docs/run/jobs.md`.
///
/// @param name a word, or `KIND/ACCOUNT/...` for a job of a tenant, with the account as stored
/// @param note what it does or waits for, or its last error; may be empty
public record JobStatus(
    String name, State state, Figures progress, String note, Rate rate, Controls controls) {
  /// Where a server lists its services.
  public static final String PATH = "/recon/martlet/jobs";

  /// The name of the service that the manual calls repair.
  public static final String REPLICATION = "replication";

  /// The name of the service whose note is part of the cluster's status.
  public static final String DEAD_DISKS = "dead-disks";

  /// In the order of the attention that they need.
  public enum State {
    PAUSED,
    /// A job has ended, and objects have failed.
    FAILED,
    RUNNING,
    /// It has work, but cannot do it now.
    WAITING,
    /// A service between two passes.
    IDLE,
    DONE;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param unit of `done` and `left`, in the plural
  /// @param left null if unknown
  /// @param errors in the present or the last pass
  /// @param secondsLeft of the present pass; null without a basis for an estimate
  public record Figures(
      String unit, long done, @Nullable Long left, long errors, @Nullable Long secondsLeft) {
    public static final String BYTES = "bytes";

    /// These and the figures of the same service on another server.
    public Figures beside(Figures other) {
      return new Figures(
          unit,
          done + other.done,
          either(left, other.left, Long::sum),
          errors + other.errors,
          either(secondsLeft, other.secondsLeft, Math::max));
    }

    private static @Nullable Long either(
        @Nullable Long one, @Nullable Long other, BinaryOperator<Long> both) {
      return Stream.of(one, other).filter(Objects::nonNull).reduce(both).orElse(null);
    }
  }

  /// What operators can do.
  public record Controls(Control pause, Control rate) {}

  /// @param text if it is possible, how long it lasts; otherwise why not
  public record Control(boolean possible, String text) {
    public static final Control UNTIL_RESUMED = lasts("until you resume it, also across restarts");

    public static Control lasts(String howLong) {
      return new Control(true, howLong);
    }

    public static Control impossible(String why) {
      return new Control(false, why);
    }
  }

  /// The first part of the name, which no tenant chooses.
  public String kind() {
    return name.split("/", 2)[0];
  }
}
