package org.martlet.common.ring;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Devices of one server that have left a ring, perhaps with data. The ring names them, because its
/// servers may never have seen the ring before.
///
/// @param ip with the port, the server's address for replication
/// @param at when the ring without them was made
/// @param share the largest part of a partition's replicas that they may have had
public record Departure(String ip, int port, List<String> devices, Instant at, double share) {
  private static final Duration KEPT = Duration.ofDays(90);
  private static final String KEY = "departed";

  public Departure {
    devices = List.copyOf(devices);
    if (ip.isEmpty() || port < 1 || port > 0xffff || !(share > 0 && share <= 1)) {
      throw new IllegalArgumentException("an entry of departed needs an ip, a port and a share");
    }
  }

  /// Tells it from the other departures of its ring, in one word.
  String key() {
    return (ip + ":" + port + "/" + String.join(",", devices) + "@" + at).replaceAll("\\s", "_");
  }

  /// Whether another departure names all of its devices.
  public boolean isPartOf(Departure other) {
    return ip.equals(other.ip) && port == other.port && other.devices.containsAll(devices);
  }

  boolean includes(RingDevice device) {
    return device.replicationIp().equals(ip)
        && device.replicationPort() == port
        && devices.contains(device.device());
  }

  /// The departures of a ring that replaces another. The same ring keeps the same ones.
  public static List<Departure> between(Ring before, Ring after, Instant now) {
    if (before.version() == after.version() && before.saysAs(after)) {
      return before.departures();
    }
    List<Departure> all = new ArrayList<>(before.departures());
    all.removeIf(
        old ->
            old.at.isBefore(now.minus(KEPT))
                || after.devices().stream().filter(old::includes).count() == old.devices.size());
    leavers(before, after)
        .forEach(
            (server, its) ->
                all.add(
                    new Departure(
                        its.getFirst().replicationIp(),
                        its.getFirst().replicationPort(),
                        its.stream().map(RingDevice::device).toList(),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        before.shareOf(Set.copyOf(its)))));
    return all;
  }

  /// By server. A device that only gets another address stays.
  private static Map<String, List<RingDevice>> leavers(Ring before, Ring after) {
    Set<String> places = after.devices().stream().map(Departure::place).collect(Collectors.toSet());
    boolean isSamePlacement = after.placesAs(before);
    return before.devices().stream()
        .filter(device -> !places.contains(place(device)))
        .filter(device -> !isSamePlacement || after.device(device.id()) == null)
        .collect(
            Collectors.groupingBy(
                RingDevice::replicationAddress, LinkedHashMap::new, Collectors.toList()));
  }

  private static String place(RingDevice device) {
    return device.replicationAddress() + "/" + device.device();
  }

  /// @throws IllegalArgumentException if an entry is incomplete
  public static List<Departure> parse(JsonNode ring) {
    return ring.path(KEY)
        .valueStream()
        .map(
            one ->
                new Departure(
                    one.path("ip").asString(""),
                    RingDevicesJson.integer(one, "port", null),
                    one.path("devices").valueStream().map(name -> name.asString("")).toList(),
                    Instant.ofEpochMilli(one.path("at").asLong(0)),
                    one.path("share").asDouble(0)))
        .toList();
  }

  /// Adds nothing to a ring without departures.
  static void print(Ring ring, ObjectNode to) {
    for (Departure each : ring.departures()) {
      ObjectNode one = to.withArrayProperty(KEY).addObject().put("at", each.at.toEpochMilli());
      ArrayNode names = one.putArray("devices");
      each.devices.forEach(names::add);
      one.put("ip", each.ip).put("port", each.port).put("share", each.share);
    }
  }
}
