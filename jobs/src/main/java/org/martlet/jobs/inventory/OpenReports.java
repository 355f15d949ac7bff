package org.martlet.jobs.inventory;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.wiring.StorageService;

/// The reports that are being written, for the operators' list.
///
/// - Cost: one read for each of the first [#MAX_LISTED] inventories.
public record OpenReports(SmallObjects states, InfoCache cache, InstantSource clock)
    implements StoredJobs {
  public static final String KIND = "report";
  private static final int READ_AT_ONCE = 8;
  private static final JobStatus.Controls CONTROLS =
      new JobStatus.Controls(
          JobStatus.Control.impossible("pause the service inventory"),
          JobStatus.Control.impossible("it shares that of replication"));

  public static OpenReports over(StorageService service) {
    return new OpenReports(Reports.states(service), service.cache(), service.own().clock());
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    return FewAtOnce.found(
        states.list("", "", MAX_LISTED), READ_AT_ONCE, name -> find(KIND + "/" + name));
  }

  /// The state of an inventory that was removed or switched off stays open until it expires.
  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    String[] parts = name.split("/", 4);
    if (parts.length < 4 || !parts[0].equals(KIND) || List.of(parts).contains("")) {
      return Optional.empty();
    }
    try {
      return ReportJob.in(states, name.substring(KIND.length() + 1), clock)
          .read()
          .filter(job -> job.isRunning() && isWanted(parts[1], parts[2], parts[3]))
          .map(job -> () -> status(name, job));
    } catch (IllegalArgumentException unreadable) {
      // The service that writes the report shows this error.
      return Optional.empty();
    }
  }

  private boolean isWanted(String account, String bucket, String id) {
    return Optional.ofNullable(
            cache.containerInfo(account, bucket).header(InventoryAttributes.of(id)))
        .filter(stored -> Inventory.parse(stored).enabled())
        .isPresent();
  }

  private static JobStatus status(String name, ReportJob job) {
    boolean waits = job.worker().isEmpty();
    return new JobStatus(
        name,
        waits ? JobStatus.State.WAITING : JobStatus.State.RUNNING,
        new JobStatus.Figures("objects", job.listed(), null, 0, null),
        waits ? "for its next turn in the service inventory" : "",
        Rate.NONE,
        CONTROLS);
  }
}
