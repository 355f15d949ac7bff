package org.martlet.background.segments;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.work.Page;

/// Removes unreferenced segments of large objects from containers whose owners want this.
///
/// A segment is removed only if two passes, a day apart, have found it unreferenced, and no pass
/// between them has found a reference. The first primary of a container does the work: a scan needs
/// all of them anyway.
///
/// The [PartRemover] frees the parts of multipart uploads. This service checks their containers
/// once in [#PASSES_FOR_A_CHECK] passes, and in each pass only if they have older data.
///
/// - Cost: a pass reads an account once for all its containers on this node. If these have more
///   than [AccountReferences#MOST_NAMES] objects together, it reads the account once for each group
///   with fewer.
/// - Memory: the names of at most [#MAX_CONTAINERS] containers per device (the others count as
///   left); 8 bytes for each unreferenced segment, which are lost with the process, so that the day
///   begins again; and one [SegmentScan].
/// - Threads: [#pass] one at a time; it blocks.
public final class SegmentRemover extends DeviceService<ContainerSource> {
  private static final int PAGE = 1000;
  private static final int MAX_CONTAINERS = 10_000;
  private static final int PASSES_FOR_A_CHECK = 60;

  private final SegmentRemoverConfig config;
  private final Backends backends;
  private final PartScans parts;

  /// The findings of earlier passes, by container.
  private final Map<ObjectPath, FoundSegments> before = new HashMap<>();

  /// The containers for which this node does the work, by device, from the last answer.
  private final Map<String, Set<ObjectPath>> byDevice = new HashMap<>();

  /// The containers of this pass, by account.
  private final Map<String, List<ObjectPath>> due = new TreeMap<>();

  /// @param devices of this node with containers
  public SegmentRemover(
      SegmentRemoverConfig config,
      Backends backends,
      PartScans parts,
      Iterable<LocalDevice<ContainerSource>> devices,
      InstantSource clock) {
    super("segment-remover", config.interval(), devices, clock);
    this.config = config;
    this.backends = backends;
    this.parts = parts;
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
    byDevice.put(device.name(), containers);
    for (ObjectPath container : containers) {
      due.computeIfAbsent(container.account(), account -> new ArrayList<>()).add(container);
    }
  }

  @Override
  protected void forget(String device) {
    byDevice.remove(device);
  }

  @Override
  protected void finish() {
    // For all others, the option or the container is gone, or another device does the work now.
    before.keySet().removeIf(path -> byDevice.values().stream().noneMatch(s -> s.contains(path)));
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

  /// The calendar decides, so that restarts do not put a check off. It has two passes for each
  /// account, since passes drift, and goes on while it finds something.
  private boolean isChecked(ObjectPath container) {
    long pass = clock().millis() / Math.max(1, config.interval().toMillis());
    @Nullable FoundSegments earlier = before.get(container);
    return Math.floorMod(pass + container.account().hashCode(), PASSES_FOR_A_CHECK) < 2
        || (earlier != null && !earlier.isEmpty());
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
          before.remove(path);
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
    Instant now = clock().instant();
    Instant written = now.minus(config.unreferencedFor());
    Map<ObjectPath, FoundSegments> found = new HashMap<>();
    group.forEach(container -> found.put(container.path(), new FoundSegments(now)));
    SegmentScan scan = new SegmentScan(backends, group, config.concurrency(), clock());
    scan.find(
        written,
        segment ->
            found
                .computeIfAbsent(segment.container(), path -> new FoundSegments(now))
                .add(segment));
    Map<ObjectPath, Predicate<SegmentScan.Segment>> known = new HashMap<>();
    found.forEach(
        (path, segments) -> {
          @Nullable FoundSegments earlier = before.get(path);
          if (earlier != null && earlier.at().isAfter(written)) {
            before.put(path, earlier.andIn(segments));
          } else if (earlier == null || earlier.isEmpty() || segments.isEmpty()) {
            before.put(path, segments);
          } else {
            known.put(path, earlier.known());
          }
        });
    if (known.isEmpty()) {
      return;
    }
    progress().endIfPaused();
    // The scan may have taken long, and owners may have changed their minds.
    List<SegmentContainer> still = wanted(known.keySet());
    Predicate<SegmentScan.Segment> isKnown =
        segment -> known.getOrDefault(segment.container(), other -> false).test(segment);
    SegmentScan.Removed removed = scan.remove(still, isKnown.and(held().negate()));
    progress().done(removed.segments());
    progress().left(removed.left());
    for (SegmentContainer container : still) {
      before.put(container.path(), found.getOrDefault(container.path(), new FoundSegments(now)));
    }
  }
}
