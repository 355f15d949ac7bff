package org.martlet.background.segments;

import com.google.common.collect.Comparators;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.common.device.Probation;
import org.martlet.common.device.Probations;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.Page;

/// Removes unreferenced segments of large objects from containers whose owners want this.
///
/// A segment is removed only if two passes, a week apart, have found it unreferenced, and no pass
/// between them has found a reference. Where disks refuse writes, a day is enough. The first
/// primary of a container does the work, and keeps its [Probation]: a scan needs all of them.
///
/// The [PartRemover] frees the parts of multipart uploads. This service checks their containers
/// once in [#PASSES_FOR_A_CHECK] passes, and in each pass only if they have older data.
///
/// - Cost: a pass reads an account once for all its containers on this node. If these have more
///   than [AccountReferences#MOST_NAMES] objects together, it reads the account once for each group
///   with fewer.
/// - Memory: the names of at most [#MAX_CONTAINERS] containers per device (the others count as
///   left); 8 bytes for each unreferenced segment; and one [SegmentScan].
/// - Threads: [#pass] one at a time; it blocks.
public final class SegmentRemover extends DeviceService<ContainerSource> {
  private static final int PAGE = 1000;
  private static final int MAX_CONTAINERS = 10_000;
  private static final int PASSES_FOR_A_CHECK = 60;

  private final SegmentRemoverConfig config;
  private final Backends backends;
  private final PartScans parts;

  private final Duration keep;
  private final Function<String, Probations> openProbations;

  /// The work of one device.
  ///
  /// @param containers those of its last answer, each with the period of its last scan
  private record Share(Probations probations, Map<ObjectPath, Long> containers) {}

  private final Map<String, Share> byDevice = new HashMap<>();

  /// Which device has each container of this pass.
  private final Map<ObjectPath, Share> shares = new HashMap<>();

  /// The containers of this pass, by account.
  private final Map<String, List<ObjectPath>> due = new TreeMap<>();

  /// @param keep how long unreferenced segments stay while there is room
  /// @param devices of this node with containers
  /// @param probations by the name of a device
  public SegmentRemover(
      SegmentRemoverConfig config,
      Duration keep,
      Backends backends,
      PartScans parts,
      Iterable<LocalDevice<ContainerSource>> devices,
      Function<String, Probations> probations,
      InstantSource clock) {
    super("segment-remover", config.interval(), devices, clock);
    this.config = config;
    this.backends = backends;
    this.parts = parts;
    this.keep = Comparators.max(keep, config.unreferencedFor());
    this.openProbations = probations;
  }

  @Override
  protected void pass(LocalDevice<ContainerSource> device) throws ReplicaFault {
    Set<ObjectPath> containers = new LinkedHashSet<>();
    Page.each(
        from -> device.source().containers(from, PAGE),
        container -> {
          if (device.isIt().test(backends.cluster().place(container).primaries().getFirst())) {
            if (containers.size() < MAX_CONTAINERS) {
              containers.add(container);
            } else {
              progress().left();
            }
          }
        });
    Share share =
        byDevice.computeIfAbsent(
            device.name(), name -> new Share(openProbations.apply(name), new HashMap<>()));
    // For all others, the option or the container is gone, or another device does the work now.
    share.containers.keySet().retainAll(containers);
    Set<String> scans = containers.stream().map(SegmentRemover::scanOf).collect(Collectors.toSet());
    share.probations.retain(scans::contains);
    for (ObjectPath container : containers) {
      share.containers.putIfAbsent(container, period(container, 2));
      shares.put(container, share);
      due.computeIfAbsent(container.account(), account -> new ArrayList<>()).add(container);
    }
  }

  @Override
  protected void forget(String device) {
    byDevice.remove(device);
  }

  @Override
  protected void finish() {
    due.forEach(
        (account, paths) -> {
          for (List<SegmentContainer> group : groups(wanted(due(paths)))) {
            try {
              clear(group);
            } catch (ReplicaFault e) {
              progress().failed(ObjectPath.account(account).toString(), e);
            }
          }
        });
    due.clear();
    shares.clear();
  }

  /// The containers that this pass scans.
  private List<ObjectPath> due(List<ObjectPath> paths) {
    List<ObjectPath> scanned = new ArrayList<>();
    for (ObjectPath path : paths) {
      try {
        if (UploadNames.containerOfParts(path).isEmpty()
            || isChecked(path)
            || parts.hasOlderData(path)) {
          scanned.add(path);
        }
      } catch (ReplicaFault e) {
        progress().failed(path.toString(), e);
      }
    }
    return scanned;
  }

