package org.martlet.objectserver.server.device;

import com.google.common.base.Ticker;
import java.util.OptionalLong;
import org.martlet.common.budget.Priority;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.Refused;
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
/// @param fragments what it remembers about fragments
public record Device(
    String name,
    DeviceStore store,
    Lanes lanes,
    BufferedBodies longBodies,
    RepairQueue repairs,
    QuarantineCounts quarantined,
    Gaps gaps,
    MergedChanges merged,
    Fragments fragments) {

  /// All are lost when the device is closed.
  public record Fragments(BodyHolds holds, BodyPins pins, FragmentHints hints) {
    public Fragments(Ticker ticker, ErasureTimes times) {
      this(
          new BodyHolds(ticker, times.grace()),
          new BodyPins(ticker, times.pinLife()),
          new FragmentHints());
    }
  }

  /// The same device for one request, whose work passes the disk's budget.
  public Device at(Priority priority) {
    return new Device(
        name, store, lanes.of(priority), longBodies, repairs, quarantined, gaps, merged, fragments);
  }

  /// The threads for requests.
  public DeviceLane lane() {
    return lanes.requests();
  }

  /// Whether a client's request waits for a thread or for the committer.
  public boolean hasWaitingWork() {
    return lanes.depth() > 0 || store.queued() > 0;
  }

  /// See [PolledQueue.Changes#of].
  public OptionalLong changes(PolledQueue queue) {
    if (!store.lastStatus().answers()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        switch (queue) {
          case REPAIRS -> repairs.changes();
          case FRAGMENT_HINTS -> fragments.hints().changes();
          case NOTES -> store.queueChanges();
          case MIRRORS -> store.mirrorChanges();
        });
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
