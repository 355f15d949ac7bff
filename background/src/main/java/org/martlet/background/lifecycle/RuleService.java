package org.martlet.background.lifecycle;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.common.work.Page;

/// A service that does once a day what the lifecycle rules of each container ask for.
///
/// The replicas of a container that answer share its objects by name. If their number has changed,
/// the next pass divides the objects again. So if a machine dies, the others take over its share at
/// the next pass.
///
/// - Cost: depends on the due objects. For a rule with tags, each old object is read once more
///   after a restart. A completed container costs no request while its day and its digest stay.
/// - Threads: [#pass] one at a time; it blocks.
abstract class RuleService extends DeviceService<AgedSource> {
  /// A page fills the workers of all shares, and has at least so many objects.
  private static final int LEAST_PAGE = 100;

  /// The most that a device lists at once.
  private static final int MAX_LISTED = 1000;

  private static final int MAX_CONTAINERS = 100_000;

  final Backends backends;
  final Majorities majorities;
  private final LifecycleConfig config;

  /// The completed work, by device and container.
  private final Map<Task, Done> completed = new HashMap<>();

  /// Whether a replica has answered in this pass, for any container.
  private final Map<RingDevice, Boolean> answered = new HashMap<>();

  private record Task(String device, ObjectPath container) {}

  /// @param digest of the container, before its replicas were last asked
  /// @param leftToOthers whether the other shares had work, which this device may have to take over
  private record Done(
      Round round, String digest, List<RingDevice> answering, boolean leftToOthers) {}

  /// The conditions under which a container was completed.
  ///
  /// @param rules their digest: the text can have 12 KB, and there may be many containers. It
  ///     covers the import, after which all days are searched again
  /// @param share which of its objects, of how many shares
  private record Round(String rules, long today, int share, int shares) {
    static Round of(RuledContainer container, int share) {
      return new Round(
          Sha256.hex((container.rules() + container.imported()).getBytes(StandardCharsets.UTF_8)),
          container.today(),
          share,
          container.answering().size());
    }

    /// Whether all but the last days were searched before.
    boolean goesOn(Round before) {
      return rules.equals(before.rules)
          && share == before.share
          && shares == before.shares
          && today - before.today < RuleQueries.RECENT_DAYS;
    }

    boolean isMine(String name) {
      return Math.floorMod(name.hashCode(), shares) == share;
    }
  }

  RuleService(
      String name,
      LifecycleConfig config,
      Backends backends,
      Iterable<LocalDevice<AgedSource>> devices,
      InstantSource clock) {
    super(name, config.interval(), devices, clock);
    this.backends = backends;
    this.majorities = new Majorities(backends);
    this.config = config;
  }

  /// Does the work that is due in one device's share of a container.
  abstract void work(Share share) throws ReplicaFault;

  @Override
  protected void pass(LocalDevice<AgedSource> device) throws ReplicaFault {
    Set<Task> seen = new HashSet<>();
    Page.each(
        from -> device.source().containers(from, MAX_LISTED),
        container -> {
          Task task = new Task(device.name(), container.path());
          Place place = backends.place(container.path());
          if (place.indexOf(device.isIt()) >= 0) {
            seen.add(task);
            if (!rests(task, place, container.digest())) {
              apply(device, task, container.digest());
            }
          }
        });
    completed.keySet().removeIf(task -> task.device.equals(device.name()) && !seen.contains(task));
  }

  @Override
  protected final void finish() {
    answered.clear();
  }

  /// Whether asking the replicas would only show that the work is done.
  private boolean rests(Task task, Place place, String digest) {
    Done done = completed.get(task);
    if (done == null
        || !done.digest.equals(digest)
        || done.round.today
            != Days.of(WitnessedClock.proven(clock()).minus(BackendSignature.WINDOW))) {
      return false;
    }
    return !done.leftToOthers
        || (answered.keySet().containsAll(place.primaries())
            && place.primaries().stream()
                .filter(primary -> answered.getOrDefault(primary, false))
                .toList()
                .equals(done.answering));
  }

