package org.martlet.jobs.fsck;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.ring.RingDevice;

/// Asks the replicas of containers about many rows at once.
record Verdicts(Devices devices) {
  RowVerdict about(ObjectPath container) throws InterruptedException, ReplicaFault {
    return Iterables.getOnlyElement(
        about(List.of(new RowUpdate(container, List.of()))).values(), RowVerdict.NO_CONTAINER);
  }

  /// @param rows each with at most one row
  Map<RowUpdate, RowVerdict> about(Collection<RowUpdate> rows)
      throws InterruptedException, ReplicaFault {
    ListMultimap<RingDevice, RowUpdate> asked =
        Devices.byPrimary(rows, row -> devices.cluster().place(row.container()));
    Map<RingDevice, List<RowVerdict>> answers =
        devices.ask(
            asked.keySet(),
            (device, calls) ->
                calls.post(
                    RebuildState.PATH + "-verdicts",
                    UpdateBatch.encodeRows(asked.get(device)),
                    Devices.MAX_ANSWER,
                    answer -> answer.json(RowVerdict.Answer.class).verdicts()));
    if (answers.size() < asked.keySet().size()) {
      devices.mustMeetEveryMajority(devices.cluster().rings().container());
    }
    Map<RowUpdate, RowVerdict> verdicts = new HashMap<>();
    answers.forEach(
        (device, told) ->
            Streams.forEachPair(
                asked.get(device).stream(),
                told.stream(),
                (row, verdict) -> verdicts.merge(row, verdict, Comparators::min)));
    return verdicts;
  }

  /// Sends a step of a rebuild to a container's replicas.
  void change(ObjectPath container, String step, byte[] body)
      throws InterruptedException, ReplicaFault {
    List<RingDevice> replicas =
        devices.cluster().place(container).members().stream().map(BackendNode::device).toList();
    if (2
            * devices
                .ask(
                    replicas,
                    (device, calls) ->
                        calls.post(RebuildState.PATH + step, body, 0, answer -> true))
                .size()
        <= replicas.size()) {
      devices.mustAllAnswer(replicas);
    }
  }
}
