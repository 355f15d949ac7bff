package org.martlet.control.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Device;
import org.martlet.control.status.ClusterStatus.Node;

/// One line about a machine: all processes and disks at one address.
public record MachineRow(String host, List<Node> processes, List<Device> disks) {
  public static final List<String> HEADINGS =
      List.of("machine", "state", "disks", "size", "fullest", "version", "up");

  public static List<MachineRow> of(ClusterStatus status) {
    Map<String, List<Device>> disks =
        Findings.grouped(status.devices().stream(), disk -> Findings.host(disk.node()));
    List<MachineRow> rows = new ArrayList<>();
    Findings.grouped(status.processes().stream(), node -> Findings.host(node.address()))
        .forEach(
            (host, processes) ->
                rows.add(new MachineRow(host, processes, disks.getOrDefault(host, List.of()))));
    return rows;
  }

  public boolean isWell() {
    return state().equals("up") && online() == disks.size();
  }

  public List<String> cells() {
    List<ClusterStatus.DiskSize> sizes =
        Findings.grouped(
                disks.stream().flatMap(disk -> Stream.ofNullable(disk.disk())),
                ClusterStatus.DiskSize::fileSystem)
            .values()
            .stream()
            .map(List::getFirst)
            .toList();
    return List.of(
        host,
        state(),
        disksInWords(),
        sizes.isEmpty()
            ? "-"
            : Words.size(sizes.stream().mapToLong(ClusterStatus.DiskSize::sizeBytes).sum()),
        sizes.stream()
            .map(ClusterStatus.DiskSize::fill)
            .max(Double::compare)
            .map(Words::percent)
            .orElse("-"),
        processes.stream()
            .flatMap(node -> Stream.ofNullable(node.version()))
            .min(String::compareTo)
            .orElse("-"),
        processes.stream()
            .flatMap(node -> Stream.ofNullable(node.uptimeSeconds()))
            .min(Long::compare)
            .map(Words::duration)
            .orElse("-"));
  }

  private String state() {
    if (processes.stream().noneMatch(Node::reachable)) {
      return "NO ANSWER";
    }
    if (!processes.stream().allMatch(Node::reachable)) {
      return "PARTLY UP";
    }
    return processes.stream().anyMatch(node -> Boolean.FALSE.equals(node.ready()))
        ? "not ready"
        : "up";
  }

  private long online() {
    return disks.stream().filter(CopiesOnline::serves).count();
  }

  private String disksInWords() {
    if (disks.isEmpty()) {
      return "none in use";
    }
    return (online() == disks.size() ? "" : online() + " of ") + disks.size() + " online";
  }
}
