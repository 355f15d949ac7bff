package org.martlet.background.mirror;

import com.google.common.collect.Lists;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.json.Json;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;

/// The queues of a device, over HTTP.
record HttpDeviceQueues(DeviceCalls calls) implements DeviceQueues {
  @Override
  public List<MirrorQueues.Backlog> backlogs() throws ReplicaFault {
    return calls.poll(
        PolledQueue.MIRRORS,
        "GET",
        MirrorQueues.PATH,
        MirrorQueues.MAX_BYTES,
        answer -> answer.json(MirrorQueues.class).queues());
  }

  @Override
  public MirrorEntry.Page entries(QueueId queue, Timestamp after, int limit) throws ReplicaFault {
    return calls.get(
        MirrorEntry.PATH + "?queue=" + queue + "&after=" + after + "&limit=" + limit,
        MirrorQueues.MAX_BYTES,
        answer -> answer.json(MirrorEntry.Page.class));
  }

  @Override
  public List<MirrorEntry.Copy> compare(List<MirrorEntry.Change> changes) throws ReplicaFault {
    List<MirrorEntry.Copy> copies = new ArrayList<>();
    for (List<MirrorEntry.Change> some : Lists.partition(changes, MirrorEntry.MAX_PAGE)) {
      copies.addAll(
          calls.post(
              MirrorEntry.PATH,
              Json.bytes(new MirrorEntry.Question(some)),
              MirrorQueues.MAX_BYTES,
              answer -> answer.json(MirrorEntry.Answer.class).copies()));
    }
    if (copies.size() != changes.size()) {
      throw calls.fault(
          ReplicaFault.Kind.PROTOCOL, copies.size() + " answers to " + changes.size());
    }
    return copies;
  }

  @Override
  public void take(List<String> ids) throws ReplicaFault {
    for (List<String> some : Lists.partition(ids, MirrorEntry.MAX_PAGE)) {
      calls.post(
          "/replication/queue",
          String.join("\n", some).getBytes(StandardCharsets.US_ASCII),
          0,
          answer -> true);
    }
  }
}
