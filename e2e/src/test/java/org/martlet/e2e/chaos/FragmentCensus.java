package org.martlet.e2e.chaos;

import static org.martlet.common.protocol.Attributes.CODED;

import com.google.common.collect.Sets;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Compares the fragments on all devices with the bodies that records name. It reads the records
/// themselves, so it does not rely on what devices tell the sweeper.
final class FragmentCensus implements AutoCloseable {
  private static final HashRange ALL = new HashRange(ObjectHash.MIN, ObjectHash.MAX);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int NAMED = 8;

  record Placed(int policy, FragmentName name, RingDevice device) {
    @Override
    public String toString() {
      return "fragment %s of policy %d on %s".formatted(name, policy, device.label());
    }
  }

  private final Backend backend;
  private final EventLoops loops = EventLoops.start();
  private final CallEnvironment wire;
  private final Map<RecordEntry, Optional<CodedBody>> read = new HashMap<>();
  private final Set<Placed> verified = new HashSet<>();
  private Map<Placed, CodedBody> wanted = Map.of();

  FragmentCensus(Backend backend) {
    this.backend = backend;
    InstantSource clock = InstantSource.system();
    this.wire =
        new CallEnvironment(
            backend.cluster().client(loops, new SimpleMeterRegistry()),
            backend.cluster().signature(clock),
            new Timeouts(PATIENCE, PATIENCE, PATIENCE),
            new Budget(0, 0, () -> 1, clock, Thread::sleep));
  }

  /// What is missing, damaged or needless, in words. The replicas of records must be equal.
  List<String> differences() throws IOException {
    try {
      wanted = wanted();
      Set<Placed> stored = stored(device -> true);
      List<String> found = new ArrayList<>();
      for (Map.Entry<Placed, CodedBody> each : wanted.entrySet()) {
        if (!stored.contains(each.getKey())) {
          found.add(each.getKey() + " is missing");
        } else if (!isSound(each.getKey(), each.getValue())) {
          found.add(each.getKey() + " is damaged");
        }
      }
      Sets.difference(stored, wanted.keySet()).forEach(each -> found.add(each + " is needless"));
      return found.stream().limit(NAMED).toList();
    } catch (ReplicaFault e) {
      throw new IOException(e);
    }
  }

  /// How many the last comparison has found.
  long bodies() {
    return wanted.values().stream().distinct().count();
  }

  String figures() {
    return "%d bodies in %d fragments; %d of them in another policy than their record"
        .formatted(
            bodies(),
            wanted.size(),
            wanted.values().stream()
                .distinct()
                .filter(body -> body.policy() != body.recordPolicy())
                .count());
  }

  private int policies() {
    return backend.cluster().policies().all().size();
  }

  private Ring bodyRing(int policy) throws IOException {
    return backend.ring(backend.cluster().policies().find(policy).orElseThrow().bodyRingName());
  }

  private Map<Placed, CodedBody> wanted() throws IOException, ReplicaFault {
    List<Ring> bodyRings = new ArrayList<>();
    Map<CodedBody, ObjectHash> named = new HashMap<>();
    for (int policy = 0; policy < policies(); policy++) {
      bodyRings.add(bodyRing(policy));
      for (RingDevice device : backend.ring(ClusterFiles.ringName(policy)).devices()) {
        addNamed(calls(device), policy, named);
      }
    }
    Map<Placed, CodedBody> all = new HashMap<>();
    named.forEach(
        (body, hash) -> {
          Ring ring = bodyRings.get(body.policy());
          List<RingDevice> primaries = ring.primaries(ring.partition(hash));
          for (int i = 0; i < primaries.size(); i++) {
            FragmentName name =
                new BodyName(hash, body.id()).fragment(body.scheme().isCopies() ? 0 : i);
            all.put(new Placed(body.policy(), name, primaries.get(i)), body);
          }
        });
    return all;
  }

  private void addNamed(DeviceCalls device, int policy, Map<CodedBody, ObjectHash> named)
      throws ReplicaFault {
    String from = ALL.first().toString();
    while (!from.isEmpty()) {
      DeviceCalls.Answer page =
          device.get(
              "/replication/records?policy=%d&from=%s&to=%s".formatted(policy, from, ALL.last()),
              RecordList.MAX_BYTES,
              answer -> answer);
      for (RecordEntry entry : RecordList.decode(page.body())) {
        if (entry.clocks().data().size() >= Caller.STREAMED) {
          bodyOf(device, policy, entry).ifPresent(body -> named.put(body, entry.hash()));
        }
      }
      from = page.headers().getOr("X-Backend-Next-Hash", "");
    }
  }

  private Optional<CodedBody> bodyOf(DeviceCalls device, int policy, RecordEntry entry)
      throws ReplicaFault {
    if (!read.containsKey(entry)) {
      String frame =
          device.get(
              "/replication/record?policy=" + policy + "&hash=" + entry.name(),
              Integer.MAX_VALUE,
              answer -> new String(answer.body(), StandardCharsets.ISO_8859_1));
      read.put(entry, bodyIn(frame));
    }
    return read.get(entry);
  }

  /// In a record, an attribute's name is followed by the length of its value: u32, little-endian.
  private static Optional<CodedBody> bodyIn(String frame) {
    int name = frame.indexOf(CODED);
    if (name < 0) {
      return Optional.empty();
    }
    int at = name + CODED.length();
    int length = frame.charAt(at) | frame.charAt(at + 1) << Byte.SIZE;
    return Optional.of(CodedBody.parse(frame.substring(at + Integer.BYTES).substring(0, length)));
  }

  /// All fragments on some devices.
  Set<Placed> stored(Predicate<RingDevice> which) throws IOException, ReplicaFault {
    Set<Placed> all = new HashSet<>();
    for (int policy = 0; policy < policies(); policy++) {
      for (RingDevice device : bodyRing(policy).devices()) {
        if (which.test(device)) {
          addStored(device, policy, all);
        }
      }
    }
    return all;
  }

  private void addStored(RingDevice device, int policy, Set<Placed> all) throws ReplicaFault {
    Optional<FragmentName> after = Optional.empty();
    do {
      List<ListedFragment> page = on(device).list(policy, ALL, after, FragmentLists.MAX_ITEMS);
      page.forEach(each -> all.add(new Placed(policy, each.name(), device)));
      after =
          page.size() < FragmentLists.MAX_ITEMS
              ? Optional.empty()
              : Optional.of(page.getLast().name());
    } while (after.isPresent());
  }

  /// Reading also makes the device find rot.
  private boolean isSound(Placed fragment, CodedBody body) {
    if (verified.contains(fragment)) {
      return true;
    }
    CRC32C crc = new CRC32C();
    try {
      Body bytes =
          on(fragment.device()).read(fragment.policy(), fragment.name()).orElseGet(Body::empty);
      crc.update(
          calls(fragment.device()).await(Bodies.readAll(bytes, (int) body.fragmentLength())));
    } catch (ReplicaFault e) {
      return false;
    }
    return (int) crc.getValue() == body.fragmentCrc(fragment.name().index())
        && verified.add(fragment);
  }

  DeviceFragments on(RingDevice device) {
    return new HttpDeviceFragments(calls(device));
  }

  private DeviceCalls calls(RingDevice device) {
    return new DeviceCalls(wire, new Endpoint(device.ip(), device.port()), device.device());
  }

  @Override
  public void close() {
    wire.client().close();
    loops.close();
  }
}
