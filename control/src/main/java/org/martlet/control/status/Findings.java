package org.martlet.control.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.Node;
import org.martlet.control.status.ClusterStatus.Warning;

/// The warnings of one survey as they are found, and what they explain already. A rule leaves out
/// the effects of a cause that an earlier rule has reported.
final class Findings {
  private static final int NAMED = 3;

  private final ClusterStatus status;
  private final List<Warning> warnings = new ArrayList<>();

  /// By each address of a process, its first.
  private final Map<String, String> processes = new HashMap<>();

  /// The addresses of servers that are cut off from the others.
  private final Set<String> cutOff = new HashSet<>();

  /// Disks with a warning, as `address device` for each process that uses them.
  private final Set<String> ailing = new HashSet<>();

  private boolean hindersWork;

  Findings(ClusterStatus status) {
    this.status = status;
    status
        .nodes()
        .forEach(
            node -> node.addresses().forEach(one -> processes.putIfAbsent(one, node.address())));
  }

  void add(Problem kind, Level level, String about, String problem, Remedy remedy) {
    warnings.add(
        new Warning(
            kind, level, about, problem, remedy.advice(), remedy.command(), remedy.localCommand()));
  }

  /// The gravest first.
  List<Warning> warnings() {
    return warnings.stream().sorted(Comparator.comparing(Warning::level)).toList();
  }

  /// Notes that a warning explains why a process and the other servers do not reach each other.
  void cutOff(Node process) {
    cutOff.addAll(process.addresses());
    hindersWork |= status.nodes().contains(process);
  }

  boolean isCutOff(String address) {
    return cutOff.contains(address);
  }

  /// Notes that a warning explains why a server's work on a disk fails.
  void ail(String address, String device) {
    ailing.add(process(address) + " " + device);
  }

  /// @param disk `address device`, with the first address of a process
  boolean isAiling(String disk) {
    return ailing.contains(disk);
  }

  /// Notes that a warning explains why background work is late or fails, on any machine.
  void hinder() {
    hindersWork = true;
  }

  boolean isHindered() {
    return hindersWork;
  }

  /// Whether there is a critical warning about a machine or one of its disks.
  boolean blames(String host) {
    return warnings.stream()
        .anyMatch(one -> one.level() == Level.CRITICAL && one.about().startsWith(host + ":"));
  }

  /// The first address of the process that has this one.
  String process(String address) {
    return processes.getOrDefault(address, address);
  }

  /// An address without its port.
  static String host(String address) {
    int colon = address.lastIndexOf(':');
    return colon < 0 ? address : address.substring(0, colon);
  }

  /// The first few names, and how many more there are.
  static String some(Collection<String> names) {
    List<String> all = names.stream().distinct().toList();
    String first = all.stream().limit(NAMED).collect(Collectors.joining(", "));
    return all.size() <= NAMED ? first : first + " and " + (all.size() - NAMED) + " more";
  }

  /// Items by a key, in their order.
  static <T, K> Map<K, List<T>> grouped(Stream<T> items, Function<T, K> key) {
    return items.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }
}
