package org.martlet.clusterclient.scan;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.StatUpdate;

/// The reports of some of a device's containers to their accounts.
///
/// @param next where the following page begins
public record StatPage(List<StatUpdate> updates, Optional<ObjectHash> next) {
  public static StatPage of(DeviceCalls device, ObjectHash from) throws ReplicaFault {
    return device.get(
        RebuildState.PATH + "-stats?from=" + from,
        Devices.MAX_ANSWER,
        answer ->
            new StatPage(
                UpdateBatch.decodeStats(answer.body()),
                Optional.ofNullable(answer.headers().get(BackendHeaders.NEXT_HASH))
                    .map(ObjectHash::parse)));
  }
}