  /// A check is due once in each period, and goes on while it finds something.
  private boolean isChecked(ObjectPath container) {
    return !Objects.equals(share(container).containers.get(container), period(container, 0))
        || !probation(container).isEmpty();
  }

  /// The calendar decides, so that restarts do not put a check off. A process that starts looks two
  /// passes back, since passes drift.
  private long period(ObjectPath container, int passesAgo) {
    long pass = clock().millis() / Math.max(1, config.interval().toMillis()) - passesAgo;
    return Math.floorDiv(pass + container.account().hashCode(), PASSES_FOR_A_CHECK);
  }

  private Share share(ObjectPath container) {
    return Objects.requireNonNull(shares.get(container));
  }

  private Probation probation(ObjectPath container) {
    return share(container).probations.of(scanOf(container));
  }

  private static String scanOf(ObjectPath container) {
    return Md5.hex(container.toString().getBytes(StandardCharsets.UTF_8));
  }

  /// A segment that is changed waits anew.
  private static String nameOf(SegmentScan.Segment segment) {
    return segment.modified().internal() + "/" + segment.name();
  }

  /// Whether a download uses a part. Segments come in the order of their names, so the last answer
  /// serves all parts of an upload.
  private Predicate<SegmentScan.Segment> held() {
    Map<String, Boolean> last = new HashMap<>();
    return segment -> {
      String upload = UploadNames.uploadOfPart(segment.name());
      if (upload.isEmpty() || UploadNames.containerOfParts(segment.container()).isEmpty()) {
        return false;
      }
      last.keySet().retainAll(Set.of(upload));
      return last.computeIfAbsent(upload, this::isHeld);
    };
  }

  private boolean isHeld(String upload) {
    try {
      return parts.isHeld(upload);
    } catch (ReplicaFault stopping) {
      return true;
    }
  }

  /// The containers from which segments may be removed.
  private List<SegmentContainer> wanted(Collection<ObjectPath> paths) {
    List<SegmentContainer> wanted = new ArrayList<>();
    for (ObjectPath path : paths) {
      try {
        Optional<SegmentContainer> found = SegmentContainer.of(backends, path);
        if (found.isEmpty() || !found.get().isCleared()) {
          share(path).probations.retain(Predicate.not(scanOf(path)::equals));
        } else if (found.get().keepsVersions()) {
          progress().left();
        } else {
          wanted.add(found.get());
        }
      } catch (ReplicaFault e) {
        progress().failed(path.toString(), e);
      }
    }
    return wanted;
  }

  /// Groups of containers whose objects one scan can distinguish. A container with too many objects
  /// has a group of its own.
  private static List<List<SegmentContainer>> groups(List<SegmentContainer> containers) {
    List<List<SegmentContainer>> groups = new ArrayList<>();
    List<SegmentContainer> group = new ArrayList<>();
    long objects = 0;
    for (SegmentContainer container : containers) {
      if (!group.isEmpty() && objects + container.objects() > AccountReferences.MOST_NAMES) {
        groups.add(group);
        group = new ArrayList<>();
        objects = 0;
      }
      group.add(container);
      objects += container.objects();
    }
    if (!group.isEmpty()) {
      groups.add(group);
    }
    return groups;
  }

  private void clear(List<SegmentContainer> group) throws ReplicaFault {
    progress().endIfPaused();
    Instant now = WitnessedClock.proven(clock());
    SegmentScan scan = new SegmentScan(backends, group, config.concurrency(), clock());
    Predicate<SegmentScan.Segment> hasWaited =
        segment ->
            probation(segment.container())
                .waitsSince(
                    nameOf(segment), now.minus(scan.hasRoom() ? keep : config.unreferencedFor()));
    Set<ObjectPath> ripe = new HashSet<>();
    scan.find(
        now.minus(config.unreferencedFor()),
        segment -> {
          probation(segment.container()).suspect(nameOf(segment));
          if (hasWaited.test(segment)) {
            ripe.add(segment.container());
          }
        });
    for (SegmentContainer container : group) {
      ObjectPath path = container.path();
      probation(path).endRound(WitnessedClock.latest(clock()));
      share(path).containers.put(path, period(path, 0));
    }
    if (ripe.isEmpty()) {
      return;
    }
    progress().endIfPaused();
    // The scan may have taken long, and owners may have changed their minds.
    SegmentScan.Removed removed = scan.remove(wanted(ripe), hasWaited.and(held().negate()));
    progress().done(removed.segments());
    progress().left(removed.left());
  }
}
