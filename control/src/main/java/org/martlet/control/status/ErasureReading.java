package org.martlet.control.status;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.DevicesReport.Held;
import org.martlet.common.recon.ReplicationReport.Fragments;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Works out the [Erasure] of policies from the rings and from what servers report.
///
/// @param records the object ring of every policy
/// @param online the devices that serve, as `address/device`
/// @param filling those that may still lack records
/// @param devices what servers say of each
/// @param repairs what the repair of each device says of each policy
public record ErasureReading(
    Map<StoragePolicy, Ring> records,
    Set<String> online,
    List<Filling> filling,
    List<DevicesReport.Device> devices,
    List<Fragments> repairs) {

  /// Empty for a policy that keeps all bodies with their records.
  Optional<Erasure> of(StoragePolicy policy, Ring bodyRing) {
    List<Held> held = devices.stream().map(device -> device.held(policy.index())).toList();
    long fragments = sum(held, Held::fragments);
    if (policy.erasure().isEmpty() && policy.storageClass().isEmpty() && fragments == 0) {
      return Optional.empty();
    }
    int needed = policy.erasure().map(Scheme::data).orElse(1);
    int total = (int) bodyRing.replicaCount();
    List<Fragments> told = repairs.stream().filter(one -> one.policy() == policy.index()).toList();
    List<Long> bodies =
        bodies(told.stream().filter(one -> !isFalseAlarm(one, needed)).toList(), total);
    WorstLoss ofBodies = new WorstLoss(bodyRing, this::isOnline);
    IntStream.range(0, total)
        .filter(left -> bodies.get(left) > 0)
        .findFirst()
        .ifPresent(ofBodies::limit);
    List<WorstLoss> ofRecords = recordPolicies(policy).map(this::lossOfRecords).toList();
    List<Erasure.Failure> failures =
        new ArrayList<>(failures("disk", WorstLoss::afterDisks, ofBodies, ofRecords, needed));
    failures.addAll(failures("machine", WorstLoss::afterMachines, ofBodies, ofRecords, needed));
    int fewest = ofBodies.afterDisks(0);
    return Optional.of(
        new Erasure(
            policy.index(),
            policy.name(),
            policy.erasure().map(Scheme::toString).orElse(null),
            needed,
            total,
            fewest,
            policy.erasure().map(scheme -> text(policy, scheme, fewest)).orElse(""),
            fragments,
            sum(held, Held::fragmentBytes),
            bodies,
            repair(told),
            failures,
            weaknesses(policy, bodyRing)));
  }

  /// Whether a device has counted bodies as unreadable while it missed devices that are online. It
  /// is cut off, or was so during its last pass, and the others count the same bodies.
  private boolean isFalseAlarm(Fragments repair, int needed) {
    return repair.unreached().stream().anyMatch(online::contains)
        && repair.bodies().headMap(needed).values().stream().anyMatch(count -> count > 0);
  }

  private boolean isOnline(RingDevice device) {
    return online.contains(device.address() + "/" + device.device());
  }

  /// With a storage class, a record can be in any policy that has enough replicas.
  private Stream<StoragePolicy> recordPolicies(StoragePolicy policy) {
    return records.entrySet().stream()
        .filter(
            other -> other.getKey().index() == policy.index() || !isWeak(other.getValue(), policy))
        .map(Map.Entry::getKey);
  }

  /// A disk counts once it is filled. If none is, the policy is new, and they have all there is.
  private WorstLoss lossOfRecords(StoragePolicy policy) {
    Ring ring = Objects.requireNonNull(records.get(policy));
    Set<RingDevice> unfilled =
        filling.stream()
            .filter(one -> one.policy() == policy.index())
            .map(Filling::device)
            .collect(Collectors.toSet());
    boolean isNew = unfilled.containsAll(ring.devices());
    return new WorstLoss(ring, device -> isOnline(device) && (isNew || !unfilled.contains(device)));
  }

  private static boolean isWeak(Ring records, StoragePolicy bodies) {
    return records.replicaCount() < bodies.erasure().map(Scheme::parity).orElse(0) + 1;
  }

  private static String text(StoragePolicy policy, Scheme scheme, int fewest) {
    return "In policy %s, large objects have fragments instead: %s online, and %d are needed."
        .formatted(
            policy.name(),
            fewest == scheme.fragments()
                ? "all " + fewest + " are"
                : "some have only " + fewest + " of " + scheme.fragments(),
            scheme.data());
  }

  private static List<Long> bodies(List<Fragments> told, int total) {
    long[] bodies = new long[total + 1];
    for (int left = 0; left <= Scheme.MAX_FRAGMENTS; left++) {
      for (Fragments one : told) {
        bodies[Math.min(left, total)] += one.bodies().getOrDefault(left, 0L);
      }
    }
    return Arrays.stream(bodies).boxed().toList();
  }

  private static Erasure.Repair repair(List<Fragments> told) {
    List<Fragments> busy = told.stream().filter(one -> one.left() > 0).toList();
    List<Long> etas =
        busy.stream()
            .map(one -> Objects.requireNonNullElse(one.etaSeconds(), -1L))
            .sorted()
            .toList();
    return new Erasure.Repair(
        sum(busy.isEmpty() ? told : busy, Fragments::done),
        sum(busy, Fragments::left),
        etas.isEmpty() || etas.getFirst() < 0 ? null : etas.getLast(),
        sum(told, Fragments::copied),
        sum(told, Fragments::rebuilt),
        sum(told, Fragments::handedOver));
  }

  private static <T> long sum(List<T> all, ToLongFunction<T> what) {
    return all.stream().mapToLong(what).sum();
  }

  /// One more each time, up to the first that loses data.
  private static List<Erasure.Failure> failures(
      String of,
      ToIntBiFunction<WorstLoss, Integer> after,
      WorstLoss bodies,
      List<WorstLoss> records,
      int needed) {
    List<Erasure.Failure> failures = new ArrayList<>();
    while (true) {
      int count = failures.size() + 1;
      int fragments = after.applyAsInt(bodies, count);
      int replicas =
          records.stream().mapToInt(ring -> after.applyAsInt(ring, count)).min().orElse(0);
      boolean majority =
          records.stream().allMatch(ring -> after.applyAsInt(ring, count) >= ring.majority());
      failures.add(
          new Erasure.Failure(
              of,
              count,
              fragments,
              replicas,
              majority,
              bodyWords(fragments, needed),
              recordWords(replicas, majority)));
      if (fragments < needed || replicas == 0) {
        return failures;
      }
    }
  }

  private static String bodyWords(int fragments, int needed) {
    if (fragments < needed) {
      return "lost";
    }
    return "readable, "
        + (fragments == needed ? "no fragment" : counted(fragments - needed, "fragment"))
        + " to spare";
  }

  private static String recordWords(int replicas, boolean majority) {
    if (replicas == 0) {
      return "lost";
    }
    return counted(replicas, "replica") + (majority ? ", a majority" : ", no majority");
  }

  public static String counted(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private Erasure.Weaknesses weaknesses(StoragePolicy policy, Ring bodyRing) {
    List<String> weak =
        records.entrySet().stream()
            .filter(other -> isWeak(other.getValue(), policy))
            .map(other -> other.getKey().name())
            .toList();
    if (policy.erasure().isEmpty()
        || bodyRing.devices().stream().map(RingDevice::ip).distinct().count() == 1) {
      return new Erasure.Weaknesses(null, null, weak);
    }
    WorstLoss bodies = new WorstLoss(bodyRing, device -> true);
    if (bodies.afterMachines(1) < policy.erasure().get().data()) {
      return new Erasure.Weaknesses(bodies.fullest(), null, weak);
    }
    WorstLoss own = new WorstLoss(Objects.requireNonNull(records.get(policy)), device -> true);
    return new Erasure.Weaknesses(null, own.afterMachines(1) == 0 ? own.fullest() : null, weak);
  }
}
