package org.martlet.control.layout;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// The cluster's record. Methods that change it return a new one, and throw an
/// [IllegalArgumentException] with a message for operators if the cluster cannot be like that.
///
/// @param revision increases with every stored change
/// @param members the machines as they shall be
/// @param rings as they are
/// @param policies beside those of `cluster.toml`
/// @param settings those of `martlet config`, sealed; empty if there are none
public record Layout(
    long revision,
    List<Member> members,
    List<LayoutRing> rings,
    List<AddedPolicy> policies,
    String settings) {
  public static final String ACCOUNT = "account";
  public static final String CONTAINER = "container";
  public static final String OBJECT = "object";

  static final int REPLICAS = 3;

  /// A hundred partitions for each of 120 disks. [PartPowers] raises it for more.
  static final int PART_POWER = 12;

  /// Only for operators who go on with `ring-builder`.
  public static final int MIN_PART_HOURS = 1;

  private static final double GIGABYTE = 1e9;

  /// Replicas in different zones matter more than disks that fill at the same rate.
  public static final double OVERLOAD = 1000;

  public Layout {
    members = List.copyOf(members);
    rings = rings.stream().sorted(Comparator.comparing(LayoutRing::name)).toList();
    if (members.stream().map(Member::endpoint).distinct().count() < members.size()) {
      throw new IllegalArgumentException("two machines have the same address and port");
    }
    if (members.stream().map(Member::zone).anyMatch(z -> z.number() < 0 || z.region() < 0)) {
      throw new IllegalArgumentException("a machine has no zone");
    }
    List<String> names = rings.stream().map(LayoutRing::name).toList();
    if (!names.containsAll(List.of(ACCOUNT, CONTAINER))
        || names.stream().distinct().count() < Math.max(3, names.size())) {
      throw new IllegalArgumentException("the rings are not those of a cluster: " + names);
    }
    policies = List.copyOf(policies);
    for (AddedPolicy policy : policies) {
      boolean hasFragments =
          rings.stream()
              .filter(ring -> ring.name().equals(policy.fragmentRing()))
              .anyMatch(ring -> ring.scheme().equals(Optional.of(policy.scheme())));
      if (!hasFragments || !names.contains(policy.recordRing())) {
        throw new IllegalArgumentException("the policy " + policy.name() + " lacks its rings");
      }
    }
  }

  /// The record of a cluster of one machine, with nothing pending. It has a replica on each disk,
  /// up to three.
  public static Layout first(Member reported) {
    return first(reported, PART_POWER);
  }

  static Layout first(Member reported, int partPower) {
    if (reported.disks().isEmpty()) {
      throw new IllegalArgumentException("the first machine needs a disk");
    }
    Member member = joining(reported, zoneAmong(List.of(), reported.zone().name()));
    return new Layout(
        1,
        List.of(member),
        Stream.of(ACCOUNT, CONTAINER, OBJECT)
            .map(name -> firstRing(name, member, partPower))
            .toList(),
        List.of(),
        "");
  }

  private static LayoutRing firstRing(String name, Member member, int partPower) {
    try {
      RingBuilder builder =
          RingBuilder.create(partPower, Math.min(REPLICAS, member.disks().size()), MIN_PART_HOURS);
      builder.setOverload(OVERLOAD);
      for (Disk disk : member.disks()) {
        builder.add(device(name, member, disk, LayoutRing.weightOf(name, disk, GIGABYTE)));
      }
      builder.rebalance(1, InstantSource.system());
      return new LayoutRing(name, builder, REPLICAS, GIGABYTE);
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// All disks as new devices of the first object ring, without ids and weights.
  public Stream<RingDevice> objectDevices() {
    return members.stream()
        .flatMap(one -> one.disks().stream().map(disk -> device(OBJECT, one, disk, 0)));
  }

  /// A disk as a new device of a ring.
  static RingDevice device(String ring, Member member, Disk disk, double weight) {
    return RingDevice.of(
        new DeviceId(0),
        member.zone().region(),
        member.zone().number(),
        member.address(),
        member.ports().of(ring),
        disk.name(),
        weight);
  }

  /// @param endpoint of its object server
  public Optional<Member> member(Endpoint endpoint) {
    return members.stream().filter(member -> member.endpoint().equals(endpoint)).findFirst();
  }

  /// The machine that an operator means by its address, with or without the object server's port.
  public Member named(String name) {
    List<Member> found =
        members.stream()
            .filter(one -> one.address().equals(name) || one.endpoint().toString().equals(name))
            .toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          found.isEmpty()
              ? "%s is not a machine of this cluster, which has %s"
                  .formatted(name, String.join(", ", members.stream().map(Member::name).toList()))
              : "several machines have the address %s: name one of %s"
                  .formatted(name, found.stream().map(Member::endpoint).toList()));
    }
    return found.getFirst();
  }

  public Optional<LayoutRing> ring(String name) {
    return rings.stream().filter(ring -> ring.name().equals(name)).findFirst();
  }

  /// Whether an operator has named a region.
  public boolean namesRegions() {
    return members.stream().anyMatch(one -> one.zone().regionName().isPresent());
  }

  /// Whether it has a named region, or several from adopted rings.
  public boolean hasRegions() {
    return namesRegions()
        || members.stream().map(one -> one.zone().region()).distinct().count() > 1;
  }

  /// Those of its fragment rings.
  public List<Scheme> schemes() {
    return rings.stream().flatMap(ring -> ring.scheme().stream()).toList();
  }

  /// The rings that can follow the machines and disks. A fragment ring stays as it is while there
  /// are too few of them for its scheme.
  public List<LayoutRing> movableRings() {
    return rings.stream().filter(ring -> SchemeFit.lack(this, ring).isEmpty()).toList();
  }

  /// The bytes of objects in a ring at which the first disk is full.
  public long room(LayoutRing ring) {
    double room = Double.MAX_VALUE;
    for (Member member : members) {
      for (Disk disk : member.disks()) {
        room = Math.min(room, disk.bytes() / ring.shareOf(member, disk));
      }
    }
    return Math.round(room * ring.width());
  }

  /// The ring of the first storage policy.
  public LayoutRing objects() {
    return ring(OBJECT).orElse(rings.getLast());
  }

  /// The machines that should answer: those that stay, and those that still have data to give.
  public List<Member> living() {
    return members.stream()
        .filter(
            member ->
                member.presence() == Presence.STAYING
                    || (member.presence() == Presence.DRAINING && isInRings(member)))
        .toList();
  }

  /// The storage servers of a machine. They may be one process.
  public Stream<Endpoint> serversOf(Member member) {
    Stream<Endpoint> used =
        rings.stream()
            .filter(ring -> !ring.devicesOf(member).isEmpty())
            .map(ring -> new Endpoint(member.address(), member.ports().of(ring.name())));
    return isInRings(member) ? used.distinct() : Stream.of(member.endpoint());
  }

  /// Whether a machine has a device in some ring.
  public boolean isInRings(Member member) {
    return rings.stream().anyMatch(ring -> !ring.devicesOf(member).isEmpty());
  }

  /// Whether a disk is a device of some ring.
  public boolean isInRings(Member member, Disk disk) {
    return rings.stream().anyMatch(ring -> ring.deviceOf(member, disk).isPresent());
  }

  /// The share of the fullest disk that objects take; over 1 if they do not fit.
  ///
  /// @param data by ring, the bytes of one replica of all objects
  public double fullest(Map<String, Long> data) {
    double fullest = 0;
    for (Member member : members) {
      for (Disk disk : member.disks()) {
        double bytes =
            rings.stream()
                .mapToDouble(
                    ring -> data.getOrDefault(ring.name(), 0L) * ring.shareOf(member, disk))
                .sum();
        fullest = Math.max(fullest, bytes / Math.max(1, disk.bytes()));
      }
    }
    return fullest;
  }

  /// The replicas that a ring shall have: as many as wanted, but not more than it has disks.
  double replicasOf(LayoutRing ring) {
    if (ring.scheme().isPresent()) {
      return ring.replicas();
    }
    long disks =
        members.stream()
            .flatMap(one -> one.disks().stream().filter(disk -> ring.weightOf(one, disk) > 0))
            .count();
    return Math.min(ring.wantedReplicas(), (double) disks);
  }

  /// With a machine that joins, or reports itself again. No ring changes. Of a known machine, no
  /// disk is forgotten, no removal is taken back, and only a [Location] changes the zone.
  public Layout with(Member reported) {
    if (member(reported.endpoint()).isPresent()) {
      return replacing(reported.endpoint(), reported);
    }
    List<Member> more = new ArrayList<>(members);
    more.add(joining(reported, zoneAmong(members, reported.zone().name())));
    return new Layout(revision, more, rings, policies, settings);
  }

  /// The same for a known machine that may have another address or other ports now. Then there are
  /// new rings, which move no data.
  ///
  /// @param was the machine's object server until now
  public Layout replacing(Endpoint was, Member reported) {
    Member known = known(was);

    Member now =
        new Member(
            reported.address(),
            reported.ports(),
            reported.proxy(),
            known.zone(),
            known.presence(),
            known.disks());
    for (Disk disk : reported.disks()) {
      now = now.with(disk);
    }
    Member result = now;
    return changing(was, member -> result)
        .withRings(rings.stream().map(ring -> readdressed(ring, known, result)).toList());
  }

  private static LayoutRing readdressed(LayoutRing ring, Member was, Member now) {
    RingBuilder builder = ring.builder();
    try {
      for (RingDevice device : ring.devicesOf(was)) {
        builder.update(device.at(now.address(), now.ports().of(ring.name())));
      }
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return ring.with(builder);
  }

  /// With a change of a machine's presence or disks.
  ///
  /// @param endpoint of its object server
  public Layout changing(Endpoint endpoint, UnaryOperator<Member> change) {
    Member known = known(endpoint);
    return withMembers(
        members.stream().map(one -> one.equals(known) ? change.apply(one) : one).toList());
  }

  /// With a weight that an operator has chosen for each disk of a machine, in all rings.
  ///
  /// @param endpoint of its object server
  public Layout weighing(Endpoint endpoint, double weight) {
    return changing(
        endpoint,
        member -> member.withDisks(member.disks().stream().map(d -> weighing(d, weight)).toList()));
  }

  private Disk weighing(Disk disk, double weight) {
    Disk chosen = disk;
    for (LayoutRing ring : rings) {
      chosen = chosen.withWeight(ring.name(), weight);
    }
    return chosen;
  }

  /// With another number of replicas that every ring shall have, if there are enough disks.
  public Layout wanting(int replicas) {
    schemes().forEach(scheme -> SchemeFit.checkRecords(scheme, replicas));
    return withRings(rings.stream().map(ring -> ring.wanting(replicas)).toList());
  }

  /// With a ring whose devices have got weights that an operator has chosen.
  ///
  /// @param builder that of the ring, changed and rebalanced
  public Layout reweighted(String name, RingBuilder builder) {
    LayoutRing before = ring(name).orElseThrow();
    LayoutRing after = before.with(builder);
    Layout next =
        withMembers(members.stream().map(member -> reweighted(member, before, after)).toList())
            .withRings(rings.stream().map(ring -> ring.equals(before) ? after : ring).toList());
    SchemeFit.check(this, List.of(next));
    return next;
  }

  private static Member reweighted(Member member, LayoutRing before, LayoutRing after) {
    Member changed = member;
    for (RingDevice device : after.devicesOf(member)) {
      if (!before.devicesOf(member).contains(device)) {
        changed =
            changed.changing(
                device.device(), disk -> disk.withWeight(after.name(), device.weight()));
      }
    }
    return changed;
  }

  public Layout withRevision(long other) {
    return new Layout(other, members, rings, policies, settings);
  }

  public Layout withSettings(String blob) {
    return new Layout(revision, members, rings, policies, blob);
  }

  Layout withMembers(List<Member> others) {
    return new Layout(revision, others, rings, policies, settings);
  }

  Layout withRings(List<LayoutRing> others) {
    return new Layout(revision, members, others, policies, settings);
  }

  Layout withPolicies(List<AddedPolicy> others) {
    return new Layout(revision, members, rings, others, settings);
  }

  private Member known(Endpoint endpoint) {
    return member(endpoint)
        .orElseThrow(
            () -> new IllegalArgumentException(endpoint + " is not a machine of this cluster"));
  }

  private static Member joining(Member reported, Zone zone) {
    return new Member(
        reported.address(),
        reported.ports(),
        reported.proxy(),
        zone,
        Presence.STAYING,
        reported.disks());
  }

  /// The zone of that name, or a new one.
  private static Zone zoneAmong(List<Member> members, String name) {
    return Zone.named(name)
        .renamed(name, Optional.empty(), members.stream().map(Member::zone).toList());
  }
}
