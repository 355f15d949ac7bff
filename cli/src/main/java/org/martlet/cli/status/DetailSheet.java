package org.martlet.cli.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus;

/// The tables of `martlet status --all`: every process, device, ring and service.
record DetailSheet(ClusterStatus status) {
  private static final int SHOWN = 200;

  /// What the background services do, by the first word of their names.
  private static final Map<String, String> SERVICES =
      Map.ofEntries(
          Map.entry("account-reaper", "empties deleted accounts"),
          Map.entry("events", "sends event notifications to that receiver"),
          Map.entry("expirer", "deletes objects that have expired"),
          Map.entry("inventory", "writes S3 Inventory reports"),
          Map.entry("lifecycle", "applies the lifecycle rules of buckets"),
          Map.entry("transitions", "moves objects to other storage classes"),
          Map.entry("mirror", "sends the changes of replicated buckets, or looks for lost ones"),
          Map.entry("part-remover", "removes the parts of multipart uploads that nothing needs"),
          Map.entry("reconciler", "moves objects that were written under the wrong storage policy"),
          Map.entry("segment-remover", "removes segments that no large object needs"),
          Map.entry("sweeper", "removes fragments that no object needs"),
          Map.entry(
              "unclaimed", "drops event notifications whose receiver is no longer configured"));

  void addTo(Sheet sheet) {
    consistency(sheet);
    sheet.section("Nodes").table(nodes());
    sheet.section("Devices").table(devices());
    sheet
        .section("Work of the devices")
        .table(work())
        .line(
            "sync: the mean and the longest time to make a write durable. audited: when all checksums were last verified."
                + " compared: when the device was last checked against all other replicas.");
    rings(sheet);
    replication(sheet);
    table(sheet, "Single repairs", repairs());
    table(sheet, "Services", services());
    status.services().stream()
        .map(ClusterStatus.Service::service)
        .distinct()
        .limit(SHOWN)
        .forEach(
            name ->
                Optional.ofNullable(SERVICES.get(name.split(" ", 2)[0]))
                    .ifPresent(job -> sheet.line(name + ": " + job)));
    listings(sheet);
  }

  private void consistency(Sheet sheet) {
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put(
        "reads", status.consistency().current() ? "see every acknowledged write" : "may be stale");
    for (ClusterStatus.PolicyConsistency policy : status.consistency().policies()) {
      rows.put("policy " + policy.policy() + " (" + policy.name() + ")", policy.consistency());
    }
    sheet.section("Consistency").rows(rows);
  }

