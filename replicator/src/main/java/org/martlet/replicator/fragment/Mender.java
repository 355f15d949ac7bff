package org.martlet.replicator.fragment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.peer.LocalFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the local device its fragment of a body: a copy if there is one, else a rebuild.
///
/// - Threads: any that may block.
///
/// @param ringIsNew whether the fragment may still lie where an earlier ring had it
record Mender(Site site, Peers peers, boolean ringIsNew) {
  private static final Logger LOG = LoggerFactory.getLogger(Mender.class);

  /// How often a source may fail before others take its place.
  private static final int TRIES = 2;

  enum Outcome {
    /// The fragment is here.
    MENDED,
    /// The body is garbage, or was not coded for this ring.
    NEEDLESS,
    /// No record names the body yet.
    PENDING,
    /// The fragment is on its way, or a device that may have it is expected back.
    POSTPONED,
    /// Too few sources could be read.
    FAILED
  }

  Outcome mend(BodyName body, Place own, Spread found) throws LocalFault {
    Spread spread = peers.inOrder(found, body);
    Described described = peers.describe(body, spread).orElse(null);
    if (described == null) {
      return Outcome.FAILED;
    }
    if (!peers.homes(body).fit(described.body().scheme())
        || !described.body().hasIndex(own.index())) {
      return Outcome.NEEDLESS;
    }
    FragmentName name = body.fragment(own.index());
    ListedFragment wanted = ListedFragment.of(body.hash(), described.body(), own.index());
    return switch (new Records(site).liveness(wanted)) {
      case GARBAGE -> Outcome.NEEDLESS;
      case PENDING -> Outcome.PENDING;
      case NAMED, UNKNOWN ->
          site.alone(name, () -> fetch(name, described, spread)).orElse(Outcome.POSTPONED);
    };
  }

  private Outcome fetch(FragmentName name, Described described, Spread spread) throws LocalFault {
    List<Place> failures = new ArrayList<>();
    // Asked last: if another device has handed the fragment over meanwhile, it is here by now.
    while (!peers.lookHere(name.body()).indexes().contains(name.index())) {
      Spread usable = spread.only(place -> Collections.frequency(failures, place) < TRIES);
      List<Place> sources = usable.sources(name.index());
      if (sources.isEmpty()) {
        return Outcome.FAILED;
      }
      if (mustWait(usable, sources)) {
        return Outcome.POSTPONED;
      }
      try (Transfer transfer = new Transfer(site, described, name.index())) {
        Optional<Place> failed = open(transfer, name.body(), sources);
        if (failed.isEmpty() && peers.askLocal(transfer::writeTo)) {
          break;
        }
        failed =
            failed.or(
                () ->
                    sources.stream()
                        .filter(source -> transfer.hasFailed(source.index()))
                        .findFirst());
        if (failed.isEmpty()) {
          LOG.error(
              "{} refuses fragment {}: its checksum is wrong, although those of its sources are right",
              site.device().name(),
              name);
          return Outcome.FAILED;
        }
        failures.add(failed.get());
      }
    }
    return Outcome.MENDED;
  }

  /// Whether a rebuild may be needless, and can wait until a device is back.
  boolean mustWait(Spread usable, List<Place> sources) {
    boolean canWait = usable.left() > usable.scheme().data();
    return sources.size() > 1 && canWait && ringIsNew && peers.missedOneBriefly();
  }

  /// Opens all sources at once.
  ///
  /// @return the first that cannot be read
  private Optional<Place> open(Transfer transfer, BodyName body, List<Place> sources)
      throws LocalFault {
    Set<Place> opened = ConcurrentHashMap.newKeySet();
    site.node()
        .workers()
        .transfers()
        .together(
            sources,
            source ->
                peers
                    .ask(
                        source.device(),
                        device -> device.read(site.policy(), body.fragment(source.index())))
                    .flatMap(Function.identity())
                    .ifPresent(
                        bytes -> {
                          transfer.add(source.index(), bytes);
                          opened.add(source);
                        }));
    return sources.stream().filter(source -> !opened.contains(source)).findFirst();
  }
}
