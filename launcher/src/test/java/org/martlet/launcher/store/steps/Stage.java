package org.martlet.launcher.store.steps;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.launcher.store.model.Clocks;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Client;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;

/// The sites of one run, and everybody who plays steps on them.
final class Stage {
  final World world;
  final Site site;
  final Clocks clocks;

  /// The destination of the mirror, and the source of the import.
  final Optional<Site> other;

  final Requests requests = new Requests(this);
  final Buckets buckets;
  final Names names;
  final Writes writes = new Writes(this);
  final Copies copies = new Copies(this);
  final Uploads uploads = new Uploads(this);
  final Changes changes = new Changes(this);
  final Jobs jobs = new Jobs(this);
  final Imports imports = new Imports(this);
  final Mirror mirror;
  final Services services = new Services(this);
  final Faults faults = new Faults(this);
  final Health health = new Health(this);
  final Comparison comparison;
  final Ending ending = new Ending(this);
  final TrialRunner trials = new TrialRunner(this);

  /// How often the product has refused or skipped something by each rule.
  final Multiset<Safeguard> refusals = EnumMultiset.create(Safeguard.class);

  /// @param step the first line of a script
  Stage(World world, Step step) throws IOException {
    this.world = world;
    this.clocks =
        new Clocks(world.time, step.flag(Feature.SKEW, 10, "skew") ? Faults.SKEW : Duration.ZERO);
    this.site = new Site(world, 1, shape(step));
    boolean hasOther =
        step.flag(step.has(Feature.MIRROR) ? Feature.MIRROR : Feature.IMPORT, 10, "second-site");
    this.other =
        hasOther
            ? Optional.of(new Site(world, 2, new Site.Shape(1, 1, Optional.empty(), 0)))
            : Optional.empty();
    this.buckets = new Buckets(this, step);
    this.names = new Names(this, step);
    this.mirror = new Mirror(this, step.flag(Feature.MIRROR, 4, "removals"));
    this.comparison = new Comparison(this, step.flag(Feature.ALWAYS, 4, "rare-reads"));
  }

  private static Site.Shape shape(Step step) {
    boolean needsCluster =
        Stream.of(Feature.CUTS, Feature.DAMAGE, Feature.SKEW).anyMatch(step::has);
    List<String> shapes =
        needsCluster
            ? List.of("3x2", "3x2", "3x1")
            : List.of(
                step.has(Feature.ERASURE) ? "1x3" : "1x1",
                step.has(Feature.RINGS) || step.has(Feature.ERASURE) ? "3x2" : "1x1",
                "1x3");
    String[] size = step.draw("disks", "1x1", shapes).split("x");
    int machines = Integer.parseInt(size[0]);
    int disks = Integer.parseInt(size[1]);
    Optional<Scheme> erasure =
        step.maybe(Feature.ERASURE, 10, "erasure", "2+1", machines * disks < 6 ? "2+1" : "4+2")
            .map(Scheme::parse)
            .filter(scheme -> scheme.fragments() <= machines * disks);
    return new Site.Shape(
        machines, disks, erasure, step.number("placement", IntStream.range(0, 100).toArray()));
  }

  /// Makes the sites ready for clients, at noon, so that a replay meets the same midnights.
  void open() {
    health.awaitVotes();
    sites().forEach(Site::createOperator);
    Instant now = clocks.now();
    world.leap(Duration.between(now, now.truncatedTo(ChronoUnit.DAYS).plus(36, ChronoUnit.HOURS)));
    services.replicate();
    other.ifPresent(
        there ->
            requests.insist(
                site,
                Call.admin("PUT", "/remotes/other?replace=true")
                    .document(
                        "{'url': '%s', 'access_key': '%s', 'secret': '%s'}",
                        Client.url(there.first()),
                        there.client().key.id(),
                        there.client().key.secret())));
  }

  List<Site> sites() {
    return Stream.concat(Stream.of(site), other.stream()).toList();
  }

  List<Machine> machines() {
    return sites().stream().flatMap(one -> one.machines.stream()).toList();
  }
}
