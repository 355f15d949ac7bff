package org.martlet.control.layout;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Machines that can fail together. The replicas of a name go to different regions if possible, and
/// then to different zones.
///
/// @param name the operator's word for it within its region; empty if a machine is a zone of its
///     own
/// @param region as in the rings
/// @param number as in the rings; negative until the record has given it one
/// @param regionName the operator's word for the region
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record Zone(String name, int region, int number, Optional<String> regionName) {
  private static final int FIRST_REGION = 1;

  public Zone {
    checkNames(name, regionName);
  }

  static void checkNames(String zone, Optional<String> region) {
    if (!zone.matches("[A-Za-z0-9._-]{0,63}")) {
      throw new IllegalArgumentException(
          "the name of a zone has up to 63 letters, digits, dots, dashes and underscores");
    }
    if (region.filter(one -> !one.matches("[A-Za-z0-9._-]{1,63}")).isPresent()) {
      throw new IllegalArgumentException(
          "the name of a region has 1 to 63 letters, digits, dots, dashes and underscores");
    }
  }

  /// In a region without a name.
  public Zone(String name, int region, int number) {
    this(name, region, number, Optional.empty());
  }

  /// @param name empty for a zone of its own
  public static Zone named(String name) {
    return new Zone(name, FIRST_REGION, -1);
  }

  /// The region's name, or else its number as in Swift's rings.
  public String regionLabel() {
    return regionName.orElse("r" + region);
  }

  /// The zone of a machine that has been in this one, and gets these names. It keeps the numbers
  /// that no other machine has, so that the rings need not change.
  ///
  /// @param others the zones of the other machines
  Zone renamed(String newName, Optional<String> newRegion, List<Zone> others) {
    List<Zone> beside = others.stream().filter(one -> one.regionName.equals(newRegion)).toList();
    int inRegion =
        number >= 0 && regionName.equals(newRegion)
            ? region
            : beside.isEmpty() ? free(Zone::region, others) : beside.getFirst().region;
    return beside.stream()
        .filter(one -> !newName.isEmpty() && one.name.equals(newName))
        .findFirst()
        .orElseGet(() -> new Zone(newName, inRegion, free(Zone::number, others), newRegion));
  }

  private int free(ToIntFunction<Zone> part, List<Zone> others) {
    int own = part.applyAsInt(this);
    return own >= 0 && others.stream().mapToInt(part).noneMatch(taken -> taken == own)
        ? own
        : others.stream().mapToInt(part).max().orElse(0) + 1;
  }
}
