package org.martlet.control.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.OutboxReport;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Pending;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.recon.ProxyPage;
import org.martlet.control.settings.MachineSettings;
import org.martlet.control.settings.SettingsReport;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.keystore.KeyWatch;
import org.martlet.storageservice.seal.SealCheck;

/// Collects the [Clues] from the answers of a survey.
record ClueReading(Survey survey, Cluster cluster) {
  /// Operators paste a path into a shell, and a server may say anything.
  private static final String HARMLESS_PATH = "/[A-Za-z0-9/._@+=:,-]{1,200}";

  Clues clues(List<ClusterStatus.Device> devices, Optional<Hold> oldestImport, Damage damage) {
    Optional<Layout> layout = cluster.layout();
    return new Clues(
        silences(),
        barriers(),
        directories(),
        withoutVote(),
        keys(),
        SharedFileSystems.of(devices, survey.objectServerRings()),
        layout.map(known -> Pending.of(known).lines()).orElse(List.of()),
        layout.isPresent() ? Remedies.BY_RECORD : Remedies.BY_HAND,
        oldestImport,
        keptParts(),
        leaps(),
        damage,
        settings(),
        seals());
  }

  private MachineSettings settings() {
    Map<String, SettingsReport> found = new TreeMap<>();
    survey
        .answers()
        .forEach(
            (question, reply) -> {
              if (reply.message() instanceof SettingsReport told) {
                found.put(question.server().toString(), told);
              }
            });
    return new MachineSettings(found);
  }

  private Map<String, Duration> leaps() {
    Map<String, Duration> found = new TreeMap<>();
    survey
        .answers()
        .forEach(
            (question, reply) -> {
              if (reply.message() instanceof NodeReport told
                  && told.time() != null
                  && told.reckoned() != null) {
                found.put(
                    Findings.host(question.server().toString()),
                    Duration.between(told.reckoned(), told.time()));
              }
            });
    return found;
  }

  private Map<String, ReplicationReport.KeptParts> keptParts() {
    Map<String, ReplicationReport.KeptParts> found = new TreeMap<>();
    for (Endpoint server : survey.firsts()) {
      Optional.ofNullable(survey.replication(server).keptParts())
          .ifPresent(kept -> found.put(server.toString(), kept));
    }
    return found;
  }

  private List<Clues.Silence> silences() {
    List<Clues.Silence> found = new ArrayList<>();
    survey
        .answers()
        .forEach(
            (question, reply) -> {
              Clues.Silence.Of of =
                  switch (question.target()) {
                    case DevicesReport.PATH -> Clues.Silence.Of.DEVICES;
                    case OutboxReport.PATH -> Clues.Silence.Of.LISTING_UPDATES;
                    case Survey.RINGS -> Clues.Silence.Of.RINGS;
                    case ReplicationReport.PATH, ReplicationReport.ONLY_NOTABLE ->
                        Clues.Silence.Of.REPLICATION;
                    default -> null;
                  };
              if (of != null && reply.message() == null && survey.isNode(question.server())) {
                found.add(
                    new Clues.Silence(
                        question.server().toString(), of, String.valueOf(reply.fault())));
              }
            });
    return found;
  }

  private Map<String, Clues.Barrier> barriers() {
    Map<String, Clues.Barrier> found = new HashMap<>();
    survey
        .answers()
        .forEach(
            (question, reply) ->
                reply
                    .barrier()
                    .ifPresent(barrier -> found.put(question.server().toString(), barrier)));
    return found;
  }

  private Map<String, Clues.Directory> directories() {
    Map<String, Clues.Directory> found = new HashMap<>();
    for (Ring ring : rings()) {
      for (RingDevice device : ring.devices()) {
        Optional<NodeReport.Disk> disk = survey.diskOf(device);
        String path = disk.map(NodeReport.Disk::directory).orElse("");
        found.put(
            name(device),
            new Clues.Directory(
                path.matches(HARMLESS_PATH) ? path : Clues.Directory.UNKNOWN.path(),
                disk.filter(NodeReport.Disk::empty).isPresent(),
                disk.map(NodeReport.Disk::fast)));
      }
    }
    return found;
  }

  private Map<String, KeyWatch.Report> keys() {
    Map<String, KeyWatch.Report> found = new TreeMap<>();
    survey
        .answers()
        .forEach(
            (question, reply) -> {
              if (reply.message() instanceof ProxyPage.Report told && told.encryption() != null) {
                found.put(question.server().toString(), told.encryption());
              }
            });
    return found;
  }

  private Map<String, List<SealCheck.Finding>> seals() {
    Map<String, List<SealCheck.Finding>> found = new TreeMap<>();
    survey
        .answers()
        .forEach(
            (question, reply) -> {
              if (reply.message() instanceof ProxyPage.Report told && told.unreadable() != null) {
                found.put(question.server().toString(), told.unreadable());
              }
            });
    return found;
  }

  private List<Ring> rings() {
    return Stream.concat(survey.objectServerRings().stream(), listingRings()).toList();
  }

  private Stream<Ring> listingRings() {
    return Stream.of(cluster.containerRing().current(), cluster.accountRing().current());
  }

  private Set<String> withoutVote() {
    Set<String> found = new HashSet<>();
    Filling.of(survey).stream()
        .filter(filling -> hasObjects(filling.policy()))
        .forEach(filling -> found.add(name(filling.device())));
    listingRings()
        .flatMap(ring -> ring.devices().stream())
        .filter(
            device -> survey.deviceOf(device).filter(told -> !told.votesOnListings()).isPresent())
        .forEach(device -> found.add(name(device)));
    return found;
  }

  /// In a new storage policy, no device votes before the last node has been restarted.
  private boolean hasObjects(int policy) {
    return survey.objectRings().values().stream()
        .flatMap(ring -> ring.devices().stream())
        .flatMap(device -> survey.deviceOf(device).stream())
        .anyMatch(told -> told.held(policy).objects() > 0);
  }

  private static String name(RingDevice device) {
    return device.address() + " " + device.device();
  }
}
