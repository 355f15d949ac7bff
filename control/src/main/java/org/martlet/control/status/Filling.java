package org.martlet.control.status;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.ring.RingDevice;

/// A device that may still lack objects of a storage policy, and so has no vote in it.
///
/// @param objects how many it has so far
/// @param bytes of these objects
record Filling(RingDevice device, int policy, long objects, long bytes) {

  static List<Filling> of(Survey survey) {
    List<Filling> found = new ArrayList<>();
    survey
        .objectRings()
        .forEach(
            (policy, ring) -> {
              for (RingDevice device : ring.devices()) {
                survey
                    .deviceOf(device)
                    .filter(told -> !told.votesIn(policy.index()))
                    .map(told -> told.held(policy.index()))
                    .map(
                        held ->
                            new Filling(
                                device, policy.index(), held.objects(), held.replicatedBytes()))
                    .ifPresent(found::add);
              }
            });
    return found;
  }
}
