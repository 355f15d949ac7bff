package org.martlet.replicator.sweep;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyCheck.Offer;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// One search for the fragments of some bodies of a policy. It pins what it finds.
final class Pinning {
  enum Presence {
    /// k fragments are pinned.
    WHOLE,
    IN_DOUBT,
    /// Fewer than k exist, even if each silent device has one.
    MISSING
  }

  private final Batches batches;
  private final Batches.Call<BodyName, Integer> pin;
  private final RingHolder rings;
  private final Ring ring;
  private final Map<Offer, Integer> indexes = new HashMap<>();
  private final SetMultimap<Offer, RingDevice> silent = HashMultimap.create();

  Pinning(Batches batches, Batches.Call<BodyName, Integer> pin, RingHolder rings) {
    this.batches = batches;
    this.pin = pin;
    this.rings = rings;
    this.ring = rings.current();
  }

  /// Asks the primaries, and all devices if that is not enough. Fragments move towards primaries,
  /// so these are asked once more at the end.
  Map<Offer, Presence> search(List<Offer> offers) {
    Map<String, RingDevice> all = new LinkedHashMap<>();
    Stream.concat(Stream.of(ring), rings.previous().stream())
        .flatMap(each -> each.devices().stream())
        .forEach(device -> all.putIfAbsent(device.label(), device));
    ask(offers, this::primaries);
    ask(offers, offer -> all.values());
    ask(offers, this::primaries);
    return Maps.toMap(offers, this::presence);
  }

  private List<RingDevice> primaries(Offer offer) {
    return ring.primaries(ring.partition(offer.hash()));
  }

  private void ask(List<Offer> offers, Function<Offer, Collection<RingDevice>> whom) {
    SetMultimap<RingDevice, Offer> asked = LinkedHashMultimap.create();
    for (Offer offer : offers) {
      if (lacking(offer) > 0) {
        whom.apply(offer).forEach(device -> asked.put(device, offer));
      }
    }
    Table<RingDevice, Offer, Integer> found =
        batches.send(
            asked, (device, some) -> pin.send(device, some.stream().map(Offer::name).toList()));
    asked.forEach(
        (device, offer) -> {
          Integer there = found.get(device, offer);
          if (there != null) {
            indexes.merge(offer, there, (some, more) -> some | more);
          } else {
            silent.put(offer, device);
          }
        });
  }

  private int lacking(Offer offer) {
    return offer.body().scheme().data() - Integer.bitCount(indexes.getOrDefault(offer, 0));
  }

  private Presence presence(Offer offer) {
    if (lacking(offer) <= 0) {
      return Presence.WHOLE;
    }
    return silent.get(offer).size() < lacking(offer) ? Presence.MISSING : Presence.IN_DOUBT;
  }
}
