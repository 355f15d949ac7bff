package org.martlet.replicator.fragment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fragment.PageParser;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.fragment.Mender.Outcome;

/// Gets the local device a page of fragments: it reads from all sources at once, with one request
/// for each, and writes with one more. It tries once; the [Mender] finds out what is wrong with the
/// rest.
///
/// - Bound: the page's own fragments, for each thread.
/// - Threads: any that may block.
final class PageMender {
  private final Site site;
  private final Peers peers;
  private final Mender mender;

  /// Each source reads for one page at a time, in their order. Two would make its disk seek.
  private final Map<RingDevice, Lock> turns = new ConcurrentHashMap<>();

  PageMender(Mender mender) {
    this.site = mender.site();
    this.peers = mender.peers();
    this.mender = mender;
  }

  /// @param settled hears of the fragments that need nothing more in this pass
  /// @return the others
  List<Lack> mend(List<Lack> page, BiConsumer<Lack, Outcome> settled) throws LocalFault {
    Map<FragmentName, Lack> rest = new LinkedHashMap<>();
    page.forEach(lack -> rest.put(lack.name(), lack));
    List<Lack> claimed = new ArrayList<>();
    try {
      for (Lack lack : page) {
        if (Pages.fitsIntoOne(lack) && isOfThisRing(lack) && site.underWay().add(lack.name())) {
          claimed.add(lack);
        }
      }
      if (!claimed.isEmpty()) {
        mendClaimed(
            claimed,
            (lack, outcome) -> {
              rest.remove(lack.name());
              settled.accept(lack, outcome);
            });
      }
    } finally {
      claimed.forEach(lack -> site.underWay().remove(lack.name()));
    }
    return List.copyOf(rest.values());
  }

  private boolean isOfThisRing(Lack lack) {
    return peers.homes(lack.gap().partition()).fit(lack.other().scheme());
  }

  private void mendClaimed(List<Lack> page, BiConsumer<Lack, Outcome> settled) throws LocalFault {
    Set<FragmentName> here = presentAmong(page);
    List<Assembly> assemblies = new ArrayList<>();
    for (Lack lack : page) {
      Spread usable =
          peers
              .inOrder(lack.spread(), lack.name().body())
              .only(place -> peers.mayAsk(place.device()));
      List<Place> sources = usable.sources(lack.name().index());
      if (here.contains(lack.name())) {
        settled.accept(lack, Outcome.MENDED);
      } else if (mender.mustWait(usable, sources)) {
        settled.accept(lack, Outcome.POSTPONED);
      } else if (!sources.isEmpty()) {
        assemblies.add(new Assembly(lack, sources, site.environment().codecs()));
      }
    }
    read(assemblies);
    for (Assembly stored : write(assemblies)) {
      site.progress().moved(1, stored.lack().length());
      if (stored.isCopy()) {
        site.tally().copied();
      } else {
        site.tally().rebuilt();
      }
      settled.accept(stored.lack(), Outcome.MENDED);
    }
  }

  /// Others may have handed fragments over since the lists were made.
  private Set<FragmentName> presentAmong(List<Lack> page) throws LocalFault {
    List<HashRange> names =
        page.stream()
            .map(lack -> lack.name().body().hash())
            .distinct()
            .sorted()
            .map(hash -> new HashRange(hash, hash))
            .toList();
    return peers
        .askLocal(
            local -> local.listAll(site.policy(), names, Optional.empty(), FragmentLists.MAX_ITEMS))
        .stream()
        .map(ListedFragment::name)
        .collect(Collectors.toSet());
  }

  private void read(List<Assembly> page) throws LocalFault {
    Map<RingDevice, Map<FragmentName, Assembly>> bySource = new LinkedHashMap<>();
    for (Assembly assembly : page) {
      for (Place source : assembly.sources()) {
        bySource
            .computeIfAbsent(source.device(), any -> new LinkedHashMap<>())
            .put(assembly.lack().name().body().fragment(source.index()), assembly);
      }
    }
    site.node()
        .workers()
        .transfers()
        .together(bySource.entrySet(), wanted -> read(wanted.getKey(), wanted.getValue()));
  }

  private void read(RingDevice source, Map<FragmentName, Assembly> wanted) throws LocalFault {
    Map<FragmentName, Assembly> awaited = new HashMap<>(wanted);
    PageParser.Sink sink =
        frame -> {
          Assembly assembly = awaited.remove(frame.name());
          if (assembly == null) {
            throw new IllegalArgumentException(frame.name() + " was not asked for");
          }
          return assembly.receiver(new Place(source, frame.name().index()), frame);
        };
    Lock turn = turns.computeIfAbsent(source, any -> new ReentrantLock(true));
    turn.lock();
    try {
      peers.ask(
          source,
          device -> {
            device.readPage(site.policy(), List.copyOf(wanted.keySet()), sink);
            return true;
          });
    } finally {
      turn.unlock();
    }
  }

  /// @return those that the device has stored
  private List<Assembly> write(List<Assembly> page) throws LocalFault {
    List<Assembly> whole = page.stream().filter(one -> one.result().isPresent()).toList();
    if (whole.isEmpty()) {
      return List.of();
    }
    List<FragmentFrame.Whole> frames =
        whole.stream().flatMap(one -> one.result().stream()).toList();
    List<Boolean> results;
    try {
      results =
          peers.askLocal(
              local -> {
                // One by one, or a page would be a burst far above a low limit.
                for (Assembly one : whole) {
                  site.environment().budget().take(one.lack().length());
                }
                return local.writePage(site.policy(), frames);
              });
    } catch (LocalFault e) {
      ReplicaFault.Kind kind = e.fault().kind();
      // The server may have too little memory for a page, or the names may be very long.
      if (kind == ReplicaFault.Kind.UNAVAILABLE || kind == ReplicaFault.Kind.PROTOCOL) {
        return List.of();
      }
      throw e;
    }
    List<Assembly> stored = new ArrayList<>();
    for (int i = 0; i < whole.size(); i++) {
      if (results.get(i)) {
        stored.add(whole.get(i));
      }
    }
    return stored;
  }
}
