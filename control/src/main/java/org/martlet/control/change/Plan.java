package org.martlet.control.change;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.peer.Budget;
import org.martlet.control.api.PlanReport;
import org.martlet.control.layout.Forecast;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Outage;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.SchemeFit;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;

/// What `apply` would do, for the operator to confirm.
///
/// @param changes in words
/// @param steps how many times the record changes
/// @param data by ring, the bytes of one replica of all objects
/// @param meanwhile what the failure of a machine costs while the data moves
/// @param after the cluster in the end
/// @param unfit why the machines and disks would not fit a scheme
public record Plan(
    List<String> changes,
    int steps,
    Forecast forecast,
    Map<String, Long> data,
    Outage meanwhile,
    Overview after,
    List<String> unfit) {
  private static final long RATE = Budget.USUAL_RATE.bytes();

  /// @param data by ring, the bytes of one replica of all objects
  /// @throws UserMistake if the cluster cannot be as the record says
  public static Plan of(Layout layout, Map<String, Long> data, Instant now) {
    List<Layout> steps;
    try {
      steps = Steps.all(layout, now);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(e.getMessage() + ": martlet cluster show lists what is pending", e);
    }
    List<String> changes = Pending.of(layout).lines();
    return new Plan(
        changes.isEmpty() && !steps.isEmpty() ? List.of("even out the disks' shares") : changes,
        steps.size(),
        Forecast.of(layout, steps, data),
        data,
        Outage.ofMachineDuring(layout, steps),
        new Overview(steps.isEmpty() ? layout : steps.getLast()),
        SchemeFit.faults(layout, steps));
  }

  /// In words, if the disks have no room for the data in the end.
  Optional<String> lackOfRoom() {
    double fullest = after.layout().fullest(data);
    if (fullest <= 1 || forecast.bytes() == 0) {
      return Optional.empty();
    }
    long all =
        after.layout().rings().stream()
            .mapToLong(ring -> data.getOrDefault(ring.name(), 0L) * ring.width())
            .sum();
    return Optional.of(
        "there are %s of objects, and there would be room for %s: add disks first"
            .formatted(Words.size(all), Words.size(Math.round(all / fullest))));
  }

  long seconds() {
    return forecast.busiest() / RATE;
  }

  public String text() {
    Sheet sheet = new Sheet().section("Changes");
    changes.forEach(sheet::line);
    Map<String, String> cost = new LinkedHashMap<>();
    cost.put("to copy", Words.size(forecast.bytes()) + " in " + Overview.some(steps, "step"));
    cost.put(
        "time",
        seconds() < 30
            ? "less than a minute"
            : "%s at %s/s from each machine; longer while clients keep them busy"
                .formatted(Words.roughly(seconds()), Words.size(RATE)));
    if (forecast.lost() > 0) {
      cost.put(
          "LOST",
          Words.percent(forecast.lost())
              + " of the data: it has no replica left"
              + (after.layout().schemes().isEmpty() ? "" : ", or too few fragments"));
    }
    sheet.section("Cost").rows(cost);
    after.machines(sheet.section("Machines afterwards"));
    return sheet.section("The cluster afterwards").rows(after.facts()).toString();
  }

  public PlanReport report() {
    return new PlanReport(
        after.members().machines(),
        after.figures(),
        changes,
        steps,
        forecast.bytes(),
        seconds(),
        meanwhile.inWords(),
        forecast.lost());
  }
}
