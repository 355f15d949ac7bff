package org.martlet.control.status;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Lenient;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.LossReport;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.operator.Sheet;
import org.martlet.control.status.StorageNodes.Question;

/// What a cluster's devices have lost.
///
/// @param lost the names of versions that a majority of their primaries has lost; not of all, if a
///     device has more than [LossReport#MAX_VERSIONS]
/// @param unrepaired by `address device`, how many other loss records it has
/// @param unrecorded by device, how many records it has lost without one since its server's start
/// @param gaps by device, in how many volumes a start has skipped damage that no check has explained
/// @param hasUncheckedBodies whether more bodies lack damaged fragments than were looked at
public record Damage(
    List<String> lost,
    Map<String, Long> unrepaired,
    Map<String, Long> unrecorded,
    Map<String, Integer> gaps,
    boolean hasUncheckedBodies,
    boolean hasClosedBuckets) {
  public static final Damage NONE =
      new Damage(List.of(), Map.of(), Map.of(), Map.of(), false, false);

  private record Key(int policy, String hash, String id) {}

  private record Holder(String device, String path) {}

  static Damage of(Survey survey, StorageNodes nodes) {
    Map<Question, String> asked = new HashMap<>();
    Map<String, Long> unrepaired = new TreeMap<>();
    for (Ring ring : survey.objectServerRings()) {
      for (RingDevice device : ring.devices()) {
        String name = device.address() + " " + device.device();
        survey
            .deviceOf(device)
            .map(DevicesReport.Device::stored)
            .ifPresent(
                store -> {
                  if (store.repairs().losses() > 0
                      || store.quarantined() + store.quarantine().files() > 0) {
                    unrepaired.put(name, store.repairs().losses());
                    asked.put(
                        new Question(
                            new Endpoint(device.ip(), device.port()),
                            "/" + device.device() + LossReport.PATH),
                        name);
                  }
                });
      }
    }
    Set<String> lost = new TreeSet<>();
    Supplier<LostPieceNames> parts =
        Suppliers.memoize(() -> new LostPieceNames(nodes.storage(), nodes.cluster().timing()));
    Map<Question, LossReport> reports = reports(nodes, asked.keySet());
    holders(reports, asked)
        .asMap()
        .forEach(
            (version, holders) -> {
              if (2 * holders.size() > replicas(survey, version.policy)) {
                lost.addAll(names(pathOf(version, holders), version.id, parts));
                holders.forEach(holder -> unrepaired.merge(holder.device, -1L, Long::sum));
              }
            });
    Multiset<BodyName> bodies = TreeMultiset.create();
    reports
        .values()
        .forEach(
            report ->
                report.fragments().forEach(name -> bodies.add(FragmentName.parse(name).body())));
    if (!bodies.isEmpty()) {
      for (RecordHead head :
          new LostBodySearch(nodes.storage(), nodes.cluster().timing()).among(bodies)) {
        lost.addAll(names(head.path().toString(), head.version().toString(), parts));
      }
    }
    unrepaired.values().removeIf(count -> count <= 0);
    return new Damage(
        List.copyOf(lost),
        unrepaired,
        unrecorded(survey),
        gaps(survey),
        bodies.elementSet().size() > LostBodySearch.MOST_BODIES,
        nodes.cluster().containerRing().current().devices().stream()
            .anyMatch(
                device -> survey.deviceOf(device).map(DevicesReport.Device::closed).isPresent()));
  }

  private static Map<String, Long> unrecorded(Survey survey) {
    Map<String, Long> counts = new TreeMap<>();
    for (Endpoint server : survey.firsts()) {
      for (ReplicationReport.RepairStatus repairs : survey.replication(server).repairs()) {
        if (repairs.lost() > repairs.recorded()) {
          counts.put(server + " " + repairs.device(), repairs.lost() - repairs.recorded());
        }
      }
    }
    return counts;
  }

  private static Map<String, Integer> gaps(Survey survey) {
    Map<String, Integer> counts = new TreeMap<>();
    for (Ring ring : survey.objectServerRings()) {
      for (RingDevice device : ring.devices()) {
        survey
            .deviceOf(device)
            .map(told -> told.stored().quarantine().gaps())
            .filter(count -> count > 0)
            .ifPresent(count -> counts.put(device.address() + " " + device.device(), count));
      }
    }
    return counts;
  }

  private static Map<Question, LossReport> reports(StorageNodes nodes, Set<Question> asked) {
    Map<Question, LossReport> reports = new HashMap<>();
    nodes
        .ask("GET", asked.stream(), (question, json) -> Lenient.read(json, LossReport.class))
        .forEach(
            (question, reply) ->
                Optional.ofNullable(reply.message())
                    .ifPresent(told -> reports.put(question, told)));
    return reports;
  }

  private static Multimap<Key, Holder> holders(
      Map<Question, LossReport> reports, Map<Question, String> asked) {
    Multimap<Key, Holder> holders = HashMultimap.create();
    reports.forEach(
        (question, report) -> {
          for (LossReport.Version one : report.first()) {
            holders.put(
                new Key(one.policy(), one.hash(), one.id()),
                new Holder(asked.getOrDefault(question, ""), one.path()));
          }
        });
    return holders;
  }

  private static double replicas(Survey survey, int policy) {
    return survey.objectRings().entrySet().stream()
        .filter(ring -> ring.getKey().index() == policy)
        .mapToDouble(ring -> ring.getValue().replicaCount())
        .sum();
  }

  private static String pathOf(Key version, Collection<Holder> holders) {
    return holders.stream()
        .map(Holder::path)
        .filter(path -> !path.isEmpty())
        .findAny()
        .orElse("an object whose name has the hash " + version.hash);
  }

  private static List<String> names(String path, String version, Supplier<LostPieceNames> parts) {
    if (path.startsWith("/" + UploadNames.account(""))) {
      return parts.get().of(ObjectPath.parseObject(path));
    }
    List<String> names = Lists.newArrayList(inWords(Sheet.shown(path), version));
    if (path.startsWith("/") && !path.startsWith("/.")) {
      names.addAll(parts.get().ofSegment(ObjectPath.parseObject(path), version));
    }
    return names;
  }

  static String inWords(String name, String version) {
    return version.equals(VersionId.NULL.toString()) ? name : name + " (version " + version + ")";
  }

  /// Takes the objects that are lost out of what the rings say about every object.
  ClusterStatus.Copies qualify(ClusterStatus.Copies copies, List<Erasure> erasure) {
    if (lost.isEmpty()
        && unrecorded.isEmpty()
        && erasure.stream().allMatch(one -> one.bodiesBelow(one.needed()) == 0)) {
      return copies;
    }
    return new ClusterStatus.Copies(
        "Some objects cannot be read. "
            + copies.now().replace("Every object", "Every other object"),
        copies.later().replace("every object", "every other object"),
        copies.checked(),
        copies.policies());
  }
}
