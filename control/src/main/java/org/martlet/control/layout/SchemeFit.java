package org.martlet.control.layout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.FailureDomain;

/// Whether machines and disks fit an erasure coding scheme k+m: each fragment of a body has a disk
/// of its own, and no machine has more than m of them. A lone machine is judged only by its disks.
/// Servers at one address are one machine, as they are for uploads.
public final class SchemeFit {
  private SchemeFit() {}

  /// Why the scheme does not fit, and what to do; empty if it does.
  ///
  /// @param disks how many each machine has
  public static Optional<String> lack(Scheme scheme, List<Integer> disks) {
    int all = disks.stream().mapToInt(count -> count).sum();
    if (all < scheme.fragments()) {
      return Optional.of(
          "erasure coding %s needs %d disks, one for each fragment, and there would be %d: add disks first"
              .formatted(scheme, scheme.fragments(), all));
    }
    int places = disks.stream().mapToInt(count -> Math.min(count, scheme.parity())).sum();
    if (disks.size() == 1 || places >= scheme.fragments()) {
      return Optional.empty();
    }
    return Optional.of(
        "erasure coding %s would not survive the loss of one machine: a machine may have %d of the %d fragments, each on a disk of its own, so these %d machines take only %d. Add %s first"
            .formatted(
                scheme,
                scheme.parity(),
                scheme.fragments(),
                disks.size(),
                places,
                disks.size() * scheme.parity() < scheme.fragments()
                    ? "machines"
                    : "machines, or disks to the small ones,"));
  }

  /// The same for the disks that a ring shall have.
  static Optional<String> lack(Layout layout, LayoutRing ring) {
    return ring.scheme().flatMap(scheme -> lack(scheme, disks(layout, ring)));
  }

  /// How many disks each machine that takes part in a ring shall have there.
  static List<Integer> disks(Layout layout, LayoutRing ring) {
    return layout.members().stream()
        .collect(
            Collectors.toMap(
                Member::address,
                one ->
                    (int) one.disks().stream().filter(disk -> ring.weightOf(one, disk) > 0).count(),
                Integer::sum))
        .values()
        .stream()
        .filter(count -> count > 0)
        .toList();
  }

  /// The replicas of records unless an operator chooses them: m+1, and at least three. Not four in
  /// three zones or regions: the one with two of them would take the majority with it.
  public static int usualReplicas(Scheme scheme, long zones) {
    int replicas = Math.max(Layout.REPLICAS, scheme.parity() + 1);
    return replicas == 4 && zones == 3 ? 5 : replicas;
  }

  /// @throws IllegalArgumentException if records would be lost before their bodies
  static void checkRecords(Scheme scheme, double replicas) {
    if (replicas <= scheme.parity()) {
      throw new IllegalArgumentException(
          "erasure coding %s needs at least %d replicas of each record, and there would be %s"
              .formatted(scheme, scheme.parity() + 1, Pending.number(replicas)));
    }
  }

  /// What speaks against the steps of a change, each with its remedy. A ring that begins with too
  /// many fragments on a machine, as that of a lone machine does, may take steps to spread them.
  public static List<String> faults(Layout from, List<Layout> steps) {
    return from.rings().stream()
        .filter(ring -> ring.scheme().isPresent())
        .flatMap(
            ring -> {
              Layout end = steps.isEmpty() ? from : steps.getLast();
              LayoutRing last = end.ring(ring.name()).orElseThrow();
              List<Layout> judged =
                  mostOnMachine(ring) > ring.scheme().get().parity() ? List.of(end) : steps;
              return lack(end, last)
                  .or(
                      () ->
                          last.ring().hasPrimariesOf(ring.ring())
                              ? Optional.empty()
                              : crowding(judged, ring.name()))
                  .stream();
            })
        .toList();
  }

  /// @throws IllegalArgumentException with the first of the [#faults]
  static void check(Layout from, List<Layout> steps) {
    List<String> faults = faults(from, steps);
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(faults.getFirst());
    }
  }

  private static Optional<String> crowding(List<Layout> steps, String ring) {
    return steps.stream()
        .flatMap(step -> crowding(step, step.ring(ring).orElseThrow()).stream())
        .findFirst();
  }

  /// In words, if a fragment ring as it is has too many fragments of a partition on one machine.
  static Optional<String> crowding(Layout layout, LayoutRing ring) {
    Scheme scheme = ring.scheme().orElseThrow();
    int most = mostOnMachine(ring);
    return most <= scheme.parity() || disks(layout, ring).size() == 1
        ? Optional.empty()
        : Optional.of(
            "erasure coding %s would not survive the loss of one machine, which would have %d fragments of a body: make zones and machines more equal in their disks and weights"
                .formatted(scheme, most));
  }

  /// The most replicas of one partition that a machine has.
  static int mostOnMachine(LayoutRing ring) {
    return mostIn(ring, FailureDomain.MACHINE);
  }

  static int mostIn(LayoutRing ring, FailureDomain kind) {
    return IntStream.range(0, ring.ring().partitionCount())
        .map(part -> kind.most(ring.ring().primaries(new PartitionId(part))))
        .max()
        .orElse(0);
  }

  /// How many regions, zones or machines have a weight in a ring.
  static long count(LayoutRing ring, FailureDomain kind) {
    return ring.ring().devices().stream()
        .filter(one -> one.weight() > 0)
        .map(kind::of)
        .distinct()
        .count();
  }

  /// In words, if a fragment ring has three or more regions or zones, and yet cannot lose one. With
  /// fewer, neither can the majority of its records.
  static Optional<String> exposure(LayoutRing ring) {
    Scheme scheme = ring.scheme().orElseThrow();
    for (FailureDomain kind : List.of(FailureDomain.REGION, FailureDomain.ZONE)) {
      long count = count(ring, kind);
      int most = count < Layout.REPLICAS ? 0 : mostIn(ring, kind);
      if (most > scheme.parity()) {
        int needed = Math.ceilDiv(scheme.fragments(), scheme.parity());
        return Optional.of(
            "erasure coding %s does not survive the loss of one %s, which has %d fragments of a body: %s"
                .formatted(
                    scheme,
                    kind.word(),
                    most,
                    count < needed
                        ? "it needs %d %ss. Three are enough for 4+2, 6+3 or 5+4"
                            .formatted(needed, kind.word())
                        : "make regions and zones more equal in their disks and weights"));
      }
    }
    return Optional.empty();
  }
}
