package org.martlet.replicator.fragment;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.LocalFault;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.FragmentWork;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the fragments of one device whole and in their places, in all body rings.
///
/// - Threads: one for each of its [#loops]; any may call the rest.
public final class FragmentRepair implements FragmentWork {
  private static final Logger LOG = LoggerFactory.getLogger(FragmentRepair.class);
  private static final String HINTS = "hints";
  private static final Duration POLL = Duration.ofSeconds(1);

  private final RepairedDevice device;
  private final List<Passes> passes;
  private final List<Hints> hints;

  public FragmentRepair(
      RepairedDevice device, List<BodyRing> rings, RepairEnvironment environment, Node node) {
    this.device = device;
    this.passes =
        rings.stream().map(ring -> new Passes(Site.of(device, ring, environment, node))).toList();
    this.hints = passes.stream().map(Hints::new).toList();
  }

  @Override
  public Map<String, Supplier<Duration>> loops() {
    Map<String, Supplier<Duration>> loops = new LinkedHashMap<>();
    passes.forEach(each -> loops.put(nameOf(each), each::step));
    loops.put(HINTS, this::followHints);
    return loops;
  }

  private static String nameOf(Passes passes) {
    return "pass-" + passes.site().bodies().space();
  }

  @Override
  public boolean hasWork(String loop) {
    return loop.equals(HINTS)
        ? hints.stream().anyMatch(Hints::anyWait)
            || !device.fragments().hasNoNewHints(FragmentLists.MAX_ITEMS)
        : passes.stream().anyMatch(each -> each.isDue() && nameOf(each).equals(loop));
  }

  private Duration followHints() {
    try {
      List<FragmentHint> taken =
          LocalFault.in(() -> device.fragments().takeHints(FragmentLists.MAX_ITEMS));
      hints.forEach(each -> each.add(taken));
      for (Hints each : hints) {
        each.tryDue();
      }
      return taken.size() == FragmentLists.MAX_ITEMS ? Duration.ZERO : POLL;
    } catch (LocalFault e) {
      LOG.debug("repairs of fragments on {} are delayed; passes report why", device.name(), e);
      return POLL;
    }
  }

  @Override
  public List<HoldingStatus> passes(Budget.Waiting waiting) {
    return sites().map(site -> site.progress().status(waiting, site.health().down())).toList();
  }

  @Override
  public List<FragmentStatus> status() {
    return sites().map(Site::status).toList();
  }

  private Stream<Site> sites() {
    return passes.stream().map(Passes::site);
  }

  @Override
  public void passNow() {
    passes.forEach(Passes::passNow);
  }
}
