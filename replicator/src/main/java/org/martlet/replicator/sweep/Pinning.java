package org.martlet.replicator.sweep;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /// @param lacking the body's primaries that have said that they have no fragment. Empty unless
  ///     the search would have found a body that is merely on other devices
  record Found(Presence presence, Set<RingDevice> lacking) {
    static final Found NOTHING = new Found(Presence.IN_DOUBT, Set.of());
  }

  private final Batches batches;
  private final Batches.Call<BodyName, Integer> pin;
  private final RingHolder rings;
  private final Ring ring;
  private final Map<Offer, Integer> indexes = new HashMap<>();
  private final SetMultimap<Offer, RingDevice> silent = HashMultimap.create();
  private final SetMultimap<Offer, RingDevice> holders = HashMultimap.create();

  Pinning(Batches batches, Batches.Call<BodyName, Integer> pin, RingHolder rings) {
    this.batches = batches;
    this.pin = pin;
    this.rings = rings;
    this.ring = rings.current();
  }

  /// Asks the primaries, and all devices if that is not enough. Fragments move towards primaries,
  /// so these are asked once more at the end.
  Map<Offer, Found> search(List<Offer> offers) {
    Map<String, RingDevice> all = new LinkedHashMap<>();
    Stream.concat(Stream.of(ring), rings.previous().stream())
        .flatMap(each -> each.devices().stream())
        .forEach(device -> all.putIfAbsent(device.label(), device));
    ask(offers, this::primaries);
    ask(offers, offer -> all.values());
    ask(offers, this::primaries);
    return Maps.toMap(offers, this::found);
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
            if (there != 0) {
              holders.put(offer, device);
            }
          } else {
            silent.put(offer, device);
          }
        });
  }

  private int lacking(Offer offer) {
    return offer.body().scheme().data() - Integer.bitCount(indexes.getOrDefault(offer, 0));
  }

  /// One silent machine hides no body: uploads leave k fragments on the others.
  private Found found(Offer offer) {
    Presence presence = presence(offer);
    Set<RingDevice> lacking = new HashSet<>();
    if (presence == Presence.MISSING
        || (presence == Presence.IN_DOUBT
            && rings.previous().isEmpty()
            && silent.get(offer).stream().map(RingDevice::ip).distinct().count() == 1)) {
      lacking.addAll(primaries(offer));
      lacking.removeAll(silent.get(offer));
      lacking.removeAll(holders.get(offer));
    }
    return new Found(presence, lacking);
  }

  private Presence presence(Offer offer) {
    if (lacking(offer) <= 0) {
      return Presence.WHOLE;
    }
    return silent.get(offer).size() < lacking(offer) ? Presence.MISSING : Presence.IN_DOUBT;
  }
}
