package org.martlet.control.witness;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;

/// What a disk stores, and what a server tells others. Keys are those of [Slot].
///
/// - Shape: `docs/internals/disk-format.md`, "Stamps".
///
/// @param place on a disk: where it served, as [Slot#place] says; else empty
/// @param own the history of the disk, or of each disk of the server
/// @param seen the last stamps of all disks that it has heard of
record Testimony(String place, Map<String, History> own, Map<String, List<Stamp>> seen) {
  static final Testimony NONE = new Testimony("", Map.of(), Map.of());
  static final int MAX_BYTES = 1 << 20;

  Testimony {
    own = Map.copyOf(own);
    seen = Map.copyOf(Maps.transformValues(seen, List::copyOf));
  }

  /// Whether this is the slot in which a disk last served.
  boolean servedAs(String slot) {
    return own.getOrDefault(slot, History.NONE).newest().isPresent();
  }

  /// Whether a disk would know more with this than with what it has stored.
  boolean addsTo(Testimony stored) {
    return !place.equals(stored.place)
        || !own.equals(stored.own)
        || seen.keySet().stream()
            .filter(slot -> !servedAs(slot))
            .anyMatch(
                slot -> !stored.seen.getOrDefault(slot, List.of()).containsAll(seen.get(slot)));
  }

  byte[] json() {
    return Json.bytes(this);
  }

  /// @throws IllegalArgumentException if it is damaged
  static Testimony parse(byte[] json) {
    try {
      return Json.read(json, Testimony.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }
}
