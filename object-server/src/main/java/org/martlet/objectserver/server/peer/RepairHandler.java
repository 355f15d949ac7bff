package org.martlet.objectserver.server.peer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.RecordName;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.recon.LossReport;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.Repairs;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.RepairQueue;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;

/// `/<device>/replication/repairs`: reads the [RepairQueue], and adds to it.
public final class RepairHandler {
  private static final int MAX_LIMIT = 1000;

  private final WholeBody bodies;

  public RepairHandler(WholeBody bodies) {
    this.bodies = bodies;
  }

  /// Does not read the disk, so it answers on the caller's thread.
  CompletableFuture<Response> list(Device device, ReplicationQuery query) {
    long after = query.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) query.number("limit", MAX_LIMIT, 1, MAX_LIMIT);
    List<Repairs.Repair> repairs =
        device.repairs().after(after, limit).stream().map(RepairHandler::told).toList();
    return CompletableFuture.completedFuture(
        Response.json(new Repairs(repairs, device.repairs().dropped())));
  }

  private static Repairs.Repair told(RepairQueue.Repair repair) {
    return new Repairs.Repair(
        repair.id(),
        repair.key().policy(),
        repair.key().name(),
        repair.reason(),
        repair.recorded());
  }

  /// Notes records that replicas are said to lack.
  CompletableFuture<Response> add(Device device, int policy, Body body) {
    return bodies.read(
        device,
        body,
        NameList.MAX_BYTES,
        bytes -> {
          for (RecordName name : NameList.decode(bytes)) {
            device.repairs().add(ObjectKey.whole(policy, name), Repairs.Reason.MISSED);
          }
          return CompletableFuture.completedFuture(Response.empty(202, new Headers()));
        });
  }

  /// `GET /<device>/replication/losses`.
  static CompletableFuture<Response> losses(Device device) {
    return device
        .lane()
        .call(
            () -> {
              List<ObjectRecord> records = device.store().losses().first(LossReport.MAX_VERSIONS);
              List<String> fragments =
                  device.store().damagedFragments(LossReport.MAX_VERSIONS).stream()
                      .map(FragmentName::toString)
                      .toList();
              return Response.json(
                  new LossReport(records.stream().map(RepairHandler::lost).toList(), fragments));
            });
  }

  private static LossReport.Version lost(ObjectRecord record) {
    ObjectKey key = record.key();
    return new LossReport.Version(
        key.policy(),
        key.hash().toString(),
        new VersionId(key.moment()).toString(),
        record.path().equals(LossRecords.UNNAMED) ? "" : record.path().toString());
  }
}
