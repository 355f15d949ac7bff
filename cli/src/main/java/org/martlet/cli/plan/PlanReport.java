package org.martlet.cli.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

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
          "A repair takes more than a week. Try higher rates, such as --bytes-per-second"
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

  String json() {
    ObjectNode root = JsonMapper.shared().createObjectNode();
    root.putObject("input")
        .put("machines", hardware.machines())
        .put("disks", hardware.disks())
        .put("disk_size", hardware.diskSize())
        .put("part_power", hardware.partPower())
        .put("fill", assumed.fill())
        .put("object_size", assumed.objectSize())
        .put("failure_rate", assumed.failures())
        .put("reaction_hours", assumed.reactionHours())
        .put("spread", assumed.spreads())
        .put("bytes_per_second", assumed.rates().budget())
        .put("requests_per_second", assumed.rates().requests())
        .put("disk_rate", assumed.rates().disk())
        .put("network_rate", assumed.rates().network());
    ArrayNode layouts = root.putArray("layouts");
    for (Estimate one : estimates) {
      layouts
          .addObject()
          .put("name", one.name())
          .put("record_replicas", one.replicas())
          .put("usable_bytes", Math.round(one.usable()))
          .put("overhead", one.overhead())
          .putPOJO("survives", one.survives())
          .putPOJO("serves", one.serves())
          .put("serves_without_disk_and_machine", one.servesWithoutDiskAndMachine())
          .put("repair_seconds", Math.round(one.repairSeconds()))
          .putObject("yearly_loss")
          .put("any", one.yearlyLoss())
          .put("bodies", one.yearlyLossOfBodies())
          .put("records", one.yearlyLossOfRecords());
    }
    root.putPOJO("notes", notes()).putPOJO("assumptions", assumed.inWords());
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n";
  }
}
