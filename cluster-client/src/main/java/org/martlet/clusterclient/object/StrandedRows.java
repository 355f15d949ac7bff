package org.martlet.clusterclient.object;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.VersionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Deletes the row of a lockable version that no device has. The [ObjectLockProtocol] cannot: a
/// device writes no tombstone for such a version, and so sends no row.
///
/// - Source: `docs/adr/0083-stranded-rows.md`.
/// - Cost: one read of the listing. Only if that has the row, all devices are asked.
/// - Threads: any; blocks.
public final class StrandedRows {
  private static final Logger LOG = LoggerFactory.getLogger(StrandedRows.class);
  private static final int MAX_PAGE_BYTES = 64 << 10;

  private final StorageCluster cluster;
  private final MajorityPages pages;

  public StrandedRows(StorageCluster cluster) {
    this.cluster = cluster;
    this.pages = new MajorityPages(cluster);
  }

  /// Returns when the version is not listed.
  ///
  /// @param policy that of the container
  /// @throws Refusal `UNAVAILABLE` if a device has the version or does not answer, or if no
  ///     majority of the listing does
  public void delete(
      ObjectPath path, int policy, VersionId version, Timestamp now, String transactionId)
      throws InterruptedException, Refusal {
    ObjectPath container = ObjectPath.container(path.account(), String.valueOf(path.container()));
    String name = String.valueOf(path.object());
    Optional<RowClocks> listed = liveRow(container, name, version, transactionId);
    if (listed.isEmpty()) {
      return;
    }
    mustBeNowhere(path, version);
    Timestamp at = Timestamp.max(now, listed.get().data().nextTick());
    ListedVersion which = new ListedVersion(version.moment(), Timestamp.ZERO, false);
    ListingRow deletion = new ListingRow(name, at, at, at, true, 0, "", "", policy, which);
    if (!cluster.rows().store(new RowUpdate(container, List.of(deletion)), transactionId)) {
      throw Refusal.unavailable("no majority of the container has the row");
    }
    LOG.warn(
        "{} has deleted the row of {}, version {}: no disk has it", transactionId, path, version);
  }

  private Optional<RowClocks> liveRow(
      ObjectPath container, String name, VersionId version, String transactionId)
      throws InterruptedException, Refusal {
    // The versions of a name are listed newest first.
    Timestamp newer = new Timestamp(version.moment().ticks(), version.moment().offset() + 1);
    String query =
        "format=json&limit=1&%s=true&marker=%s%s"
            .formatted(
                RowClocks.PARAMETER,
                PercentCoding.encode(name),
                ListingPager.versionsAfter(newer.internal()));
    BackendAnswer page =
        pages.read(
            BackendRequest.of("GET", container, new Headers(), transactionId).withQuery(query),
            true);
    if (!page.isSuccess()) {
      page.discard();
      if (page.status() >= 500) {
        throw Refusal.unavailable("no majority of the container tells whether it has the row");
      }
      // The container is gone.
      return Optional.empty();
    }
    try {
      byte[] json = new BlockingBody(page.body()).readAll(MAX_PAGE_BYTES);
      return Stream.of(Json.MAPPER.readValue(json, RowClocks[].class))
          .filter(row -> row.name().equals(name) && row.version().equals(version))
          .filter(row -> row.kind() == RowClocks.Kind.OBJECT)
          .findAny();
    } catch (HttpFault | JacksonException e) {
      throw Refusal.unavailable("the listing broke off");
    }
  }

  /// Asks in all storage policies, since the reconciler may not have moved the version yet.
  private void mustBeNowhere(ObjectPath path, VersionId version)
      throws InterruptedException, Refusal {
    Devices devices = new Devices(cluster, Priority.UNPACED);
    try {
      // Twice, since the version may move from a device that is asked late to one that has
      // answered.
      for (int round = 0; round < 2; round++) {
        for (int policy : cluster.policies()) {
          PolicyRecords records = new PolicyRecords(devices, policy);
          Map<RecordName, RecordReplicas> found =
              records.anywhere(List.of(records.name(path, version)));
          if (!found.values().stream().allMatch(record -> record.newest().isForgettable())) {
            throw Refusal.unavailable("the version has not reached its primaries yet");
          }
        }
      }
    } catch (ReplicaFault e) {
      throw silence();
    }
    if (!devices.silent().isEmpty()) {
      throw silence();
    }
  }

  private static Refusal silence() {
    return Refusal.unavailable("only a device that is away may have the listed version");
  }
}
