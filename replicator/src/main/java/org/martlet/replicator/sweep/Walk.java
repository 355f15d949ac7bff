package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;

/// All fragments that a device has in one policy. The walk finds the garbage that has no note, and
/// drops only the device's own fragments.
final class Walk implements Source {
  private final DeviceFragments device;
  private final int policy;
  private final SweepPace pace;
  private final List<HashRange> ranges = new ArrayList<>();
  private int range;
  private Optional<FragmentName> position = Optional.empty();

  /// @param start random, so that a device that is often restarted still gets everywhere
  Walk(DeviceFragments device, int policy, SweepPace pace, ObjectHash start) {
    this.device = device;
    this.policy = policy;
    this.pace = pace;
    ranges.add(new HashRange(start, ObjectHash.MAX));
    start.previous().ifPresent(last -> ranges.add(new HashRange(ObjectHash.MIN, last)));
  }

  @Override
  public Page next() throws ReplicaFault {
    HashRange within = ranges.get(range);
    Optional<FragmentName> after = position;
    List<ListedFragment> listed = device.list(policy, within, after, PAGE);
    boolean endsRange = listed.size() < PAGE;
    position = endsRange ? Optional.empty() : Optional.of(listed.getLast().name());
    range = endsRange ? (range + 1) % ranges.size() : range;
    return new Page(
        suspects(listed),
        () -> suspects(device.list(policy, within, after, PAGE)),
        endsRange && range == 0);
  }

  private List<Suspect> suspects(List<ListedFragment> listed) {
    return listed.stream().map(each -> Suspect.of(policy, each)).distinct().toList();
  }

  @Override
  public Duration rest(boolean clean) {
    return clean ? pace.times().sweepInterval() : pace.earlyWalk();
  }

  @Override
  public int remove(List<Suspect> garbage, BooleanSupplier isValid) throws ReplicaFault {
    return Collections.frequency(
        device.dropGarbage(policy, garbage.stream().map(Suspect::name).toList()), DropResult.GONE);
  }
}
