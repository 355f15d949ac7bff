package org.martlet.launcher.store;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.launcher.store.model.Safeguard;

/// Adds up how often some seeds have reached the refusal of each [Safeguard].
final class SafeguardTable {
  private final Multiset<Safeguard> refusals = EnumMultiset.create(Safeguard.class);

  /// For each rule, the number of seeds that have reached its refusal.
  private final Multiset<Safeguard> reachingSeeds = EnumMultiset.create(Safeguard.class);

  private int seeds;

  void addSeed(Multiset<Safeguard> its) {
    refusals.addAll(its);
    reachingSeeds.addAll(its.elementSet());
    seeds++;
  }

  List<Safeguard> reachedTooRarely() {
    return Stream.of(Safeguard.values())
        .filter(rule -> reachingSeeds.count(rule) < rule.leastSeeds(seeds))
        .toList();
  }

  @Override
  public String toString() {
    return Stream.of(Safeguard.values())
        .map(
            rule ->
                "%8d %5d %6d  %s%n"
                    .formatted(
                        refusals.count(rule),
                        reachingSeeds.count(rule),
                        rule.leastSeeds(seeds),
                        rule.promise()))
        .collect(Collectors.joining("", "refusals seeds needed  rule%n".formatted(), ""));
  }
}
