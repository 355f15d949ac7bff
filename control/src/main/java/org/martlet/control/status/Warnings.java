package org.martlet.control.status;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.Warning;

/// The problems that an operator should act on: one for each cause, with one remedy. The rules run
/// from causes to effects.
public record Warnings(ClusterStatus status, Clues clues, HealthConfig health, Instant now) {
  private static final int NAMED_LOSSES = 20;

  /// What warnings call the machine on which the survey runs.
  static final String HERE = "this machine";

  private static final Duration OUTBOX_WARNING = Duration.ofMinutes(10);

  /// The status with its warnings.
  public ClusterStatus added() {
    Findings found = new Findings(status);
    MachineWarnings machines = new MachineWarnings(status, clues, found);
    machines.find();
    new DiskWarnings(status, clues, health, found).find();
    machines.findUnready();
    new RingWarnings(status, clues, found).find();
    new ReplicationWarnings(status, now, found).find();
    JobWarnings.find(status.jobs(), found);
    clues.oldestImport().ifPresent(hold -> JobWarnings.findLongImport(hold, health, now, found));
    new MirrorWarnings(health, now, found).find(status.mirrors());
    lossRecords(found);
    lostObjects(found);
    damagedLogs(found);
    keptParts(found);
    new ErasureWarnings(status, clues.remedies(), found).find();
    new KeyWarnings(clues.keys(), found).find();
    new SealWarnings(clues.seals(), found).find();
    new SettingWarnings(clues.settings(), found).find();
    if (!found.isHindered()) {
      services(found);
      outbox(found);
    }
    List<Warning> warnings = new ArrayList<>(found.warnings());
    ConsistencyReading.note(status.consistency()).ifPresent(warnings::add);
    return new ClusterStatus(
        status.format(),
        status.time(),
        warnings.stream().allMatch(warning -> warning.level() == Level.NOTE),
        List.copyOf(warnings),
        status.nodes(),
        status.proxies(),
        status.devices(),
        status.listingDevices(),
        status.rings(),
        status.replication(),
        status.repairs(),
        status.services(),
        status.outbox(),
        status.capacity(),
        status.copies(),
        status.remaining(),
        status.consistency(),
        status.erasure(),
        status.jobs(),
        status.mirrors());
  }

  private void lossRecords(Findings found) {
    List<String> lost = clues.damage().lost();
    if (!lost.isEmpty()) {
      found.add(
          Problem.OBJECTS_LOST,
          Level.CRITICAL,
          "objects",
          "these objects have no sound replica within reach, and clients get 503 for them: "
              + String.join(", ", Iterables.limit(lost, NAMED_LOSSES))
              + (lost.size() > NAMED_LOSSES ? ", and more" : ""),
          Remedy.of(
              "bring back the disks that are away. If none has a sound replica, stop the server and try martlet object-server rebuild-index and martlet salvage, which read quarantine/. Otherwise store them again from a backup, or delete these versions. martlet fsck lists all lost objects, also the large objects that need lost segments, and martlet fsck --give-up NAME deletes those that no client can delete"));
    } else if (clues.damage().hasUncheckedBodies()) {
      found.add(
          Problem.OBJECTS_DAMAGED,
          Level.WARNING,
          "objects",
          "many erasure-coded bodies lack fragments that were found damaged, and some may be lost",
          Remedy.anywhere("unless repair ends this soon, check the store", "martlet fsck"));
    }
    clues
        .damage()
        .unrepaired()
        .forEach(
            (device, count) ->
                found.add(
                    Problem.OBJECTS_DAMAGED,
                    Level.WARNING,
                    device,
                    Words.count(count, "damaged replica is", "damaged replicas are")
                        + " not repaired yet",
                    Remedy.of(
                        "repair restores them if another disk has them: bring back those that are away")));
  }

  /// Reports the lost objects that have no loss record, such as the cluster's own.
  private void lostObjects(Findings found) {
    for (Map.Entry<String, Long> device : clues.damage().unrecorded().entrySet()) {
      found.add(
          Problem.OBJECTS_LOST,
          Level.CRITICAL,
          device.getKey(),
          Words.count(
                  device.getValue(),
                  "damaged object has no other replica on its",
                  "damaged objects have no other replica on their")
              + " primaries",
          Remedy.of(
              "for their names, run martlet log quarantine. Bring back the disks that are away, and look for replicas with martlet where --all."
                  + " If there is none, store them again from a backup. Then a restart of the server clears this"));
    }
  }

  private void damagedLogs(Findings found) {
    for (Map.Entry<String, Integer> device : clues.damage().gaps().entrySet()) {
      found.add(
          Problem.LOG_DAMAGED,
          Level.CRITICAL,
          device.getKey(),
          "%s of its volumes are missing or have unreadable entries: unless other disks have those changes, clients get 503 for the changed objects"
              .formatted(Words.count(device.getValue())),
          Remedy.anywhere(
              "martlet log names the files. If you still have them, stop the server, put them back, and start it with room on the disk. Otherwise check the store, and do what the check says until it finds no damage",
              "martlet fsck"));
    }
  }

  /// A note: these objects are safe, and a warning would hold up a rolling upgrade.
  private void keptParts(Findings found) {
    clues
        .keptParts()
        .forEach(
            (node, kept) ->
                found.add(
                    Problem.LEDGER_CONTRADICTED,
                    Level.NOTE,
                    node + " part-remover",
                    "objects use parts that their ledgers had given up, so these are kept: %s found, the last is %s"
                        .formatted(Words.count(kept.uploads()), kept.last()),
                    Remedy.of(
                        "the server's log names all. If a build before 1.0 has imported them, others may have lost their bytes:"
                            + " repeat martlet import run while the source exists. A restart of the server clears this")));
  }

  private void services(Findings found) {
    Findings.grouped(
            status.services().stream().filter(service -> service.errors() > 0),
            ClusterStatus.Service::service)
        .forEach(
            (name, failing) ->
                found.add(
                    Problem.SERVICE_ERRORS,
                    Level.NOTE,
                    Findings.some(failing.stream().map(ClusterStatus.Service::node).toList())
                        + " "
                        + name,
                    Words.count(
                            failing.stream().mapToLong(ClusterStatus.Service::errors).sum(),
                            "error",
                            "errors")
                        + " in its last pass"
                        + Optional.ofNullable(failing.getFirst().lastError())
                            .map(", the last: "::concat)
                            .orElse(""),
                    Remedy.of("it will try again; look at what the error names")));
  }

  private void outbox(Findings found) {
    ClusterStatus.Outbox outbox = status.outbox();
    if (outbox.due() > 0 && outbox.oldestSeconds() > OUTBOX_WARNING.toSeconds()) {
      found.add(
          Problem.LISTINGS_LATE,
          Level.WARNING,
          "listings",
          Words.count(outbox.due())
              + " listing updates are due, the oldest for "
              + Words.duration((long) outbox.oldestSeconds())
              + ": new objects may not be listed yet",
          Remedy.of(
              "container servers do not take them, and martlet log says why. Correct that: the updates are sent again by themselves"));
    }
  }
}
