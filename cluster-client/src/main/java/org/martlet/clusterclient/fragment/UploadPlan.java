package org.martlet.clusterclient.fragment;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.fragment.FragmentQuorum.Holder;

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
    FAILED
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
    if (hasTime && devices.stream().anyMatch(device -> device.state == State.AWAITED)) {
      return Verdict.WAIT;
    }
    if (holds(state -> state == State.RECEIVING)) {
      return Verdict.YES;
    }
    return hasTime && isPossible() ? Verdict.WAIT : Verdict.NO;
  }

  /// Whether the body is durable.
  Verdict isDurable() {
    if (holds(state -> state == State.STORED)) {
      return Verdict.YES;
    }
    return isPossible() ? Verdict.WAIT : Verdict.NO;
  }

  /// Whether k fragments are stored.
  Verdict isReadable() {
    if (hasK(state -> state == State.STORED)) {
      return Verdict.YES;
    }
    return hasK(state -> state != State.FAILED) ? Verdict.WAIT : Verdict.NO;
  }

  private boolean hasK(Predicate<State> counts) {
    return holders(counts).map(Holder::slot).distinct().count() >= quorum.scheme().data();
  }

  boolean isPossible() {
    return holds(state -> state != State.FAILED);
  }

  /// The slots that a further device should be asked for.
  List<Integer> vacant() {
    return IntStream.range(0, quorum.scheme().fragments())
        .filter(slot -> hopeful().noneMatch(holder -> holder.slot() == slot))
        .boxed()
        .toList();
  }

  /// How many fragments a machine will probably get.
  long load(String machine) {
    return hopeful().filter(holder -> holder.machine().equals(machine)).count();
  }

  private Stream<Holder> hopeful() {
    return holders(state -> state != State.FAILED && state != State.OVERDUE);
  }

  private boolean holds(Predicate<State> counts) {
    return quorum.holds(holders(counts).toList());
  }

  private Stream<Holder> holders(Predicate<State> counts) {
    return devices.stream().filter(device -> counts.test(device.state)).map(Device::holder);
  }
}