  private List<List<String>> nodes() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "serves", "state", "version", "up"));
    for (ClusterStatus.Node node : status.processes()) {
      Long uptime = node.uptimeSeconds();
      rows.add(
          List.of(
              node.address(),
              String.join(", ", node.services()),
              state(node),
              Objects.requireNonNullElse(node.version(), "-"),
              uptime == null ? "-" : Words.duration(uptime)));
    }
    return shortened(rows);
  }

  private static String state(ClusterStatus.Node node) {
    if (!node.reachable()) {
      return "NO ANSWER";
    }
    return Boolean.FALSE.equals(node.ready()) ? "not ready" : "up";
  }

  private List<List<String>> devices() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "device", "zone", "state", "size", "fill", "records", "data"));
    for (ClusterStatus.Device device : status.devices()) {
      ClusterStatus.DiskSize disk = device.disk();
      rows.add(
          List.of(
              device.node(),
              device.device(),
              "r" + device.region() + "z" + device.zone(),
              device.state().replace('_', ' '),
              disk == null ? "-" : Words.size(disk.sizeBytes()),
              disk == null ? "-" : Words.percent(disk.fill()),
              Words.count(device.objects()),
              Words.size(device.bytes())));
    }
    return shortened(rows);
  }

  /// The work of devices, and when they were last checked.
  private List<List<String>> work() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("node", "device", "errors", "damaged", "queue", "sync", "audited", "compared"));
    for (ClusterStatus.Device device : status.devices()) {
      rows.add(
          List.of(
              device.node(),
              device.device(),
              Words.count(device.errors()),
              Words.count(device.quarantined()),
              Words.count(device.waiting() + device.queued()),
              sync(device),
              ago(device.lastAudit()),
              ago(device.lastPass())));
    }
    return shortened(rows);
  }

  private static String sync(ClusterStatus.Device device) {
    Double mean = device.syncMillis();
    Double most = device.syncMaxMillis();
    return mean == null || most == null ? "-" : "%.1f/%.1f ms".formatted(mean, most);
  }

  private String ago(@Nullable String moment) {
    return moment == null
        ? "never"
        : Words.age(Instant.parse(moment), Instant.parse(status.time())) + " ago";
  }

  private void rings(Sheet sheet) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ring", "version", "moved", "servers behind"));
    for (ClusterStatus.RingState ring : status.rings()) {
      List<String> lagging = ring.lagging().stream().map(ClusterStatus.Lag::node).toList();
      rows.add(
          List.of(
              ring.ring(),
              Long.toString(ring.version()),
              ring.settled() ? "all" : "not yet",
              lagging.isEmpty() ? "none" : String.join(", ", lagging)));
    }
    sheet.section("Rings").table(rows);
  }

  private void replication(Sheet sheet) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("node", "device", "of", "doing", "done", "left", "to go", "handoffs", "complete"));
    List<List<String>> traffic = new ArrayList<>();
    traffic.add(List.of("node", "device", "of", "passes", "sent", "rate/s"));
    Map<String, List<String>> waits = new LinkedHashMap<>();
    for (ClusterStatus.Pass pass : status.replication()) {
      Long eta = pass.etaSeconds();
      rows.add(
          List.of(
              pass.node(),
              pass.device(),
              pass.ring(),
              pass.phase(),
              Words.count(pass.done()),
              Words.count(pass.left()),
              eta == null ? "-" : Words.duration(eta),
              Words.count(pass.handoffPartitions()),
              ago(pass.lastComplete())));
      if (pass.movedBytes() > 0) {
        traffic.add(
            List.of(
                pass.node(),
                pass.device(),
                pass.ring(),
                Words.count(pass.number()),
                Words.size(pass.movedBytes()),
                Words.size(pass.bytesPerSecond())));
      }
      pass.waiting()
          .forEach(
              reason ->
                  waits
                      .computeIfAbsent(reason, first -> new ArrayList<>())
                      .add(pass.node() + " " + pass.device() + " " + pass.ring()));
    }
    sheet
        .section("Repair")
        .line(status.remaining().text())
        .table(shortened(rows))
        .line(
            "done, left: partitions of this pass. handoffs: partitions that the device keeps for others, and has to hand over."
                + " complete: when a pass last reached all peers.");
    table(sheet, "Sent by repair", traffic);
    if (!waits.isEmpty()) {
      sheet.section("Repair waits");
      waits.entrySet().stream()
          .limit(SHOWN)
          .forEach(wait -> sheet.line(wait.getKey() + " (" + places(wait.getValue()) + ")"));
    }
  }

  private static String places(List<String> places) {
    return places.size() == 1
        ? places.getFirst()
        : places.getFirst() + " and " + (places.size() - 1) + " more";
  }

  private static void table(Sheet sheet, String title, List<List<String>> rows) {
    if (rows.size() > 1) {
      sheet.section(title).table(shortened(rows));
    }
  }

  /// The first rows, as many as people read; `--json` has all of them.
  private static List<List<String>> shortened(List<List<String>> rows) {
    if (rows.size() <= SHOWN) {
      return rows;
    }
    List<List<String>> some = new ArrayList<>(rows.subList(0, SHOWN));
    some.add(List.of("and " + (rows.size() - SHOWN) + " more: --json has all"));
    return some;
  }

  private List<List<String>> repairs() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "device", "queued", "done", "dropped", "lost"));
    for (ClusterStatus.Repairs repair : status.repairs()) {
      if (repair.queued() + repair.done() + repair.dropped() + repair.lost() == 0) {
        continue;
      }
      rows.add(
          List.of(
              repair.node(),
              repair.device(),
              Words.count(repair.queued()),
              Words.count(repair.done()),
              Words.count(repair.dropped()),
              Words.count(repair.lost())));
    }
    return rows;
  }

  private List<List<String>> services() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "service", "done", "left", "errors", "last pass"));
    for (ClusterStatus.Service service : status.services()) {
      rows.add(
          List.of(
              service.node(),
              service.service(),
              Words.count(service.done()),
              Words.count(service.left()),
              Words.count(service.errors()),
              ago(service.lastPass())));
    }
    return rows;
  }

  private void listings(Sheet sheet) {
    ClusterStatus.Outbox outbox = status.outbox();
    sheet
        .section("Listing updates")
        .line(
            "%s being sent, %s waiting to be sent again%s"
                .formatted(
                    Words.count(outbox.queued()),
                    Words.count(outbox.due()),
                    outbox.due() == 0
                        ? ""
                        : ", the oldest for " + Words.duration((long) outbox.oldestSeconds())));
  }
}
