package org.martlet.cli.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// Estimates side by side, for people or as JSON.
///
/// @param hasFastDrive whether each machine has an SSD for indexes and listings
record PlanReport(
    Hardware hardware, Assumptions assumed, List<Estimate> estimates, boolean hasFastDrive) {
  private static final long SLOW_SECONDS = 7 * 86_400;

  String text() {
    Sheet sheet =
        new Sheet()
            .section(
                "%s with %s of %s, part power %s"
                    .formatted(
                        some(hardware.machines(), "machine"),
                        some(hardware.disks(), "disk"),
                        Words.size(hardware.diskSize()),
                        hardware.partPower()));
    List<List<String>> rows =
        List.of(
            row("", Estimate::name),
            row("usable space", one -> Words.size(Math.round(one.usable()))),
            row("on disk for each byte", one -> String.format(Locale.ROOT, "%.2f", one.overhead())),
            row("replicas of records", one -> Integer.toString(one.replicas())),
            row("data survives: disks, or machines", one -> both(one.survives())),
            row("reads go on: disks, or machines", one -> both(one.serves())),
            row(
                "  with a disk and a machine",
                one -> one.servesWithoutDiskAndMachine() ? "yes" : "no"),
            row(
                "repair of a disk",
                one -> one.replicas() == 1 ? "-" : Words.duration(Math.round(one.repairSeconds()))),
            row("yearly chance of loss", one -> chance(one.yearlyLoss())),
            row("  of a body", one -> chance(one.yearlyLossOfBodies())),
            row("  of a record", one -> chance(one.yearlyLossOfRecords())));
    sheet.table(Stream.concat(rows.stream(), fastRows().stream()).toList());
    if (!notes().isEmpty()) {
      notes().forEach(sheet.section("Notes")::line);
    }
    assumptions().forEach(sheet.section("Assumptions")::line);
    return sheet.toString();
  }

  private List<List<String>> fastRows() {
    return !hasFastDrive
        ? List.of()
        : List.of(
            row("SSD of each machine", one -> Words.size(FastDrive.of(one).bytes())),
            row(
                "  disks with their listings on it",
                one -> Integer.toString(FastDrive.of(one).listingDisks())),
            row(
                "  if lost: machine offline for",
                one -> Words.duration(FastDrive.of(one).offlineSeconds())),
            row(
                "  if lost: listings filled in",
                one -> Words.duration(FastDrive.of(one).refillSeconds())));
  }

  private List<String> assumptions() {
    List<String> all = new ArrayList<>(assumed.inWords());
    if (hasFastDrive) {
      all.add(FastDrive.assumption());
    }
    return all;
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    estimates.stream()
        .filter(one -> !one.scheme().isCopies() && !one.isCoded())
        .forEach(
            one ->
                notes.add(
                    one.name()
                        + " does not code objects of this size: they stay with their records."));
    estimates.stream()
        .filter(Estimate::overflows)
        .forEach(
            one ->
                notes.add(
                    "With %s, the disks that take over from a removed one have no room for its data, so the repair never ends. Lower --fill, or leave out --spread."
                        .formatted(one.name())));
    if (estimates.stream().anyMatch(one -> one.repairSeconds() > SLOW_SECONDS)) {
      notes.add(
          "A repair takes more than a week. Try "
              + (assumed.rates().isLimited()
                  ? "higher limits, such as --bytes-per-second"
                  : "more and smaller disks, or fewer data fragments")
              + (assumed.spreads() ? "." : ", or --spread."));
    }
    return notes;
  }

  private List<String> row(String title, Function<Estimate, String> cell) {
    return Stream.concat(Stream.of(title), estimates.stream().map(cell)).toList();
  }

  private static String both(Estimate.Tolerance tolerance) {
    return tolerance.disks() + ", or " + tolerance.machines();
  }

  private static String some(int count, String noun) {
    return Words.count(count) + " " + noun + (count == 1 ? "" : "s");
  }

  private static String chance(double chance) {
    return chance >= 0.01 ? Words.percent(chance) : String.format(Locale.ROOT, "%.1e", chance);
  }

  private record Shown(
      Input input, List<Layout> layouts, List<String> notes, List<String> assumptions) {}

  private record Input(
      int machines,
      int disks,
      long diskSize,
      int partPower,
      double fill,
      long objectSize,
      double failureRate,
      double reactionHours,
      boolean spread,
      long bytesPerSecond,
      int requestsPerSecond,
      long diskRate,
      long networkRate,
      double seekMs) {}

  private record Layout(
      String name,
      int recordReplicas,
      long usableBytes,
      double overhead,
      Estimate.Tolerance survives,
      Estimate.Tolerance serves,
      boolean servesWithoutDiskAndMachine,
      long repairSeconds,
      Loss yearlyLoss,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FastDrive fast) {
    static Layout of(Estimate one, boolean hasFastDrive) {
      return new Layout(
          one.name(),
          one.replicas(),
          Math.round(one.usable()),
          one.overhead(),
          one.survives(),
          one.serves(),
          one.servesWithoutDiskAndMachine(),
          Math.round(one.repairSeconds()),
          new Loss(one.yearlyLoss(), one.yearlyLossOfBodies(), one.yearlyLossOfRecords()),
          hasFastDrive ? FastDrive.of(one) : null);
    }
  }

  private record Loss(double any, double bodies, double records) {}

  String json() {
    Input input =
        new Input(
            hardware.machines(),
            hardware.disks(),
            hardware.diskSize(),
            hardware.partPower(),
            assumed.fill(),
            assumed.objectSize(),
            assumed.failures(),
            assumed.reactionHours(),
            assumed.spreads(),
            assumed.rates().budget(),
            assumed.rates().requests(),
            assumed.rates().disk(),
            assumed.rates().network(),
            assumed.rates().seekMillis());
    List<Layout> layouts = estimates.stream().map(one -> Layout.of(one, hasFastDrive)).toList();
    return Json.indented(new Shown(input, layouts, notes(), assumptions())) + "\n";
  }
}
