package org.martlet.background.lifecycle;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.backend.Listings;
import org.martlet.background.backend.Place;
import org.martlet.background.backend.Workers;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Sha256;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.ring.RingDevice;

/// Applies lifecycle rules: removes the objects that are due by the rules of their containers.
///
/// The replicas of a container that answer share its objects by name. If their number has changed,
/// the next pass divides the objects again. So if a machine dies, the others take over its share at
/// the next pass.
///
/// - Cost: depends on the due objects. For a rule with tags, each old object is read once more
///   after a restart.
/// - Threads: [#pass] one at a time; it blocks.
public final class LifecycleExpirer extends DeviceService<AgedSource> {
  /// So many objects may still go by rules that their owner has just changed.
  private static final int PAGE = 100;

  private static final int MAX_CONTAINERS = 100_000;

  /// Devices always list the objects of this many days.
  private static final int MOST_DAYS = 7;

  private final Backends backends;
  private final DueObjects objects;
  private final DueVersions versions;
  private final Listings listings;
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
          && today - before.today < MOST_DAYS;
    }

    boolean isMine(String name) {
      return Math.floorMod(name.hashCode(), shares) == share;
    }
  }

  /// @param events makes the events of removals
  /// @param devices of this node with containers
  public LifecycleExpirer(
      LifecycleConfig config,
      Backends backends,
      EventNotes events,
      Iterable<LocalDevice<AgedSource>> devices,
      InstantSource clock) {
    super("lifecycle", config.interval(), devices, clock);
    this.backends = backends;
    this.objects = new DueObjects(backends, events);
    this.versions = new DueVersions(backends, events);
    this.listings = new Listings(backends);
    this.workers = new Workers(config.concurrency());
  }

  @Override
  protected void pass(LocalDevice<AgedSource> device) throws ReplicaFault {
    Set<Task> seen = new HashSet<>();
    Optional<String> from = Optional.empty();
    do {
      AgedSource.Page<ObjectPath> page = device.source().containers(from, PAGE);
      for (ObjectPath container : page.found()) {
        Task task = new Task(device.name(), container);
        if (backends.place(container).indexOf(device.isIt()) >= 0) {
          seen.add(task);
          apply(device, task);
        }
      }
      from = page.next();
    } while (from.isPresent());
    rounds.keySet().removeIf(task -> task.device.equals(device.name()) && !seen.contains(task));
  }

  private void apply(LocalDevice<AgedSource> device, Task task) throws ReplicaFault {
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
      if (apply(device.source(), container, round, isKnown) && rounds.size() < MAX_CONTAINERS) {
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

  /// @return whether nothing is left
  private boolean apply(AgedSource source, RuledContainer container, Round round, boolean isKnown)
      throws ReplicaFault {
    Rules rules = container.parsedRules();
    AtomicBoolean isDone = new AtomicBoolean(true);
    for (Rule rule : rules.all()) {
      for (AgedSource.Wanted wanted : new RuleQueries(rule, container.today(), isKnown).all()) {
        if (!apply(source, container, round, wanted, removals(container, rule, wanted), isDone)) {
          return false;
        }
      }
    }
    if (rules.all().stream().anyMatch(rule -> rule.uploads().isPresent())) {
      abortUploads(container, rules, round, isDone);
    }
    return isDone.get();
  }

  /// Removes what a device lists of what is wanted.
  private interface Removals {
    DueObjects.Outcome remove(AgedSource.Aged listed) throws ReplicaFault;
  }

  private Removals removals(RuledContainer container, Rule rule, AgedSource.Wanted wanted)
      throws ReplicaFault {
    if (wanted.part() == AgedSource.Part.OBJECTS) {
      Rules rules = container.parsedRules();
      return object -> objects.remove(container, rules, object);
    }
    versions.prepare(container);
    return version -> versions.remove(container, rule.filter(), wanted, version);
  }

  /// @return whether the rules are still the same
  private boolean apply(
      AgedSource source,
      RuledContainer container,
      Round round,
      AgedSource.Wanted wanted,
      Removals removals,
      AtomicBoolean isDone)
      throws ReplicaFault {
    Optional<String> from = Optional.empty();
    do {
      AgedSource.Page<AgedSource.Aged> page = source.aged(container.path(), wanted, from, PAGE);
      // A pass may take hours. An owner who removes the rules wants to keep the remaining objects.
      if (!RuledContainer.of(backends, container.path()).isRuledAs(container)) {
        return false;
      }
      workers.each(
          page.found().stream().filter(listed -> round.isMine(listed.name())).toList(),
          listed ->
              remove(
                  container.path() + "/" + listed.name(), () -> removals.remove(listed), isDone));
      from = page.next();
    } while (from.isPresent());
    return true;
  }

  /// Aborts multipart uploads that have been open for too long: removes their records, so that
  /// nothing refers to the parts any more.
  ///
  /// - Cost: reads the names of all open uploads.
  private void abortUploads(
      RuledContainer container, Rules rules, Round round, AtomicBoolean isDone)
      throws ReplicaFault {
    RuledContainer records = RuledContainer.of(backends, UploadNames.uploads(container.path()));
    Place place = backends.place(records.path());
    RingDevice replica = records.answering().getFirst();
    Headers ofPolicy = Backends.ofPolicy(records.policy());
    List<String> names = listings.names(replica, place, "", ofPolicy);
    while (!names.isEmpty()) {
      workers.each(
          names.stream()
              .filter(round::isMine)
              .filter(name -> isDue(name, rules, container.today()))
              .toList(),
          name ->
              remove(
                  records.path() + "/" + name,
                  () -> objects.remove(records, name, (view, data) -> true),
                  isDone));
      names = listings.names(replica, place, names.getLast(), ofPolicy);
    }
  }

  private static boolean isDue(String record, Rules rules, long today) {
    return UploadNames.open(record)
        .filter(upload -> rules.endsUpload(upload.object(), upload.begun(), today))
        .isPresent();
  }

  /// Removes one object or upload.
  private interface Removal {
    DueObjects.Outcome run() throws ReplicaFault;
  }

  /// @param isDone set to false if the removal must be tried again
  private void remove(String what, Removal removal, AtomicBoolean isDone) {
    try {
      DueObjects.Outcome outcome = removal.run();
      if (outcome == DueObjects.Outcome.REMOVED) {
        progress().done();
      } else if (outcome == DueObjects.Outcome.LEFT) {
        progress().left();
        isDone.set(false);
      }
    } catch (ReplicaFault e) {
      progress().failed(what, e);
      isDone.set(false);
    }
  }
}
