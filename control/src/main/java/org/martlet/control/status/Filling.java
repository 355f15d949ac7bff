package org.martlet.control.status;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;

/// A device that may still lack objects of a storage policy, and so has no vote in it.
///
/// @param objects how many it has so far
/// @param bytes of these objects
record Filling(RingDevice device, int policy, long objects, long bytes) {

  /// A server of an older release does not tell.
  static List<Filling> of(Survey survey) {
    List<Filling> found = new ArrayList<>();
    survey
        .objectRings()
        .forEach(
            (policy, ring) -> {
              String index = Integer.toString(policy.index());
              for (RingDevice device : ring.devices()) {
                Facts facts =
                    survey.deviceOf(new Endpoint(device.ip(), device.port()), device.device());
                if (facts.at("votes_in").isThere() && !facts.texts("votes_in").contains(index)) {
                  Facts held = facts.at("policies").at(index);
                  found.add(
                      new Filling(
                          device,
                          policy.index(),
                          held.count("objects"),
                          Survey.replicatedBytes(held)));
                }
              }
            });
    return found;
  }
}
