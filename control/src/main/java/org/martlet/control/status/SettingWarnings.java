package org.martlet.control.status;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.common.config.SettingKey;
import org.martlet.control.settings.MachineSettings;
import org.martlet.control.settings.SettingScope;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.settings.SettingsOverview.Row;
import org.martlet.control.settings.SettingsReport;
import org.martlet.control.status.ClusterStatus.Level;

/// Tells of machines that do not run with the same settings, or whose home has damaged files.
record SettingWarnings(MachineSettings machines, Findings found) {
  private static final int NAMED = 20;

  void find() {
    for (SettingsOverview.Refusal refusal : machines.refusals()) {
      found.add(
          Problem.SETTINGS_REFUSED,
          Level.WARNING,
          refusal.machine(),
          "it keeps earlier settings, since it cannot use the cluster's: "
              + refusal.reason().replace('\n', ' '),
          Remedy.of(
              "give that machine what they need, or correct them with martlet config set; it tries again by itself"));
    }
    machines.reports().forEach(this::damage);
    differences();
    restarts();
  }

  private void damage(String machine, SettingsReport report) {
    if (!report.damage().isEmpty()) {
      found.add(
          Problem.HOME_FILE_DAMAGED,
          Level.CRITICAL,
          machine,
          String.join("; ", report.damage()),
          Remedy.of(
              "make a backup on another machine, or take your last one. On this machine, stop the server, move these files out of the home, and run martlet cluster restore BACKUP. Then copy your own settings and newer keys from the old files"));
    }
  }

  /// A machine that refuses the cluster's settings has its warning already.
  private void differences() {
    MachineSettings taking =
        new MachineSettings(Maps.filterValues(machines.reports(), one -> one.refusal().isEmpty()));
    Set<SettingKey> overridden = taking.keys(SettingsReport.Setting::overrides);
    Set<SettingKey> own = new HashSet<>(taking.keys(one -> one.source().isOwn()));
    own.removeIf(key -> !SettingScope.mustAgree(key) && !overridden.contains(key));
    if (own.isEmpty()) {
      return;
    }
    List<String> differing = new ArrayList<>();
    Findings.grouped(taking.rows(own::contains).stream(), Row::key)
        .forEach(
            (key, rows) -> {
              boolean isHiddenEverywhere = rows.stream().allMatch(Row::overrides);
              if (isHiddenEverywhere || rows.stream().map(Row::value).distinct().count() > 1) {
                differing.add("%s (%s)".formatted(key, Findings.some(withOwnValue(rows))));
              }
            });
    if (!differing.isEmpty()) {
      found.add(
          Problem.SETTINGS_DIFFER,
          Level.NOTE,
          "settings",
          "machines have values of their own for "
              + String.join(", ", Iterables.limit(differing, NAMED))
              + (differing.size() > NAMED ? ", and more" : ""),
          Remedy.anywhere(
              "unless that is meant, set each with martlet config set, and remove it from the machines' files and variables; this shows them",
              "martlet config list"));
    }
  }

  private static List<String> withOwnValue(List<Row> rows) {
    return rows.stream()
        .filter(row -> row.source().isOwn())
        .flatMap(row -> row.machines().stream())
        .toList();
  }

  private void restarts() {
    Set<SettingKey> keys = machines.keys(SettingsReport.Setting::needsRestart);
    if (keys.isEmpty()) {
      return;
    }
    List<Row> waiting = machines.rows(keys::contains).stream().filter(Row::needsRestart).toList();
    if (!waiting.isEmpty()) {
      found.add(
          Problem.RESTART_NEEDED,
          Level.NOTE,
          Findings.some(waiting.stream().flatMap(row -> row.machines().stream()).toList()),
          "changed settings wait for a restart: "
              + Findings.some(waiting.stream().map(Row::key).toList()),
          Remedy.of(
              "restart one machine after the other, each when martlet cluster may-stop agrees"));
    }
  }
}
