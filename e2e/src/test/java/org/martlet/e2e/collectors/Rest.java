package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.martlet.background.segments.PartRemover;
import org.martlet.common.json.Json;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.ReplicationReport;

/// Watches the background work of a process come to rest.
final class Rest {
  /// The first may have ended before, and the second begun. The segment remover then deletes only
  /// what two passes have found.
  private static final int QUIET_PASSES = 4;

  private final Backend backend;
  private final Instant start;

  /// By service, the ends of its passes since any of them has last had work.
  private final Map<String, Set<Instant>> quietPasses = new HashMap<>();

  private final Map<String, Long> done = new HashMap<>();

  /// @param start of the process, by its own clock
  Rest(Backend backend, Instant start) {
    this.start = start;
    this.backend = backend;
  }

  /// Takes another look.
  ///
  /// @return whatever still works, has work left, or fails
  List<String> unrest() throws IOException {
    var report = backend.replication();
    assertThat(report.keptParts()).as("parts that only the second witness has saved").isNull();
    List<String> unrest = new ArrayList<>();
    for (var service : report.services()) {
      if (Collector.isService(service.service()) || service.service().equals("transitions")) {
        if (!rests(service)) {
          unrest.add(service.toString());
        }
      }
    }
    for (var holding : report.holdings()) {
      if (holding.pass().lastComplete() == null
          || !holding.backlog().equals(new ReplicationReport.Backlog(0, 0, 0, 0))) {
        unrest.add(holding.toString());
      }
    }
    report.fragments().stream()
        .filter(of -> of.left() > 0)
        .forEach(of -> unrest.add(of.toString()));
    for (var device :
        Json.MAPPER.treeToValue(backend.report("devices"), DevicesReport.class).devices()) {
      var compaction = device.stored().compaction();
      var scrubbing = device.stored().audit();
      if (compaction.volume() != 0 || compaction.failedVolumes() > 0) {
        unrest.add(device.device() + " " + compaction);
      }
      if (scrubbing.progress().finishedMillis() < start.toEpochMilli()
          || !scrubbing.alarms().isEmpty()) {
        unrest.add(device.device() + " " + scrubbing);
      }
    }
    return unrest;
  }

  private boolean rests(ReplicationReport.Service service) {
    if (!Objects.equals(done.put(service.service(), service.done()), service.done())) {
      // What one has deleted can be garbage for the others.
      quietPasses.clear();
    }
    Set<Instant> passes = quietPasses.computeIfAbsent(service.service(), name -> new HashSet<>());
    // The part remover counts its notes only at the end of a pass. The others count as they go, and
    // on a busy machine have no time between two passes.
    boolean hasCounted = !service.running() || !service.service().equals(PartRemover.NAME);
    if (service.left() > 0 || service.errors() > 0) {
      passes.clear();
    } else if (hasCounted && service.lastPass() != null) {
      passes.add(service.lastPass());
    }
    return passes.size() >= QUIET_PASSES;
  }

  /// The services that have done nothing since the start of the process.
  List<String> unused() {
    return done.keySet().stream().filter(service -> done.get(service) == 0).toList();
  }
}
