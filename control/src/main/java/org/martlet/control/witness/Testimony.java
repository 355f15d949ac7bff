package org.martlet.control.witness;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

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
    seen = Map.copyOf(seen);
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
    ObjectNode root = JsonMapper.shared().createObjectNode().put("place", place);
    ObjectNode histories = root.putObject("own");
    own.forEach(
        (slot, history) ->
            write(
                history.runs(),
                histories.putObject(slot).put("floor", history.floor()).putArray("runs")));
    ObjectNode others = root.putObject("seen");
    seen.forEach((slot, stamps) -> write(stamps, others.putArray(slot)));
    return JsonMapper.shared().writeValueAsBytes(root);
  }

  private static void write(List<Stamp> stamps, ArrayNode to) {
    stamps.forEach(stamp -> to.addArray().add(stamp.run()).add(stamp.tick()));
  }

  /// @throws IllegalArgumentException if it is damaged
  static Testimony parse(byte[] json) {
    try {
      JsonNode root = JsonMapper.shared().readTree(json);
      return new Testimony(
          root.required("place").asString(),
          each(
              root.required("own"),
              one -> new History(one.required("floor").longValue(), stamps(one.required("runs")))),
          each(root.required("seen"), Testimony::stamps));
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  private static <T> Map<String, T> each(JsonNode object, Function<JsonNode, T> reader) {
    Map<String, T> all = new TreeMap<>();
    object.forEachEntry((slot, value) -> all.put(slot, reader.apply(value)));
    return all;
  }

  private static List<Stamp> stamps(JsonNode array) {
    return array
        .valueStream()
        .map(pair -> new Stamp(pair.required(0).longValue(), pair.required(1).longValue()))
        .toList();
  }
}
