package org.martlet.storageservice.keystore;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.MasterKeyName;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// Finds problems with keys before clients do. Each round tries all master keys of the settings,
/// the scope keys that have failed, and the next few of all scope keys. A key that is lost leaves
/// the cache, so that no more writes are acknowledged under it.
///
/// Storage servers that fail are no problem of this kind: `martlet status` knows them.
///
/// Threads: any; [#tick] and [#round] read files, one at a time.
public final class KeyWatch {
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(KeyWatch.class);
  private static final int KEYS_IN_ROUND = 16;
  private static final int MAX_PROBLEMS = 16;
  private static final int AT_ONCE = 4;

  /// What `martlet status` learns from each proxy.
  ///
  /// @param settings see [EncryptionConfig#fingerprint]
  /// @param unusedKey the version of the master key while no witness shows the right one; or empty
  @JsonNaming(LowerCamelCaseStrategy.class)
  public record Report(String settings, String unusedKey, List<String> problems) {
    public static final Report OFF = new Report("off", "", List.of());
  }

  private final EncryptionConfig config;
  private final KeyObjects objects;
  private final MasterKeys masters;
  private final InstantSource clock;
  private final Suspects suspects;
  private final StoredScopeKeys cache;
  private volatile List<String> problems = List.of();
  private volatile Map<MasterKeyName, String> versions = Map.of();
  private Instant lastRound = Instant.EPOCH;
  private String after = "";
  private volatile boolean isInUse;

  KeyWatch(
      EncryptionConfig config,
      KeyObjects objects,
      MasterKeys masters,
      Suspects suspects,
      StoredScopeKeys cache,
      InstantSource clock) {
    this.config = config;
    this.objects = objects;
    this.masters = masters;
    this.suspects = suspects;
    this.cache = cache;
    this.clock = clock;
  }

  /// What the last round has found, for operators.
  public List<String> problems() {
    return problems;
  }

  /// The newest version of each master key that has worked in the last round.
  public Map<MasterKeyName, String> versions() {
    return versions;
  }

  public Report report() {
    return new Report(
        config.fingerprint(), isInUse ? "" : versions.getOrDefault(config.key(), ""), problems);
  }

  /// Makes a round if it is due. In between, other proxies learn of a changed key file.
  synchronized void tick() {
    try {
      if (Duration.between(lastRound, clock.instant()).abs().compareTo(INTERVAL) >= 0) {
        round();
      } else if (isInUse) {
        masters.roster().announce();
      }
    } catch (Failure e) {
      LOG.debug("keys are not checked: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("keys are not checked", e);
    }
  }

  /// A cluster that has never encrypted anything gets no write from this.
  synchronized void round() throws InterruptedException {
    lastRound = clock.instant();
    Round round = new Round();
    FewAtOnce.each(config.masters(), AT_ONCE, round::probe);
    try {
      isInUse = isInUse || masters.areInUse();
      if (isInUse) {
        FewAtOnce.each(suspects.all(), AT_ONCE, round::unwrap);
        List<ScopeKeyId> next = objects.listed(after, KEYS_IN_ROUND);
        after = next.size() < KEYS_IN_ROUND ? "" : next.getLast().text();
        FewAtOnce.each(next, AT_ONCE, round::unwrap);
        masters.roster().announce();
      }
    } finally {
      round.publish();
    }
  }

  private enum Outcome {
    WORKS,
    FAILS,
    LOST
  }

  private final class Round {
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final Map<MasterKeyName, String> newest = new ConcurrentHashMap<>();

    /// Managers that have taken long to fail. They are not asked for each of their keys.
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    void probe(MasterKeyName master) throws InterruptedException {
      if (ask(master, key -> newest.put(key, masters.probe(key).version())) == Outcome.LOST) {
        cache.forgetAllUnder(master);
      }
    }

    void unwrap(ScopeKeyId id) throws InterruptedException {
      Outcome outcome = tryKey(id);
      if (outcome == Outcome.WORKS) {
        suspects.remove(id);
      } else {
        suspects.add(id);
      }
      if (outcome == Outcome.LOST) {
        cache.forget(id);
      }
    }

    private Outcome tryKey(ScopeKeyId id) throws InterruptedException {
      try {
        KeyDocument key = objects.readAny(id);
        return key.isErased()
            ? Outcome.WORKS
            : ask(key.wrapped().orElseThrow().master(), master -> masters.managers().secretOf(key));
      } catch (KeyProblem problem) {
        return note(problem);
      }
    }

    private Outcome ask(MasterKeyName master, FewAtOnce.Task<MasterKeyName> call)
        throws InterruptedException {
      if (silent.contains(master.manager())) {
        return Outcome.FAILS;
      }
      Instant slow = clock.instant().plusSeconds(1);
      try {
        call.run(master);
        return Outcome.WORKS;
      } catch (KeyProblem problem) {
        if (!problem.isLost() && clock.instant().isAfter(slow)) {
          silent.add(master.manager());
        }
        return note(problem);
      }
    }

    private Outcome note(KeyProblem problem) {
      found.add(problem.text());
      return problem.isLost() ? Outcome.LOST : Outcome.FAILS;
    }

    void publish() {
      List<String> now = found.stream().sorted().limit(MAX_PROBLEMS).toList();
      now.stream().filter(one -> !problems.contains(one)).forEach(one -> LOG.warn("{}", one));
      if (now.isEmpty() && !problems.isEmpty()) {
        LOG.info("all keys that were tried work again");
      }
      versions = Map.copyOf(newest);
      problems = now;
    }
  }
}
