package org.martlet.control.layout;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.operator.Words;

/// What an erasure coding scheme gives on the machines and disks of a record.
///
/// @param room the bytes of large objects at which the first disk is full
/// @param machines how many of them may be lost at once
public record SchemeOffer(Scheme scheme, long room, int machines) {
  /// Each survives the loss of two disks, as three replicas do. With equal room, the first wins.
  private static final List<Scheme> OFFERED =
      List.of(new Scheme(8, 3), new Scheme(4, 2), new Scheme(3, 2), new Scheme(2, 2));

  private static final String TRIAL = "fragments-9999";

  /// Of the usual schemes that fit, the one with the most room, if that is more than now. Those
  /// come first that survive a zone and a region; then, from five machines on, those that serve
  /// with a dead disk and a restarting machine.
  public static Optional<SchemeOffer> best(Layout layout) {
    return OFFERED.stream()
        .flatMap(scheme -> tried(layout, scheme).stream())
        .filter(trial -> trial.offer.room() > layout.room(layout.objects()))
        .max(
            Comparator.comparing(Trial::bearsZone)
                .thenComparing(Trial::bearsTwo)
                .thenComparingLong(trial -> trial.offer.room()))
        .map(Trial::offer);
  }

  private record Trial(SchemeOffer offer, boolean bearsZone, boolean bearsTwo) {}

  private static Optional<Trial> tried(Layout layout, Scheme scheme) {
    try {
      Layout with = NewRings.withFragments(layout, TRIAL, scheme);
      LayoutRing ring = with.ring(TRIAL).orElseThrow();
      boolean bearsTwo = FiveReplicas.suit(with) && SchemeFit.mostOnMachine(ring) < scheme.parity();
      return Optional.of(new Trial(of(with, ring), SchemeFit.exposure(ring).isEmpty(), bearsTwo));
    } catch (IllegalArgumentException unfit) {
      return Optional.empty();
    }
  }

  /// What a fragment ring of the record gives.
  public static SchemeOffer of(Layout layout, LayoutRing ring) {
    Scheme scheme = ring.scheme().orElseThrow();
    return new SchemeOffer(
        scheme, layout.room(ring), scheme.parity() / SchemeFit.mostOnMachine(ring));
  }

  public String inWords() {
    return "%s has room for %s of large objects, which survive the loss of %s%s"
        .formatted(
            scheme,
            Words.size(room),
            some(scheme.parity(), "disk"),
            machines == 0 ? "" : " or " + some(machines, "machine"));
  }

  /// With the command that takes the offer.
  public String advice() {
    return "off; " + inWords() + ": martlet cluster apply --erasure " + scheme + " --default";
  }

  private static String some(int count, String noun) {
    return count == 1 ? "a " + noun : count + " " + noun + "s";
  }
}
