package org.martlet.control.change;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.layout.AddedPolicy;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Outage;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.SchemeOffer;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// A record for people and for scripts. Shares, replicas and room are those of the first storage
/// policy.
public record Overview(Layout layout) {

  /// Adds a table of the disks.
  public void machines(Sheet sheet) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("machine", "zone", "disk", "size", "of all objects"));
    for (Member member : layout.members()) {
      String zone = member.zone().name().isEmpty() ? "its own" : member.zone().name();
      if (member.disks().isEmpty()) {
        rows.add(List.of(member.name(), zone, "-", "-", "-"));
      }
      for (Disk disk : member.disks()) {
        String share = Words.percent(layout.objects().shareOf(member, disk));
        rows.add(List.of(member.name(), zone, disk.name(), Words.size(disk.bytes()), share));
      }
    }
    sheet.table(rows);
  }

  public Map<String, String> facts() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("replicas", Pending.number(layout.objects().replicas()));
    facts.put("room for", Words.size(layout.room(layout.objects())) + " of objects");
    outages().forEach((what, outage) -> facts.put("if a " + what + " fails", outage.inWords()));
    if (FiveReplicas.suit(layout)) {
      facts.putAll(diskAndMachine());
    }
    for (LayoutRing ring : fragmentRings()) {
      String gives = SchemeOffer.of(layout, ring).inWords();
      policyOf(ring)
          .ifPresentOrElse(
              policy ->
                  facts.put(
                      "policy " + policy.name(),
                      gives
                          + "; class "
                          + policy.storageClass()
                          + (policy.isDefault() ? "; the default" : "")),
              () -> facts.put("ring " + ring.name(), gives));
    }
    offer().ifPresent(offer -> facts.put("erasure coding", offer.advice()));
    return facts;
  }

  /// What that costs, and what would prevent it.
  private Map<String, String> diskAndMachine() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("if a disk and a machine fail", Outage.ofDiskAndMachine(layout).inWords());
    List<String> remedies =
        layout.rings().stream()
            .filter(ring -> Outage.ofDiskAndMachine(layout, ring).withoutMajority() > 0)
            .map(Overview::remedy)
            .distinct()
            .toList();
    if (!remedies.isEmpty()) {
      facts.put("to serve then", String.join("; ", remedies));
    }
    return facts;
  }

  private static String remedy(LayoutRing ring) {
    if (ring.scheme().isEmpty()) {
      return ring.wantedReplicas() < FiveReplicas.FIVE
          ? "martlet cluster apply --replicas 5, which holds for replicated buckets, too"
          : "each of five machines needs a replica: see to zones and weights";
    }
    Scheme scheme = ring.scheme().get();
    return scheme.parity() == 1
        ? scheme + " bears only one fault"
        : "%s needs its fragments on %d machines"
            .formatted(scheme, Math.ceilDiv(scheme.fragments(), scheme.parity() - 1));
  }

  private List<LayoutRing> fragmentRings() {
    return layout.rings().stream().filter(ring -> ring.scheme().isPresent()).toList();
  }

  private Optional<AddedPolicy> policyOf(LayoutRing ring) {
    return layout.policies().stream()
        .filter(one -> one.fragmentRing().equals(ring.name()))
        .findFirst();
  }

  private Optional<SchemeOffer> offer() {
    return layout.schemes().isEmpty() ? SchemeOffer.best(layout) : Optional.empty();
  }

  private static ObjectNode put(SchemeOffer offer, ObjectNode to) {
    return to.put("scheme", offer.scheme().toString())
        .put("room_bytes", offer.room())
        .put("survives_disks", offer.scheme().parity())
        .put("survives_machines", offer.machines());
  }

  private Map<String, Outage> outages() {
    Map<String, Outage> outages = new LinkedHashMap<>();
    outages.put("disk", Outage.ofDisk(layout));
    outages.put("machine", Outage.ofMachine(layout));
    if (layout.members().stream().map(Member::zone).distinct().count() < layout.members().size()) {
      outages.put("zone", Outage.ofZone(layout));
    }
    return outages;
  }

  /// `1 step`, `2 steps`.
  static String some(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /// Without what takes long to compute.
  ObjectNode machinesJson() {
    ObjectNode json = JsonMapper.shared().createObjectNode().put("revision", layout.revision());
    ArrayNode machines = json.putArray("machines");
    for (Member member : layout.members()) {
      ObjectNode machine = machines.addObject().put("name", member.name());
      machine
          .put("address", member.endpoint().toString())
          .put("presence", member.presence().name().toLowerCase(Locale.ROOT));
      ArrayNode disks = machine.put("zone", member.zone().name()).putArray("disks");
      for (Disk disk : member.disks()) {
        disks
            .addObject()
            .put("name", disk.name())
            .put("bytes", disk.bytes())
            .put("presence", member.presenceOf(disk).name().toLowerCase(Locale.ROOT))
            .put("in_rings", layout.isInRings(member, disk))
            .put("share", layout.objects().shareOf(member, disk));
      }
    }
    Pending.of(layout).lines().forEach(json.putArray("pending")::add);
    return json;
  }

  public ObjectNode json() {
    ObjectNode json = machinesJson();
    json.put("replicas", layout.objects().replicas())
        .put("room_bytes", layout.room(layout.objects()));
    ArrayNode schemes = json.putArray("erasure");
    for (LayoutRing ring : fragmentRings()) {
      ObjectNode node =
          put(SchemeOffer.of(layout, ring), schemes.addObject().put("ring", ring.name()));
      policyOf(ring)
          .ifPresent(
              policy ->
                  node.put("policy", policy.name())
                      .put("storage_class", policy.storageClass())
                      .put("default", policy.isDefault()));
    }
    offer().ifPresent(offer -> put(offer, json.putObject("erasure_offer")));
    ObjectNode failures = json.putObject("failure_of");
    Map<String, Outage> outages = outages();
    if (FiveReplicas.suit(layout)) {
      outages.put("disk_and_machine", Outage.ofDiskAndMachine(layout));
    }
    outages.forEach(
        (what, outage) ->
            failures
                .putObject(what)
                .put("without_majority", outage.withoutMajority())
                .put("without_replica", outage.withoutReplica())
                .put("text", outage.inWords()));
    return json;
  }
}
