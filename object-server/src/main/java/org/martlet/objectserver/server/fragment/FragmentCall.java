package org.martlet.objectserver.server.fragment;

import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.server.device.BodyHolds;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.peer.ReplicationQuery;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.Precondition;

/// A request about the fragments of one body policy on one device.
record FragmentCall(ServerRequest server, Device device, int policy, ReplicationQuery query) {
  DeviceStore store() {
    return device.store();
  }

  BodyHolds holds() {
    return device.fragments().holds();
  }

  ObjectKey key(FragmentName name) {
    return FragmentRecords.key(policy, name);
  }

  /// Whether a description belongs to the policy, and can be stored.
  boolean takes(CodedBody body) {
    return body.policy() == policy && body.recordPolicy() <= 0xffff;
  }

  /// A download may hold the body on its former device, and needs time to learn of this one.
  void holdForRepair(FragmentName name) {
    holds().hold(name.body());
  }

  /// Stores a fragment, unless the device has it with another description. Blocks.
  CompletableFuture<MutationOutcome> put(FragmentName name, Described described, NewBody bytes) {
    ObjectRecord record =
        FragmentRecords.record(
            described.owner(), name.body().hash(), described.body(), name.index());
    Precondition changesNothing = there -> there.isEmpty() || there.get().record().equals(record);
    return store().submit(new Mutation.Put(record, bytes, changesNothing, DueTargets.NONE));
  }

  /// Whether the device has a fragment after [#put]. Adds a hint if it belongs elsewhere.
  boolean isStored(FragmentName name, MutationOutcome outcome, FragmentHomes homes) {
    boolean isStored =
        outcome instanceof MutationOutcome.Stored || outcome instanceof MutationOutcome.Superseded;
    if (isStored && !homes.isHome(this, name)) {
      hint(name, FragmentHint.Reason.HANDOFF);
    }
    return isStored;
  }

  void hint(FragmentName name, FragmentHint.Reason reason) {
    device.fragments().hints().add(policy, name, reason);
  }
}
