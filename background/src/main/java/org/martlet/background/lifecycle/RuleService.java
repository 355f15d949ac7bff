package org.martlet.background.lifecycle;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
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
import org.martlet.background.backend.Workers;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.common.work.Page;

/// A service that does once a day what the lifecycle rules of each container ask for.
///
/// The replicas of a container that answer share its objects by name. If their number has changed,
/// the next pass divides the objects again. So if a machine dies, the others take over its share at
/// the next pass.
///
/// - Cost: depends on the due objects. For a rule with tags, each old object is read once more
///   after a restart.
/// - Threads: [#pass] one at a time; it blocks.
abstract class RuleService extends DeviceService<AgedSource> {
  /// So many objects may still go by rules that their owner has just changed.
  private static final int PAGE = 100;

  private static final int MAX_CONTAINERS = 100_000;

  final Backends backends;
  private final Workers workers;

  /// The completed work, by device and container.
  private final Map<Task, Round> rounds = new HashMap<>();

  private record Task(String device, ObjectPath container) {}

  /// The conditions under which a container was completed.
  ///
  /// @param rules their digest: the text can have 12 KB, and there may be many containers
  /// @param share which of its objects, of how many shares
  private record Round(String rules, long today, int share, int shares) {
    static Round of(RuledContainer container, int share) {
      return new Round(
          Sha256.hex(container.rules().getBytes(StandardCharsets.UTF_8)),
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
    this.workers = new Workers(config.concurrency());
  }

  /// Does the work that is due in one device's share of a container.
  abstract void work(Share share) throws ReplicaFault;

  @Override
  protected void pass(LocalDevice<AgedSource> device) throws ReplicaFault {
    Set<Task> seen = new HashSet<>();
    Page.each(
        from -> device.source().containers(from, PAGE),
        container -> {
          Task task = new Task(device.name(), container);
          if (backends.place(container).indexOf(device.isIt()) >= 0) {
            seen.add(task);
            apply(device, task);
          }
        });
    rounds.keySet().removeIf(task -> task.device.equals(device.name()) && !seen.contains(task));
  }

  private void apply(LocalDevice<AgedSource> device, Task task) throws ReplicaFault {
    progress().endIfPaused();
    try {
      RuledContainer container = RuledContainer.of(backends, task.container);
      int share = container.shareOf(device.isIt());
      Round round = Round.of(container, share);
      Round before = rounds.get(task);
      if (share < 0 || round.equals(before)) {
        return;
      }
      while (!device.source().index(task.container)) {
        // The next pass continues where this one stopped.
      }
      boolean isKnown = before != null && round.goesOn(before);
      Share mine = new Share(device.source(), container, round, isKnown);
      work(mine);
      if (mine.isDone && rounds.size() < MAX_CONTAINERS) {
        rounds.put(task, round);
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
    private final boolean isKnown;
    private volatile boolean isDone = true;

    private Share(AgedSource source, RuledContainer container, Round round, boolean isKnown)
        throws ReplicaFault {
      this.source = source;
      this.container = container;
      this.rules = container.parsedRules();
      this.round = round;
      this.isKnown = isKnown;
    }

    RuleQueries queries(Rule rule) {
      return new RuleQueries(rule, container.today(), isKnown);
    }

    /// Handles what the device lists.
    ///
    /// @return whether the rules are still the same
    boolean eachListed(AgedSource.Wanted wanted, Step<Aged> step) throws ReplicaFault {
      Optional<String> from = Optional.empty();
      do {
        Page<Aged> page = source.aged(container.path(), wanted, from, PAGE);
        // A pass may take hours. An owner who removes the rules wants to keep what remains.
        if (!RuledContainer.of(backends, container.path()).isRuledAs(container)) {
          isDone = false;
          return false;
        }
        each(page.items(), Aged::name, step);
        from = page.next();
      } while (from.isPresent());
      return true;
    }

    /// Handles those whose names are in this share, several at once.
    <T> void each(List<T> all, Function<T, String> name, Step<T> step) throws ReplicaFault {
      progress().endIfPaused();
      workers.each(
          all.stream().filter(one -> round.isMine(name.apply(one))).toList(),
          one -> run(step, one, name.apply(one)));
    }

    private <T> void run(Step<T> step, T listed, String name) {
      try {
        progress().endIfPaused();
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
