package org.martlet.background.segments;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.background.backend.Workers;
import org.martlet.background.segments.SegmentScan.Removed;
import org.martlet.background.segments.SegmentScan.Segment;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.work.Page;

/// Scans all containers of parts now, for an operator who cannot wait for the [SegmentRemover].
///
/// Holds take the place of that service's week. An account is read; the time of grace passes, after
/// which every request that was under way has ended or has a hold; the holds are asked for; and the
/// account is read again, which finds what those requests have written.
///
/// - Errors: an account that cannot be read loses nothing, and does not hold up the others.
/// - Memory: two [SegmentScan]s of the largest size, and [#MAX_UPLOADS] ids.
/// - Threads: one; blocks.
public final class WaitingParts {
  private static final int PAGE = 1000;

  /// Of one round. The parts of further uploads are left for the next run.
  private static final int MAX_UPLOADS = 200_000;

  private final Backends backends;
  private final Holds holds;
  private final int concurrency;
  private final InstantSource clock;
  private final Listener listener;

  /// The accounts that wait for their second reading, with the uploads that have lost parts.
  private final Map<SegmentScan, Set<String>> round = new LinkedHashMap<>();

  private long objects;
  private int uploads;

  /// The holds of a cluster.
  public interface Holds {
    /// Returns when every request that is under way now has ended, or has taken a hold.
    void awaitGrace() throws InterruptedException;

    PartHolds.State state(String upload);
  }

  /// Hears of the progress.
  public interface Listener {
    void found(Segment part);

    void removed(Removed removed);

    void failed(String account, ReplicaFault fault);
  }

  public WaitingParts(
      Backends backends, Holds holds, int concurrency, InstantSource clock, Listener listener) {
    this.backends = backends;
    this.holds = holds;
    this.concurrency = concurrency;
    this.clock = clock;
    this.listener = listener;
  }

  /// The containers of parts on a device.
  public static List<ObjectPath> containers(DeviceCalls device) throws ReplicaFault {
    List<ObjectPath> found = new ArrayList<>();
    ContainerSource source = ContainerSource.with(device, ListingAttributes.REMOVE_PARTS);
    Page.eachPage(from -> source.containers(from, PAGE), found::addAll);
    found.removeIf(path -> UploadNames.containerOfParts(path).isEmpty());
    return found;
  }

  /// @param written only parts from before this moment count
  /// @param removes false to only find them
  public void run(Set<ObjectPath> containers, Instant written, boolean removes)
      throws InterruptedException {
    Map<String, List<ObjectPath>> byAccount = new TreeMap<>();
    containers.forEach(
        path -> byAccount.computeIfAbsent(path.account(), any -> new ArrayList<>()).add(path));
    for (Map.Entry<String, List<ObjectPath>> account : byAccount.entrySet()) {
      try {
        find(account.getValue(), written, removes);
      } catch (ReplicaFault e) {
        listener.failed(UploadNames.ownerOf(account.getKey()).orElse(account.getKey()), e);
      }
      if (objects >= AccountReferences.MOST_NAMES || uploads >= MAX_UPLOADS) {
        removeRound();
      }
    }
    removeRound();
  }

  private void find(List<ObjectPath> paths, Instant written, boolean removes) throws ReplicaFault {
    List<SegmentContainer> containers = new ArrayList<>();
    for (ObjectPath path : paths) {
      SegmentContainer.of(backends, path).filter(it -> it.objects() > 0).ifPresent(containers::add);
    }
    if (containers.isEmpty()) {
      return;
    }
    SegmentScan scan = new SegmentScan(backends, containers, concurrency, clock);
    Set<String> found = new HashSet<>();
    scan.find(
        written,
        part -> {
          listener.found(part);
          if (uploads + found.size() < MAX_UPLOADS) {
            found.add(UploadNames.uploadOfPart(part.name()));
          }
        });
    if (removes && !found.isEmpty()) {
      round.put(scan, found);
      uploads += found.size();
      objects += containers.stream().mapToLong(SegmentContainer::objects).sum();
    }
  }

  private void removeRound() throws InterruptedException {
    if (!round.isEmpty()) {
      holds.awaitGrace();
    }
    round.forEach(this::remove);
    round.clear();
    objects = 0;
    uploads = 0;
  }

  private void remove(SegmentScan scan, Set<String> found) {
    Set<String> free = ConcurrentHashMap.newKeySet();
    new Workers(concurrency)
        .each(
            found,
            upload -> {
              if (!upload.isEmpty() && holds.state(upload) == PartHolds.State.FREE) {
                free.add(upload);
              }
            });
    AtomicLong left = new AtomicLong();
    try {
      Removed removed =
          scan.remove(
              part -> {
                boolean isFree = free.contains(UploadNames.uploadOfPart(part.name()));
                left.addAndGet(isFree ? 0 : 1);
                return isFree;
              });
      listener.removed(
          new Removed(removed.segments(), removed.bytes(), removed.left() + left.get()));
    } catch (ReplicaFault e) {
      listener.failed(scan.account(), e);
    }
  }
}
