package org.martlet.cli.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// Estimates side by side, for people or as JSON.
record PlanReport(Hardware hardware, Assumptions assumed, List<Estimate> estimates) {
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
    sheet.table(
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
            row("  of a record", one -> chance(one.yearlyLossOfRecords()))));
    if (!notes().isEmpty()) {
      notes().forEach(sheet.section("Notes")::line);
    }
    assumed.inWords().forEach(sheet.section("Assumptions")::line);
    return sheet.toString();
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
      Loss yearlyLoss) {
    static Layout of(Estimate one) {
      return new Layout(
          one.name(),
          one.replicas(),
          Math.round(one.usable()),
          one.overhead(),
          one.survives(),
          one.serves(),
          one.servesWithoutDiskAndMachine(),
          Math.round(one.repairSeconds()),
          new Loss(one.yearlyLoss(), one.yearlyLossOfBodies(), one.yearlyLossOfRecords()));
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
    List<Layout> layouts = estimates.stream().map(Layout::of).toList();
    return Json.indented(new Shown(input, layouts, notes(), assumed.inWords())) + "\n";
  }
}
