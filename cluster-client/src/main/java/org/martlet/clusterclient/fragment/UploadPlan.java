package org.martlet.clusterclient.fragment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.fragment.FragmentQuorum.Holder;
import org.martlet.common.ring.FailureDomain;

/// What the states of an upload's devices mean at one moment.
record UploadPlan(FragmentQuorum quorum, List<Device> devices) {
  /// How far the request to one device is.
  enum State {
    /// It has not consented yet, and is worth waiting for.
    AWAITED,
    /// It has not consented in time. It may still join.
    OVERDUE,
    RECEIVING,
    STORED,
    FAILED;

    private boolean isHopeful() {
      return this != FAILED && this != OVERDUE;
    }
  }

  record Device(Holder holder, State state) {}

  /// Whether to go on to the next step.
  enum Verdict {
    YES,
    WAIT,
    NO
  }

  /// Whether the body may begin.
  ///
  /// @param hasTime whether to wait for devices at all
  Verdict begins(boolean hasTime) {
    if (hasTime && has(State.AWAITED)) {
      return Verdict.WAIT;
    }
    if (holds(state -> state == State.RECEIVING || state == State.STORED)) {
      return Verdict.YES;
    }
    return hasTime && isPossible() ? Verdict.WAIT : Verdict.NO;
  }

  /// Whether a further pass may begin. A device that consents late can be asked for more
  /// fragments, so the requests so far do not show what is possible.
  Verdict resumes(boolean hasTime) {
    Verdict verdict = begins(hasTime);
    return verdict == Verdict.NO && hasTime && has(State.OVERDUE) ? Verdict.WAIT : verdict;
  }

  boolean isDurable() {
    return holds(state -> state == State.STORED);
  }

  /// Whether these requests can still make the body durable.
  boolean isPossible() {
    return holds(state -> state != State.FAILED);
  }

  /// Whether k fragments are stored.
  boolean isReadable() {
    return hasK(state -> state == State.STORED);
  }

  /// Whether a device takes bytes, and k fragments can be stored: these give all others.
  boolean isWorthwhile() {
    return mayGrow() && hasK(state -> state != State.FAILED);
  }

  /// Whether further fragments may be stored. A silent device is not worth waiting for: a further
  /// pass asks it again.
  boolean mayGrow() {
    return has(State.RECEIVING) || has(State.AWAITED);
  }

  UploadPlan only(Predicate<BackendNode> counts) {
    return new UploadPlan(
        quorum, devices.stream().filter(device -> counts.test(device.holder.node())).toList());
  }

  List<Holder> stored() {
    return holders(state -> state == State.STORED).toList();
  }

  /// The first slot that a further device should be asked for.
  Optional<Integer> vacant() {
    return IntStream.range(0, quorum.scheme().fragments())
        .filter(slot -> hopeful().noneMatch(holder -> holder.slot() == slot))
        .boxed()
        .findFirst();
  }

  /// One of these devices that was not asked yet. Prefers what helps the quorum, and then the
  /// machine, region and zone with the fewest fragments.
  Optional<Holder> handoff(int slot, List<BackendNode> nodes, Predicate<BackendNode> isAway) {
    return nodes.stream()
        .filter(node -> holders(any -> true).noneMatch(one -> one.isOn(node)))
        .min(
            Comparator.comparing(isAway::test)
                .thenComparingInt(node -> lackWith(new Holder(slot, node)))
                .thenComparingLong(this::machineLoad)
                .thenComparingLong(node -> load(FailureDomain.REGION, node))
                .thenComparingLong(node -> load(FailureDomain.ZONE, node)))
        .map(node -> new Holder(slot, node));
  }

  /// The place for one of these slots that brings the body nearest to being durable; empty if none
  /// is needed, or none helps. A device may get several fragments, and a fragment several devices.
  Optional<Holder> standIn(
      List<Integer> slots, List<BackendNode> nodes, Predicate<BackendNode> isAway) {
    int lack = quorum.lack(hopeful().toList());
    return nodes.stream()
        .filter(node -> holders(state -> !state.isHopeful()).noneMatch(one -> one.isOn(node)))
        .filter(node -> !quorum.scheme().isCopies() || deviceLoad(node) == 0)
        .flatMap(node -> slots.stream().map(slot -> new Holder(slot, node)))
        .filter(holder -> lackWith(holder) < lack)
        .min(
            Comparator.comparing((Holder holder) -> isAway.test(holder.node()))
                .thenComparingInt(this::lackWith)
                .thenComparingLong(holder -> deviceLoad(holder.node()))
                .thenComparingLong(holder -> machineLoad(holder.node())));
  }

  private int lackWith(Holder further) {
    List<Holder> holders = new ArrayList<>(hopeful().toList());
    holders.add(further);
    return quorum.lack(holders);
  }

  private long deviceLoad(BackendNode node) {
    return hopeful().filter(holder -> holder.isOn(node)).count();
  }

  private long machineLoad(BackendNode node) {
    return load(FailureDomain.MACHINE, node);
  }

  private long load(FailureDomain kind, BackendNode node) {
    return hopeful().filter(holder -> kind.isShared(holder.node().device(), node.device())).count();
  }

  private boolean has(State state) {
    return devices.stream().anyMatch(device -> device.state == state);
  }

  private boolean hasK(Predicate<State> counts) {
    return holders(counts).map(Holder::slot).distinct().count() >= quorum.scheme().data();
  }

  private Stream<Holder> hopeful() {
    return holders(State::isHopeful);
  }

  private boolean holds(Predicate<State> counts) {
    return quorum.holds(holders(counts).toList());
  }

  private Stream<Holder> holders(Predicate<State> counts) {
    return devices.stream().filter(device -> counts.test(device.state)).map(Device::holder);
  }
}
