package org.martlet.control.change;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.api.LayoutReport;
import org.martlet.control.layout.AddedPolicy;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.DomainLoss;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutRing;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Outage;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.SchemeOffer;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// A record for people and for scripts. Shares, replicas and room are those of the first storage
/// policy.
public record Overview(Layout layout) {

  /// What `martlet cluster show` prints.
  public String text() {
    Sheet sheet = new Sheet().section("Machines");
    machines(sheet);
    sheet.section("The cluster").rows(facts());
    List<String> pending = Pending.of(layout).lines();
    if (!pending.isEmpty()) {
      sheet.section("Pending, for martlet cluster apply");
      pending.forEach(sheet::line);
    }
    return sheet.toString();
  }

  /// Adds a table of the disks.
  public void machines(Sheet sheet) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "machine",
            layout.hasRegions() ? "region/zone" : "zone",
            "disk",
            "size",
            "of all objects"));
    for (Member member : layout.members()) {
      String zone =
          regionOf(member).map(region -> region + "/").orElse("")
              + (member.zone().name().isEmpty() ? "its own" : member.zone().name());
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

  private Optional<String> regionOf(Member member) {
    return layout.hasRegions() ? Optional.of(member.zone().regionLabel()) : Optional.empty();
  }

  public Map<String, String> facts() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("replicas", Pending.number(layout.objects().replicas()));
    facts.put("room for", Words.size(layout.room(layout.objects())) + " of objects");
    List<DomainLoss> losses = DomainLoss.all(layout);
    outages(losses)
        .forEach(
            (what, outage) -> {
              facts.put("if a " + what + " fails", outage.inWords());
              losses.stream()
                  .filter(loss -> loss.kind().word().equals(what))
                  .forEach(
                      loss -> facts.put("  " + what + " " + loss.name(), loss.outage().inWords()));
            });
    facts.put("to bear that", String.join("; ", DomainLoss.advice(layout)));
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

  private static LayoutReport.Offer offer(SchemeOffer offer) {
    Scheme scheme = offer.scheme();
    return new LayoutReport.Offer(
        scheme.toString(), offer.room(), scheme.parity(), offer.machines());
  }

  private Map<String, Outage> outages(List<DomainLoss> losses) {
    Map<String, Outage> outages = new LinkedHashMap<>();
    outages.put("disk", Outage.ofDisk(layout));
    outages.put("machine", Outage.ofMachine(layout));
    losses
        .reversed()
        .forEach(loss -> outages.merge(loss.kind().word(), loss.outage(), Outage::max));
    return outages;
  }

  /// `1 step`, `2 steps`.
  static String some(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  public LayoutReport report() {
    return new LayoutReport(members(), figures());
  }

  LayoutReport.Members members() {
    List<LayoutReport.Machine> machines = layout.members().stream().map(this::machine).toList();
    return new LayoutReport.Members(layout.revision(), machines, Pending.of(layout).lines());
  }

  private LayoutReport.Machine machine(Member member) {
    return new LayoutReport.Machine(
        member.name(),
        member.endpoint().toString(),
        member.presence(),
        member.zone().name(),
        regionOf(member),
        member.disks().stream().map(disk -> disk(member, disk)).toList());
  }

  private LayoutReport.Disk disk(Member member, Disk disk) {
    double share = layout.objects().shareOf(member, disk);
    return new LayoutReport.Disk(
        disk.name(), disk.bytes(), member.presenceOf(disk), layout.isInRings(member, disk), share);
  }

  LayoutReport.Figures figures() {
    List<DomainLoss> losses = DomainLoss.all(layout);
    Map<String, Outage> outages = outages(losses);
    if (FiveReplicas.suit(layout)) {
      outages.put("disk_and_machine", Outage.ofDiskAndMachine(layout));
    }
    return new LayoutReport.Figures(
        layout.objects().replicas(),
        layout.room(layout.objects()),
        fragmentRings().stream().map(this::erasure).toList(),
        offer().map(Overview::offer),
        Maps.transformValues(outages, Overview::failure),
        losses.stream()
            .map(one -> new LayoutReport.Loss(one.kind().word(), one.name(), failure(one.outage())))
            .toList(),
        DomainLoss.advice(layout));
  }

  private LayoutReport.Erasure erasure(LayoutRing ring) {
    Optional<AddedPolicy> policy = policyOf(ring);
    return new LayoutReport.Erasure(
        ring.name(),
        offer(SchemeOffer.of(layout, ring)),
        policy.map(AddedPolicy::name),
        policy.map(AddedPolicy::storageClass),
        policy.map(AddedPolicy::isDefault));
  }

  private static LayoutReport.Failure failure(Outage one) {
    return new LayoutReport.Failure(
        one.withoutMajority(), one.withoutReplica(), one.withoutNewest(), one.inWords());
  }
}
