package org.martlet.control.layout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;

/// Where an operator says that a machine is. What is not given stays as it is.
///
/// @param zone the empty text for a zone of its own
public record Location(Optional<String> zone, Optional<String> region) {
  public Location {
    Zone.checkNames(zone.orElse(""), region);
  }

  /// The record with a machine in this place. No ring changes before the next [Steps].
  ///
  /// @param machine its object server
  public Layout applyTo(Layout layout, Endpoint machine) {
    Layout named = region.isPresent() ? withRegionNames(layout) : layout;
    List<Zone> others =
        named.members().stream()
            .filter(one -> !one.endpoint().equals(machine))
            .map(Member::zone)
            .toList();
    return named.changing(machine, member -> member.in(of(member.zone(), others)));
  }

  private Zone of(Zone was, List<Zone> others) {
    String name = zone.orElse(was.name());
    Optional<String> regionName = region.or(was::regionName);
    return name.equals(was.name()) && regionName.equals(was.regionName())
        ? was
        : was.renamed(name, regionName, others);
  }

  /// The regions of adopted rings keep the labels by which operators know them.
  private static Layout withRegionNames(Layout layout) {
    return layout.namesRegions() || !layout.hasRegions()
        ? layout
        : layout.withMembers(
            layout.members().stream().map(one -> one.in(labelled(one.zone()))).toList());
  }

  private static Zone labelled(Zone zone) {
    return new Zone(zone.name(), zone.region(), zone.number(), Optional.of(zone.regionLabel()));
  }

  /// In words, if only some machines have a region. Rings would take the others for one more.
  public static Optional<String> lack(Layout layout) {
    String without =
        layout.members().stream()
            .filter(one -> one.presence() == Presence.STAYING && one.zone().regionName().isEmpty())
            .map(Member::name)
            .collect(Collectors.joining(" "));
    return without.isEmpty() || !layout.namesRegions()
        ? Optional.empty()
        : Optional.of(
            "only some machines have a region. Give the others theirs: martlet cluster place "
                + without
                + " --region NAME");
  }
}
