package org.martlet.replicator.fragment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.ring.RingDevice;

/// Cuts missing fragments into *pages*, each of which takes one request for each source and one
/// write.
///
/// The fragments of a body were written at the same time. So bodies in the order of their ids lie
/// in that order on all their disks. Pages follow it within each *group*: partitions that have few
/// sources together. Groups take turns, so that the pages under way read from different disks.
final class Pages {
  /// With their heads.
  static final int BYTES = 4 << 20;

  static final int FRAGMENTS = 256;
  static final int SOURCES = 32;

  /// The usual size of a head. [FragmentFrame#MAX_PAGE] has room for much longer ones.
  private static final int HEAD_BYTES = 512;

  private Pages() {}

  static boolean fitsIntoOne(Lack lack) {
    return lack.length() <= FragmentFrame.MAX_FRAGMENT;
  }

  /// A fragment that is too long for a page is alone in its list.
  static List<List<Lack>> of(List<Lack> window) {
    Deque<Deque<List<Lack>>> groups = new ArrayDeque<>();
    groups(window).forEach(group -> groups.add(cut(group)));
    List<List<Lack>> pages = new ArrayList<>();
    while (!groups.isEmpty()) {
      Deque<List<Lack>> group = groups.removeFirst();
      pages.add(group.removeFirst());
      if (!group.isEmpty()) {
        groups.addLast(group);
      }
    }
    return pages;
  }

  private static List<List<Lack>> groups(List<Lack> window) {
    Map<Spread, List<Lack>> alike = new LinkedHashMap<>();
    window.forEach(
        lack -> alike.computeIfAbsent(lack.spread(), any -> new ArrayList<>()).add(lack));
    List<List<Lack>> groups = new ArrayList<>();
    Set<RingDevice> sources = new HashSet<>();
    alike.forEach(
        (spread, lacks) -> {
          List<RingDevice> devices = spread.places().stream().map(Place::device).toList();
          sources.addAll(devices);
          if (groups.isEmpty() || sources.size() > SOURCES) {
            groups.add(new ArrayList<>());
            sources.retainAll(devices);
          }
          groups.getLast().addAll(lacks);
        });
    return groups;
  }

  private static Deque<List<Lack>> cut(List<Lack> group) {
    group.sort(Comparator.comparing(lack -> lack.other().name().body().id()));
    Deque<List<Lack>> pages = new ArrayDeque<>();
    List<Lack> page = List.of();
    long bytes = BYTES;
    for (Lack lack : group) {
      if (!fitsIntoOne(lack)) {
        pages.add(List.of(lack));
        continue;
      }
      if (bytes >= BYTES || page.size() == FRAGMENTS) {
        page = new ArrayList<>();
        pages.add(page);
        bytes = 0;
      }
      page.add(lack);
      bytes += HEAD_BYTES + lack.length();
    }
    return pages;
  }
}
