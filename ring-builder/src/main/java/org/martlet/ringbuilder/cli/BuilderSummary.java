package org.martlet.ringbuilder.cli;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.builder.RingRelation;
import org.martlet.ringbuilder.file.BuilderFile;
import org.martlet.ringbuilder.file.RingOrigin;

/// The output of `ring-builder BUILDER`: the builder in a few lines, whether its ring is written,
/// and its devices.
record BuilderSummary(Path file, RingBuilder builder, InstantSource clock) {
  /// The state of the ring file beside a builder, in the words that scripts know from Swift's tool.
  private enum RingState {
    MISSING("missing"),
    CURRENT("up-to-date"),
    OBSOLETE("obsolete"),
    NEWER("newer"),
    FOREIGN("of another builder"),
    INVALID("invalid");

    private final String word;

    RingState(String word) {
      this.word = word;
    }

    @JsonValue
    String word() {
      return word;
    }

    static RingState of(RingRelation relation) {
      return switch (relation) {
        case CURRENT -> CURRENT;
        case OBSOLETE -> OBSOLETE;
        case NEWER -> NEWER;
        case FOREIGN -> FOREIGN;
      };
    }
  }

  private record Shown(
      String builder,
      long version,
      String id,
      int partPower,
      int partitions,
      double replicas,
      long regions,
      long zones,
      double balance,
      double dispersion,
      int minPartHours,
      long minPartSecondsLeft,
      double overload,
      ShownRing ring,
      List<DeviceTable.Row> devices) {}

  @JsonInclude(NON_NULL)
  private record ShownRing(String file, @Nullable Long version, RingState state) {}

  void show(Report report) throws RingBuilderException {
    List<RingDevice> devices = builder.devices();
    long regions = devices.stream().map(RingDevice::region).distinct().count();
    long zones = devices.stream().map(d -> List.of(d.region(), d.zone())).distinct().count();
    double balance = builder.balance();
    double dispersion = builder.dispersion();
    Duration left = builder.minPartTimeLeft(clock);
    report.line("%s, build version %d, id %s", file, builder.version(), builder.id());
    report.line(
        "%d partitions, %.6f replicas, %d regions, %d zones, %d devices, %.2f balance, %.2f"
            + " dispersion",
        builder.partitionCount(),
        builder.replicas(),
        regions,
        zones,
        devices.size(),
        balance,
        dispersion);
    report.line(
        "The minimum number of hours before a partition can be reassigned is %d (%s remaining)",
        builder.minPartHours(), Numbers.time(left));
    report.line(
        "The overload factor is %.2f%% (%.6f)", builder.overload() * 100, builder.overload());

    ShownRing ring = showRing(report);
    report.putAll(
        new Shown(
            file.toString(),
            builder.version(),
            builder.id(),
            builder.partPower(),
            builder.partitionCount(),
            builder.replicas(),
            regions,
            zones,
            balance,
            dispersion,
            builder.minPartHours(),
            left.toSeconds(),
            builder.overload(),
            ring,
            DeviceTable.rows(builder, devices)));
    DeviceTable.all(builder, report);
    next(report, ring.state());
  }

  private ShownRing showRing(Report report) throws RingBuilderException {
    Path ring = BuilderFile.ringPath(file);
    Paint paint = report.paint();
    if (!Files.exists(ring)) {
      report.text(
          paint.yellow("Ring file " + ring + " not found, probably it hasn't been written yet"));
      return new ShownRing(ring.toString(), null, RingState.MISSING);
    }
    try {
      Ring written = RingFile.read(ring);
      RingState state = RingState.of(builder.relationOf(written));
      report.text(line(paint, ring, written, state));
      return new ShownRing(ring.toString(), written.version(), state);
    } catch (RingFileException e) {
      report.text(paint.red("Ring file " + ring + " is invalid: " + e.getMessage()));
      return new ShownRing(ring.toString(), null, RingState.INVALID);
    }
  }

  private String line(Paint paint, Path ring, Ring written, RingState state) {
    return switch (state) {
      case CURRENT -> paint.green("Ring file " + ring + " is up-to-date");
      case NEWER, FOREIGN -> paint.red("Ring file " + RingOrigin.describe(ring, written, builder));
      case OBSOLETE, MISSING, INVALID -> paint.yellow("Ring file " + ring + " is obsolete");
    };
  }

  private void next(Report report, RingState state) {
    if (state == RingState.NEWER || state == RingState.FOREIGN) {
      report.next("%s", RingOrigin.remedy(file));
    } else if (builder.devices().isEmpty()) {
      report.text("There are no devices in this ring, or all devices have been deleted");
      report.next("martlet ring-builder %s add r1z1-10.0.0.1:6200/sdb 100 for each device", file);
    } else if (!builder.everRebalanced()) {
      report.next("martlet ring-builder %s rebalance", file);
    } else if (builder.rebalanceDue()) {
      report.next(
          "devices have changed: run martlet ring-builder %s rebalance (or plan, to see first what"
              + " would move)",
          file);
    } else if (state != RingState.CURRENT) {
      report.next("martlet ring-builder %s write_ring", file);
    }
  }
}
