package org.martlet.objectserver.store.engine;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/// Decides which volume is worth rewriting, as a pure function.
///
/// If the share `g` of a volume is garbage, rewriting it costs `(1 - g) / g` written bytes for each
/// byte that becomes free. At one half, this is one byte. So even a device on which half of the
/// data is overwritten again and again writes everything only twice.
///
/// Volumes wait with `g / 2` of garbage on average. So a fuller device takes a smaller `g`, with
/// which that garbage is no more than the free space. Else it would fill any device whose live data
/// takes two thirds.
final class CompactionPolicy {
  /// Less garbage than this is worth neither a new volume nor a rewrite at a high cost.
  static final long LEAST_GARBAGE = 64 << 10;

  /// How much a device wants its garbage back.
  enum Demand {
    /// It has space.
    USUAL(1),
    /// It has little space, so up to nine written bytes for each free one are worth it.
    SHORT(0.1),
    /// It refuses bodies; or it is at rest, and has so little data that all is soon rewritten.
    HIGH(0.05),
    /// It refuses bodies and is at rest. This share is below the reserve that deletions can use up.
    UTMOST(0.005);

    /// The share of garbage in a volume that is enough.
    private final double share;

    Demand(double share) {
      this.share = share;
    }
  }

  /// Each try looks at all earlier volumes.
  private static final int RUNS_TRIED = 16;

  private static final Comparator<Candidate> MOST_GARBAGE_FIRST =
      Comparator.comparingDouble(Candidate::garbage).reversed().thenComparingInt(Candidate::volume);

  private final double share;

  /// @param share the least share of garbage in a volume, above 0 and at most 1
  CompactionPolicy(double share) {
    if (!(share > 0 && share <= 1)) {
      throw new IllegalArgumentException("the share of garbage is not in 0..1: " + share);
    }
    this.share = share;
  }

  /// The condition of a device.
  ///
  /// @param free the share of the device that is free
  record Space(Demand demand, double free) {}

  /// The volume with the most garbage, if it has enough; of several, the oldest.
  ///
  /// @param sealed the sizes of complete volumes, by number
  /// @param neededBytes the size of the live data in a volume
  /// @param excluded volumes that cannot be rewritten
  OptionalInt choose(
      Map<Integer, Long> sealed,
      IntToLongFunction neededBytes,
      Space space,
      IntPredicate excluded) {
    double usual = Math.min(share, Math.max(2 * space.free(), Demand.SHORT.share));
    double least = Math.min(usual, space.demand().share);
    return sealed.entrySet().stream()
        .filter(volume -> !excluded.test(volume.getKey()))
        .map(v -> candidate(v.getKey(), v.getValue(), neededBytes.applyAsLong(v.getKey())))
        .filter(candidate -> candidate.garbage() >= least)
        .filter(
            one ->
                one.garbage() >= Math.min(usual, Demand.SHORT.share)
                    || one.bytes() >= LEAST_GARBAGE)
        .min(MOST_GARBAGE_FIRST)
        .map(candidate -> OptionalInt.of(candidate.volume()))
        .orElseGet(OptionalInt::empty);
  }

  /// Tells what a rewrite of all volumes from one on would have to copy.
  interface Needs {
    /// The live bytes of a volume, and its gone records that wait for volumes before the first.
    long bytes(int volume, int first);
  }

  /// Neighbouring volumes that are worth rewriting only together, oldest first; or none.
  ///
  /// A volume that never changes keeps the gone records of all keys that were there in its time.
  /// These become garbage if it is rewritten, too. The same share decides, so this costs no more
  /// for each free byte than any rewrite.
  List<Integer> chooseTogether(SortedMap<Integer, Long> sealed, Needs needs) {
    return sealed.reversed().entrySet().stream()
        .filter(v -> isWorthIt(v.getValue(), needs.bytes(v.getKey(), 0)))
        .limit(RUNS_TRIED)
        .map(v -> runUpTo(v.getKey(), sealed, needs))
        .filter(
            run ->
                isWorthIt(
                    run.stream().mapToLong(volume -> sealed.getOrDefault(volume, 0L)).sum(),
                    run.stream().mapToLong(volume -> needs.bytes(volume, run.getFirst())).sum()))
        .findFirst()
        .orElse(List.of());
  }

  /// From the oldest volume that the gone records of the last one wait for.
  private static List<Integer> runUpTo(int last, SortedMap<Integer, Long> sealed, Needs needs) {
    long live = needs.bytes(last, 0);
    return sealed.headMap(last + 1).keySet().stream()
        .dropWhile(volume -> volume < last && needs.bytes(last, volume + 1) <= live)
        .toList();
  }

  private boolean isWorthIt(long size, long needed) {
    return size - needed >= share * size;
  }

  /// @param garbage the share of garbage; all of it if the volume has no live data
  /// @param bytes of garbage
  private record Candidate(int volume, long bytes, double garbage) {}

  private static Candidate candidate(int volume, long size, long needed) {
    double garbage = needed == 0 ? 1 : Math.max(0, 1 - (double) needed / size);
    return new Candidate(volume, size - needed, garbage);
  }
}
