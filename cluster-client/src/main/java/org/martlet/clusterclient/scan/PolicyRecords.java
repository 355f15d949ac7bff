package org.martlet.clusterclient.scan;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Looks up many records of one storage policy, with few requests to each device.
///
/// - Errors: a [ReplicaFault] if too many devices are silent.
/// - Threads: any; blocks.
public record PolicyRecords(Devices devices, int policy) {
  RingHolder ring() throws ReplicaFault {
    RingHolder ring = devices.cluster().rings().objects().get(policy);
    if (ring == null) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE,
          "this server has no ring for the storage policy " + policy);
    }
    return ring;
  }

  public Placement place(ObjectHash hash) throws ReplicaFault {
    return Placement.of(ring(), hash);
  }

  public RecordName name(ObjectPath path, VersionId version) {
    ObjectHash hash = devices.cluster().place(path, policy).hash();
    return version.isNull() ? RecordName.of(hash) : RecordName.version(hash, version.moment());
  }

  /// Those that any primary has.
  public Map<RecordName, RecordReplicas> onPrimaries(Collection<RecordName> names)
      throws InterruptedException, ReplicaFault {
    RingHolder ring = ring();
    return find(Devices.byPrimary(names, name -> Placement.of(ring, name.hash())));
  }

  /// Those that any device has.
  public Map<RecordName, RecordReplicas> anywhere(Collection<RecordName> names)
      throws InterruptedException, ReplicaFault {
    ListMultimap<RingDevice, RecordName> asked = ArrayListMultimap.create();
    Devices.of(ring()).forEach(device -> asked.putAll(device, names));
    return find(asked);
  }

  private Map<RecordName, RecordReplicas> find(ListMultimap<RingDevice, RecordName> asked)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RecordReplicas> found = new HashMap<>();
    post("entries", asked, HashList.MAX_ENTRIES, answer -> RecordList.decode(answer.body()))
        .forEach((device, entries) -> entries.forEach(entry -> add(found, device, entry)));
    return found;
  }

  static void add(Map<RecordName, RecordReplicas> to, RingDevice device, RecordEntry entry) {
    to.computeIfAbsent(entry.name(), name -> new RecordReplicas(name, new HashMap<>()))
        .states()
        .put(device, entry.clocks());
  }

  /// Has all devices forget their loss records of a name.
  public void forgetLoss(RecordName name) throws InterruptedException, ReplicaFault {
    ListMultimap<RingDevice, RecordName> asked = ArrayListMultimap.create();
    Devices.of(ring()).forEach(device -> asked.put(device, name));
    Map<RingDevice, List<RecordEntry>> found =
        post("entries", asked, 1, answer -> RecordList.decode(answer.body()));
    devices.mustAllAnswer(asked.keySet());
    for (var told : found.entrySet()) {
      for (RecordEntry entry : told.getValue()) {
        if (entry.clocks().data().isLoss()) {
          devices
              .calls(told.getKey())
              .post(
                  "/replication/forget?reason=body-gone&policy=" + policy,
                  ForgetItem.encode(List.of(new ForgetItem(name, entry.sequence()))),
                  Devices.MAX_ANSWER,
                  answer -> true);
        }
      }
    }
  }

  /// The heads of those that have a row, each from one holder.
  public Collection<RecordHead> heads(Collection<RecordReplicas> records)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RecordHead> found = new TreeMap<>();
    for (int turn = 0; ; turn++) {
      ListMultimap<RingDevice, RecordName> asked = ArrayListMultimap.create();
      for (RecordReplicas record : records) {
        if (!found.containsKey(record.name())) {
          if (record.holders().stream().noneMatch(devices::answers)) {
            devices.mustAllAnswer(record.holders());
          }
          record.holders().stream()
              .skip(turn)
              .findFirst()
              .ifPresent(holder -> asked.put(holder, record.name()));
        }
      }
      if (asked.isEmpty()) {
        return found.values();
      }
      heads(asked).forEach(head -> found.put(head.record(), head));
    }
  }

  private List<RecordHead> heads(ListMultimap<RingDevice, RecordName> asked)
      throws InterruptedException, ReplicaFault {
    return post(
            "heads",
            asked,
            RecordHead.MAX_ASKED,
            answer -> answer.json(RecordHead.Answer.class).heads())
        .values()
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  /// The same from all holders.
  public List<RecordHead> allHeads(Collection<RecordReplicas> records)
      throws InterruptedException, ReplicaFault {
    ListMultimap<RingDevice, RecordName> asked = ArrayListMultimap.create();
    records.forEach(record -> record.holders().forEach(holder -> asked.put(holder, record.name())));
    return heads(asked);
  }

  private <T> Map<RingDevice, List<T>> post(
      String word,
      ListMultimap<RingDevice, RecordName> asked,
      int most,
      DeviceCalls.Decoder<List<T>> decoder)
      throws InterruptedException, ReplicaFault {
    Map<RingDevice, List<T>> answers =
        devices.ask(
            asked.keySet(),
            (device, calls) -> {
              List<T> all = new ArrayList<>();
              for (List<RecordName> page : Lists.partition(asked.get(device), most)) {
                all.addAll(
                    calls.post(
                        "/replication/" + word + "?policy=" + policy,
                        NameList.encode(page),
                        Devices.MAX_ANSWER,
                        decoder));
              }
              return all;
            });
    if (answers.size() < asked.keySet().size()) {
      devices.mustMeetEveryMajority(ring());
    }
    return answers;
  }
}
