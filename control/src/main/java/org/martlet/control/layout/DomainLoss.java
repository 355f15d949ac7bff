package org.martlet.control.layout;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.ring.FailureDomain;

/// What the loss of one region or zone costs, if all else is well.
public record DomainLoss(FailureDomain kind, String name, Outage outage) {
  /// Each region if there are any, and each zone if one has several machines.
  public static List<DomainLoss> all(Layout layout) {
    List<DomainLoss> all = new ArrayList<>();
    if (layout.hasRegions()) {
      all.addAll(each(layout, FailureDomain.REGION, one -> one.zone().region()));
    }
    if (sharesZones(layout)) {
      all.addAll(each(layout, FailureDomain.ZONE, Member::zone));
    }
    return all;
  }

  private static boolean sharesZones(Layout layout) {
    return layout.members().stream().map(Member::zone).distinct().count() < layout.members().size();
  }

  private static List<DomainLoss> each(
      Layout layout, FailureDomain kind, Function<Member, Object> domain) {
    Map<Object, List<Member>> byDomain =
        layout.members().stream()
            .collect(Collectors.groupingBy(domain, LinkedHashMap::new, Collectors.toList()));
    List<List<Member>> groups = List.copyOf(byDomain.values());
    List<Outage> outages = Outage.ofEach(layout, groups);
    return IntStream.range(0, groups.size())
        .mapToObj(
            i -> new DomainLoss(kind, name(layout, kind, groups.get(i).getFirst()), outages.get(i)))
        .toList();
  }

  private static String name(Layout layout, FailureDomain kind, Member member) {
    Zone zone = member.zone();
    if (kind == FailureDomain.REGION) {
      return zone.regionLabel();
    }
    return (layout.hasRegions() ? zone.regionLabel() + "/" : "")
        + (zone.name().isEmpty() ? member.name() : zone.name());
  }

  /// What keeps the rings from bearing such a loss, each with its remedy.
  public static List<String> advice(Layout layout) {
    if (!layout.hasRegions() && !sharesZones(layout)) {
      return List.of();
    }
    return layout.rings().stream()
        .flatMap(
            ring ->
                (ring.scheme().isPresent()
                        ? SchemeFit.exposure(ring)
                        : advice(ring, FailureDomain.REGION)
                            .or(() -> advice(ring, FailureDomain.ZONE)))
                    .stream())
        .distinct()
        .toList();
  }

  private static Optional<String> advice(LayoutRing ring, FailureDomain kind) {
    long count = SchemeFit.count(ring, kind);
    if (count == 1 || 2 * SchemeFit.mostIn(ring, kind) < ring.replicas()) {
      return Optional.empty();
    }
    if (count == 2) {
      return Optional.of(
          "of two %ss, one always takes the majority with it: add a third".formatted(kind.word())
              + (kind == FailureDomain.REGION
                  ? ", or run a cluster in each and replicate the buckets"
                  : ""));
    }
    return Optional.of(
        "one %s has half of some replicas, or more: %s"
            .formatted(
                kind.word(),
                ring.replicas() % 2 == 1 && ring.replicas() > 1
                    ? "give the small ones more disks"
                    : "keep 3 or 5 with martlet cluster apply --replicas"));
  }
}
