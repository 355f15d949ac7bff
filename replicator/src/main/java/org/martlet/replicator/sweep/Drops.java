package org.martlet.replicator.sweep;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Drops the fragments of garbage on all primaries of its body ring.
record Drops(SweptCluster cluster, Batches batches) {
  /// @return the bodies that need no further try. A device that is long away finds its fragments
  ///     by its own walk, as handoffs do
  List<Suspect> everywhere(List<Suspect> garbage, BooleanSupplier isValid) {
    List<Suspect> done = new ArrayList<>();
    garbage.stream()
        .collect(Collectors.groupingBy(Suspect::policy))
        .forEach(
            (policy, its) ->
                cluster
                    .bodyRings()
                    .apply(policy)
                    .ifPresent(rings -> done.addAll(drop(policy, rings.current(), its, isValid))));
    return done;
  }

  private List<Suspect> drop(
      int policy, Ring ring, List<Suspect> garbage, BooleanSupplier isValid) {
    SetMultimap<RingDevice, BodyName> orders = LinkedHashMultimap.create();
    for (Suspect body : garbage) {
      ring.primaries(ring.partition(body.name().hash()))
          .forEach(device -> orders.put(device, body.name()));
    }
    Table<RingDevice, BodyName, DropResult> results =
        batches.send(
            orders,
            (device, names) ->
                isValid.getAsBoolean()
                    ? cluster.fragments().apply(device).dropGarbage(policy, names)
                    : Collections.nCopies(names.size(), DropResult.KEPT));
    Duration patience = new SweepPace(cluster.times()).patience();
    Set<BodyName> left = new HashSet<>();
    orders.forEach(
        (device, name) -> {
          if (results.get(device, name) != DropResult.GONE
              && !batches.isLongAway(device, patience)) {
            left.add(name);
          }
        });
    return garbage.stream().filter(body -> !left.contains(body.name())).toList();
  }
}
