package org.martlet.launcher.role;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.control.device.DeviceWork;

/// Begins the background work on each device again when the cluster has got another storage policy.
///
/// - Threads: any; one at a time for each device.
final class PolicyWork {
  private final StoragePolicies policies;

  /// By device, how many policies its work has. None is ever taken away.
  private final Map<String, Integer> known = new ConcurrentHashMap<>();

  PolicyWork(StoragePolicies policies) {
    this.policies = policies;
  }

  /// Asks a question about the work. It is false while the work of a device begins again: a device
  /// that reports nothing would count as done.
  boolean confirms(BooleanSupplier question) {
    return confirmed(question::getAsBoolean).orElse(false);
  }

  /// The same for any answer, which is then empty.
  <T> Optional<T> confirmed(Supplier<T> question) {
    int count = policies.all().size();
    return known.values().stream().allMatch(had -> had == count)
        ? Optional.of(question.get()).filter(any -> count == policies.all().size())
        : Optional.empty();
  }

  /// @param work reads the policies when it begins
  DeviceWork around(DeviceWork work) {
    return device -> new Renewed(work, device);
  }

  private final class Renewed implements DeviceWork.Begun {
    private final DeviceWork work;
    private final String device;
    private DeviceWork.Begun begun;

    Renewed(DeviceWork work, String device) {
      this.work = work;
      this.device = device;
      this.begun = begin();
    }

    private DeviceWork.Begun begin() {
      int count = policies.all().size();
      DeviceWork.Begun next = work.begin(device);
      known.put(device, count);
      return next;
    }

    @Override
    public void keepUp() {
      if (known.getOrDefault(device, 0) != policies.all().size() && begun.stop()) {
        begun = begin();
      }
    }

    @Override
    public boolean stop() {
      known.remove(device);
      return begun.stop();
    }
  }
}