  private void apply(LocalDevice<AgedSource> device, Task task, String digest) throws ReplicaFault {
    progress().endIfPaused();
    try {
      RuledContainer container = RuledContainer.of(majorities, task.container);
      for (RingDevice primary : backends.place(task.container).primaries()) {
        answered.put(primary, container.answering().contains(primary));
      }
      int share = container.shareOf(device.isIt());
      if (share < 0) {
        return;
      }
      Round round = Round.of(container, share);
      if (container.isImporting()) {
        if (completed.size() < MAX_CONTAINERS) {
          completed.put(task, new Done(round, digest, container.answering(), false));
        }
        return;
      }
      Done before = completed.get(task);
      if (before != null && round.equals(before.round)) {
        // Rows that have come since may be due in another share.
        boolean leftToOthers = before.leftToOthers || !digest.equals(before.digest);
        completed.put(task, new Done(round, digest, container.answering(), leftToOthers));
        return;
      }
      while (!device.source().index(task.container)) {
        // The next pass continues where this one stopped.
      }
      Optional<Round> known = Optional.ofNullable(before).map(Done::round).filter(round::goesOn);
      Share mine = new Share(device.source(), container, round, known);
      work(mine);
      if (mine.isDone && (before != null || completed.size() < MAX_CONTAINERS)) {
        completed.put(task, new Done(round, digest, container.answering(), mine.leftToOthers));
      } else if (before != null) {
        completed.put(task, new Done(before.round, "", before.answering, true));
      }
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw e;
      }
      progress().left();
      progress().failed(task.container.toString(), e);
    }
  }

  /// Removes or moves one thing.
  interface Step<T> {
    Outcome run(T listed) throws ReplicaFault;
  }

  /// One device's share of a container, during one pass.
  final class Share {
    final RuledContainer container;
    final Rules rules;
    private final AgedSource source;
    private final Round round;
    private final Optional<Round> known;
    private final int concurrency;
    private volatile boolean isDone = true;
    private boolean leftToOthers;

    /// @param known the last complete round, if this one goes on from it
    private Share(AgedSource source, RuledContainer container, Round round, Optional<Round> known)
        throws ReplicaFault {
      this.source = source;
      this.container = container;
      this.rules = container.parsedRules();
      this.round = round;
      this.known = known;
      this.concurrency = config.atOnce(backends.cluster().servers(container.policy()));
    }

    RuleQueries queries(Rule rule) {
      long missed = Math.max(0, round.today - known.orElse(round).today - 1);
      return new RuleQueries(rule, container.today(), known.isPresent(), missed);
    }

    /// Handles what the device lists.
    ///
    /// @return whether the rules are still the same
    boolean eachListed(AgedSource.Wanted wanted, Step<Aged> step) throws ReplicaFault {
      Optional<String> from = Optional.empty();
      do {
        int size = Math.max(LEAST_PAGE, concurrency * round.shares);
        List<Aged> listed = new ArrayList<>();
        do {
          Page<Aged> page =
              source.aged(
                  container.path(), wanted, from, Math.min(MAX_LISTED, size - listed.size()));
          listed.addAll(page.items());
          from = page.next();
          progress().endIfPaused();
        } while (from.isPresent() && listed.size() < size);
        each(listed, Aged::name, step);
        if (container.lease().hasEnded()) {
          isDone = false;
          return false;
        }
      } while (from.isPresent());
      return true;
    }

    /// Handles those whose names are in this share, several at once.
    <T> void each(List<T> all, Function<T, String> name, Step<T> step) throws ReplicaFault {
      progress().endIfPaused();
      List<T> mine = all.stream().filter(one -> round.isMine(name.apply(one))).toList();
      leftToOthers |= mine.size() < all.size();
      new Workers(concurrency).each(mine, one -> run(step, one, name.apply(one)));
    }

    private <T> void run(Step<T> step, T listed, String name) {
      try {
        progress().endIfPaused();
        // A pass may take hours. An owner who removes the rules wants to keep what remains.
        if (!container.lease().remaining().isPositive() && container.lease().hasEnded()) {
          isDone = false;
          return;
        }
        Outcome outcome = step.run(listed);
        if (outcome == Outcome.DONE) {
          progress().done();
        } else if (outcome == Outcome.LEFT) {
          progress().left();
          isDone = false;
        }
      } catch (ReplicaFault e) {
        progress().failed(container.path() + "/" + name, e);
        isDone = false;
      }
    }
  }
}
