package org.martlet.objectserver.server.device;

import org.martlet.common.http.Refused;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStore;

/// A device, for requests.
///
/// @param name as in the ring
/// @param lanes the threads that may call the store
/// @param repairs objects that are known to need a repair
/// @param quarantined counts the objects that were found damaged since it was opened
/// @param gaps what it has lost to damage, and not got back yet
/// @param merged what other replicas have lately brought it
public record Device(
    String name,
    DeviceStore store,
    Lanes lanes,
    RepairQueue repairs,
    QuarantineCounts quarantined,
    Gaps gaps,
    MergedChanges merged) {
  /// The threads for requests.
  public DeviceLane lane() {
    return lanes.requests();
  }

  /// Refuses a request if the device answers nothing. Called on the lane, because measuring the
  /// free space may block. Changes need not call this: the store refuses them itself.
  ///
  /// @throws Refused 507 if the device answers nothing now
  public void checkAnswers() {
    checkAnswers(store.status());
  }

  private void checkAnswers(DeviceStatus status) {
    switch (status) {
      case DeviceStatus.Online online -> {}
      case DeviceStatus.LowSpace low -> {}
      case DeviceStatus.Full full -> {}
      case DeviceStatus.Hung hung -> throw unavailable("hung");
      case DeviceStatus.Offline offline -> throw unavailable("offline");
      case DeviceStatus.Closed closed -> throw unavailable("closed");
    }
  }

  /// The same without access to the disk, for event loops. If the device hangs, the caller learns
  /// this at once and does not wait for the device's threads.
  ///
  /// @throws Refused 507 if the device answers nothing now
  public void checkAnswersQuickly() {
    checkAnswers(store.lastStatus());
  }

  private Refused unavailable(String how) {
    return new Refused(507, "Drive " + name + " is " + how);
  }
}
